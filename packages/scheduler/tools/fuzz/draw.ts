/** A seeded random number generator that also records which features a generated cluster uses. */

import { rateOf, THEMES, type Theme } from './themes.ts';

/** The source of random choices for one generated cluster. The same seed gives the same sequence. */
export class Draw {
  readonly features = new Set<string>();
  readonly #rates = new Map<string, number>();
  #state: number;
  #ids = 0;

  readonly #theme: Theme | null;

  /**
   * If a `theme` is given, generated clusters use the features that it lists more often, and all other features less
   * often.
   */
  constructor(seed: number, theme: Theme | null = null) {
    this.#theme = theme;
    this.#state = Math.imul(seed + 1, 0x9e37_79b1) >>> 0;
  }

  /** Returns an unsigned 32-bit integer (SplitMix). */
  next(): number {
    this.#state = (this.#state + 0x9e37_79b9) >>> 0;
    let mixed = this.#state;
    mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85eb_ca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35);
    return (mixed ^ (mixed >>> 16)) >>> 0;
  }

  below(bound: number): number {
    return this.next() % bound;
  }

  between(least: number, most: number): number {
    return least + this.below(most - least + 1);
  }

  chance(percent: number): boolean {
    return this.below(100) < percent;
  }

  pick<T>(choices: readonly [T, ...T[]]): T {
    return choices[this.below(choices.length)] ?? choices[0];
  }

  /** Returns a random element, or undefined if `choices` is empty. */
  one<T>(choices: readonly T[]): T | undefined {
    return choices.length === 0 ? undefined : choices[this.below(choices.length)];
  }

  /** Returns up to `count` distinct elements in random order. */
  some<T>(choices: readonly T[], count: number): readonly T[] {
    const left = [...choices];
    const taken: T[] = [];
    while (taken.length < count && left.length > 0) taken.push(...left.splice(this.below(left.length), 1));
    return taken;
  }

  /**
   * Decides whether to use a feature at this point. The feature is enabled in `percentOfClusters` percent of clusters,
   * and in those it is used at `percentHere` percent of opportunities. Each cluster thus combines only a few features,
   * and every pair of features occurs in some cluster.
   */
  feature(name: string, percentOfClusters: number, percentHere = 40): boolean {
    let rate = this.#rates.get(name);
    if (rate === undefined) {
      rate = this.chance(rateOf(this.#theme, name, percentOfClusters)) ? percentHere : 0;
      this.#rates.set(name, rate);
    }
    if (rate === 0 || !this.chance(rate)) return false;
    this.features.add(name);
    return true;
  }

  /**
   * Like {@link feature}, but for a feature that is generated only if the selected fuzzer theme lists it. Otherwise no
   * random number is consumed, so other seeds still generate the same clusters.
   */
  special(name: string, percentHere = 40): boolean {
    return this.#theme !== null && name in THEMES[this.#theme] && this.feature(name, 0, percentHere);
  }

  note(name: string): void {
    this.features.add(name);
  }

  /** Returns an id that is unique within the CIB. */
  id(stem: string): string {
    this.#ids += 1;
    return `${stem}-${this.#ids}`;
  }
}
