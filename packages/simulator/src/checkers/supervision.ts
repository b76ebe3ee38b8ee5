/**
 * Checks the guarantees of process supervision (docs/reference/client.md) against the real behavior of the
 * simulated programs.
 *
 * The checker sees each supervision action before it is executed, and also polls all programs periodically.
 */
import type { SupervisionReport, SupervisionWork } from '@nyx/membership/core/supervision/terms';
import {
  type Program,
  type SupervisedPrograms,
  type SupervisionListener,
  WATCH_MS,
} from '../world/supervised-programs.ts';
import { entryOf, Violation } from './checker.ts';

/** Timing tolerance of this checker: the maximum time by which a reply or a timer may be late. */
const INEXACT_MS = 30;
/** Tolerance for floating-point error in sums of times. */
const ROUNDING_MS = 0.001;
/** The minimum grace period between asking a process to exit and killing it. A longer check interval extends it. */
const WARNING_MS_MIN = 1000;
/** How long a supervised program has, after a restart, to register with the ring daemon. */
const REGISTRATION_MS = 30_000;
/** The initial restart backoff. It doubles with each further restart within a minute. */
const PAUSE_MS = 250;
const PAUSE_MS_MAX = 15_000;
const MINUTE_MS = 60_000;

/** What the checker remembers about one supervised program, such as when it last hung, exited or was restarted. */
interface History {
  /** True if the program has registered and has since neither deregistered nor exited after declaring itself failed. */
  isSupervised: boolean;
  checkedMs: number | null;
  hungMs: number | null;
  endedMs: number | null;
  pingedMs: number;
  warnedMs: number | null;
  killedMs: number | null;
  restartedMs: number | null;
  /**
   * True if the program was being monitored when the node lost quorum. The quorum loss counts as a failure of the
   * program, but must not keep the node unhealthy forever.
   */
  lacksQuorum: boolean;
  /** True if a failure of the program has been reported and no recovery since. */
  isMissed: boolean;
  /** The times at which restarts of this program were scheduled. */
  readonly restartsMs: number[];
}

const noHistory = (): History => ({
  isSupervised: false,
  checkedMs: null,
  hungMs: null,
  endedMs: null,
  pingedMs: 0,
  warnedMs: null,
  killedMs: null,
  restartedMs: null,
  lacksQuorum: false,
  isMissed: false,
  restartsMs: [],
});

/** Returns the required backoff, in milliseconds, for the most recently scheduled restart. */
function pauseOf(restartsMs: readonly number[]): number {
  const decidedMs = restartsMs.at(-1) ?? 0;
  const earlier = restartsMs.filter((atMs) => atMs < decidedMs && atMs >= decidedMs - MINUTE_MS).length;
  return earlier === 0 ? 0 : Math.min(PAUSE_MS_MAX, PAUSE_MS * 2 ** (earlier - 1));
}

export class SupervisionGuaranteesHold implements SupervisionListener {
  readonly property = 'supervision stops and restarts failed programs in time, and does not touch healthy ones';
  evaluations = 0;
  isQuorate = false;
  readonly #nowMs: () => number;
  readonly #histories = new Map<Program, History>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Called when the node gains or loses quorum. */
  onQuorum(isQuorate: boolean): void {
    this.isQuorate = isQuorate;
    if (isQuorate) return;
    for (const [program, history] of this.#histories) {
      const isChecked = history.checkedMs !== null && !history.isMissed && !program.isGivenUp && program.isAlive;
      history.lacksQuorum ||= program.terms.whileQuorate && isChecked;
    }
  }

  onHung(program: Program): void {
    this.#of(program).hungMs = this.#nowMs();
  }

  onLaunched(program: Program): void {
    Object.assign(this.#of(program), { endedMs: null, warnedMs: null, killedMs: null });
  }

  onEnded(program: Program): void {
    const history = this.#of(program);
    history.endedMs = this.#nowMs();
    history.hungMs = null;
    // Supervision ends when a program exits cleanly or declares itself unrecoverable. It resumes only when the program
    // registers again.
    if (program.isGivenUp) Object.assign(history, { isSupervised: false, checkedMs: null });
  }

  onRegistered(program: Program, state: Uint8Array | null, instance: number): void {
    const history = this.#of(program);
    const isRestarted = history.restartedMs !== null;
    const expected = isRestarted ? program.stored : null;
    if (isRestarted ? instance !== program.instance : instance !== 0)
      this.#fail(program, `was assigned instance number ${instance} but is instance ${program.instance}`);
    if ((state?.[0] ?? null) !== expected)
      this.#fail(program, `received the state ${state?.[0]} but had stored ${expected}`);
    program.instance = instance;
    if (!isRestarted) {
      history.restartsMs.length = 0;
      program.stored = null;
    }
    const hungMs = program.isHung ? this.#nowMs() : null;
    Object.assign(history, { ...noHistory(), isSupervised: true, hungMs, restartsMs: history.restartsMs });
  }

  onWork(work: SupervisionWork, program: Program | null): void {
    if (program === null) return;
    const history = this.#of(program);
    const nowMs = this.#nowMs();
    this.evaluations++;
    if (work.type === 'started') {
      if (program.terms.whileQuorate && !this.isQuorate) this.#fail(program, 'is monitored without quorum');
      history.checkedMs = nowMs;
      history.pingedMs = nowMs;
    } else if (work.type === 'ping') history.pingedMs = nowMs;
    else if (work.type === 'end') this.#onEnd(program, history, work.how);
    else if (work.type === 'restart') this.#onRestart(program, history);
    else if (work.type === 'report') this.#onNotification(program, history, work.event);
  }

  #onNotification(program: Program, history: History, { type }: SupervisionReport): void {
    if (type === 'missed') history.isMissed = true;
    if (type === 'recovered') Object.assign(history, { lacksQuorum: false, isMissed: false });
    if (type !== 'restarting') return;
    history.restartsMs.push(this.#nowMs());
    program.instance++;
  }

  /** Checks that every failed program has been detected and that no healthy program is reported as failed. */
  look({ core, programs, isStalled, lastStallMs }: SupervisedPrograms): void {
    if (isStalled) return;
    const unhealthy = new Set(core.unhealthy.map(({ name }) => name));
    for (const program of programs) {
      const history = this.#of(program);
      this.evaluations++;
      const isAccused = unhealthy.has(program.terms.name);
      this.#checkForce(program, history, lastStallMs, isAccused);
      if (isAccused && this.#isWell(program, history)) this.#fail(program, 'is healthy but is reported as failed');
      if (isAccused || !this.#hasFailed(program, history, lastStallMs)) {
        this.#checkPings(program, history, lastStallMs);
        continue;
      }
      if (program.terms.vital) this.#fail(program, 'has failed but is not reported as failed');
    }
  }

  /**
   * Checks that a program that does not exit or register is killed in time, and that a dead program is restarted in
   * time.
   */
  #checkForce(program: Program, history: History, lastStallMs: number, isAccused: boolean): void {
    const { recovery, intervalMs } = program.terms;
    const { warnedMs, killedMs, restartedMs, endedMs, lacksQuorum, isMissed } = history;
    const isOver = (sinceMs: number | null, boundMs: number): boolean =>
      sinceMs !== null && this.#nowMs() - Math.max(sinceMs, lastStallMs) > boundMs + INEXACT_MS;
    if (lacksQuorum && !isMissed) this.#fail(program, 'keeps running without quorum');
    if (program.isAlive && killedMs === null && isOver(warnedMs, Math.max(WARNING_MS_MIN, intervalMs)))
      this.#fail(program, 'did not exit and was not killed');
    if (program.isAlive && killedMs === null && isOver(restartedMs, REGISTRATION_MS))
      this.#fail(program, 'did not register and was not killed');
    if (isAccused && lacksQuorum && recovery === 'quit' && !program.isAlive && isOver(endedMs, WATCH_MS))
      this.#fail(program, 'was stopped on loss of quorum but is still reported as failed');
    const decidedMs = history.restartsMs.at(-1) ?? null;
    const isExpected = decidedMs !== null && endedMs !== null && decidedMs > endedMs && !program.isGivenUp;
    if (isExpected && isOver(decidedMs, pauseOf(history.restartsMs))) this.#fail(program, 'was not restarted in time');
    if (program.isAlive || !isOver(endedMs, PAUSE_MS_MAX + WARNING_MS_MIN)) return;
    if (recovery === 'restart' && history.isSupervised) this.#fail(program, 'has exited and was not restarted');
  }

  /** Called when the host's watchdog is fed. */
  onFed({ programs, lastStallMs }: SupervisedPrograms): void {
    for (const program of programs) {
      this.evaluations++;
      if (program.terms.vital && this.#hasFailed(program, this.#of(program), lastStallMs))
        this.#fail(program, 'has failed, but the watchdog is still fed');
    }
  }

  #checkPings(program: Program, history: History, lastStallMs: number): void {
    const { check, intervalMs } = program.terms;
    if (check !== 'ping' || intervalMs === 0 || history.checkedMs === null || !this.#isWell(program, history)) return;
    const sinceMs = this.#nowMs() - Math.max(history.pingedMs, lastStallMs);
    if (sinceMs > intervalMs / 2 + INEXACT_MS) this.#fail(program, `was not pinged for ${sinceMs.toFixed(0)} ms`);
  }

  #isWell(program: Program, { hungMs, warnedMs, lacksQuorum }: History): boolean {
    const isThere = program.isAlive && program.client !== null && !program.isGivenUp;
    return isThere && hungMs === null && warnedMs === null && !lacksQuorum;
  }

  /** True if a monitored program has been dead or hung for so long that supervision must have detected it. */
  #hasFailed(program: Program, history: History, lastStallMs: number): boolean {
    const { intervalMs } = program.terms;
    if (history.checkedMs === null || history.lacksQuorum || program.isGivenUp) return false;
    if (!program.isAlive) return this.#nowMs() - Math.max(history.endedMs ?? 0, lastStallMs) > INEXACT_MS;
    if (history.hungMs === null || intervalMs === 0) return false;
    return this.#nowMs() - Math.max(history.hungMs, history.checkedMs, lastStallMs) > intervalMs + INEXACT_MS;
  }

  #onEnd(program: Program, history: History, how: 'warn' | 'kill'): void {
    const { recovery, intervalMs } = program.terms;
    const nowMs = this.#nowMs();
    if (recovery === 'report') this.#fail(program, 'was stopped although its recovery policy is only to report');
    if (how === 'warn') {
      if (this.#isWell(program, history)) this.#fail(program, 'was stopped although it is healthy');
      history.warnedMs = nowMs;
      return;
    }
    history.killedMs = nowMs;
    const sinceMs = nowMs - (history.warnedMs ?? history.restartedMs ?? nowMs);
    const neededMs = history.warnedMs === null ? REGISTRATION_MS : Math.max(WARNING_MS_MIN, intervalMs);
    if (sinceMs < neededMs - ROUNDING_MS)
      this.#fail(program, `was killed after ${sinceMs.toFixed(0)} ms of a ${neededMs} ms grace period`);
  }

  #onRestart(program: Program, history: History): void {
    const nowMs = this.#nowMs();
    if (program.isAlive) this.#fail(program, 'was started again while still running');
    if (program.terms.recovery !== 'restart' || program.isGivenUp)
      this.#fail(program, 'was restarted although it did not request restarts');
    const decidedMs = history.restartsMs.at(-1) ?? nowMs;
    const pauseMs = pauseOf(history.restartsMs);
    if (nowMs - decidedMs < pauseMs - ROUNDING_MS)
      this.#fail(program, `was restarted after ${nowMs - decidedMs} ms instead of ${pauseMs} ms`);
    Object.assign(history, { restartedMs: nowMs, warnedMs: null, killedMs: null });
  }

  #of(program: Program): History {
    return entryOf(this.#histories, program, noHistory);
  }

  #fail({ terms }: Program, words: string): never {
    throw new Violation(
      this.property,
      `${terms.name} (${JSON.stringify(terms)}) ${words} at ${this.#nowMs().toFixed(0)}`,
    );
  }
}
