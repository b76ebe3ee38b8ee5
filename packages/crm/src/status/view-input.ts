/** The input from which the status is built. */

import type { ClusterConfiguration } from '@nyx/config';
import type { Warning } from '@nyx/contract';
import type { LinkView, MembershipView, RingStatus } from '@nyx/membership/client';
import type { Schedule } from '@nyx/scheduler';
import type { LocalRoleState } from '../member/local-role-machine.ts';
import type { LocalWitnessView } from '../member/witness/witness-handler.ts';
import type { Agreement, PartitionRole } from '../replicated/agreement/primary-component.ts';
import type { ProblemList } from '../replicated/messages/alert-messages.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import type { Fitness } from '../replicated/state/fitness.ts';

export interface StatusInput {
  readonly self: { readonly name: string; readonly id: number; readonly ringPort: number };
  readonly cluster: string;
  readonly epochMs: number;
  readonly clusterMs: number;
  readonly localRole: LocalRoleState;
  readonly localRoleReason: string;
  /** True if `state` is the group's current state. Otherwise it is the last state that this node knew. */
  readonly isCurrent: boolean;
  /** A member's state is inconsistent, so the cluster recovers nothing. */
  readonly isFrozen: boolean;
  readonly state: ClusterState;
  /** The role of the partition. It is `non-primary` while this member is not in sync. */
  readonly partitionRole: PartitionRole;
  /** The agreement of the present members, or `null` until they have reached it. */
  readonly agreement: Agreement | null;
  /** An operator has allowed the members to run the cluster, whatever their votes. */
  readonly isRecovered: boolean;
  /** The names of the group's present members. */
  readonly members: readonly string[];
  /** The Nyx version of each present member, by name. An absent node may return with any version. */
  readonly nyxVersions: ReadonlyMap<string, string>;
  readonly requiredFeatureLevel: number;
  readonly configuration: ClusterConfiguration | null;
  readonly roster: readonly { readonly name: string; readonly id: number }[];
  readonly membership: MembershipView | null;
  readonly links: readonly LinkView[];
  /** The names of the peers that have stopped replying, but are not lost yet. */
  readonly unresponsive: readonly string[];
  /** Without fencing, the lost nodes whose resources are not taken over yet. */
  readonly inGracePeriod?: readonly string[];
  /** The peers that the ring has rejected. */
  readonly refusedPeers: RingStatus['refusedPeers'];
  /** The peers outside the ring whose kernels answer. */
  readonly answeringPeers: readonly string[];
  readonly plan: Schedule | null;
  readonly detectionSkewMs: number;
  readonly witness?: LocalWitnessView;
  readonly ownNetworkFailure: string | null;
  readonly ownFitness: Fitness;
  /** The faults that freeze the cluster. Members learn of them outside the state, which may be what has failed. */
  readonly frozenBy: readonly Warning[];
  /** It replaces this node's list in the state, because a node that has not joined can report nothing. */
  readonly ownProblems: ProblemList;
}
