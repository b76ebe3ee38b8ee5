/**
 * Runs a sequence of requests and pauses that is written as a generator. The witness protocol is safe only if its steps
 * happen in order and within one epoch. A generator shows that order, and replacing it voids every pending answer.
 */
import type { Effects, WitnessAnswer, WitnessRequest } from '../../effects.ts';

/** Ends after `ms`, or as soon as `until` returns true. */
interface Pause {
  readonly kind: 'pause';
  readonly ms?: number;
  readonly until?: () => boolean;
}

/** If no answer has arrived after `ms`, the procedure continues with the answer `conflict`: nothing is known to be written. */
type LimitedRequest = WitnessRequest & { readonly ms?: number };

export type Steps<Result = void> = Generator<LimitedRequest | Pause, Result, WitnessAnswer>;

export const pause = (ms: number, until: () => boolean = () => false): Pause => ({ kind: 'pause', ms, until });
export const until = (condition: () => boolean): Pause => ({ kind: 'pause', until: condition });

export class Procedure {
  readonly #timer: string;
  readonly #nextId: () => number;
  #steps: Steps | null = null;
  /** The ID of the pending request, or the current pause. */
  #pending: number | Pause | null = null;
  #hasTimer = false;

  constructor(name: string, nextId: () => number) {
    this.#timer = `witness/${name}`;
    this.#nextId = nextId;
  }

  /** Abandons the current steps, and begins `steps`. */
  run(steps: Steps | null, effects: Effects): void {
    this.#steps = steps;
    this.#resume({ kind: 'done' }, effects);
  }

  takeAnswer(id: number, answer: WitnessAnswer, effects: Effects): void {
    if (id === this.#pending) this.#resume(answer, effects);
  }

  takeTimer(id: string, effects: Effects): void {
    if (id === this.#timer && this.#hasTimer) this.#resume({ kind: 'conflict' }, effects);
  }

  /** Ends the current pause if its condition holds. */
  follow(effects: Effects): void {
    if (this.#pause?.until?.()) this.#resume({ kind: 'done' }, effects);
  }

  get #pause(): Pause | null {
    return typeof this.#pending === 'number' ? null : this.#pending;
  }

  #resume(answer: WitnessAnswer, effects: Effects): void {
    if (this.#hasTimer) effects.timers.push({ type: 'cancel', id: this.#timer });
    this.#hasTimer = false;
    this.#pending = null;
    const next = this.#steps?.next(answer).value;
    if (!next) return;
    const { ms, ...step } = next;
    if (step.kind !== 'pause') {
      this.#pending = this.#nextId();
      effects.witness.push({ ...step, id: this.#pending });
    } else if (step.until?.()) return this.#resume({ kind: 'done' }, effects);
    else this.#pending = step;
    this.#hasTimer = ms !== undefined;
    if (ms !== undefined) effects.timers.push({ type: 'arm', id: this.#timer, delayMs: Math.max(0, ms) });
  }
}
