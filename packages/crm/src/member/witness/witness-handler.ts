/** Runs the witness procedures that suit this node's situation. It does nothing in a cluster that never had a witness. */

import type { Effects, Input, Reply } from '../../effects.ts';
import { stopsWithoutWin } from '../../health/exclusive.ts';
import { isLeaving } from '../../replicated/machines/node-machine.ts';
import type { WitnessHealth } from '../../replicated/messages/witness-messages.ts';
import { findNode } from '../../replicated/state/cluster-state.ts';
import { couldContinue, usesWitness } from '../../replicated/state/witness-terms.ts';
import type { Phrase } from '../../reporting/phrases.ts';
import { refusalFor } from '../../reporting/refusals.ts';
import { awaitSelfFencing, contend, limitContest, recordSurvivor } from './alone.ts';
import { type Member, type MemberParts, peerOf, sendStep } from './member.ts';
import { Procedure, pause, type Steps, until } from './procedure.ts';
import { checkWitness, maintainTerms, remainingNode } from './together.ts';
import { type Situation, WatchdogControl } from './watchdog.ts';

/** How long the announcement of a restart waits for the peer to store that this node's watchdog is disarmed. */
const DISARM_TIMEOUT_MS = 5000;
/** How long a shutdown waits for terms under which the peer can continue, for example with the casting vote. */
const HAND_OVER_TIMEOUT_MS = 5000;

/** What only this node knows about the witness. */
export interface LocalWitnessView {
  readonly situation: Situation;
  readonly health: WitnessHealth | null;
  readonly defeat: Phrase | null;
  readonly isWatchdogDisarmed: boolean;
}

export class WitnessHandler {
  readonly #member: Member;
  readonly #watchdog: WatchdogControl;
  /** Each situation has up to two concurrent procedures, `first` and `second`. The others outlive it. */
  readonly #procedures: Readonly<Record<'first' | 'second' | 'watchdog' | 'restart' | 'leave', Procedure>>;
  /** The commands that announce a restart of this node and are not answered yet. */
  readonly #announcements = new Set<string>();
  readonly #heldReplies: Reply[] = [];
  /** The epoch and situation for which the procedures run. */
  #runsFor: string | null = null;
  #reported = '';
  #reportedIn = '';
  #shown = '';

  constructor(parts: MemberParts) {
    let count = 0;
    const nextId = (): number => ++count;
    this.#member = { ...parts, nextId, health: null, defeat: null, waitingSinceMs: null };
    this.#watchdog = new WatchdogControl(this.#member, () => this.#situation);
    const named = (name: string): Procedure => new Procedure(name, nextId);
    this.#procedures = {
      first: named('first'),
      second: named('second'),
      watchdog: named('watchdog'),
      restart: named('restart'),
      leave: named('leave'),
    };
  }

  get view(): LocalWitnessView {
    const { health, defeat } = this.#member;
    return { situation: this.#situation, health, defeat, isWatchdogDisarmed: this.#watchdog.isDisarmed };
  }

  /** Whether this node must stop its resources, because its peer may take them over without a fence device. */
  get hasLostQuorum(): boolean {
    const { replica, self, defeat } = this.#member;
    const { state, configuration } = replica;
    if (defeat === null || !configuration || this.#situation !== 'contending') return false;
    // The peer's ring still answers, so the watchdog is fed and the peer takes nothing over.
    if (peerOf(this.#member)?.condition === 'manager-gone') return false;
    // With quorum, the stops of its clones would wait for a fencing that this node may not do.
    if (isLeaving(findNode(state, self.name))) return true;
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
    this.#holdExit(input, effects);
    for (const procedure of Object.values(this.#procedures)) {
      if (input.type === 'witness-answer') procedure.takeAnswer(input.id, input.answer, effects);
      if (input.type === 'timer') procedure.takeTimer(input.id, effects);
      procedure.follow(effects);
    }
    this.#report(effects);
    return hadLostQuorum !== this.hasLostQuorum;
  }

  #followSituation(effects: Effects): void {
    const { first, second, watchdog } = this.#procedures;
    if (this.#runsFor === null) watchdog.run(this.#watchdog.run(), effects);
    const runsFor = `${this.#member.replica.epoch} ${this.#situation}`;
    if (runsFor === this.#runsFor) return;
    this.#runsFor = runsFor;
    this.#member.defeat = null;
    if (this.#situation === 'together') this.#member.waitingSinceMs = null;
    const steps = this.#steps();
    first.run(steps[0] ?? null, effects);
    second.run(steps[1] ?? null, effects);
  }

  #steps(): readonly Steps[] {
    const member = this.#member;
    const { state, inSync, partitionRole } = member.replica;
    const situation = this.#situation;
    if (situation === 'together') {
      const repair = { isNeeded: false };
      return [checkWitness(member, repair), maintainTerms(member, repair)];
    }
    if (situation === 'unagreed' || !usesWitness(state)) return [];
    if (situation === 'alone') return [recordSurvivor(member), awaitSelfFencing(member)];
    return inSync && partitionRole === 'non-primary' ? [limitContest(member)] : [contend(member), limitContest(member)];
  }

  /** An armed watchdog would reset the host when `nyxd` exits, so a shutdown or restart waits until it is disarmed. */
  #holdExit(input: Input, effects: Effects): void {
    const beginsToLeave = effects.leave && !this.#watchdog.isLeaving;
    effects.leave = false;
    if (beginsToLeave) this.#procedures.leave.run(this.#leave(), effects);
    if (input.type === 'submit' && input.command.type === 'announce-restart') this.#announcements.add(input.commandId);
    const index = effects.replies.findIndex(
      (reply) => this.#announcements.delete(reply.commandId) && 'acceptance' in reply,
    );
    if (index < 0) return;
    this.#heldReplies.push(...effects.replies.splice(index, 1));
    this.#procedures.restart.run(this.#answerRestart(), effects);
  }

  *#leave(): Steps {
    const { replica, step } = this.#member;
    this.#watchdog.isLeaving = true;
    yield pause(HAND_OVER_TIMEOUT_MS, () => {
      const peer = remainingNode(replica.state, step().epochMs);
      return peer === undefined || couldContinue(replica.state, peer);
    });
    yield until(() => this.#watchdog.isDisarmed);
    step().effects.leave = true;
  }

  *#answerRestart(): Steps {
    const { self, step } = this.#member;
    yield pause(DISARM_TIMEOUT_MS, () => this.#watchdog.isDisarmed);
    const refusal = refusalFor('watchdog-still-armed', { node: self.name });
    for (const reply of this.#heldReplies.splice(0))
      step().effects.replies.push(this.#watchdog.isDisarmed ? reply : { commandId: reply.commandId, refusal });
  }

  #report(effects: Effects): void {
    const { replica, health } = this.#member;
    const shown = JSON.stringify(this.view);
    effects.statusChanged ||= shown !== this.#shown;
    this.#shown = shown;
    if (this.#situation !== 'together' || !(replica.configuration?.witness || usesWitness(replica.state))) return;
    const watchdog = this.#watchdog.report(this.#reportedIn !== replica.epoch);
    const reported = JSON.stringify([replica.epoch, health, watchdog]);
    if (!watchdog || reported === this.#reported) return;
    this.#reported = reported;
    this.#reportedIn = replica.epoch;
    sendStep(this.#member, { kind: 'report', report: { witness: health, ...watchdog } });
  }
}
