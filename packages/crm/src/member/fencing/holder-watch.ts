/**
 * Tracks whether both nodes of a two-node cluster know which of them is the holder, the node that goes first in a fence
 * race.
 *
 * A partition can hide the last messages from one node. If those messages changed the holder, both nodes would take the
 * first turn. So each node acknowledges every change of the holder. Two nodes that have both seen their latest change
 * acknowledged have the same holder. A node without the acknowledgment takes a later turn (`dc/fencing/delay.ts`).
 * The holder acknowledges last, so it is never in doubt while its peer is sure of the second turn.
 *
 * The turns also depend on records that keep changing while the nodes are apart. So both use the records from when they
 * were last online together, and a restarted manager inherits them. A node acknowledges a step of a change of the
 * order times only together with those records, so the peer can rely on its turns (`replicated/state/order-times.ts`).
 * From feature level 2 on, a configuration with other turns is acknowledged like a change of the holder.
 */

import type { ClusterConfiguration } from '@nyx/config';
import { memoized } from '@nyx/foundation';
import Type, { type Static } from 'typebox';
import { type CommitDoubt, fencingGracePeriodOf, longestRoundMs } from '../../dc/fencing/delay.ts';
import { servingWeights } from '../../dc/fencing/ranking.ts';
import type { Effects } from '../../effects.ts';
import { updateDeviceRecords } from '../../replicated/apply/commands/obsolete-records.ts';
import { supportsOrderTimes } from '../../replicated/apply/nodes/order-times.ts';
import { isOnline } from '../../replicated/machines/node-machine.ts';
import type { MessageOf } from '../../replicated/messages/messages.ts';
import type { Replica } from '../../replicated/replica.ts';
import { type ClusterState, DeviceRecord } from '../../replicated/state/cluster-state.ts';
import { isEndedByLowerId, OrderTimes } from '../../replicated/state/order-times.ts';
import { Flag, Num, ReadonlyFields, Table, Text, TextOrNull } from '../../schema-parts.ts';

/** The inputs of this node's turns, from when both nodes were last online. */
export const RaceBasis = ReadonlyFields({
  /** The incarnations of both nodes. */
  incarnations: Text,
  agreedHolder: TextOrNull,
  held: ReadonlyFields({ selfHeld: Num, peerHeld: Num }),
  devices: Table(DeviceRecord),
  orderTimes: Type.Optional(OrderTimes),
  isCommitUnseen: Type.Optional(Flag),
  proposed: Type.Optional(ReadonlyFields({ gracePeriodMs: Num, roundMs: Num })),
});
export type RaceBasis = Static<typeof RaceBasis>;

const incarnationsIn = ({ nodes }: ClusterState): string => nodes.map(({ incarnation }) => incarnation).join();

/** The settings that the turns depend on. */
const turnSettingsOf = memoized((configuration: ClusterConfiguration): string =>
  JSON.stringify([configuration.fencing, fencingGracePeriodOf(configuration)]),
);

/** Returns the longest times of the proposed configurations, unless they all have the turns of the current one. */
function proposedTurns(replica: Replica, configuration: ClusterConfiguration): CommitDoubt['proposed'] {
  const all = replica.proposedConfigurations();
  if (all.every((each) => turnSettingsOf(each) === turnSettingsOf(configuration))) return undefined;
  const state = { ...replica.state, devices: structuredClone(replica.state.devices) };
  const rounds = all.map((each, index) => {
    updateDeviceRecords(state, all[index - 1] ?? configuration, each);
    return longestRoundMs({ state, configuration: each });
  });
  return { gracePeriodMs: Math.max(...all.map(fencingGracePeriodOf)), roundMs: Math.max(...rounds) };
}

export class HolderWatch {
  #basis: RaceBasis | null = null;
  /** The holder in this node's state, and the epoch and revision since which it has been. */
  #holder: { readonly name: string; readonly epoch: string; readonly revision: number } | null = null;
  /** The settings of the turns in this node's state, and the revision at which they have changed in this epoch. */
  #settings: { readonly text: string; readonly epoch: string; readonly revision: number | null } | null = null;
  /** The peer's latest acknowledgment. */
  #acknowledged: MessageOf<'holder-seen'> | null = null;
  /** This node's acknowledgment of the latest change, until it is sent. */
  #unsent: MessageOf<'holder-seen'> | null = null;
  /** The latest step of a change of the order times that this node has acknowledged. */
  #endedStep = '';

  /** The holder, if the peer is known to have seen it become the holder. Otherwise `null`. */
  agreedIn(state: ClusterState): string | null {
    return this.isInherited ? (this.basisIn(state)?.agreedHolder ?? null) : this.#agreed;
  }

  /** The basis of a race between the incarnations in `state`, or `null` if they were never online together. */
  basisIn(state: ClusterState): RaceBasis | null {
    return this.#basis?.incarnations === incarnationsIn(state) ? this.#basis : null;
  }

  get basis(): RaceBasis | null {
    return this.#basis;
  }

  /** Whether this manager has not been online together with its peer, so that any basis is its predecessor's. */
  get isInherited(): boolean {
    return this.#holder === null;
  }

  inherit(basis: RaceBasis | null): void {
    this.#basis = basis;
  }

  get #agreed(): string | null {
    const [holder, seen] = [this.#holder, this.#acknowledged];
    return holder && seen?.epoch === holder.epoch && seen.revision >= holder.revision ? holder.name : null;
  }

  get #isCommitUnseen(): boolean {
    const [settings, seen] = [this.#settings, this.#acknowledged];
    return settings?.revision != null && !(seen?.epoch === settings.epoch && seen.revision >= settings.revision);
  }

  /** Returns whether the settings of the turns have changed, and the peer will acknowledge that. */
  #noteSettings(text: string, state: ClusterState, epoch: string): boolean {
    const isSameEpoch = this.#settings?.epoch === epoch;
    if (isSameEpoch && this.#settings?.text === text) return false;
    const hasChanged = isSameEpoch && supportsOrderTimes(state);
    this.#settings = { text, epoch, revision: hasChanged ? state.revision : null };
    return hasChanged;
  }

  /** Follows the replicated state while both nodes are online. */
  follow(replica: Replica, effects: Effects): void {
    const { state, configuration, epoch, inSync, selfId } = replica;
    const [lower, higher] = state.nodes.filter(isOnline);
    if (!inSync || !configuration?.quorum.twoNode || !configuration.fencing.enabled || !lower || !higher) return;
    const held = servingWeights({ state, configuration });
    const { name } = (held.get(higher.name) ?? 0) > (held.get(lower.name) ?? 0) ? higher : lower;
    const hasOtherTurns = this.#noteSettings(turnSettingsOf(configuration), state, epoch);
    if (hasOtherTurns || this.#holder?.name !== name || this.#holder.epoch !== epoch) {
      this.#holder = { name, epoch, revision: state.revision };
      this.#unsent = { type: 'holder-seen', epoch, revision: state.revision };
    }
    const [self, peer] = lower.id === selfId ? [lower, higher] : [higher, lower];
    if (name === peer.name || this.#agreed !== null) this.#acknowledge(effects);
    const proposed = state.proposals.length > 0 && proposedTurns(replica, configuration);
    this.#basis = {
      incarnations: incarnationsIn(state),
      agreedHolder: this.#agreed,
      held: { selfHeld: held.get(self.name) ?? 0, peerHeld: held.get(peer.name) ?? 0 },
      devices: structuredClone(state.devices),
      ...(state.orderTimes && { orderTimes: state.orderTimes }),
      ...(this.#isCommitUnseen && { isCommitUnseen: true }),
      ...(proposed && { proposed }),
    };
    const change = state.orderTimes?.change;
    if (!change || isEndedByLowerId(change.step) !== (self === lower)) return;
    const seen = { type: 'order-times-seen', epoch, revision: change.revision, step: change.step } as const;
    if (JSON.stringify(seen) !== this.#endedStep) effects.send.push(seen);
    this.#endedStep = JSON.stringify(seen);
  }

  #acknowledge(effects: Effects): void {
    if (this.#unsent) effects.send.push(this.#unsent);
    this.#unsent = null;
  }

  /** Takes an acknowledgment from the peer. */
  take(seen: MessageOf<'holder-seen'>, effects: Effects): void {
    this.#acknowledged = seen;
    if (this.#agreed !== null) this.#acknowledge(effects);
    if (!this.#basis || this.isInherited) return;
    const { isCommitUnseen, ...rest } = this.#basis;
    this.#basis = {
      ...rest,
      agreedHolder: this.#agreed,
      ...(isCommitUnseen && this.#isCommitUnseen && { isCommitUnseen }),
    };
  }
}
