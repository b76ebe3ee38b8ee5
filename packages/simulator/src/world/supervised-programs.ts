/**
 * Simulates the programs that a host's ring daemon supervises, and the I/O shell around the production supervision
 * state machine. The shell delivers pings, signals and starts with realistic delays, and its event loop sometimes
 * stalls.
 */
import { SupervisionCore } from '@nyx/membership/core/supervision/supervision-core';
import type {
  SupervisionEffects,
  SupervisionEventIn,
  SupervisionTerms,
  SupervisionWork,
} from '@nyx/membership/core/supervision/terms';
import type { EventQueue } from './event-queue.ts';
import { LivelockDetector } from './livelock-detector.ts';
import type { SeededRandom } from './seeded-random.ts';

/** The true state of one supervised program. */
export interface Program {
  readonly terms: SupervisionTerms;
  isAlive: boolean;
  processId: number;
  /** True if the process is alive but ignores everything, including requests to exit. */
  isHung: boolean;
  /** The program's client ID while it is registered with the ring daemon. */
  client: number | null;
  /** True if the program will fail to register after its next start. */
  isBroken: boolean;
  /** True if the program has exited cleanly or declared itself unrecoverable. */
  isGivenUp: boolean;
  /**
   * The state that the supervised program last saved, or `null`. The next field, `instance`, counts how often the ring
   * daemon has restarted the program.
   */
  stored: number | null;
  instance: number;
}

/** Observes each supervision action before it is executed, and each program's launch, registration and exit. */
export interface SupervisionListener {
  onWork(work: SupervisionWork, program: Program | null): void;
  onRegistered(program: Program, state: Uint8Array | null, instance: number): void;
  onLaunched(program: Program): void;
  onEnded(program: Program): void;
}

type LocalEvent = Exclude<SupervisionEventIn, { type: 'register' }>;

/** The maximum delays from a program's start to its registration, and from a signal to its exit. */
const REGISTRATION_MS = 300;
const DEATH_MS = 60;
/** The maximum time for polling to detect that a process has exited. */
export const WATCH_MS = 50;
/** The maximum time until a child process's exit is reported. */
const EXIT_MS = 60;
const RETRY_MS = 200;

export class SupervisedPrograms {
  readonly core = new SupervisionCore();
  readonly programs: readonly Program[];
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #listener: SupervisionListener;
  readonly #watched = new Set<number>();
  /**
   * The ID of the process that the ring daemon supervises for each program. This may be an old process if a newer one
   * has not registered yet.
   */
  readonly #supervised = new Map<Program, number>();
  /** The processes that the ring daemon started itself. It is notified when they exit. */
  readonly #children = new Set<number>();
  readonly #waiting: (() => void)[] = [];
  readonly #pace = new LivelockDetector();
  #timerOrder = 0;
  #clients = 0;
  #processes = 1000;
  isStalled = false;
  /** When the event loop last resumed after a stall. */
  lastStallMs = Number.NEGATIVE_INFINITY;

  constructor(
    queue: EventQueue,
    random: SeededRandom,
    terms: readonly SupervisionTerms[],
    listener: SupervisionListener,
  ) {
    this.#queue = queue;
    this.#random = random;
    this.#listener = listener;
    this.programs = terms.map((each) => ({
      terms: each,
      isAlive: false,
      processId: 0,
      isHung: false,
      client: null,
      isBroken: false,
      isGivenUp: false,
      stored: null,
      instance: 0,
    }));
  }

  /** Starts the program, on behalf of either an operator or the ring daemon. */
  launch(program: Program): void {
    program.isAlive = true;
    program.isHung = false;
    program.isGivenUp = false;
    this.#listener.onLaunched(program);
    const willRegister = !program.isBroken;
    program.isBroken = false;
    program.processId = ++this.#processes;
    const { processId } = program;
    if (willRegister) this.#later(REGISTRATION_MS, () => this.#register(program, processId));
  }

  /** Ends the program's process and closes its connection. */
  die(program: Program, isGraceful = false): void {
    if (!program.isAlive) return;
    program.isAlive = false;
    program.isHung = false;
    program.isGivenUp ||= isGraceful;
    const { client, processId } = program;
    program.client = null;
    this.#listener.onEnded(program);
    if (this.#children.delete(processId)) this.#later(EXIT_MS, () => this.#reportExit(program, processId));
    if (client !== null) this.give({ type: 'gone', client, isClean: isGraceful });
  }

  /** Passes an event to the state machine, or queues it during a stall. */
  give(event: LocalEvent): void {
    this.#soon(() => this.#perform(this.core.step({ ...event, nowMs: this.#queue.nowMs })));
  }

  /** Stalls the event loop. Events are queued, and handled before any timer when the loop resumes. */
  stall(durationMs: number): void {
    if (this.isStalled) return;
    this.isStalled = true;
    this.#queue.after(durationMs, () => {
      this.isStalled = false;
      this.lastStallMs = this.#queue.nowMs;
      for (const waiting of this.#waiting.splice(0)) waiting();
      this.#perform(this.core.step({ type: 'timer', nowMs: this.#queue.nowMs }));
    });
  }

  #soon(act: () => void): void {
    if (this.isStalled) this.#waiting.push(act);
    else act();
  }

  #later(withinMs: number, act: () => void): void {
    this.#queue.after(1 + this.#random.unit() * withinMs, act);
  }

  #register(program: Program, processId: number): void {
    if (!program.isAlive || program.processId !== processId || program.isHung) return;
    const client = ++this.#clients;
    this.#soon(() => {
      if (!isRunning(program, processId)) return;
      program.client = client;
      const { terms } = program;
      const input = { type: 'register', client, processId, terms, nowMs: this.#queue.nowMs } as const;
      const { registration, effects } = this.core.register(input);
      if (registration.accepted) {
        this.#supervised.set(program, processId);
        this.#listener.onRegistered(program, registration.state, registration.instance);
        this.#later(5, () => this.#begin(program, client));
      } else {
        program.client = null;
        this.#queue.after(RETRY_MS, () => this.#register(program, processId));
      }
      this.#perform(effects);
    });
  }

  #begin(program: Program, client: number): void {
    if (program.client !== client) return;
    program.stored = this.#random.below(256);
    this.give({ type: 'store', client, state: Uint8Array.of(program.stored) });
    this.give({ type: 'start', client });
    if (program.terms.check === 'event' && program.terms.intervalMs > 0) this.#beat(program, client);
  }

  /** Sends periodic heartbeats for a program that is not pinged. */
  #beat(program: Program, client: number): void {
    if (program.client !== client) return;
    if (!program.isHung) this.give({ type: 'beat', client });
    this.#queue.after(program.terms.intervalMs / 3, () => this.#beat(program, client));
  }

  #perform({ work, dueMs }: SupervisionEffects): void {
    this.#pace.step(this.#queue.nowMs);
    const order = ++this.#timerOrder;
    if (dueMs !== null) {
      this.#queue.at(dueMs, () => {
        if (order !== this.#timerOrder || this.isStalled) return;
        this.#perform(this.core.step({ type: 'timer', nowMs: this.#queue.nowMs }));
      });
    }
    for (const each of work) this.#do(each);
  }

  #do(work: SupervisionWork): void {
    const program = this.#programOf(work);
    const isForFormer = work.type === 'end' && program !== null && program.processId !== this.#supervised.get(program);
    this.#listener.onWork(work, isForFormer ? null : program);
    if (program === null) return;
    if (work.type === 'ping') this.#answer(program, work.client);
    else if (work.type === 'end') this.#end(program, work.how);
    else if (work.type === 'restart') {
      this.launch(program);
      this.#supervised.set(program, program.processId);
      this.#children.add(program.processId);
      this.core.runsAs(program.terms.name, program.processId);
    }
  }

  #programOf(work: SupervisionWork): Program | null {
    if ('client' in work) return this.programs.find(({ client }) => client === work.client) ?? null;
    const name = 'name' in work ? work.name : work.event.name;
    return this.programs.find(({ terms }) => terms.name === name) ?? null;
  }

  #answer(program: Program, client: number): void {
    if (program.isHung) return;
    this.#later(3, () => {
      if (program.client === client && !program.isHung) this.give({ type: 'beat', client });
    });
  }

  /** Signals the supervised process and reports when it has exited. */
  #end(program: Program, how: 'warn' | 'kill'): void {
    const processId = this.#supervised.get(program) ?? program.processId;
    const obeys = isRunning(program, processId) && (how === 'kill' || !program.isHung);
    if (obeys) this.#later(DEATH_MS, () => isRunning(program, processId) && this.die(program));
    if (this.#watched.has(processId)) return;
    this.#watched.add(processId);
    this.#watch(program, processId);
  }

  #watch(program: Program, processId: number): void {
    this.#later(WATCH_MS, () => {
      if (isRunning(program, processId)) {
        this.#watch(program, processId);
        return;
      }
      this.#watched.delete(processId);
      this.#reportExit(program, processId);
    });
  }

  #reportExit({ terms }: Program, processId: number): void {
    this.give({ type: 'process-ended', name: terms.name, processId });
  }
}

const isRunning = (program: Program, processId: number): boolean => program.isAlive && program.processId === processId;
