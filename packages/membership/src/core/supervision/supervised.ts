/**
 * State machine for one supervised process.
 *
 * It decides when the process has missed its heartbeats, how to terminate it (SIGTERM, then SIGKILL), and how long to
 * wait before a restart. `supervision-core.ts` manages the set of processes.
 */
import type { SupervisedView } from '../../contract.ts';
import type { SupervisionPhase, SupervisionReport, SupervisionTerms, SupervisionWork } from './terms.ts';

/** Minimum time between asking a process to terminate and killing it. */
const WARNING_MS_MIN = 1000;
/** A restarted program must register within this time. */
const REGISTRATION_MS = 30_000;
/** Initial restart backoff. The first restart is immediate, and the delay doubles with each further recent restart. */
const RESTART_PAUSE_MS = 250;
const RESTART_PAUSE_MS_MAX = 15_000;
const RESTARTS_REMEMBERED_MS = 60_000;
const PINGS_PER_INTERVAL = 2;

const IS_WELL: Readonly<Record<SupervisionPhase, boolean>> = {
  registered: true,
  'waiting-for-quorum': true,
  checked: true,
  silent: false,
  ending: false,
  restarting: false,
  failed: false,
};

export class Supervised {
  terms: SupervisionTerms;
  phase: SupervisionPhase = 'registered';
  client: number | null;
  processId: number | null;
  instance: number;
  state: Uint8Array | null;
  /** The reason for the current or most recent failure. */
  reason = '';
  readonly #restartsAtMs: number[] = [];
  #sinceMs: number;
  #beatAtMs: number;
  #pingAtMs: number | null = null;
  /** The deadline of the process's current supervision phase, or `null` if that phase has none. */
  #phaseDueMs: number | null = null;
  /** True if the failure was a loss of quorum and not a fault of the process. */
  #isBlameless = false;
  /**
   * True if the process's heartbeat timeout has already been restarted once, since its last heartbeat, because the
   * ring's own event loop stalled.
   */
  #isStallDiscounted = false;
  /** True if the process has been pinged since its last heartbeat or the last local stall. */
  #isAsked = false;

  constructor(terms: SupervisionTerms, client: number, processId: number | null, nowMs: number) {
    this.terms = terms;
    this.client = client;
    this.processId = processId;
    this.instance = 0;
    this.state = null;
    this.#sinceMs = nowMs;
    this.#beatAtMs = nowMs;
  }

  get isWell(): boolean {
    return IS_WELL[this.phase];
  }

  /** Registers the new instance of a restarted program. */
  resume(terms: SupervisionTerms, client: number, processId: number | null, nowMs: number): void {
    this.terms = terms;
    this.client = client;
    this.processId = processId;
    this.enter('registered', nowMs);
  }

  enter(phase: SupervisionPhase, nowMs: number): void {
    this.phase = phase;
    this.#sinceMs = nowMs;
    this.#phaseDueMs = null;
    this.#pingAtMs = null;
  }

  /** Starts health checks. */
  check(nowMs: number): void {
    this.enter('checked', nowMs);
    this.#beatAtMs = nowMs;
    this.#isStallDiscounted = false;
    this.#isAsked = false;
    this.#isBlameless = false;
    if (this.terms.check === 'ping' && this.terms.intervalMs > 0) this.#pingAtMs = nowMs;
  }

  /** Records a heartbeat. Returns true if the process had been reported as failed and has now recovered. */
  beat(nowMs: number): boolean {
    this.#beatAtMs = nowMs;
    this.#isStallDiscounted = false;
    this.#isAsked = false;
    if (this.phase !== 'silent') return false;
    this.check(nowMs);
    return true;
  }

  silentMs(nowMs: number): number {
    return Math.round(nowMs - this.#beatAtMs);
  }

  /**
   * Restarts the heartbeat timeout after a local event loop stall. This happens once per missing heartbeat, so that
   * repeated stalls cannot hide a hung process. It can happen again if the stalls prevented the ping from being sent.
   */
  discountStall(nowMs: number): void {
    const mayKnow = this.terms.check === 'event' || this.#isAsked;
    if (this.phase !== 'checked' || (this.#isStallDiscounted && mayKnow)) return;
    this.#isStallDiscounted = true;
    this.#isAsked = false;
    this.#beatAtMs = nowMs;
  }

  /** Handles a failure according to the recovery policy. `isBlameless` is true if the cause is a loss of quorum. */
  fail(reason: string, isBlameless: boolean, nowMs: number): readonly SupervisionWork[] {
    const { name, recovery } = this.terms;
    this.reason = reason;
    this.#isBlameless = isBlameless;
    const reportWork = report({ type: 'missed', name, reason, silentMs: this.silentMs(nowMs) });
    if (recovery === 'report') {
      this.enter('silent', nowMs);
      return [reportWork];
    }
    this.enter('ending', nowMs);
    this.#phaseDueMs = nowMs + Math.max(WARNING_MS_MIN, this.terms.intervalMs);
    return [reportWork, { type: 'end', name, how: 'warn' }];
  }

  /** Marks the process as permanently failed, until it disconnects cleanly or registers again. */
  giveUp(reason: string, nowMs: number): readonly SupervisionWork[] {
    this.reason = reason;
    this.enter('failed', nowMs);
    return [report({ type: 'failed', name: this.terms.name, reason })];
  }

  /**
   * Handles the exit of a supervised process that was being terminated or restarted. Returns the actions to perform,
   * which include `forget` if the process is no longer supervised.
   */
  ended(processId: number | null, nowMs: number): readonly SupervisionWork[] {
    const { recovery, vital } = this.terms;
    if (this.phase !== 'ending' && this.phase !== 'restarting') return [];
    // Ignore a late exit notification for an earlier process.
    if (processId !== null && processId !== this.processId) return [];
    this.client = null;
    this.processId = null;
    if (this.phase === 'restarting' || recovery === 'restart') return this.#restart(nowMs);
    if (vital && !this.#isBlameless) return this.giveUp(this.reason, nowMs);
    return this.withdraw();
  }

  /** Ends the supervision without a failure. */
  withdraw(reason?: string): readonly SupervisionWork[] {
    const { name } = this.terms;
    return [report({ type: 'withdrawn', name, ...(reason && { reason }) }), { type: 'forget', name }];
  }

  /** The time of the next timeout or ping, or `null`. */
  get dueMs(): number | null {
    const silence =
      this.phase === 'checked' && this.terms.intervalMs > 0 ? this.#beatAtMs + this.terms.intervalMs : null;
    const dues = [silence, this.#pingAtMs, this.#phaseDueMs].filter((due) => due !== null);
    return dues.length === 0 ? null : Math.min(...dues);
  }

  /** Handles expired timeouts and due pings. */
  onTimer(nowMs: number): readonly SupervisionWork[] {
    const { name, intervalMs } = this.terms;
    if (this.phase === 'checked' && intervalMs > 0 && this.silentMs(nowMs) >= intervalMs) {
      return this.fail(`the process has sent no heartbeat for ${this.silentMs(nowMs)} ms`, false, nowMs);
    }
    if (this.#pingAtMs !== null && nowMs >= this.#pingAtMs && this.client !== null) {
      this.#pingAtMs = nowMs + intervalMs / PINGS_PER_INTERVAL;
      this.#isAsked = true;
      return [{ type: 'ping', client: this.client }];
    }
    if (this.#phaseDueMs === null || nowMs < this.#phaseDueMs) return [];
    this.#phaseDueMs = null;
    if (this.phase === 'ending') return [{ type: 'end', name, how: 'kill' }];
    if (this.phase !== 'restarting') return [];
    if (this.processId === null) {
      this.#phaseDueMs = nowMs + REGISTRATION_MS;
      return [{ type: 'restart', name }];
    }
    // The process was started but did not register. Kill it, which triggers another restart.
    return [{ type: 'end', name, how: 'kill' }];
  }

  /** Records the PID of the restarted program, which must now register. */
  runsAs(processId: number): void {
    this.processId = processId;
  }

  view(nowMs: number): SupervisedView {
    const { name, recovery, check, intervalMs, whileQuorate, vital } = this.terms;
    return {
      name,
      phase: this.phase,
      sinceMs: Math.round(nowMs - this.#sinceMs),
      processId: this.processId,
      instance: this.instance,
      recovery,
      check,
      intervalMs,
      whileQuorate,
      vital,
      reason: this.reason,
    };
  }

  #restart(nowMs: number): readonly SupervisionWork[] {
    const { name } = this.terms;
    this.enter('restarting', nowMs);
    while ((this.#restartsAtMs[0] ?? nowMs) < nowMs - RESTARTS_REMEMBERED_MS) this.#restartsAtMs.shift();
    const earlier = this.#restartsAtMs.length;
    this.#restartsAtMs.push(nowMs);
    const pauseMs = earlier === 0 ? 0 : Math.min(RESTART_PAUSE_MS_MAX, RESTART_PAUSE_MS * 2 ** (earlier - 1));
    this.instance += 1;
    this.#phaseDueMs = nowMs + pauseMs;
    return [report({ type: 'restarting', name, instance: this.instance })];
  }
}

const report = (event: SupervisionReport): SupervisionWork => ({ type: 'report', event });
