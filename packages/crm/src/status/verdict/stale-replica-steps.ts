/** Replaces the advice to run a cleanup that could promote a stale replica. See `rules/stale-replicas.ts`. */

import { nextStepOf, type ProblemDraft, type StepDraft } from '@nyx/contract/problems';
import { joinSentences, t } from '@nyx/foundation';
import type { StaleReplica } from '../../replicated/rules/stale-replicas.ts';
import type { HealthFacts } from './health-facts.ts';

/** Returns the problem with a step that asks for the last primary first, and never has such a cleanup as its action. */
export function withPrimaryFirst(facts: HealthFacts, problem: ProblemDraft): ProblemDraft {
  const { action } = problem.nextStep ?? {};
  if (!action) return problem;
  const isCleanup = action.type === 'cleanup';
  const stale = isCleanup ? facts.releasedBy(action) : action.type === 'explain' && replicaBehind(facts, problem);
  if (!stale) return problem;
  const { resource, node } = stale;
  const cleanup = isCleanup ? action : { resource: stale.heldBy, node };
  const first = primaryStep(facts, stale, cleanup.resource);
  const command = ['nyxctl cleanup', cleanup.resource, cleanup.node && `--node ${cleanup.node}`]
    .filter(Boolean)
    .join(' ');
  const risk = t`The replica on ${node} may be outdated, and the writes that it has missed will be lost if it is promoted. Only if the newer data of ${resource} is gone for good, repair ${node} and run: [[${command}]]`;
  return { ...problem, nextStep: nextStepOf(joinSentences([first.text, risk]), first.action) };
}

const replicaBehind = ({ staleReplicas, servicesWith }: HealthFacts, { kind, services }: ProblemDraft) =>
  kind === 'outage' &&
  staleReplicas.find(({ resource }) => servicesWith([resource]).some((id) => services?.includes(id)));

function primaryStep(
  facts: HealthFacts,
  { resource, lastPrimary: node }: StaleReplica,
  cleaned: string | null,
): StepDraft {
  const { status, conditionOf, failedOn, isUnmanaged, releasedBy } = facts;
  if (node === null) return nextStepOf(t`First let the node with the newest data of ${resource} become the primary.`);
  if (conditionOf(node) !== 'online')
    return nextStepOf(t`First start ${node}, which was the last primary of ${resource}.`);
  if (status.nodes.some(({ name, state }) => name === node && state === 'standby') && facts.standbyRequestOf(node))
    return nextStepOf(t`${node} was the last primary of ${resource}. First run \`nyxctl unstandby ${node}\`.`, {
      type: 'unstandby',
      node,
    });
  const failed = [resource, cleaned].find((id) => id !== null && failedOn(id).includes(node));
  if (failed && !releasedBy({ resource: failed, node }))
    return nextStepOf(
      t`${node} was the last primary of ${resource}. Fix the cause on ${node}, then run \`nyxctl cleanup ${failed} --node ${node}\`.`,
      { type: 'cleanup', resource: failed, node },
    );
  return nextStepOf(
    isUnmanaged(resource)
      ? t`First let Nyx manage ${resource} again, so that it can find the primary on ${node}.`
      : t`First let ${node} become the primary of ${resource} again. \`nyxctl why ${resource}\` shows what prevents that.`,
  );
}
