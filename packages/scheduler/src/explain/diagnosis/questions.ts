/**
 * Memoizes the sub-questions of one explanation and breaks cycles among them. Without this, colocations could create
 * too many paths between resources to follow.
 */
import type { Cause } from './cause.ts';

/** After this many answers, answers that were cut short by a cycle are cached too, to bound the running time. */
const EXACT_ANSWERS_MAX = 2000;

export class Questions {
  readonly #known = new Map<string, readonly Cause[]>();
  readonly #open = new Set<string>();
  /** The number of times a question was asked again while it was being answered. */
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
    // An answer that was cut short by a cycle may be incomplete in another context, so normally it is not cached.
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
