/**
 * Tracks whether both nodes of a two-node cluster know which of them is the holder, the node that goes first in a fence
 * race.
 *
 * A partition can hide the last messages from one node. If those messages changed the holder, both nodes would take the
 * first turn. So each node acknowledges every change of the holder. Two nodes that have both seen their latest change
 * acknowledged have the same holder. A node without the acknowledgment takes a later turn (`dc/fencing/delay.ts`).
 */

import type { Effects } from '../../effects.ts';
import { isOnline } from '../../replicated/machines/node-machine.ts';
import type { MessageOf } from '../../replicated/messages/messages.ts';
import type { Replica } from '../../replicated/replica.ts';
import { fenceRaceWeights } from '../../replicated/state/instance-queries.ts';

export class HolderWatch {
  /** The holder in this node's state, and the epoch and revision since which it has been. */
  #holder: { readonly name: string; readonly epoch: string; readonly revision: number } | null = null;
  /** The peer's latest acknowledgment. */
  #acknowledged: MessageOf<'holder-seen'> | null = null;

  /** The holder, if the peer is known to have seen it become the holder. Otherwise `null`. */
  get agreed(): string | null {
    const [holder, seen] = [this.#holder, this.#acknowledged];
    return holder && seen?.epoch === holder.epoch && seen.revision >= holder.revision ? holder.name : null;
  }

  /** Follows the replicated state while both nodes are online. */
  follow({ state, configuration, epoch, inSync }: Replica, effects: Effects): void {
    const [lower, higher] = state.nodes.filter(isOnline);
    if (!inSync || !configuration?.quorum.twoNode || !configuration.fencing.enabled || !lower || !higher) return;
    const held = fenceRaceWeights(state);
    const { name } = (held.get(higher.name) ?? 0) > (held.get(lower.name) ?? 0) ? higher : lower;
    if (this.#holder?.name === name && this.#holder.epoch === epoch) return;
    this.#holder = { name, epoch, revision: state.revision };
    effects.send.push({ type: 'holder-seen', epoch, revision: state.revision });
  }

  /** Takes an acknowledgment from the peer. */
  take(seen: MessageOf<'holder-seen'>): void {
    this.#acknowledged = seen;
  }
}
