/** Completes each remedy to a next step: whether it would be accepted now, and what it can interrupt. */

import { type ClusterConfiguration, placedPrimitives, SCORE_INFINITY } from '@nyx/config';
import { nextStepOf, type StepDraft } from '@nyx/contract/problems';
import { joinSentences, listed, memoized, t, withPeriod } from '@nyx/foundation';
import { observerRemedy } from '../../reporting/denials.ts';
import type { HealthFacts } from './health-facts.ts';
import { about, isAbsence, isOn, isUnfit, ofKind, type Problem, withCode } from './problem.ts';
import { remedyOf } from './remedies.ts';
import { isMissingSecret } from './secret-problems.ts';
import { solveFirst } from './wording.ts';

/** Showing details solves nothing, so such a step also names a problem of these kinds, which has a real step. */
const limitsPlacement = ofKind('node', 'standby', 'maintenance', 'resource');
const isOfResources = ofKind('outage', 'probe', 'resource', 'stop', 'failure');
const isBanned = withCode('NYX_CLUSTER_RESOURCE_BANNED');
const excludesNode = (problem: Problem) => isBanned(problem) || withCode('NYX_CLUSTER_STANDBY_ON_FAIL')(problem);

export function withNextSteps(facts: HealthFacts, roots: readonly Problem[]): readonly Problem[] {
  const problems = roots.map((problem) => ({ ...problem, ...remedyOf(facts, problem) }));
  const blockerOf = blockersIn(facts, problems);
  const caution = returnCaution(facts);
  const bans = problems.filter(about('ban'));
  const limit =
    problems.find((each) => limitsPlacement(each) && each.nextStep && each.nextStep.action?.type !== 'explain') ??
    problems.find(excludesNode);
  const stepOf = (problem: Problem, { text: remedy, action }: StepDraft): StepDraft => {
    const suspect = bans.find(({ services }) => services?.some((id) => problem.services?.includes(id))) ?? limit;
    if (action?.type === 'explain' && suspect) {
      const hint = t`The cause may be another problem: ${withPeriod(suspect.summary)}`;
      return nextStepOf(joinSentences([hint, remedy]), action);
    }
    // The rest of the step, which starts the missing nodes, needs no disk.
    if (problem.kind === 'quorum' && action?.type === 'recover' && !facts.canStoreRecovery) {
      const caveat = t`No reachable node can write to its disk, so a recovery reports an error, and lasts only until Nyx restarts.`;
      return nextStepOf(joinSentences([caveat, remedy]));
    }
    const text = joinSentences([resumptionCaution(facts, problem) ?? (restoresNode(problem) ? caution : null), remedy]);
    const blocker = blockerOf(problem);
    if (blocker) return nextStepOf(joinSentences([solveFirst(blocker), text]));
    const fencing = isUnfit(problem) ? fencingStep(facts, problem, problems) : null;
    return nextStepOf(joinSentences([text, fencing?.text ?? null]), fencing?.action ?? action);
  };
  return problems.map((problem) => {
    // While Pacemaker manages the cluster, the usual advice would be useless or harmful.
    if (facts.status.observing && isOfResources(problem))
      return { ...problem, nextStep: nextStepOf(t`Check the resources in Pacemaker: crm_mon -1`) };
    if (facts.status.observing && isAbsence(problem))
      return { ...problem, details: [], nextStep: nextStepOf(observerRemedy()) };
    return { ...problem, nextStep: problem.nextStep && stepOf(problem, problem.nextStep) };
  });
}

/** Returns a function that gives the problem because of which a step would be refused, or unsafe. */
function blockersIn(facts: HealthFacts, problems: readonly Problem[]) {
  const { isPermitted, hasDiskError, conditionOf } = facts;
  const isLost = (node: string): boolean => conditionOf(node) === 'lost';
  const unwritable = problems.find((each) => isUnfit(each) && each.nodes?.some(hasDiskError));
  const unstored = facts.canStoreCommands ? undefined : unwritable;
  const unrecorded = problems.find(withCode('NYX_CLUSTER_WITNESS_NOT_RECORDED'));
  const uncleared = problems.find(({ nextStep }) => nextStep?.action?.type === 'cleanup' && nextStep.action.resource);
  const ban = problems.find(isBanned);
  const missingVote = facts.canConfigure ? undefined : problems.find(({ kind, code }) => kind === 'node' && !code);
  const absence = isPermitted('commit')
    ? undefined
    : problems.filter(isAbsence).find(({ kind, nodes }) => kind !== 'node' || nodes?.some(isLost));
  const exposed = problems.filter(withCode('NYX_HOST_DIRECTORY_WRITABLE'));
  return (problem: Problem): Problem | undefined => {
    const { kind, code, nextStep, needsChange } = problem;
    // Another user could take the new value away again, or has linked the directory to where none can be stored.
    if (isMissingSecret(problem)) return exposed.find(({ nodes }) => nodes?.some((node) => isOn(problem, node)));
    // The absent node could win at the witness with outdated data.
    if (kind === 'node' && code === undefined) return facts.isRecovered ? unrecorded : undefined;
    const { type, node, resource } = nextStep?.action ?? {};
    // The end of cluster-wide maintenance mode fences a lost node first.
    if (type === 'end-maintenance' && !node && !resource && absence?.kind === 'node' && isPermitted('fence'))
      return unwritable;
    if (needsChange || type === 'start' || type === 'unstandby' || type === 'end-maintenance')
      return absence ?? unwritable ?? (needsChange ? missingVote : undefined);
    if (type === 'recover' && kind !== 'quorum') return unstored;
    // A cleanup of everything would also clear the failures that have not been repaired.
    if (type === 'cleanup' && !resource) return absence ?? unstored ?? uncleared;
    if (type === 'cleanup' && !node) return absence ?? unstored ?? ban;
    return type === 'cleanup' || type === 'restart' ? (absence ?? unstored) : undefined;
  };
}

/** Whether the step lets a node run services again. */
const restoresNode = (problem: Problem): boolean =>
  ['node', 'standby', 'failure', 'data'].includes(problem.kind) || excludesNode(problem);

function resumptionCaution(facts: HealthFacts, problem: Problem): string | null {
  if (unblocksResources(facts, problem))
    return t`The repair lets pending recoveries proceed, which can interrupt a service.`;
  return resumesRecovery(facts, problem)
    ? t`A cleanup lets pending recoveries proceed, which can interrupt a service.`
    : null;
}

/**
 * A node that cannot launch agents catches up on the stops that it has missed once it is repaired. Without fencing, its
 * probes can also find a second copy.
 */
const unblocksResources = ({ status, configuration, hasLaunchError }: HealthFacts, problem: Problem): boolean =>
  isUnfit(problem) &&
  ((configuration?.fencing.enabled === false && problem.nodes?.some(hasLaunchError) === true) ||
    status.resources.some(
      ({ state, activeOn }) => state === 'blocked' && activeOn.some((node) => problem.nodes?.includes(node)),
    ));

/** The cleanup of a failed stop, or of a service that still answers, lets the waiting stops proceed. */
function resumesRecovery({ status, isFailed }: HealthFacts, { kind, state, code, nextStep }: Problem): boolean {
  const { type, resource } = nextStep?.action ?? {};
  // A problem with a code states its own risk.
  if (type !== 'cleanup' || !resource || code !== undefined) return false;
  if (kind === 'outage' && state === 'degraded') return true;
  return nodesWithFailedStops(status.failures).some((node) => isFailed(resource, node));
}

const nodesWithFailedStops = memoized((failures: HealthFacts['status']['failures']): readonly string[] => [
  ...new Set(failures.flatMap(({ operation, node }) => (operation === 'stop' ? node : []))),
]);

function returnCaution({ status, assessments, configuration }: HealthFacts): string | null {
  if (!configuration) return null;
  const lost = status.nodes.flatMap(({ name, state }) => (state === 'lost' ? name : []));
  // A service that is down in this partition may be working in the other.
  if (!configuration.fencing.enabled && lost.length > 0)
    return t`If a service still runs on ${listed(lost)}, the reconnection can interrupt it.`;
  return [...assessments.values()].some(({ health }) => health.is === 'up') && mayMoveBack(configuration)
    ? t`This step can move a service back, which interrupts it.`
    : null;
}

/** The status runs no scheduler. It compares each resource's location scores, plus all advisory colocations, with the lowest stickiness. */
const mayMoveBack = memoized((configuration: ClusterConfiguration): boolean => {
  const stickiness = placedPrimitives(configuration)
    .filter(({ clone }) => !clone)
    .reduce((lowest, { meta }) => Math.min(lowest, meta.stickiness), Number.POSITIVE_INFINITY);
  const preferences = configuration.constraints.flatMap((each) =>
    each.kind === 'location' && each.score > -SCORE_INFINITY ? each : [],
  );
  const totals = [...Map.groupBy(preferences, ({ resource }) => resource).values()].map((own) =>
    own.reduce((sum, { score, scoreAttribute }) => sum + (scoreAttribute ? SCORE_INFINITY : Math.abs(score)), 0),
  );
  const advisory = configuration.constraints
    .flatMap((each) => (each.kind === 'colocation' && Math.abs(each.score) < SCORE_INFINITY ? each.score : []))
    .reduce((sum, score) => sum + Math.abs(score), 0);
  return [0, ...totals].some((total) => total + advisory >= stickiness);
});

/** An unfit node refuses standby, so only fencing frees it for a repair. Returns `null` unless all that it runs is taken over. */
function fencingStep(facts: HealthFacts, unfit: Problem, problems: readonly Problem[]) {
  const { status, assessments, takeovers, canFence, servicesWith } = facts;
  const [node = ''] = unfit.nodes ?? [];
  const isSteady = problems.every(({ kind, state = 'degraded' }) => state === 'degraded' && kind !== 'device');
  const held = [...assessments].flatMap(([id, { nodes }]) => (nodes.length === 1 && nodes[0] === node ? id : []));
  const isCovered = held.length > 0 && held.every((id) => takeovers.successors.has(id));
  if (!status.settled || !isSteady || !isCovered || !canFence(node)) return null;
  // The last check of a device can be minutes old, and a requested fencing that fails blocks all recovery.
  const tests = status.fencing.devices
    .filter(({ targets }) => targets.includes(node))
    .map(({ id }) => t`Do not fence ${node} unless \`nyxctl fence-device test ${id}\` passes.`);
  return nextStepOf(
    joinSentences([
      ...tests.slice(0, 1),
      t`If ${node} cannot be repaired while it runs, fence it, which interrupts ${listed(servicesWith(held))} until another node has taken over: [[nyxctl node fence ${node} --confirm=${node}]]`,
    ]),
    { type: 'fence', node },
  );
}
