/** Chooses what solves each problem. A problem's own step is the last choice, because it knows nothing of the others. */

import { databaseNamed, devicesFor, withoutNumber } from '@nyx/config';
import { nextStepOf, type StepDraft } from '@nyx/contract/problems';
import { inSteps, joinSentences, t } from '@nyx/foundation';
import { NEEDS_COPY } from '@nyx/scheduler/replay';
import type { StaleReplica } from '../../replicated/rules/stale-replicas.ts';
import { rebuildCommand } from '../database-status.ts';
import { ABSENT, rejectionsIn } from './cluster-problems.ts';
import type { HealthFacts } from './health-facts.ts';
import { isAbsence, isOn, type Problem } from './problem.ts';
import { solveFirst } from './wording.ts';

type Remedy = Pick<Problem, 'nextStep' | 'details'>;

/** The first choice that applies wins. A problem that Nyx is handling gets no step. */
export function remedyOf(facts: HealthFacts, problem: Problem): Remedy {
  const { root, nextStep: own } = problem;
  if (root) return { nextStep: root.nextStep && nextStepOf(solveFirst(root)) };
  if (!own) return { nextStep: null };
  const remedy = runningPeerRemedy(facts, problem, own);
  return remedy ?? { nextStep: rebuildStep(facts, problem) ?? primaryFirstStep(facts, problem, own) ?? own };
}

/** The step and the details of a problem about an absent node may advise a recovery, which is wrong if the node runs. */
function runningPeerRemedy(facts: HealthFacts, problem: Problem, own: StepDraft): Remedy | null {
  const { kind } = problem;
  const { status, configuration, hasPeerWon, stepsIfRunning } = facts;
  if (!isAbsence(problem) || (kind === 'quorum' && rejectionsIn(facts).length > 0)) return null;
  const absent = status.nodes.filter(({ name, state }) => isOn(problem, name) && ABSENT.includes(state));
  const name = absent.find((node) => stepsIfRunning(node.name))?.name;
  const steps = name && stepsIfRunning(name);
  if (!steps) return null;
  // The steps for a new cluster, and for a node that has lost at the witness, still apply and have no recovery.
  if (kind === 'quorum' && (status.configuration.version === 0 || hasPeerWon))
    return { nextStep: nextStepOf(inSteps([own.text, ...steps.slice(-1)])) };
  const [device] = kind === 'fencing' && configuration ? devicesFor(configuration, name) : [];
  const repair =
    device &&
    t`If ${name} cannot rejoin, repair its fence device, so that Nyx can fence it. To test the device, run: [[nyxctl fence-device test ${device.id}]]`;
  return { details: [], nextStep: nextStepOf(inSteps(repair ? [...steps, repair] : steps)) };
}

/** A cleanup would fail again if the driver of a database asks for a new copy of its data. */
function rebuildStep(facts: HealthFacts, { failure }: Problem): StepDraft | null {
  if (!failure || !facts.configuration) return null;
  const [node, primitive] = [failure.node, withoutNumber(failure.resource)];
  const resource = databaseNamed(facts.configuration, primitive)?.resource;
  if (!resource) return null;
  const latest = facts.failures.findLast((each) => each.node === node && withoutNumber(each.resource) === primitive);
  return latest?.exitCode === NEEDS_COPY ? nextStepOf(rebuildAdvice(facts, resource, node)) : null;
}

function rebuildAdvice({ status }: HealthFacts, resource: string, node: string): string {
  const { primary = null, copies = [] } = status.databases.find((each) => each.resource === resource) ?? {};
  if (primary === null || primary === node)
    return t`The data on ${node} is unusable, so first let the other node become the primary of ${resource}. To see what prevents that, run: [[nyxctl why ${resource}]]`;
  if (copies.some((copy) => copy.node === node && copy.state === 'rebuilding'))
    return t`Wait until the rebuild has ended.`;
  return t`To replace the copy with the primary's data, and keep its files in another directory, run: [[${rebuildCommand(resource, node)}]]`;
}

/** Asks for the last primary before a cleanup that could promote a stale replica. See `rules/stale-replicas.ts`. */
function primaryFirstStep(facts: HealthFacts, problem: Problem, { action }: StepDraft): StepDraft | null {
  const isCleanup = action?.type === 'cleanup';
  const stale = isCleanup ? facts.releasedBy(action) : action?.type === 'explain' && replicaBehind(facts, problem);
  if (!stale) return null;
  const { resource, node } = stale;
  const cleanup = isCleanup ? action : { resource: stale.heldBy, node };
  const first = primaryStep(facts, stale, cleanup.resource);
  const command = ['nyxctl cleanup', cleanup.resource, cleanup.node && `--node ${cleanup.node}`]
    .filter(Boolean)
    .join(' ');
  const risk = t`The replica on ${node} may be outdated, and the writes that it has missed will be lost if it is promoted. Only if the newer data of ${resource} is gone for good, repair ${node} and run: [[${command}]]`;
  return nextStepOf(joinSentences([first.text, risk]), first.action);
}

const replicaBehind = ({ staleReplicas, servicesWith }: HealthFacts, { kind, services }: Problem) =>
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
