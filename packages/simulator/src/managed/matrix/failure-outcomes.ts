/**
 * States what a cluster must do about a failing agent. The sources are "Operations and monitors" in
 * docs/reference/configuration.md and "When a resource cannot be stopped" in docs/reference/fencing.md.
 */
import type { Demand, Outcome } from '../checkers/recovery.ts';
import type { Layout } from './cell.ts';
import { BYSTANDER, clonedIn, HOME, PEER, type PolicyOperation, type Shape, serviceOf } from './shapes.ts';

/** `once`, `always` and `hangs` (always) apply to one node. `everywhere` always fails on every node. */
export const PATTERNS = ['once', 'always', 'everywhere', 'hangs'] as const;

export type Policy = 'default' | 'ignore' | 'block' | 'demote' | 'stop' | 'standby' | 'fence';

export interface Failure {
  readonly operations: readonly string[];
  /** The event that makes the cluster run the operation. `standby` and `crash` happen on `HOME`. */
  readonly trigger: 'boot' | 'standby' | 'move' | 'stop' | 'cleanup' | 'crash' | 'none';
  /** The operation whose `on-fail` the matrix varies. */
  readonly policyOf?: PolicyOperation;
  /** True if the policy is `ignore` although the failed operation has no effect. */
  readonly isIgnoredInVain?: boolean;
}

export interface FailureCase {
  readonly shape: Shape;
  /** The primitive whose agent fails. */
  readonly subject: string;
  readonly failure: Failure;
  readonly pattern: (typeof PATTERNS)[number];
  readonly policy: Policy;
  readonly layout: Layout;
  /** The node on which the agent fails, unless it fails everywhere. */
  readonly faulty: string;
}

/** The operations without which a resource cannot stay in service on a node. */
const VITAL: readonly string[] = ['start', 'promote', 'monitor', 'promoted-monitor'];

/** Returns the nodes that cannot keep the service running while the fault lasts. */
export const brokenNodesOf = (
  { failure, pattern, faulty }: FailureCase,
  nodes: readonly string[],
): readonly string[] =>
  pattern !== 'once' && failure.operations.some((operation) => VITAL.includes(operation))
    ? nodes.filter((node) => pattern === 'everywhere' || node === faulty)
    : [];

/** The terms in which the outcomes of one cell are stated. */
function termsOf({ shape, subject, failure, pattern, faulty }: FailureCase, nodes: readonly string[]) {
  const service = serviceOf(shape);
  const eligible = nodes.filter((node) => failure.trigger !== 'standby' || node !== HOME);
  const isVital = failure.operations.some((operation) => VITAL.includes(operation));
  const available: Demand = { type: 'available', cause: subject };
  const runs = (on: readonly string[]): Demand => ({ type: 'runs', resources: service, on });
  const healthy = eligible.filter((node) => node !== faulty);
  const replicated: Demand = { type: 'replicated', resources: clonedIn(shape), on: healthy };
  const isHopeless = isVital && pattern === 'everywhere';
  return {
    service,
    eligible,
    healthy,
    isVital,
    isHopeless,
    available,
    runs,
    takeover: isHopeless ? [available] : [runs(healthy), replicated],
    bystanderRuns: { type: 'runs', resources: [BYSTANDER], on: eligible },
    noFencing: { type: 'spared', nodes },
  } as const;
}

/** Returns the outcome that the cluster must reach while the fault lasts. */
export function outcomeOf(which: FailureCase, nodes: readonly string[]): Outcome {
  const { shape, subject, failure, pattern, policy, faulty } = which;
  const { service, eligible, isHopeless, available, runs, takeover, bystanderRuns, noFencing } = termsOf(which, nodes);
  switch (policy) {
    case 'ignore':
      return [ignoredOutcome(which, nodes), bystanderRuns, noFencing];
    case 'block': {
      // A monitor that succeeds again ends the block.
      const mayEnd = pattern === 'once' && failure.trigger === 'none';
      return [mayEnd ? runs(eligible) : { type: 'reported', cause: which.subject }, bystanderRuns, noFencing];
    }
    case 'stop': {
      const on = clonedIn(shape).includes(subject) ? [faulty] : nodes;
      return [{ type: 'stopped', resources: [subject], on }, available, bystanderRuns, noFencing];
    }
    case 'standby':
      return [
        { type: 'stopped', resources: [...service, BYSTANDER], on: [faulty] },
        ...(isHopeless ? [] : [...takeover, bystanderRuns]),
        { type: 'warning', code: 'NYX_CLUSTER_STANDBY_ON_FAIL' },
        noFencing,
      ];
    case 'fence':
      return fencingOutcome(which, nodes);
    case 'demote':
    case 'default':
      return failure.operations.includes('stop') ? fencingOutcome(which, nodes) : restartOutcome(which, nodes);
  }
}

/** Returns what retries must achieve without an operator once the fault has ended, or `null` if none are needed or allowed. */
export function outcomeAfterRepair(which: FailureCase, nodes: readonly string[]): Outcome | null {
  const { isHopeless, eligible, runs, bystanderRuns, noFencing } = termsOf(which, nodes);
  const isAllowed = ['default', 'demote'].includes(which.policy) && !which.failure.operations.includes('stop');
  return isHopeless && isAllowed ? [runs(eligible), bystanderRuns, noFencing] : null;
}

/** The cluster continues as if the operation had succeeded, but never lets a resource run twice. */
function ignoredOutcome(which: FailureCase, nodes: readonly string[]): Demand {
  const { failure, pattern } = which;
  const { runs } = termsOf(which, nodes);
  if (failure.isIgnoredInVain && failure.policyOf === 'demote') return runs(nodes);
  if (failure.isIgnoredInVain && pattern !== 'once') return { type: 'reported', cause: which.subject };
  return runs([failure.trigger === 'standby' || failure.trigger === 'move' ? PEER : HOME]);
}

/** The resource is recovered in place until it reaches its migration threshold. One failed start reaches it. */
function restartOutcome(which: FailureCase, nodes: readonly string[]): Outcome {
  const { failure, pattern } = which;
  const { eligible, isVital, runs, takeover, bystanderRuns, noFencing } = termsOf(which, nodes);
  const mustMove = isVital && (pattern !== 'once' || failure.operations.includes('start'));
  return [...(mustMove ? takeover : [runs(eligible)]), bystanderRuns, noFencing];
}

/** The node is fenced and a peer takes over. The fenced node is powered on again, and may get resources back. */
function fencingOutcome(which: FailureCase, nodes: readonly string[]): Outcome {
  const { shape, subject, failure, pattern, faulty } = which;
  const { service, eligible, healthy, isHopeless, available, runs, bystanderRuns } = termsOf(which, nodes);
  // With `on-fail: fence`, the last node ends up waiting for its own fencing, and manages nothing meanwhile.
  if (isHopeless) return which.policy === 'fence' ? [available] : [available, bystanderRuns];
  const blocked: Outcome = [{ type: 'warning', code: 'NYX_CLUSTER_STOP_BLOCKED' }, bystanderRuns];
  // The probes show that no node could take over.
  if (pattern === 'everywhere' && failure.operations.includes('probe')) return [...blocked, { type: 'spared', nodes }];
  const fencing: Outcome = [
    { type: 'fenced', node: faulty },
    { type: 'spared', nodes: nodes.filter((node) => node !== faulty) },
  ];
  if (failure.trigger !== 'stop') return [...fencing, runs(pattern === 'once' ? eligible : healthy), bystanderRuns];
  // A clone whose stop fails on every node is blocked there.
  if (pattern === 'everywhere' && clonedIn(shape).includes(subject)) return blocked;
  return [
    ...fencing,
    { type: 'stopped', resources: service.slice(service.indexOf(subject)), on: nodes },
    bystanderRuns,
  ];
}
