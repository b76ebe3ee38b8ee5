/**
 * Keeps what the next manager on this host needs to continue a failover, and resumes from what the previous one left.
 *
 * A manager can exit at any moment, so the shell stores both files before it carries out any other effect of a step.
 * They do not survive a reboot, and do not depend on the state disk. See `docs/internals/crm/manager-restart.md`.
 */

import type { Effects, ManagerCoreOptions } from '../../effects.ts';
import type { Replica } from '../../replicated/replica.ts';
import { recordEarlierEvents } from '../../replicated/reporting/record.ts';
import { type ClusterState, isNodeOnline } from '../../replicated/state/cluster-state.ts';
import type { LocalWorkHandler } from '../local-work-handler.ts';
import type { RingWatch } from '../ring-watch.ts';
import { type CheckpointNote, EMPTY_NOTE, readNote } from './checkpoint-note.ts';
import { allowsResumption, RESUMPTION_WINDOW_MS } from './resumption.ts';

const RUNNING_TIMER = 'checkpoint/running';
/** How often the note says again that the manager is running. */
const RUNNING_INTERVAL_MS = 1000;
/** The number of recent events in the copy of the state. The disk supplies the older ones. */
const COPIED_EVENTS = 200;

interface LocalConditions {
  readonly impairment: string | null;
  /** See `write-hold.ts`. */
  readonly isWriteHeld: boolean;
  readonly isLeaving: boolean;
}

export class Checkpoint {
  readonly #options: ManagerCoreOptions;
  readonly #replica: Replica;
  readonly #ring: RingWatch;
  readonly #localWork: LocalWorkHandler;
  readonly #inherited: CheckpointNote;
  /** The previous manager's copy of the state, until this manager has live state. */
  #inheritedState: string | null;
  #lastRunning: CheckpointNote['lastRunning'];
  /** When the timer for the next renewal of `#lastRunning` was armed, or `null` if it is not armed. */
  #renewedMs: number | null = null;
  #writtenNote: string;
  /** The state object that was copied last, with the parts of it whose changes need a new copy at once. */
  #copied: (Pick<ClusterState, 'agentAttributes'> & { state: ClusterState; fencing: string }) | null = null;
  #triedEpoch = '';
  #hasBegun = false;

  constructor(options: ManagerCoreOptions, replica: Replica, ring: RingWatch, localWork: LocalWorkHandler) {
    this.#options = options;
    this.#replica = replica;
    this.#ring = ring;
    this.#localWork = localWork;
    const { note, state, clockShiftMs } = options.checkpoint;
    this.#inherited = note === null ? EMPTY_NOTE : readNote(note);
    this.#inheritedState = state;
    this.#writtenNote = note ?? JSON.stringify(EMPTY_NOTE);
    const { lastRunning, race } = this.#inherited;
    this.#lastRunning = lastRunning && { ...lastRunning, atMs: lastRunning.atMs + clockShiftMs };
    localWork.holder.inherit(race);
  }

  /** The impairment that decided the previous manager's turn. A new manager lacks the history to detect it. */
  get impairment(): string | null {
    const { holder } = this.#localWork;
    return holder.isInherited && holder.basisIn(this.#replica.state) ? this.#inherited.impairment : null;
  }

  /** Whether an earlier manager of the same ring process was shutting down. */
  get wasLeaving(): boolean {
    return this.#inherited.leaving === this.#ring.membership?.self.incarnation;
  }

  /**
   * Ends the wait for a lost peer, if the peer cannot have continued alone since the previous manager was running.
   * Returns whether it did. The replica then has the previous manager's state.
   */
  resume(nowMs: number): boolean {
    const { epoch, round, members, state, integrity } = this.#replica;
    const view = this.#ring.membership;
    const since = this.#lastRunning;
    if (round?.agreement?.kind !== 'waiting' || this.#inheritedState === null || this.#triedEpoch === epoch)
      return false;
    // A last survivor continues from its disk.
    if (members.length > 1 || state.primary.component.members.length === 1 || integrity.fault !== null) return false;
    if (!view || since?.incarnation !== view.self.incarnation || view.configuration.members.length > 1) return false;
    const peer = view.absent.find(({ state }) => state === 'lost' || state === 'fenced');
    if (!peer) return false;
    // Only this node's manager reports its peer as fenced, so a manager was running after that peer was last heard.
    const heardMs = peer.state === 'fenced' ? since.atMs : this.#ring.repliedAtMs(peer.name, nowMs);
    if (heardMs >= since.atMs + RESUMPTION_WINDOW_MS) return false;
    this.#triedEpoch = epoch;
    const copy = this.#readCopy(this.#inheritedState);
    if (copy === null) return false;
    this.#replica.resume(copy, {
      incarnation: since.incarnation,
      absent: [{ name: peer.name, state: peer.state, incarnation: peer.incarnation }],
      silentMs: this.#ring.silence(),
    });
    return true;
  }

  /** Returns the copy with the whole event log, or `null` if this release cannot read it. */
  #readCopy(text: string): ClusterState | null {
    try {
      const copy = this.#options.environment.readSnapshot(text);
      recordEarlierEvents(copy, this.#replica.state);
      return copy;
    } catch {
      return null;
    }
  }

  takeTimer(id: string, nowMs: number, effects: Effects): void {
    if (id !== RUNNING_TIMER) return;
    // The ring may have removed a stalled manager from the group. That manager finds out before the next timer.
    if (nowMs - (this.#renewedMs ?? nowMs) > 2 * RUNNING_INTERVAL_MS) this.#awaitRenewal(nowMs, effects);
    else this.#renewedMs = null;
  }

  #awaitRenewal(nowMs: number, effects: Effects): void {
    this.#renewedMs = nowMs;
    effects.timers.push({ type: 'arm', id: RUNNING_TIMER, delayMs: RUNNING_INTERVAL_MS });
  }

  /** Updates the files. Call this at the end of every step, also of one that has failed. */
  finishStep({ impairment, isWriteHeld, isLeaving }: LocalConditions, nowMs: number, effects: Effects): void {
    const { fenceAgents, holder } = this.#localWork;
    if (!this.#hasBegun) fenceAgents.inherit(this.#inherited.orders, this.#replica, effects);
    this.#hasBegun = true;
    if (this.#replica.integrity.fault !== null) this.#lastRunning = null;
    else if (this.#replica.inSync) this.#followState(isWriteHeld, nowMs, effects);
    const note: CheckpointNote = {
      orders: fenceAgents.orders,
      race: holder.basis,
      impairment: impairment ?? (holder.isInherited ? this.#inherited.impairment : null),
      lastRunning: this.#lastRunning,
      leaving: (isLeaving ? this.#ring.membership?.self.incarnation : null) ?? this.#inherited.leaving,
    };
    const text = JSON.stringify(note);
    if (text !== this.#writtenNote) effects.checkpoint.push({ file: 'note', text });
    this.#writtenNote = text;
  }

  #followState(isWriteHeld: boolean, nowMs: number, effects: Effects): void {
    const { state, configuration, partitionRole } = this.#replica;
    const { self, environment } = this.#options;
    this.#inheritedState = null;
    const isAllowed =
      configuration !== null && !allowsResumption({ state, configuration }, environment, self.name).includes(false);
    if (!isAllowed || partitionRole === 'non-primary') {
      this.#lastRunning = null;
      this.#copied = null;
      return;
    }
    // As on the disk, only changes of the primary partition are kept.
    if (partitionRole === 'primary' && !isWriteHeld) this.#copyState(effects);
    const incarnation = this.#ring.membership?.self.incarnation;
    const hasCopy = this.#copied !== null || this.#lastRunning?.incarnation === incarnation;
    // The peer fences a node that is not online in time without waiting for a turn.
    if (this.#renewedMs !== null || incarnation === undefined || !hasCopy || !isNodeOnline(state, self.name)) return;
    this.#lastRunning = { incarnation, atMs: nowMs };
    this.#awaitRenewal(nowMs, effects);
  }

  /** Copies each state that goes to the disk, and each change that is acknowledged or acted on without a disk write. */
  #copyState(effects: Effects): void {
    const { state } = this.#replica;
    const { agentAttributes, nodes, primary } = state;
    const fencing = JSON.stringify([primary.survivorOnDisk, nodes.map((node) => [node.fencing, node.backByMs])]);
    const copied = this.#copied;
    const isCurrent =
      copied?.state === state && copied.agentAttributes === agentAttributes && copied.fencing === fencing;
    if (isCurrent && !effects.writes.some(({ type }) => type === 'state')) return;
    this.#copied = { state, agentAttributes, fencing };
    effects.checkpoint.push({ file: 'state', text: this.#replica.stateText(COPIED_EVENTS) });
  }
}
