/**
 * Decides whether the members of this partition may start, promote, fence or commit now. No other code derives that
 * from quorum or the partition role. Whether a change is safely stored is a separate question; see `durability.ts`.
 */

import { type ClusterConfiguration, weakRequirementOf } from '@nyx/config';
import { assertNever } from '@nyx/foundation';
import { type Denial, denialRefusal, observerRemedy } from '../../reporting/denials.ts';
import type { Refusal } from '../../reporting/refusals.ts';
import type { PartitionRole } from '../agreement/primary-component.ts';
import { isMember } from '../machines/node-machine.ts';
import { type ClusterState, lostNames } from '../state/cluster-state.ts';
import { mayTakeOver } from '../state/overrides.ts';
import { awaitsWatchdog, dependsOnWitness, promiseOf } from '../state/witness-terms.ts';
import { isMembershipDurableFor } from './durability.ts';
import { isOwner } from './ownership.ts';

/** The members that share this node's state. */
export interface Partition {
  readonly state: ClusterState;
  readonly configuration: ClusterConfiguration | null;
  readonly partitionRole: PartitionRole;
  /**
   * Whether this node's ring is quorate. Absent while a message is applied: members learn of quorum at different times,
   * so it must not affect the replicated state. Starts ignore it, because the scheduler applies `without-quorum`.
   */
  readonly quorate?: boolean;
  /** Whether a member's state is inconsistent (`member/freeze.ts`). Absent while a message is applied, for the same reason. */
  readonly isFrozen?: boolean;
}

export type PartitionIntent =
  | { readonly kind: 'start' | 'promote'; readonly resource: string; readonly node: string }
  /** `commit` is any change to the configuration or the overrides. */
  | { readonly kind: 'query-power' | 'fence' | 'unfence' | 'commit' };

/** Returns why the partition may not act on the intent now, or `null` if it may. */
export function denialOf(partition: Partition, intent: PartitionIntent): Denial | null {
  const { state, partitionRole, quorate = true, isFrozen = false } = partition;
  // A frozen cluster fences only when an operator asks for it.
  const isFencing = intent.kind === 'fence' || intent.kind === 'query-power';
  if (isFrozen && (!isFencing || state.nodes.every((node) => node.fenceRequests.length === 0))) return 'frozen';
  switch (intent.kind) {
    case 'start':
    case 'promote':
      return startDenial(partition, intent);
    case 'query-power':
    case 'fence':
      if (intent.kind === 'fence' && awaitsWin(partition)) return 'witness-not-won';
      // Without a witness, a contender has to fence its peer in order to become the primary partition.
      return quorate && partitionRole !== 'non-primary' ? null : 'no-quorum';
    case 'unfence':
    case 'commit':
      if (needsWin(partition)) return 'witness-not-won';
      return quorate ? PARTITION_ROLE_DENIALS[partitionRole] : 'no-quorum';
    default:
      return assertNever(intent, 'unhandled intent');
  }
}

export const may = (partition: Partition, kind: 'query-power' | 'fence' | 'unfence' | 'commit'): boolean =>
  denialOf(partition, { kind }) === null;

const memberNames = ({ nodes }: ClusterState): string[] => nodes.filter(isMember).map(({ name }) => name);

const awaitsWin = ({ state, partitionRole }: Partition): boolean =>
  partitionRole === 'contender' && dependsOnWitness(state, memberNames(state));

/** A member can be fenced or declared lost before the epoch ends, while the witness's record still names it. */
const needsWin = ({ state, partitionRole }: Partition): boolean =>
  dependsOnWitness(state, memberNames(state)) &&
  (partitionRole === 'contender' || memberNames(state).length < state.primary.component.members.length);

const PARTITION_ROLE_DENIALS: Readonly<Record<PartitionRole, Denial | null>> = {
  primary: null,
  contender: 'peer-not-fenced',
  'non-primary': 'no-quorum',
};

function startDenial(partition: Partition, intent: Extract<PartitionIntent, { readonly node: string }>): Denial | null {
  const { state, configuration, partitionRole } = partition;
  if (configuration === null) return 'membership-not-durable';
  // An inquorate node keeps feeding its watchdog while it runs nothing, yet the majority counts it as fenced once the
  // timeout has passed. So it must start nothing, not even a resource that it owns.
  if (partitionRole === 'non-primary' && configuration.watchdog?.selfFencing) return 'no-quorum';
  const requiresNothing = weakRequirementOf(configuration, intent.resource) === 'nothing';
  // For the same reason, a node with a watchdog promise starts nothing until it has won.
  if (partitionRole !== 'primary' && promiseOf(state, intent.node) && !requiresNothing) return 'witness-not-won';
  if (isOwner(state, intent)) return null;
  if (awaitsWatchdog(state, intent.node)) return 'watchdog-not-armed';
  const roleDenial = awaitsWin(partition) ? 'witness-not-won' : PARTITION_ROLE_DENIALS[partitionRole];
  const denial = requiresNothing ? null : roleDenial;
  return denial ?? (isMembershipDurableFor(state, configuration, intent.node) ? null : 'membership-not-durable');
}

/** The voters that are present. Unlike `Disks`, a voter need not store the cluster state. */
export interface Voters {
  readonly voters: readonly string[];
}

/** Whether these voters would have quorum by themselves, for example after another node has left. */
export function wouldHaveQuorum(configuration: ClusterConfiguration, { voters }: Voters): boolean {
  return configuration.quorum.twoNode || 2 * votesOf(configuration, voters) > votesOf(configuration);
}

/** The votes of the named nodes, or of all configured nodes. */
export const votesOf = ({ nodes }: ClusterConfiguration, names?: readonly string[]): number =>
  nodes.reduce((sum, { name, votes }) => ((names?.includes(name) ?? true) ? sum + votes : sum), 0);

/** Returns the refusal of a command if the partition may not commit a change, or else `null`. */
export function commitRefusal(partition: Partition): Refusal | null {
  const denial = denialOf(partition, { kind: 'commit' });
  if (denial === null) return null;
  const { state, configuration } = partition;
  const isSuspended = configuration !== null && !configuration.observing && !mayTakeOver(state, configuration);
  const refusal = denialRefusal(denial, lostNames(state), isSuspended);
  return configuration?.observing ? { ...refusal, remedy: observerRemedy() } : refusal;
}
