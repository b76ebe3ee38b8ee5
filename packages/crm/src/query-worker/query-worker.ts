/**
 * The query worker: a thread that parses configurations and runs the scheduler for API callers, so that their queries
 * never block the manager's main thread.
 *
 * It runs one query at a time, with time and memory limits. A query that exceeds a limit terminates the thread. The
 * thread starts on demand and exits when idle, to free its memory.
 */
import { readFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import type { ConfigurationChange, ConfigurationCheck } from '@nyx/contract';
import { forAnyReader, isNyxError, type MessageLanguage, NyxError, selectedLanguage, t } from '@nyx/foundation';
import type { QueryHandlers, QueryName } from './query-handlers.ts';
import type { AnswerMessage, QueryMessage, ReadyMessage } from './serve-queries.ts';

export interface QueryWorkerLimits {
  /** CPU time allowed per query. Elapsed time is not used, so that queries on a busy host do not time out. */
  readonly workMs: number;
  /** How long a query may block on something other than the CPU, such as a hung file system. */
  readonly hangMs: number;
  /** How long the thread may take to start. */
  readonly startMs: number;
  readonly heapMegabytes: number;
  /** How long an idle thread stays alive. */
  readonly idleMs: number;
}

const LIMITS: QueryWorkerLimits = {
  workMs: 10_000,
  hangMs: 60_000,
  startMs: 300_000,
  heapMegabytes: 512,
  idleMs: 10_000,
};
const LOOK_EVERY_MS = 500;
/** A sleeping thread that has used less CPU time than this since the last check counts as blocked. */
const PROGRESS_MS = 10;

interface PendingQuery {
  readonly question: QueryName;
  readonly language: MessageLanguage | null;
  /** Returns the query's arguments. It is called when the query starts, so the query sees the latest cluster state. */
  readonly about: () => readonly unknown[];
  readonly answer: PromiseWithResolvers<unknown>;
}

/** A thread's CPU usage since it started. */
interface ProcessorUse {
  readonly workedMs: number;
  /** Whether the thread is running or waiting for a CPU now. */
  readonly isRunnable: boolean;
}
const NO_USE: ProcessorUse = { workedMs: 0, isRunnable: false };

/** Reads a thread's state from `stat`, and its run time in nanoseconds from `schedstat`; see proc(5). */
function useOf(thread: string): ProcessorUse {
  try {
    const [workedNs] = readFileSync(`/proc/${thread}/schedstat`, 'utf8').split(' ');
    const stat = readFileSync(`/proc/${thread}/stat`, 'utf8');
    return { workedMs: Number(workedNs) / 1e6, isRunnable: stat.startsWith(') R', stat.lastIndexOf(')')) };
  } catch {
    // The thread has exited. Its `exit` event handles that.
    return NO_USE;
  }
}

const tooCostly = (what: string): NyxError =>
  new NyxError('NYX_CLUSTER_QUERY_TOO_COSTLY', t`The query was canceled because it exceeded its limit (${what}).`);

/** The maximum number of queued queries per caller. */
const WAITING_MAX = 4;

/** A caller with many queries delays each other caller by at most one query. */
export class RoundRobinQueue<Item> {
  /** The queue of each caller, in the order in which the callers are served. */
  readonly #waiting = new Map<string, readonly Item[]>();

  /** Queues an item. Returns false if the caller's queue is full. */
  add(caller: string, item: Item): boolean {
    const own = this.#waiting.get(caller) ?? [];
    if (own.length === WAITING_MAX) return false;
    this.#waiting.set(caller, [...own, item]);
    return true;
  }

  /** Removes the next item and moves its caller to the back of the queue. */
  take(): Item | null {
    for (const [caller, [first, ...rest]] of this.#waiting) {
      this.#waiting.delete(caller);
      if (rest.length > 0) this.#waiting.set(caller, rest);
      if (first !== undefined) return first;
    }
    return null;
  }
}

export class QueryWorker {
  readonly #program: URL;
  readonly #limits: QueryWorkerLimits;
  readonly #turns = new RoundRobinQueue<PendingQuery>();
  #thread: Worker | null = null;
  #current: PendingQuery | null = null;
  #timer: NodeJS.Timeout | undefined;
  #closed = false;
  /** Reads the thread's CPU usage. Null until the thread has started. */
  #use: (() => ProcessorUse) | null = null;

  /** `program` is the thread's entry module, which must call `serveQueries`. */
  constructor(program: URL, limits: Partial<QueryWorkerLimits> = {}) {
    this.#program = program;
    this.#limits = { ...LIMITS, ...limits };
  }

  /**
   * Runs a query in the worker. `about` supplies the arguments when the query starts. Callers, identified by any
   * string, are served round-robin. The messages of the answer are in `language`.
   *
   * Rejects with the error of the query or of `about`, with `NYX_CLUSTER_TOO_MANY_QUERIES` if the caller has too many
   * queries waiting, and with `NYX_CLUSTER_QUERY_TOO_COSTLY` if the query exceeds a limit.
   */
  ask<Name extends QueryName>(
    caller: string,
    question: Name,
    about: () => Parameters<QueryHandlers[Name]>,
    language = selectedLanguage(),
  ): Promise<ReturnType<QueryHandlers[Name]>> {
    const answer = Promise.withResolvers<unknown>();
    if (this.#closed) answer.reject(new NyxError('NYX_CLUSTER_NOT_READY', t`the cluster manager has stopped`));
    else if (this.#turns.add(caller, { question, language, about, answer })) this.#next();
    else {
      const message = t`This client already has too many queries waiting.`;
      answer.reject(new NyxError('NYX_CLUSTER_TOO_MANY_QUERIES', message, { data: { retryAfterS: 5 } }));
    }
    return answer.promise as Promise<ReturnType<QueryHandlers[Name]>>;
  }

  /** Terminates the thread and rejects all pending queries. */
  close(): void {
    this.#closed = true;
    const ended = new NyxError('NYX_CLUSTER_NOT_READY', t`the cluster manager has stopped`);
    this.#end(ended);
    for (let asked = this.#turns.take(); asked !== null; asked = this.#turns.take()) asked.answer.reject(ended);
  }

  #next(): void {
    if (this.#current !== null || this.#closed) return;
    clearTimeout(this.#timer);
    const asked = this.#turns.take();
    if (asked === null) {
      this.#timer = setTimeout(() => this.#end(null), this.#limits.idleMs).unref();
      return;
    }
    this.#current = asked;
    this.#begin();
    try {
      const message: QueryMessage = {
        question: asked.question,
        language: asked.language,
        about: forAnyReader(asked.about),
      };
      this.#thread ??= this.#start();
      this.#thread.postMessage(message);
    } catch (error) {
      this.#settle((answer) => answer.reject(error));
    }
  }

  /** Starts a timer that checks the current query against the time limits. */
  #begin(): void {
    const { hangMs, startMs, workMs } = this.#limits;
    const beganMs = performance.now();
    const before = this.#use?.() ?? NO_USE;
    let lastWorkedMs = before.workedMs;
    let blockedMs = 0;
    this.#timer = setInterval(() => {
      const tookMs = performance.now() - beganMs;
      if (this.#use === null) {
        if (tookMs > startMs) this.#end(tooCostly(t`${startMs / 1000} s to start the worker`));
        return;
      }
      const { workedMs, isRunnable } = this.#use();
      // Elapsed time minus CPU time is no measure of blocking: it includes the time that a hypervisor takes from the host.
      if (!isRunnable && workedMs - lastWorkedMs < PROGRESS_MS) blockedMs += LOOK_EVERY_MS;
      lastWorkedMs = workedMs;
      const ownMs = workedMs - before.workedMs;
      if (ownMs > workMs) this.#end(tooCostly(t`${workMs / 1000} s of CPU time`));
      else if (blockedMs > hangMs) this.#end(tooCostly(`${hangMs / 1000} s`));
    }, LOOK_EVERY_MS);
  }

  #start(): Worker {
    const { heapMegabytes } = this.#limits;
    const thread = new Worker(this.#program, {
      name: 'query-worker',
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: heapMegabytes, maxYoungGenerationSizeMb: 32 },
    });
    thread.unref();
    thread.on('message', (message: ReadyMessage | AnswerMessage) => {
      if (thread !== this.#thread) return;
      if (message.type !== 'ready') return this.#settle((answer) => take(message, answer));
      this.#use = () => useOf(message.thread);
      // Restart the query's time limits now that the worker thread is ready, because thread startup has a separate
      // limit.
      clearTimeout(this.#timer);
      if (this.#current !== null) this.#begin();
    });
    thread.on('error', (error: NodeJS.ErrnoException) => {
      if (thread !== this.#thread) return;
      const outOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      this.#end(outOfMemory ? tooCostly(t`${heapMegabytes} MB of memory`) : error);
    });
    thread.on('exit', () => {
      if (thread === this.#thread) this.#end(new Error('the query worker exited unexpectedly'));
    });
    return thread;
  }

  /** Terminates the thread and rejects the current query with `reason`. */
  #end(reason: Error | null): void {
    clearTimeout(this.#timer);
    void this.#thread?.terminate();
    this.#thread = null;
    this.#use = null;
    if (this.#current !== null) this.#settle((answer) => answer.reject(reason));
  }

  #settle(how: (answer: PromiseWithResolvers<unknown>) => void): void {
    const asked = this.#current;
    this.#current = null;
    if (asked !== null) how(asked.answer);
    this.#next();
  }
}

function take(message: AnswerMessage, answer: PromiseWithResolvers<unknown>): void {
  if (message.type === 'answer') answer.resolve(message.answer);
  else if (message.type === 'too-long') answer.reject(tooCostly(t`the maximum result size`));
  else answer.reject(new NyxError(message.code, message.message, { remedy: message.remedy, data: message.data }));
}

/**
 * Rejects if the configuration is invalid or too large to parse, so that it never reaches the main thread of any node.
 *
 * `check` also inspects this host. If that times out, for example on a hung file system, the configuration is validated
 * without the host checks, so that the change is not blocked.
 */
export async function rejectIfInvalid(
  queryWorker: QueryWorker,
  caller: string,
  { document, origin }: ConfigurationChange,
  previous: string | undefined,
  check: () => Promise<ConfigurationCheck>,
): Promise<void> {
  const { valid, problems } = await check().catch((error: unknown) => {
    if (!isNyxError(error) || error.code !== 'NYX_CLUSTER_QUERY_TOO_COSTLY') throw error;
    return queryWorker.ask(caller, 'checkAlone', () => [document, origin, previous]);
  });
  const errors = problems.filter((problem) => problem.severity === 'error');
  const [first] = errors;
  if (valid || !first) return;
  const message = errors.map((problem) => problem.rendered).join('\n\n');
  throw new NyxError(first.code as ConstructorParameters<typeof NyxError>[0], message, { remedy: first.remedy });
}
