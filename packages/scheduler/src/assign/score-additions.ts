/**
 * Computes how much a colocated resource adds to another resource's node scores, and combines many such additions.
 * `colocated-scores.ts` decides which resources contribute.
 */
import { INFINITY } from '../model/score.ts';
import { isAvailable } from '../state/availability.ts';
import type { Cluster, Colocation, Node, Resource } from '../state/cluster.ts';
import { placeOf } from './colocations.ts';

/**
 * Returns the resource's best score for each location (node name or node attribute value), considering only available
 * nodes.
 */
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
 * Returns a function that computes how much `source` adds to a node's score through a colocation. The source's score is
 * scaled by `strength`, the colocation score divided by INFINITY. A nonzero source score always contributes at least 1
 * or -1, unless it and the colocation score are both negative.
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
 * A sequence of score additions for each node, with nodes identified by index. Computes the result of the whole
 * sequence for any initial score without replaying each addition.
 */
export class ScoreAdditions {
  readonly #sums: Float64Array;
  /**
   * The lowest and highest partial sum for each node. They are needed because a score that reaches an infinity midway
   * saturates.
   */
  readonly #lowest: Float64Array;
  readonly #highest: Float64Array;

  /** Starts a sequence with one addition per node. */
  constructor(additions: readonly number[]) {
    this.#sums = Float64Array.from(additions);
    this.#lowest = this.#sums.map((addition) => (addition <= -INFINITY ? -Infinity : Math.min(0, addition)));
    this.#highest = this.#sums.map((addition) => (addition >= INFINITY ? Infinity : Math.max(0, addition)));
  }

  /** Appends the additions of `next` to this sequence. */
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

  /** True if the score stays at or above zero after every addition in the sequence. */
  isNeverNegative(index: number, score: number): boolean {
    return score + (this.#lowest[index] as number) >= 0;
  }

  /** Returns the score after all additions, or `null` if the result depends on which infinity is reached first. */
  resultFor(index: number, score: number): number | null {
    const lowest = this.#lowest[index] as number;
    // -INFINITY overrides every other addition.
    if (lowest === -Infinity) return -INFINITY;
    const isLow = score + lowest <= -INFINITY;
    const isHigh = score + (this.#highest[index] as number) >= INFINITY;
    if (isLow && isHigh) return null;
    return isLow ? -INFINITY : isHigh ? INFINITY : score + (this.#sums[index] as number);
  }
}
