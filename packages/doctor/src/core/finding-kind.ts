/** Defines a kind of finding: how it is detected in the host facts, its message, and the commands that fix it. */

import type { ClusterConfiguration } from '@nyx/config';
import type {
  FailoverTestResult,
  HealthProblem,
  HostFinding,
  NodeProblem,
  ResourceStatus,
  StandbyCheck,
  WitnessStatus,
} from '@nyx/contract';
import { type NyxErrorCode, withoutPeriod } from '@nyx/foundation';
import type { HostFacts } from './facts.ts';
import type { OperationEvent } from './stop-time.ts';

/** A host that has reported its facts. */
export interface ExaminedHost {
  readonly node: string;
  readonly facts: HostFacts;
  /**
   * The host's wall-clock time when it received the request, which all hosts receive at about the same moment. Null if
   * there was no such request.
   */
  readonly clockMs: number | null;
}

/** A node that did not report its facts. */
export interface SilentNode {
  readonly node: string;
  /**
   * `absent`: the node is not a cluster member. `mute`: its ring process is a member, but its manager did not reply.
   */
  readonly how: 'absent' | 'mute';
}

export interface Examined {
  /** Null if there is no valid configuration yet. */
  readonly configuration: ClusterConfiguration | null;
  readonly hosts: readonly ExaminedHost[];
  readonly silent: readonly SilentNode[];
  /** The absent nodes whose kernels answer the node that runs the checks. */
  readonly answeringPeers?: readonly string[] | undefined;
  /** Null if no failover test has been run; undefined if that is unknown. */
  readonly lastFailoverTest: FailoverTestResult | null | undefined;
  /** The fence devices that have never powered a host off. */
  readonly unmeasuredDevices: readonly string[];
  /** Undefined if the cluster has no witness or is not running. */
  readonly witnessNodes?: WitnessStatus['nodes'] | undefined;
  /** The problems of the status. Undefined if the cluster is not running. */
  readonly problems?: readonly Pick<HealthProblem, 'code' | 'summary' | 'nextStep'>[] | undefined;
  /** The nodes of each resource that ran undisturbed during the checks. Undefined if the cluster is not running. */
  readonly placement?: readonly Pick<ResourceStatus, 'id' | 'activeOn'>[] | undefined;
  /** Undefined if the cluster is not running. */
  readonly standbyChecks?: readonly StandbyCheck[] | undefined;
  readonly fileProblems?: readonly NodeProblem[] | undefined;
  /** The event log. Undefined if the cluster is not running. */
  readonly events?: readonly OperationEvent[] | undefined;
}

export type Occurrence = Pick<HostFinding, 'nodes' | 'message' | 'remedy'> & Partial<Pick<HostFinding, 'commands'>>;

export interface FindingKind {
  readonly severity: HostFinding['severity'];
  look(examined: Examined): readonly Occurrence[];
  /**
   * Whether the fix commands that this finding suggests are tested: `tried` if `test/namespaces/operation/doctor.test.ts` runs
   * them, or else the reason why no test can run them. Absent if the finding suggests no commands.
   */
  readonly commands?: 'tried' | { readonly untriedBecause: string };
}

/** Returns all pairs of items, each pair in list order. */
export const pairs = <Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] =>
  items.flatMap((one, index) => items.slice(index + 1).map((other) => [one, other] as const));

/** Repeats the status's problems with this code. */
export const fromStatus = (wanted: NyxErrorCode): FindingKind => ({
  severity: 'warning',
  look: ({ problems = [] }) =>
    problems
      .filter(({ code }) => code === wanted)
      .map(({ summary, nextStep }) => ({ nodes: [], message: withoutPeriod(summary), remedy: nextStep?.text ?? '' })),
});
