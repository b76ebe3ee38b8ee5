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
import { type Fencing, fencingStep } from '../../replicated/messages/fencing-messages.ts';
import type { Envelope } from '../../replicated/messages/messages.ts';
import type { Replica } from '../../replicated/replica.ts';
import { fenceRaceWeights } from '../../replicated/state/instance-queries.ts';

export class HolderWatch {
  /** The holder in this node's state, and the epoch and revision since which it has been. */
  #holder: { readonly name: string; readonly epoch: string; readonly revision: number } | null = null;
  /** The peer's latest acknowledgment. */
  #acknowledged: Fencing | null = null;

  /** The holder, if the peer is known to have seen it become the holder. Otherwise `null`. */
  get agreed(): string | null {
    const [holder, seen] = [this.#holder, this.#acknowledged];
    return holder && seen?.epoch === holder.epoch && seen.attempt >= holder.revision ? holder.name : null;
  }

  /** Follows the replicated state while both nodes are online. */
  follow({ state, configuration, epoch, inSync }: Replica, effects: Effects): void {
    const [lower, higher] = state.nodes.filter(isOnline);
    if (!inSync || !configuration?.quorum.twoNode || !configuration.fencing.enabled || !lower || !higher) return;
    const held = fenceRaceWeights(state);
    const { name } = (held.get(higher.name) ?? 0) > (held.get(lower.name) ?? 0) ? higher : lower;
    if (this.#holder?.name === name && this.#holder.epoch === epoch) return;
    this.#holder = { name, epoch, revision: state.revision };
    effects.send.push(fencingStep({ epoch, step: 'holder-seen', target: name, attempt: state.revision }));
  }

  /** Handles a message. Returns false if it is not an acknowledgment. */
  take({ sender, body }: Envelope, selfId: number): boolean {
    if (body.type !== 'fencing' || body.step !== 'holder-seen') return false;
    if (sender.node !== selfId) this.#acknowledged = body;
    return true;
  }
}
