/** Runs the state machine in `local-role-machine.ts` and its timer, and keeps the reason for the current state. */

import { t } from '@nyx/foundation';
import type { SnapshotFrom } from 'xstate';
import type { PowerStatusHandler, PowerStatusReply } from '../dc/fencing/power-status-handler.ts';
import type { Effects } from '../effects.ts';
import type { Agreement } from '../replicated/agreement/primary-component.ts';
import { advance, begin } from '../replicated/machines/machine.ts';
import { isMember, isOnline } from '../replicated/machines/node-machine.ts';
import type { Replica } from '../replicated/replica.ts';
import { type ClusterState, findNode, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { type LocalRoleEvent, type LocalRoleState, localRoleMachine } from './local-role-machine.ts';

const TIMER_PREFIX = 'local-role/';

/** Sends `continue` only if the members have agreed to wait. A round without an agreement yet may include the peer. */
function proposeToContinue({ epoch, round }: Replica, effects: Effects): void {
  if (round?.agreement?.kind === 'waiting') effects.send.push({ type: 'continue', epoch, recovery: null });
}

export class LocalRole {
  #reason = t`this node has not contacted the other nodes yet`;
  #snapshot: SnapshotFrom<typeof localRoleMachine> = begin(localRoleMachine, undefined).snapshot;
  /** The peer that must be reported as powered off before this node may become the primary partition. */
  #unobservedPeer: string | null = null;
  readonly #power: PowerStatusHandler;

  constructor(power: PowerStatusHandler) {
    this.#power = power;
  }

  get state(): LocalRoleState {
    return this.#snapshot.value as LocalRoleState;
  }

  /** Whether this member belongs to a partition that has a cluster state. */
  get isAdmitted(): boolean {
    return this.state === 'catchingUp' || this.state === 'member' || this.state === 'dc';
  }

  /** The reason for the current state, as text for operators. A member keeps its role during a round, but is not in sync. */
  reason(inSync: boolean): string {
    const isInRound = !inSync && (this.state === 'member' || this.state === 'dc');
    return isInRound ? t`the nodes are comparing their cluster states after a membership change` : this.#reason;
  }

  take(event: LocalRoleEvent, reason: string, effects: Effects): void {
    this.#advance(event, effects);
    this.#reason = reason;
  }

  /** Applies the agreement that began the epoch. `name` is this node. */
  takeAgreement(agreement: Agreement, state: ClusterState, name: string, effects: Effects): void {
    if (this.#unobservedPeer !== null) this.#power.forget(this.#unobservedPeer);
    this.#unobservedPeer = agreement.kind === 'waiting' ? (agreement.unobservedPeer ?? null) : null;
    const refused = agreement.refused.find((entry) => entry.name === name);
    if (refused) return this.take({ type: 'REFUSED' }, refused.reason, effects);
    if (agreement.kind === 'waiting') {
      const type = agreement.lastSurvivor === name ? 'LAST_SURVIVOR' : 'WAITING';
      return this.take({ type }, agreement.reason, effects);
    }
    if (agreement.behind.includes(name)) {
      this.take({ type: 'BEHIND' }, t`this node is copying the cluster state from ${agreement.source}`, effects);
    } else if (!agreement.inSync.includes(name)) {
      const reason = t`this node has a newer cluster state than the other members and needs a majority to continue`;
      this.take({ type: 'WAITING' }, reason, effects);
    } else if (!isNodeOnline(state, name)) {
      this.take({ type: 'BEHIND' }, t`this node is starting from the cluster state on its disk`, effects);
    }
  }

  /** Follows this node's condition and the DC in the replicated state. */
  follow(state: ClusterState, name: string, effects: Effects): void {
    const self = findNode(state, name);
    if (!self) return;
    if (!isMember(self)) {
      effects.restart = t`the other nodes consider this node offline although it is running`;
      return;
    }
    if (!isOnline(self)) return;
    if (this.state === 'catchingUp')
      this.take({ type: 'CAUGHT_UP' }, t`this node has the current cluster state`, effects);
    const isDc = state.dc === name;
    if (isDc && this.state === 'member') {
      this.take({ type: 'BECAME_DC' }, t`this node is the DC, because it has been online longest`, effects);
    } else if (!isDc && this.state === 'dc') {
      this.take(
        { type: 'REPLACED_AS_DC' },
        state.dc === null ? t`no node is the DC` : t`${state.dc} is the DC`,
        effects,
      );
    }
  }

  takeTimer(id: string, replica: Replica, nowMs: number, effects: Effects): void {
    if (!id.startsWith(TIMER_PREFIX)) return;
    // xstate names a delayed event after its timer.
    const requests = this.#advance({ type: id.slice(TIMER_PREFIX.length) } as unknown as LocalRoleEvent, effects);
    if (!requests.includes('continueAlone')) return;
    const { state, configuration } = replica;
    if (this.#unobservedPeer === null) proposeToContinue(replica, effects);
    else if (configuration) this.#power.ask({ state, configuration, nowMs }, this.#unobservedPeer, effects);
  }

  /** Handles a power status reply. Returns false if it is not about the peer that this node is waiting for. */
  takePower(answer: PowerStatusReply, replica: Replica, nowMs: number, effects: Effects): boolean {
    if (answer.target !== this.#unobservedPeer) return false;
    if (this.#power.take(answer, nowMs) && this.#power.proofOf(replica.state, answer.target))
      proposeToContinue(replica, effects);
    return true;
  }

  #advance(event: LocalRoleEvent, effects: Effects): readonly string[] {
    const step = advance(localRoleMachine, this.#snapshot, event);
    this.#snapshot = step.snapshot;
    for (const timer of step.timers) effects.timers.push({ ...timer, id: `${TIMER_PREFIX}${timer.id}` });
    effects.statusChanged = true;
    return step.requests;
  }
}
