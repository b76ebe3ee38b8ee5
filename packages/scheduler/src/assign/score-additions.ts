/**
 * What a colocated resource adds to the scores of nodes for another, and what many such additions come to. Which resources add
 * theirs is decided in `colocated-scores.ts`.
 */
import { INFINITY } from '../model/score.ts';
import { isAvailable } from '../state/availability.ts';
import type { Cluster, Colocation, Node, Resource } from '../state/cluster.ts';
import { placeOf } from './colocations.ts';

/** The best score of the resource for each place, of the places with a node that can run resources. */
function bestScores(
  resource: Resource,
  placeIn: (node: Node) => string | null,
): { get(place: string | null): number | undefined } {
  const best = new Map<string | null, number>();
  for (const [node, score] of resource.scores) {
    if (!isAvailable(node)) continue;
    const place = placeIn(node);
    if (score.value > (best.get(place) ?? -INFINITY)) best.set(place, score.value);
  }
  return best;
}

/**
 * The function that tells what `source` adds to the score of a node over a colocation of that strength (1 is an infinite
 * score, -0.5 one of minus 500,000). However weak the colocation is, a score of the source adds at least 1 for or against the node,
 * unless it is that of an avoided node and the colocation is negative.
 */
export function additionOf(
  cluster: Cluster,
  source: Resource,
  strength: number,
  colocation: Colocation | null,
): (node: Node) => number {
  const placeIn = (node: Node): string | null => (colocation ? placeOf(colocation, node) : node.name);
  const best = bestScores(source, placeIn);
  const { attractsToAvoidedNodes } = cluster.placementRules;
  return (node) => {
    const score = best.get(placeIn(node)) ?? -INFINITY;
    const exact = strength * score;
    const rounded = Math.trunc(exact < 0 ? exact - 0.5 : exact + 0.5);
    if (strength < 0 && score < 0) {
      return colocation && attractsToAvoidedNodes(source, score, colocation.primary) ? rounded : 0;
    }
    return rounded === 0 && score !== 0 ? Math.sign(strength) : rounded;
  };
}

/**
 * A row of additions to the score of each of some nodes, which are known by their index. Tells what any score becomes by the whole row
 * without adding its members one by one again.
 */
export class ScoreAdditions {
  readonly #sums: Float64Array;
  /** How far each sum goes down and up on the way: a score that reaches an infinity there stays at it. */
  readonly #lowest: Float64Array;
  readonly #highest: Float64Array;

  /** Begins with one addition for each node. */
  constructor(additions: readonly number[]) {
    this.#sums = Float64Array.from(additions);
    this.#lowest = this.#sums.map((addition) => (addition <= -INFINITY ? -Infinity : Math.min(0, addition)));
    this.#highest = this.#sums.map((addition) => (addition >= INFINITY ? Infinity : Math.max(0, addition)));
  }

  /** Lets the additions of `next` follow. */
  append(next: ScoreAdditions): void {
    const sums = this.#sums;
    for (let index = 0; index < sums.length; index += 1) {
      const sum = sums[index] as number;
      const low = sum + (next.#lowest[index] as number);
      const high = sum + (next.#highest[index] as number);
      if (low < (this.#lowest[index] as number)) this.#lowest[index] = low;
      if (high > (this.#highest[index] as number)) this.#highest[index] = high;
      sums[index] = sum + (next.#sums[index] as number);
    }
  }

  /** Whether the score stays at zero or above after each single addition. */
  isNeverNegative(index: number, score: number): boolean {
    return score + (this.#lowest[index] as number) >= 0;
  }

  /** What the score becomes; `null` where that depends on which infinity it reaches first. */
  resultFor(index: number, score: number): number | null {
    const lowest = this.#lowest[index] as number;
    // Minus infinity stays, whatever is added to it.
    if (lowest === -Infinity) return -INFINITY;
    const isLow = score + lowest <= -INFINITY;
    const isHigh = score + (this.#highest[index] as number) >= INFINITY;
    if (isLow && isHigh) return null;
    return isLow ? -INFINITY : isHigh ? INFINITY : score + (this.#sums[index] as number);
  }
}
