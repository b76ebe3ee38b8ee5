/**
 * Replaces the advice to run a cleanup that would fail again, because a database needs a new copy or the choice of a primary.
 * The agents in `packages/agents/programs/ocf` report both with exit codes of their own.
 */

import { primitiveOf, withoutNumber } from '@nyx/config';
import { nextStepOf, type ProblemDraft } from '@nyx/contract/problems';
import { inSteps, joinSentences, quoted, t } from '@nyx/foundation';
import { NYX_EXIT } from '@nyx/scheduler/replay';
import type { HealthFacts } from './health-facts.ts';

/** Returns the problem with the procedure that its agent asks for, if any. */
export function withDatabaseStep(facts: HealthFacts, problem: ProblemDraft): ProblemDraft {
  if (!problem.failure || !problem.nextStep || !facts.configuration) return problem;
  const { node } = problem.failure;
  const resource = withoutNumber(problem.failure.resource);
  const agent = primitiveOf(facts.configuration, resource)?.primitive.agent;
  if (!agent?.startsWith('ocf:nyx:')) return problem;
  const latest = facts.failures.findLast((each) => each.node === node && withoutNumber(each.resource) === resource);
  if (latest?.exitCode === NYX_EXIT.needsCopy)
    return { ...problem, nextStep: nextStepOf(rebuildAdvice(facts, resource, node)) };
  if (latest?.exitCode !== NYX_EXIT.needsChoice) return problem;
  // After the choice, the failure remains until a cleanup.
  if (hasPrimary(facts, resource)) return problem;
  return { ...problem, nextStep: nextStepOf(choiceAdvice(facts, resource, agent)) };
}

const hasPrimary = ({ status }: HealthFacts, resource: string): boolean =>
  status.resources.some(({ id, instances }) => id === resource && instances?.some(({ role }) => role === 'Promoted'));

function rebuildAdvice(facts: HealthFacts, resource: string, node: string): string {
  if (!hasPrimary(facts, resource))
    return t`The data on ${node} is outdated, so first let the other node become the primary of ${resource}. To see what prevents that, run: [[nyxctl why ${resource}]]`;
  return t`To copy the primary's data to ${node}, and keep the former data in another directory, run this on ${node}: [[${node}# /usr/lib/nyx/programs/rebuild-replica ${resource}]]`;
}

function choiceAdvice({ status, attributeOf }: HealthFacts, resource: string, agent: string): string {
  const descriptions = status.nodes.map(({ name }) => {
    const description = attributeOf(name, `${resource}-data`);
    return description === undefined
      ? t`${name} has not described its data, which may be newer.`
      : t`${name} has ${quoted(description)}.`;
  });
  const rule =
    agent === 'ocf:nyx:redis'
      ? t`The node that was promoted last has the newest data, unless its files are from an older backup. An unused node is empty. Copy the other node's data directory elsewhere, because Redis will overwrite it.`
      : t`The newest data has the highest timeline, and within that timeline the highest position.`;
  return inSteps([
    joinSentences([t`Compare the data of the nodes.`, ...descriptions, rule]),
    t`Writes that only another node has will be lost. With the chosen primary as NODE, run: [[/run/nyx/programs/crm_attribute --type crm_config --name ${resource}-chosen --update NODE]].`,
    t`Start the database: [[nyxctl cleanup ${resource}]]`,
  ]);
}
