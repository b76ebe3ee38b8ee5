/**
 * Process supervision: tracks the registered processes, detects failures and decides on recovery.
 *
 * A process registers with a name and its own settings. While it is checked, it fails if it misses its heartbeat
 * interval, disconnects, or (optionally) the partition loses quorum. It is then terminated, restarted with its stored
 * state, or only reported. The caller sends signals, starts processes and runs timers.
 */
import { assertNever } from '@nyx/foundation';
import type { SupervisedView } from '../../contract.ts';
import { Supervised } from './supervised.ts';
import type { Registration, SupervisionEffects, SupervisionInput, SupervisionTerms, SupervisionWork } from './terms.ts';

/** A timer that fires later than this indicates a stall of the local event loop. */
const ORDINARY_LATENESS_MS = 20;
/**
 * Maximum number of supervised processes. Failed processes stay listed for the operator, so the table needs a bound.
 */
const SUPERVISED_MAX = 256;

export class SupervisionCore {
  readonly #byName = new Map<string, Supervised>();
  #quorate = false;
  #work: SupervisionWork[] = [];

  /** Processes one input and returns its effects. Never throws on data from a client. */
  step(input: Exclude<SupervisionInput, { type: 'register' }>): SupervisionEffects {
    const { nowMs } = input;
    switch (input.type) {
      case 'timer':
        this.#onTimer(nowMs);
        break;
      case 'quorum':
        this.#onQuorum(input.quorate, nowMs);
        break;
      case 'process-ended':
        this.#take(this.#byName.get(input.name)?.ended(input.processId, nowMs) ?? []);
        break;
      case 'restart-failed':
        this.#take(this.#byName.get(input.name)?.giveUp(`restart failed: ${input.reason}`, nowMs) ?? []);
        break;
      case 'restart-declined':
        this.#take(this.#byName.get(input.name)?.withdraw(input.reason) ?? []);
        break;
      default:
        this.#onClient(input);
    }
    return this.#takeEffects();
  }

  /** Registers a process. Health checks begin only when the process requests them. */
  register({ client, processId, terms, nowMs }: SupervisionInput & { type: 'register' }): {
    readonly registration: Registration;
    readonly effects: SupervisionEffects;
  } {
    const registration = this.#admit(client, processId, terms, nowMs);
    if (registration.accepted) {
      const { name, intervalMs } = terms;
      const { instance } = registration;
      this.#work.push({ type: 'report', event: { type: 'registered', name, processId, intervalMs, instance } });
    }
    return { registration, effects: this.#takeEffects() };
  }

  /** Records the PID of the restarted program with this name. */
  runsAs(name: string, processId: number): void {
    this.#byName.get(name)?.runsAs(processId);
  }

  /** The vital processes that are unhealthy, with reasons. The watchdog must not be fed while there are any. */
  get unhealthy(): readonly { readonly name: string; readonly reason: string }[] {
    return [...this.#byName.values()]
      .filter(({ terms, isWell }) => terms.vital && !isWell)
      .map(({ terms, reason }) => ({ name: terms.name, reason }));
  }

  view(nowMs: number): readonly SupervisedView[] {
    return [...this.#byName.values()].map((each) => each.view(nowMs)).sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  #admit(client: number, processId: number | null, terms: SupervisionTerms, nowMs: number): Registration {
    const refused = (reason: string): Registration => ({ accepted: false, reason });
    if (this.#ofClient(client)) return refused('this connection has already registered a process for supervision');
    if (terms.recovery !== 'report' && processId === null)
      return refused('the process has reported no PID in the PID namespace of nyxd, so its recovery must be "report"');
    const known = this.#byName.get(terms.name);
    if (known?.phase === 'ending') return refused(`the previous process named ${terms.name} has not exited yet`);
    if (known && known.client !== null) return refused(`another process is already registered as ${terms.name}`);
    if (known?.phase === 'restarting') {
      known.resume(terms, client, processId, nowMs);
      return { accepted: true, instance: known.instance, state: known.state };
    }
    if (!known && this.#byName.size >= SUPERVISED_MAX)
      return refused(`the limit of ${SUPERVISED_MAX} supervised processes has been reached`);
    this.#byName.set(terms.name, new Supervised(terms, client, processId, nowMs));
    return { accepted: true, instance: 0, state: null };
  }

  #onClient(input: Exclude<Extract<SupervisionInput, { client: number }>, { type: 'register' }>): void {
    const supervised = this.#ofClient(input.client);
    if (!supervised) return;
    const { nowMs } = input;
    switch (input.type) {
      case 'start':
        this.#start(supervised, nowMs);
        break;
      case 'stop':
        if (supervised.phase === 'checked' || supervised.phase === 'waiting-for-quorum') {
          supervised.enter('registered', nowMs);
        }
        break;
      case 'beat':
        if (supervised.beat(nowMs)) {
          this.#work.push({ type: 'report', event: { type: 'recovered', name: supervised.terms.name } });
        }
        break;
      case 'store':
        supervised.state = input.state;
        break;
      case 'mark-failed':
        this.#take(supervised.giveUp(input.reason, nowMs));
        break;
      case 'gone':
        this.#onGone(supervised, input.isClean, nowMs);
        break;
      default:
        assertNever(input, 'unhandled input from a supervised process');
    }
  }

  #start(supervised: Supervised, nowMs: number): void {
    if (supervised.phase !== 'registered') return;
    if (supervised.terms.whileQuorate && !this.#quorate) {
      supervised.enter('waiting-for-quorum', nowMs);
      return;
    }
    supervised.check(nowMs);
    if (supervised.client !== null) this.#work.push({ type: 'started', client: supervised.client });
  }

  #onGone(supervised: Supervised, isClean: boolean, nowMs: number): void {
    supervised.client = null;
    if (supervised.phase === 'ending') return;
    // With policy `restart`, an exit is a failure in every phase. With other policies, it is a failure only during
    // health checks.
    const isUnchecked = supervised.phase === 'registered' || supervised.phase === 'waiting-for-quorum';
    if (isClean || (isUnchecked && supervised.terms.recovery !== 'restart')) {
      this.#take(supervised.withdraw());
      return;
    }
    if (supervised.phase === 'failed') return;
    this.#take(supervised.fail("the process's connection closed", false, nowMs));
  }

  #onQuorum(quorate: boolean, nowMs: number): void {
    if (quorate === this.#quorate) return;
    this.#quorate = quorate;
    for (const supervised of this.#byName.values()) {
      if (!supervised.terms.whileQuorate) continue;
      if (quorate && supervised.phase === 'waiting-for-quorum') {
        supervised.enter('registered', nowMs);
        this.#start(supervised, nowMs);
      } else if (!quorate && supervised.phase === 'checked') {
        this.#take(supervised.fail('this partition has lost quorum', true, nowMs));
      }
    }
  }

  #onTimer(nowMs: number): void {
    const dueMs = this.#dueMs();
    if (dueMs !== null && nowMs - dueMs > ORDINARY_LATENESS_MS) {
      for (const supervised of this.#byName.values()) supervised.discountStall(nowMs);
    }
    for (const supervised of [...this.#byName.values()]) {
      const due = supervised.dueMs;
      if (due !== null && due <= nowMs) this.#take(supervised.onTimer(nowMs));
    }
  }

  #ofClient(client: number): Supervised | undefined {
    for (const supervised of this.#byName.values()) if (supervised.client === client) return supervised;
    return undefined;
  }

  #take(work: readonly SupervisionWork[]): void {
    for (const each of work) if (each.type === 'forget') this.#byName.delete(each.name);
    this.#work.push(...work);
  }

  #dueMs(): number | null {
    let earliest: number | null = null;
    for (const { dueMs } of this.#byName.values()) {
      if (dueMs !== null && (earliest === null || dueMs < earliest)) earliest = dueMs;
    }
    return earliest;
  }

  #takeEffects(): SupervisionEffects {
    const work = this.#work;
    this.#work = [];
    return { work, dueMs: this.#dueMs() };
  }
}
