/**
 * Decides, from how the kernel of a host answered on each way to it, whether it lives.
 *
 * One answer proves that. Silence shows something only on ways on which that host has answered before, because a firewall may drop what it is asked;
 * and only where this node could ask at all. It shows little even then: a host that is cut off is silent too.
 */
import type { KernelAnswer } from '@nyx/crm';

/** One question: `impossible` where it did not leave this host. */
export interface Asked {
  /** The address, and how it was asked there. */
  readonly way: string;
  readonly outcome: 'answered' | 'nothing' | 'impossible';
  /** Until the answer, where there was one. */
  readonly tookMs: number;
}

/** Fewer questions may all have been lost. */
const QUESTIONS_MIN = 3;
const WAIT_MIN_MS = 20;
const WAIT_MAX_MS = 400;
/** How much longer than a quick answer one is waited for. */
const WAIT_FACTOR = 4;

export class KernelWitness {
  /** By way: how long the quickest answer took. What others took longer, this process was late to read. */
  readonly #answerMs = new Map<string, number>();

  /** Takes what came of questions to hosts that may live. */
  learn(asked: readonly Asked[]): void {
    for (const { way, outcome, tookMs } of asked) {
      if (outcome === 'answered') this.#answerMs.set(way, Math.min(tookMs, this.#answerMs.get(way) ?? tookMs));
    }
  }

  /** How long answers on these ways are worth waiting for. */
  waitMs(ways: readonly string[]): number {
    const slowestMs = Math.max(0, ...ways.map((way) => this.#answerMs.get(way) ?? 0));
    return Math.min(WAIT_MAX_MS, Math.max(WAIT_MIN_MS, WAIT_FACTOR * slowestMs));
  }

  judge(asked: readonly Asked[]): KernelAnswer {
    if (asked.some(({ outcome }) => outcome === 'answered')) return 'answers';
    const unanswered = asked.filter(({ way, outcome }) => outcome === 'nothing' && this.#answerMs.has(way));
    return unanswered.length >= QUESTIONS_MIN ? 'silent' : 'unknown';
  }
}
