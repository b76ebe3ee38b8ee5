/** Runs the witness procedures that suit this node's situation. It does nothing in a cluster that never had a witness. */

import type { Effects, Input, Reply } from '../../effects.ts';
import { stopsWithoutWin } from '../../health/exclusive.ts';
import { isMember } from '../../replicated/machines/node-machine.ts';
import type { WitnessHealth } from '../../replicated/messages/witness-messages.ts';
import { couldContinue, dependsOnWitness, usesWitness } from '../../replicated/state/witness-terms.ts';
import type { Phrase } from '../../reporting/phrases.ts';
import { refusalFor } from '../../reporting/refusals.ts';
import { awaitSelfFencing, contend, keepRecord, limitContest } from './alone.ts';
import { type Member, type MemberParts, peerOf, sendStep } from './member.ts';
import { Procedure, pause, type Steps, until } from './procedure.ts';
import { resign } from './resignation.ts';
import { checkWitness, maintainTerms } from './together.ts';
import { type Situation, WatchdogControl } from './watchdog.ts';

/**
 * How long a node waits for the handover. A shutdown outlasts a stall of the peer's manager. The wait of a restart is part
 * of the time that was announced.
 */
const HAND_OVER_TIMEOUT_MS = { shutdown: 35_000, restart: 5000 } as const;

/** What only this node knows about the witness. */
export interface LocalWitnessView {
  readonly situation: Situation;
  readonly health: WitnessHealth | null;
  readonly defeat: Phrase | null;
  /** See `Member`. */
  readonly turnAtMs: number | undefined;
  readonly isWatchdogDisarmed: boolean;
}

export class WitnessHandler {
  readonly #member: Member;
  readonly #watchdog: WatchdogControl;
  /** Each situation has up to three concurrent procedures, `first` to `third`. The others outlive it. */
  readonly #procedures: Readonly<Record<'first' | 'second' | 'third' | 'watchdog' | 'restart' | 'leave', Procedure>>;
  /** The commands that announce a restart of this node and are not answered yet. */
  readonly #announcements = new Set<string>();
  readonly #heldReplies: Reply[] = [];
  /** The epoch and situation for which the procedures run. */
  #runsFor: string | null = null;
  #hasHandedOver = false;
  #reported = '';
  #reportedIn = '';
  #shown = '';

  constructor(parts: MemberParts) {
    let count = 0;
    const nextId = (): number => ++count;
    this.#member = { ...parts, nextId, health: null, namedIn: undefined, defeat: null, waitingSinceMs: null };
    this.#watchdog = new WatchdogControl(this.#member, () => this.#situation);
    const named = (name: string): Procedure => new Procedure(name, nextId);
    this.#procedures = {
      first: named('first'),
      second: named('second'),
      third: named('third'),
      watchdog: named('watchdog'),
      restart: named('restart'),
      leave: named('leave'),
    };
  }

  get view(): LocalWitnessView {
    const { health, defeat, turnAtMs } = this.#member;
    return { situation: this.#situation, health, defeat, turnAtMs, isWatchdogDisarmed: this.#watchdog.isDisarmed };
  }

  /** Whether this node must stop its resources, because its peer may take them over without a fence device. */
  get hasLostQuorum(): boolean {
    const { replica, self, defeat } = this.#member;
    const { state, configuration } = replica;
    if (defeat === null || !configuration) return false;
    if (this.#situation !== 'contending') return this.#situation === 'alone';
    // The peer's ring still answers, so the watchdog is fed and the peer takes nothing over.
    if (peerOf(this.#member)?.condition === 'manager-gone') return false;
    return stopsWithoutWin({ state, configuration }, self.name);
  }

  get #situation(): Situation {
    const { inSync, isPrimary, round, state } = this.#member.replica;
    if (!inSync)
      return round?.agreement?.kind === 'waiting' && round.agreement.needsWin === this.#member.self.name
        ? 'contending'
        : 'unagreed';
    if (!isPrimary) return 'contending';
    return state.primary.component.members.length > 1 ? 'together' : 'alone';
  }

  /** Takes every input of the core, after the replica has. Returns whether `hasLostQuorum` has changed as a result. */
  take(input: Input, effects: Effects): boolean {
    if (!this.#member.replica.state.arbitration) return false;
    const hadLostQuorum = this.hasLostQuorum;
    this.#followSituation(effects);
    this.#holdRestart(input, effects);
    for (const procedure of Object.values(this.#procedures)) {
      if (input.type === 'witness-answer') procedure.takeAnswer(input.id, input.answer, effects);
      if (input.type === 'timer') procedure.takeTimer(input.id, effects);
      procedure.follow(effects);
    }
    this.#report(effects);
    return hadLostQuorum !== this.hasLostQuorum;
  }

  #followSituation(effects: Effects): void {
    const { first, second, third, watchdog } = this.#procedures;
    if (this.#runsFor === null) watchdog.run(this.#watchdog.run(), effects);
    const runsFor = `${this.#member.replica.epoch} ${this.#situation} ${this.#lacksOnlyFencing}`;
    if (runsFor === this.#runsFor) return;
    this.#runsFor = runsFor;
    this.#member.defeat = null;
    this.#member.namedIn = undefined;
    this.#member.turnAtMs = undefined;
    if (this.#situation === 'together') this.#member.waitingSinceMs = null;
    const steps = this.#steps();
    first.run(steps[0] ?? null, effects);
    second.run(steps[1] ?? null, effects);
    third.run(steps[2] ?? null, effects);
  }

  get #lacksOnlyFencing(): boolean {
    const { replica, self } = this.#member;
    return this.#situation === 'contending' && !dependsOnWitness(replica.state, [self.name]);
  }

  #steps(): readonly Steps[] {
    const member = this.#member;
    const { state, inSync, partitionRole } = member.replica;
    const situation = this.#situation;
    if (situation === 'together') {
      const repair = { isNeeded: false };
      return [checkWitness(member, repair), maintainTerms(member, repair), resign(member)];
    }
    if (situation === 'unagreed' || !usesWitness(state) || this.#lacksOnlyFencing) return [];
    if (situation === 'alone') return [keepRecord(member), awaitSelfFencing(member)];
    return inSync && partitionRole === 'non-primary' ? [limitContest(member)] : [contend(member), limitContest(member)];
  }

  /** Begins the handover of a node that has stopped its resources for a shutdown. */
  handOver(effects: Effects): void {
    if (!this.hasHandedOver && !this.#watchdog.isLeaving) this.#procedures.leave.run(this.#leave(), effects);
  }

  get hasHandedOver(): boolean {
    return this.#hasHandedOver || !this.#member.replica.state.arbitration;
  }

  /** Delays the reply that lets a restart begin until the handover is complete. */
  #holdRestart(input: Input, effects: Effects): void {
    if (input.type === 'submit' && input.command.type === 'announce-restart') this.#announcements.add(input.commandId);
    const index = effects.replies.findIndex(
      (reply) => this.#announcements.delete(reply.commandId) && 'acceptance' in reply,
    );
    if (index < 0) return;
    this.#heldReplies.push(...effects.replies.splice(index, 1));
    this.#procedures.restart.run(this.#answerRestart(), effects);
  }

  /** Whether this node can exit without a reset of either host, and without its peer needing the witness (rule 10). */
  #isHandedOver(): boolean {
    const { replica, self } = this.#member;
    const { state, configuration } = replica;
    const peer = peerOf(this.#member);
    if (!this.#watchdog.isDisarmed) return false;
    if (!peer || !(isMember(peer) || peer.condition === 'manager-gone')) return true;
    if (!state.arbitration || !configuration?.witness) return !usesWitness(state);
    // The terms cannot change without both disks.
    if (state.nodes.some(({ diskError }) => diskError !== null)) return couldContinue(state, peer.name);
    const { terms, change, reports } = state.arbitration;
    return terms.departing === self.name && change === null && !(terms.witness && reports[peer.name]?.watchdog);
  }

  *#leave(): Steps {
    this.#watchdog.isLeaving = true;
    yield pause(HAND_OVER_TIMEOUT_MS.shutdown, () => this.#isHandedOver());
    yield until(() => this.#watchdog.isDisarmed);
    this.#hasHandedOver = true;
  }

  *#answerRestart(): Steps {
    const { self, step } = this.#member;
    yield pause(HAND_OVER_TIMEOUT_MS.restart, () => this.#isHandedOver());
    const refusal = refusalFor('watchdog-still-armed', { node: self.name });
    for (const reply of this.#heldReplies.splice(0))
      step().effects.replies.push(this.#watchdog.isDisarmed ? reply : { commandId: reply.commandId, refusal });
  }

  #report(effects: Effects): void {
    const { replica, health, namedIn, disk } = this.#member;
    const shown = JSON.stringify(this.view);
    effects.statusChanged ||= shown !== this.#shown;
    this.#shown = shown;
    if (this.#situation !== 'together' || !(replica.configuration?.witness || usesWitness(replica.state))) return;
    const watchdog = this.#watchdog.report(this.#reportedIn !== replica.epoch);
    const own = {
      witness: health,
      ...(namedIn !== undefined && { namedIn }),
      ...(disk.mayHoldVote && { mayHoldVote: true as const }),
    };
    const reported = JSON.stringify([replica.epoch, own, watchdog]);
    if (!watchdog || reported === this.#reported) return;
    this.#reported = reported;
    this.#reportedIn = replica.epoch;
    sendStep(this.#member, { kind: 'report', report: { ...own, ...watchdog } });
  }
}
