/**
 * Checks on a member that has missed a heartbeat, long before the ring suspects it.
 *
 * Its processes may only be slow, so its kernel is probed first, which replies under any load. If the kernel does not
 * reply, the member's fence devices are queried. If they report it as off, the ring removes it immediately. Any other
 * result leaves the membership unchanged, and no node is powered off.
 *
 * A BMC can report a power loss seconds late, and a slow timing profile suspects the member only after half a minute.
 * So the check is repeated, as long as a query can end before the earliest order to fence the member.
 */

import type { PeerSilence } from '@nyx/membership/client';
import type { Effects, InputOf } from '../../effects.ts';
import { membersByRank } from '../../replicated/apply/nodes/presence.ts';
import { isMember } from '../../replicated/machines/node-machine.ts';
import { mayTakeOver } from '../../replicated/state/overrides.ts';
import { fencingGracePeriodOf, QUERY_WAIT_MAX_MS } from './delay.ts';
import type { PowerStatusHandler, PowerView } from './power-status-handler.ts';

export interface MissedHeartbeatView extends PowerView {
  readonly self: { readonly name: string };
}

interface SilentMember {
  readonly incarnation: number;
  /** When the repeated queries must have ended, on this node's monotonic clock. */
  readonly untilMs: number;
  isRepeated: boolean;
}

const TIMER_PREFIX = 'silence/';
/** The pause between checks. A level is not queried while it has a pending query. */
const REPEAT_MS = 1000;
/** The grace period has begun at most this long before the ring's report. */
const REPORT_LAG_MS = 1000;

export class MissedHeartbeatHandler {
  readonly #power: PowerStatusHandler;
  /** The nodes that are currently missing heartbeats, by name. */
  readonly #silent = new Map<string, SilentMember>();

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
    const untilMs = view ? view.nowMs + fencingGracePeriodOf(view.configuration) - REPORT_LAG_MS : 0;
    const member = { incarnation, untilMs, isRepeated: false };
    this.#silent.set(name, member);
    if (view) this.#check(view, name, member, effects);
  }

  takeTimer(view: MissedHeartbeatView | null, id: string, effects: Effects): void {
    if (!view || !id.startsWith(TIMER_PREFIX)) return;
    const name = id.slice(TIMER_PREFIX.length);
    const member = this.#silent.get(name);
    if (!member) return;
    member.isRepeated = true;
    this.#check(view, name, member, effects);
  }

  /** The kernel is probed each time, because a host that is going down can still answer the first probe. */
  #check(view: MissedHeartbeatView, name: string, member: SilentMember, effects: Effects): void {
    const { incarnation, untilMs, isRepeated } = member;
    if (!this.#isResponsibleFor(view, name, incarnation)) return;
    const addresses = view.configuration.nodes.find((node) => node.name === name)?.links ?? [];
    effects.agents.push({ type: 'ask-kernel', target: name, addresses, isRepeated });
    if (view.nowMs + REPEAT_MS + QUERY_WAIT_MAX_MS < untilMs)
      effects.timers.push({ type: 'arm', id: `${TIMER_PREFIX}${name}`, delayMs: REPEAT_MS });
  }

  /** Handles the result of probing the kernel of an unresponsive member. */
  takeKernel(view: MissedHeartbeatView | null, { target, kernel }: InputOf<'kernel-known'>, effects: Effects): void {
    const member = this.#silent.get(target);
    if (!view || kernel !== 'silent' || !member) return;
    const { incarnation, untilMs, isRepeated } = member;
    const limit = isRepeated ? { withinMs: Math.floor(untilMs - view.nowMs) } : {};
    if (this.#isResponsibleFor(view, target, incarnation)) this.#power.ask(view, target, effects, limit);
  }

  /** Handles a power status reply. If the target is off, the ring stops waiting for it. */
  notePower({ state }: MissedHeartbeatView, target: string, effects: Effects): void {
    const proof = this.#power.proofOf(state, target);
    const node = state.nodes.find(({ name }) => name === target);
    if (proof === null || !node || !isMember(node) || this.#silent.get(target)?.incarnation !== proof.incarnation)
      return;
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
