/**
 * The advisor: a thread that reads documents and plans for callers, so that the thread that decides never does.
 *
 * It takes one question at a time, with limits on time and memory; a question that goes beyond them ends the thread,
 * and the next one starts another. It is started by the first question and ended when nobody asks any more, which
 * gives its memory back.
 */
import { readFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { NyxError } from '@nyx/foundation';
import type { Advice, AdviceQuestion } from './advice.ts';
import { CallerTurns } from './caller-turns.ts';
import type { AnswerMessage, QuestionMessage, ReadyMessage } from './serve-advice.ts';

export interface AdvisorLimits {
  /** How long the thread may work on one question. A busy host, on which it works slowly, costs nobody an answer. */
  readonly workMs: number;
  /** How long it may wait for something other than a processor: it may hang in a file system that does not answer. */
  readonly hangMs: number;
  /** How long it may take to begin. */
  readonly startMs: number;
  readonly heapMegabytes: number;
  /** How long the thread waits for another question. */
  readonly idleMs: number;
}

const LIMITS: AdvisorLimits = {
  workMs: 10_000,
  hangMs: 60_000,
  startMs: 300_000,
  heapMegabytes: 512,
  idleMs: 10_000,
};
const LOOK_EVERY_MS = 500;

interface Asked {
  readonly question: AdviceQuestion;
  /** Called when its turn has come: what is asked about is the cluster as it is then. */
  readonly about: () => readonly unknown[];
  readonly answer: PromiseWithResolvers<unknown>;
}

/** What a thread has had of the processors since its start. */
interface ProcessorUse {
  readonly workedMs: number;
  /** It could have worked, and others did. */
  readonly queuedMs: number;
}
const NO_USE: ProcessorUse = { workedMs: 0, queuedMs: 0 };

/** The kernel counts both in nanoseconds: the first two numbers there. */
function useOf(thread: string): ProcessorUse {
  let text: string;
  try {
    text = readFileSync(`/proc/${thread}/schedstat`, 'utf8');
  } catch {
    // It has ended, which its own events tell.
    return NO_USE;
  }
  const [workedNs = 0, queuedNs = 0] = text.split(' ').map(Number);
  return { workedMs: workedNs / 1e6, queuedMs: queuedNs / 1e6 };
}

const tooCostly = (what: string): NyxError =>
  new NyxError('NYX_CLUSTER_ADVICE_TOO_COSTLY', `The question was given up: its answer takes more than ${what}.`);

export class Advisor {
  readonly #program: URL;
  readonly #limits: AdvisorLimits;
  readonly #turns = new CallerTurns<Asked>();
  #thread: Worker | null = null;
  #current: Asked | null = null;
  #timer: NodeJS.Timeout | undefined;
  #closed = false;
  /** Null until the thread has begun. */
  #use: (() => ProcessorUse) | null = null;

  /** `program` calls `serveAdvice`. */
  constructor(program: URL, limits: Partial<AdvisorLimits> = {}) {
    this.#program = program;
    this.#limits = { ...LIMITS, ...limits };
  }

  /**
   * The answer to `question` about what `about` returns when its turn has come. Callers, told apart by any text, take turns.
   * Rejects with what the question is refused for or what `about` throws, `NYX_CLUSTER_ADVISOR_BUSY` where too many
   * questions of the caller wait, and `NYX_CLUSTER_ADVICE_TOO_COSTLY`.
   */
  ask<Name extends AdviceQuestion>(
    caller: string,
    question: Name,
    about: () => Parameters<Advice[Name]>,
  ): Promise<ReturnType<Advice[Name]>> {
    const answer = Promise.withResolvers<unknown>();
    if (this.#closed) answer.reject(new NyxError('NYX_CLUSTER_NOT_READY', 'the manager has ended'));
    else if (this.#turns.add(caller, { question, about, answer })) this.#next();
    else {
      const message = 'Several questions of this caller wait for their answers already.';
      answer.reject(new NyxError('NYX_CLUSTER_ADVISOR_BUSY', message, { data: { retryAfterS: 5 } }));
    }
    return answer.promise as Promise<ReturnType<Advice[Name]>>;
  }

  /** Ends the thread. Whoever waits is told. */
  close(): void {
    this.#closed = true;
    const ended = new NyxError('NYX_CLUSTER_NOT_READY', 'the manager has ended');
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
      const message: QuestionMessage = { question: asked.question, about: asked.about() };
      this.#thread ??= this.#start();
      this.#thread.postMessage(message);
    } catch (error) {
      this.#settle((answer) => answer.reject(error));
    }
  }

  /** Looks now and then whether the question takes too long. */
  #begin(): void {
    const { hangMs, startMs, workMs } = this.#limits;
    const beganMs = performance.now();
    const before = this.#use?.() ?? NO_USE;
    this.#timer = setInterval(() => {
      const tookMs = performance.now() - beganMs;
      if (this.#use === null) {
        if (tookMs > startMs) this.#end(tooCostly(`${startMs / 1000} s to begin with`));
        return;
      }
      const { workedMs, queuedMs } = this.#use();
      const ownMs = workedMs - before.workedMs;
      if (ownMs > workMs) this.#end(tooCostly(`${workMs / 1000} s of work`));
      else if (tookMs - ownMs - (queuedMs - before.queuedMs) > hangMs) this.#end(tooCostly(`${hangMs / 1000} s`));
    }, LOOK_EVERY_MS);
  }

  #start(): Worker {
    const { heapMegabytes } = this.#limits;
    const thread = new Worker(this.#program, {
      name: 'advisor',
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: heapMegabytes, maxYoungGenerationSizeMb: 32 },
    });
    thread.unref();
    thread.on('message', (message: ReadyMessage | AnswerMessage) => {
      if (thread !== this.#thread) return;
      if (message.type !== 'ready') return this.#settle((answer) => take(message, answer));
      this.#use = () => useOf(message.thread);
      // The start has a limit of its own: those of the question count from now.
      clearTimeout(this.#timer);
      if (this.#current !== null) this.#begin();
    });
    thread.on('error', (error: NodeJS.ErrnoException) => {
      if (thread !== this.#thread) return;
      const outOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      this.#end(outOfMemory ? tooCostly(`${heapMegabytes} MB of memory`) : error);
    });
    thread.on('exit', () => {
      if (thread === this.#thread) this.#end(new Error('the advisor ended by itself'));
    });
    return thread;
  }

  /** Ends the thread, and with it what it was asked last, for `reason`. */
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
  else if (message.type === 'too-long') answer.reject(tooCostly('what can be handed over'));
  else answer.reject(new NyxError(message.code, message.message, { remedy: message.remedy, data: message.data }));
}
