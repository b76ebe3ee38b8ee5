/**
 * Finds the facts that determine a scheduling decision: a minimal set of facts whose removal changes the decision.
 *
 * The search removes facts from the model and runs the scheduler again, so every reported set is verified. Scheduling
 * is not monotonic (one ban may matter only while another exists), so a set is known to be minimal only after all its
 * proper subsets have been tried.
 */
import { assert } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { Schedule } from '../plan/schedule.ts';
import { schedule } from '../schedule.ts';
import { type Fact, type FactKind, withoutFacts } from './facts/fact.ts';
import type { Members } from './members.ts';
import type { Paused } from './paused.ts';
import { answer, type Question } from './question.ts';

/** A set of facts whose removal changes a scheduling decision. */
export interface DecisiveSet {
  readonly facts: readonly Fact[];
  /** The plan that results when these facts are removed. */
  readonly otherwise: Schedule;
  /**
   * `every-subset`: removing any proper subset of the facts leaves the decision unchanged. `each-fact`: the set was too
   * large to try every subset, but no single fact can be dropped from it.
   */
  readonly minimal: 'every-subset' | 'each-fact';
}

export interface Decisive {
  /** Sets of equal size. Removing any one set changes the decision. Empty if the search found none. */
  readonly sets: readonly DecisiveSet[];
  /** False if the search stopped early because it reached its limit of scheduler runs. */
  readonly complete: boolean;
}

/** Limits on the search for decisive facts. */
export interface SearchLimits {
  /** The maximum number of scheduler runs. */
  readonly plans: number;
  /** The maximum number of single-fact sets to report. */
  readonly sets: number;
}

export const DEFAULT_LIMITS: SearchLimits = { plans: 1000, sets: 3 };

/** The largest set of facts for which every subset is tried. */
const SUBSETS_OF_MAX = 9;

export interface Inquiry {
  readonly model: ClusterModel;
  /** The scheduler's plan for the original model, with no facts removed. */
  readonly plan: Schedule;
  readonly question: Question;
  readonly members: Members;
  /**
   * All input facts (such as constraints and failures) that may be reported as a reason, in the order in which they
   * must be removed from the model.
   */
  readonly facts: readonly Fact[];
  /** The same facts as `facts`, most relevant first. */
  readonly ranked: readonly Fact[];
}

/** Searches for the facts that determine the answer to the question. Yields before each scheduler run. */
export function* findDecisive(inquiry: Inquiry, limits: SearchLimits = DEFAULT_LIMITS): Paused<Decisive> {
  const search = new Search(inquiry, limits.plans);
  const single = yield* search.singles(limits.sets);
  if (single.length > 0) return { sets: single, complete: true };
  const several = yield* search.several();
  return { sets: several === null ? [] : [several], complete: !search.isSpent };
}

class Search {
  readonly #inquiry: Inquiry;
  readonly #answer: string;
  readonly #place: ReadonlyMap<Fact, number>;
  readonly #known = new Map<string, Schedule | null>();
  #plansLeft: number;

  constructor(inquiry: Inquiry, plans: number) {
    this.#inquiry = inquiry;
    this.#plansLeft = plans;
    this.#answer = answer(inquiry.plan, inquiry.question, inquiry.members);
    this.#place = new Map(inquiry.facts.map((fact, place) => [fact, place]));
  }

  /** True once the search has used up its allowed number of scheduler runs. */
  get isSpent(): boolean {
    return this.#plansLeft <= 0;
  }

  /**
   * Runs the scheduler with the given facts removed from the model. Returns the new plan if the decision being
   * explained changes, otherwise `null`.
   */
  *#otherwise(facts: readonly Fact[]): Paused<Schedule | null> {
    const { model, question, members } = this.#inquiry;
    const placeOf = (fact: Fact): number => this.#place.get(fact) ?? 0;
    const ordered = facts.toSorted((left, right) => placeOf(left) - placeOf(right));
    const key = ordered.map(placeOf).join(' ');
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    if (this.isSpent) return null;
    this.#plansLeft -= 1;
    yield;
    const plan = schedule(withoutFacts(model, ordered));
    const other = answer(plan, question, members) === this.#answer ? null : plan;
    this.#known.set(key, other);
    return other;
  }

  /** Returns up to `wanted` single-fact sets. Removing any one of these facts changes the decision. */
  *singles(wanted: number): Paused<readonly DecisiveSet[]> {
    const isPlain = ({ kind }: Fact): boolean => PLAIN.includes(kind);
    const { ranked } = this.#inquiry;
    // A resource's type and the nodes where it is active affect almost every decision, so report these as the reason
    // only if no other fact changes the decision.
    const informative = yield* this.#deciding(
      ranked.filter((fact) => !isPlain(fact)),
      wanted,
    );
    if (informative.length > 0) return informative;
    return yield* this.#deciding(ranked.filter(isPlain), wanted);
  }

  *#deciding(facts: readonly Fact[], wanted: number): Paused<readonly DecisiveSet[]> {
    const found: DecisiveSet[] = [];
    for (const fact of facts) {
      const otherwise = yield* this.#otherwise([fact]);
      if (otherwise) found.push({ facts: [fact], otherwise, minimal: 'every-subset' });
      if (found.length >= wanted) break;
    }
    return found;
  }

  /**
   * Returns a minimal set of two or more facts whose joint removal changes the scheduling decision, or `null` if none
   * is found.
   */
  *several(): Paused<DecisiveSet | null> {
    let facts: readonly Fact[] | null = yield* this.#changingSet();
    if (facts === null) return null;
    for (;;) {
      facts = yield* this.#shrink(facts);
      const smaller: readonly Fact[] | null =
        facts.length <= SUBSETS_OF_MAX ? yield* this.#changingSubset(facts) : null;
      if (smaller === null) break;
      facts = smaller;
    }
    const otherwise = yield* this.#otherwise(facts);
    assert(otherwise !== null, "removing the minimal set of decisive facts must change the scheduler's decision");
    return {
      facts,
      otherwise,
      minimal: facts.length <= SUBSETS_OF_MAX && !this.isSpent ? 'every-subset' : 'each-fact',
    };
  }

  /** Finds some set of facts whose removal changes the decision, by trying the 2, 4, 8, ... most relevant facts. */
  *#changingSet(): Paused<readonly Fact[] | null> {
    const { ranked } = this.#inquiry;
    for (let size = 2; ; size *= 2) {
      const first = ranked.slice(0, size);
      if (yield* this.#otherwise(first)) return first;
      if (size >= ranked.length) break;
    }
    return yield* this.#pair();
  }

  /**
   * Looks for two facts whose joint removal changes the scheduling decision. This can succeed where removing many facts
   * did not, because their effects can cancel out.
   */
  *#pair(): Paused<readonly Fact[] | null> {
    const likely = this.#inquiry.ranked.slice(0, PAIRS_OF);
    for (const [place, left] of likely.entries()) {
      for (const right of likely.slice(place + 1)) if (yield* this.#otherwise([left, right])) return [left, right];
    }
    return null;
  }

  /**
   * Shrinks a set of facts whose removal changes the scheduling decision. Drops ever smaller chunks, least relevant
   * first, as long as removing the remaining facts still changes the decision.
   */
  *#shrink(facts: readonly Fact[]): Paused<readonly Fact[]> {
    let kept = facts;
    for (let size = Math.ceil(kept.length / 2); ; size = size > 1 ? Math.ceil(size / 2) : 1) {
      const before = kept.length;
      for (let end = kept.length; end > 0; end -= size) {
        const rest = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
        if (rest.length > 0 && (yield* this.#otherwise(rest))) kept = rest;
      }
      if (size === 1 && kept.length === before) return kept;
    }
  }

  /** Returns the smallest proper subset of the facts whose removal changes the decision, or `null`. */
  *#changingSubset(facts: readonly Fact[]): Paused<readonly Fact[] | null> {
    for (let size = 1; size < facts.length; size += 1) {
      for (const subset of subsetsOf(facts, size)) if (yield* this.#otherwise(subset)) return subset;
    }
    return null;
  }
}

/** The kinds of facts that affect almost every decision about a resource. */
const PLAIN: readonly FactKind[] = ['active', 'promoted', 'shape', 'unknown-state'];

/**
 * When searching for two facts that together explain a decision, only this many of the most relevant facts are tried.
 */
const PAIRS_OF = 16;

/** Yields every subset of the given size, preserving the order of the elements. */
export function* subsetsOf<Element>(elements: readonly Element[], size: number): Generator<readonly Element[]> {
  if (size === 0) {
    yield [];
    return;
  }
  for (const [place, element] of elements.entries()) {
    for (const rest of subsetsOf(elements.slice(place + 1), size - 1)) yield [element, ...rest];
  }
}
