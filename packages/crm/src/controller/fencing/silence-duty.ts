/**
 * What is done about a member that has missed a heartbeat, long before its ring suspects it.
 *
 * Its processes may merely be slow, so its kernel is asked, which answers whatever the load is. If that is silent too, its fence devices are asked whether it has power.
 * Where it has none, the ring goes on without it at once. Nothing else follows from silence so short: the membership stays as it is, and nobody is switched off.
 */

import type { PeerSilence } from '@nyx/membership/client';
import type { Effects, InputBody } from '../effects.ts';
import { membersByRank } from '../replica/presence.ts';
import { isMember } from '../state/cluster-state.ts';
import { mayTakeOver } from '../state/holds.ts';
import type { PowerDuty, PowerView } from './power-duty.ts';

export interface SilenceView extends PowerView {
  readonly self: { readonly name: string };
}

export class SilenceDuty {
  readonly #power: PowerDuty;
  /** By name: the starts of nodes that are silent now. */
  readonly #silent = new Map<string, number>();

  constructor(power: PowerDuty) {
    this.#power = power;
  }

  /** Takes what the ring tells of a peer; `view` is `null` where this member may decide nothing. */
  take(view: SilenceView | null, name: string, { incarnation, isSilent }: PeerSilence, effects: Effects): void {
    if (!isSilent) {
      this.#silent.delete(name);
      this.#power.forget(name);
      return;
    }
    this.#silent.set(name, incarnation);
    if (!view || !this.#looksAfter(view, name, incarnation)) return;
    const addresses = view.configuration.nodes.find((node) => node.name === name)?.links ?? [];
    effects.agents.push({ type: 'ask-kernel', target: name, addresses });
  }

  /** The kernel of a silent member has answered, or has not. */
  takeKernel(
    view: SilenceView | null,
    { target, kernel }: Extract<InputBody, { type: 'kernel-known' }>,
    effects: Effects,
  ): void {
    const incarnation = this.#silent.get(target);
    if (!view || kernel !== 'silent' || incarnation === undefined) return;
    if (this.#looksAfter(view, target, incarnation)) this.#power.ask(view, target, effects);
  }

  /** The target's devices have answered: if it is dead, the ring need not wait for it. */
  notePower({ state }: SilenceView, target: string, effects: Effects): void {
    const proof = this.#power.proofOf(state, target);
    const node = state.nodes.find(({ name }) => name === target);
    if (proof === null || !node || !isMember(node) || this.#silent.get(target) !== proof.incarnation) return;
    effects.givenUp.push({ id: node.id, incarnation: proof.incarnation });
  }

  /** Whether it is for this member to look: one does, who will be in charge once those that are silent are gone. */
  #looksAfter({ self, state, configuration }: SilenceView, target: string, incarnation: number): boolean {
    const node = state.nodes.find(({ name }) => name === target);
    const [first] = membersByRank(state).filter(({ name }) => !this.#silent.has(name));
    const isSameMember = isMember(node) && node?.incarnation === incarnation;
    return (
      isSameMember && first?.name === self.name && configuration.fencing.enabled && mayTakeOver(state, configuration)
    );
  }
}
