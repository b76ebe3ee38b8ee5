/**
 * Checks on a member that has missed a heartbeat, long before the ring suspects it.
 *
 * Its processes may only be slow, so its kernel is probed first, which replies under any load. If the kernel does not
 * reply, the member's fence devices are queried. If they report it as off, the ring removes it immediately. Any other
 * result leaves the membership unchanged, and no node is powered off.
 */

import type { PeerSilence } from '@nyx/membership/client';
import type { Effects, InputOf } from '../../effects.ts';
import { membersByRank } from '../../replicated/apply/nodes/presence.ts';
import { isMember } from '../../replicated/machines/node-machine.ts';
import { mayTakeOver } from '../../replicated/state/overrides.ts';
import type { PowerStatusHandler, PowerView } from './power-status-handler.ts';

export interface MissedHeartbeatView extends PowerView {
  readonly self: { readonly name: string };
}

export class MissedHeartbeatHandler {
  readonly #power: PowerStatusHandler;
  /** The incarnation of each node that is currently missing heartbeats, by name. */
  readonly #silent = new Map<string, number>();

  constructor(power: PowerStatusHandler) {
    this.#power = power;
  }

  /** Handles the ring's report about a peer's heartbeats. `view` is `null` if this member may not make decisions. */
  take(view: MissedHeartbeatView | null, name: string, { incarnation, isSilent }: PeerSilence, effects: Effects): void {
    if (!isSilent) {
      this.#silent.delete(name);
      this.#power.forget(name);
      return;
    }
    this.#silent.set(name, incarnation);
    if (!view || !this.#isResponsibleFor(view, name, incarnation)) return;
    const addresses = view.configuration.nodes.find((node) => node.name === name)?.links ?? [];
    effects.agents.push({ type: 'ask-kernel', target: name, addresses });
  }

  /** Handles the result of probing the kernel of an unresponsive member. */
  takeKernel(view: MissedHeartbeatView | null, { target, kernel }: InputOf<'kernel-known'>, effects: Effects): void {
    const incarnation = this.#silent.get(target);
    if (!view || kernel !== 'silent' || incarnation === undefined) return;
    if (this.#isResponsibleFor(view, target, incarnation)) this.#power.ask(view, target, effects);
  }

  /** Handles a power status reply. If the target is off, the ring stops waiting for it. */
  notePower({ state }: MissedHeartbeatView, target: string, effects: Effects): void {
    const proof = this.#power.proofOf(state, target);
    const node = state.nodes.find(({ name }) => name === target);
    if (proof === null || !node || !isMember(node) || this.#silent.get(target) !== proof.incarnation) return;
    effects.evicted.push({ id: node.id, incarnation: proof.incarnation });
  }

  /**
   * Whether this member checks on the target. Only the member that would be the DC without the unresponsive nodes does.
   */
  #isResponsibleFor({ self, state, configuration }: MissedHeartbeatView, target: string, incarnation: number): boolean {
    const node = state.nodes.find(({ name }) => name === target);
    const [first] = membersByRank(state).filter(({ name }) => !this.#silent.has(name));
    const isSameMember = isMember(node) && node?.incarnation === incarnation;
    return (
      isSameMember && first?.name === self.name && configuration.fencing.enabled && mayTakeOver(state, configuration)
    );
  }
}
