/**
 * Memoizes the sub-questions of one explanation and breaks cycles among them. Without this, colocations could create
 * too many paths between resources to follow.
 */
import type { Cause } from './cause.ts';

/**
 * After this many sub-questions have been answered, even answers left incomplete by circular reasoning are cached, to
 * bound the running time.
 */
const EXACT_ANSWERS_MAX = 2000;

export class Questions {
  readonly #known = new Map<string, readonly Cause[]>();
  readonly #open = new Set<string>();
  /**
   * The number of cycles detected so far: how often a question was asked again while its own answer was still being
   * computed.
   */
  #circles = 0;
  #answered = 0;

  /** Returns the cached or computed answer, or an empty list if the question is already being answered. */
  ask(question: string, answer: () => readonly Cause[]): readonly Cause[] {
    const known = this.#known.get(question);
    if (known) return known;
    if (this.isOpen(question)) return [];
    const before = this.#circles;
    this.#open.add(question);
    const causes = answer();
    this.#open.delete(question);
    this.#answered += 1;
    // An answer that ran into a circular question may be incomplete, so it is not cached until the limit
    // `EXACT_ANSWERS_MAX` is exceeded.
    if (this.#circles === before || this.#answered > EXACT_ANSWERS_MAX) this.#known.set(question, causes);
    return causes;
  }

  /** True if the question is currently being answered, so asking it again would be circular. */
  isOpen(question: string): boolean {
    const isOpen = this.#open.has(question);
    if (isOpen) this.#circles += 1;
    return isOpen;
  }
}
