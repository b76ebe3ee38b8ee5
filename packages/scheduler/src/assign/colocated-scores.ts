/**
 * Adds the node scores of colocated resources to an unassigned resource. If `web` must run with `database` and scores
 * 100 on n1, then `database`, which is assigned first, gains 100 on n1 too. The same applies recursively to the
 * dependents of `web`.
 *
 * Scores are added along every path in the colocation graph, and a few dozen mutually anti-colocated resources produce
 * millions of paths. After many steps, the traversal therefore adds a precomputed total for everything behind a
 * colocation, if that gives the same result.
 */
import { addScores, INFINITY } from '../model/score.ts';
import { anyAvailable, isAvailable } from '../state/availability.ts';
import type { Cluster, Colocation, Node, NodeScore, NodeScores, Resource } from '../state/cluster.ts';
import { addToScore, bringScoreTo, copyScores, replaceScore } from '../state/node-scores.ts';
import { type ColocatedNeighbor, dependentNeighbor, neighborsOf } from './colocations.ts';
import { additionOf, ScoreAdditions } from './score-additions.ts';

/** Options for adding the scores of a colocated resource. */
export interface AddingOptions {
  /** If true, skip any addition that would make a score negative. */
  readonly onlyNonNegative: boolean;
  /**
   * If true, the scores added from a colocated resource are taken back if they would leave the resource with no node to
   * run on.
   */
  readonly undoable: boolean;
}

/** The options for one step of the traversal, and the colocation through which the step was reached. */
interface Adding {
  readonly colocation: Colocation | null;
  /**
   * The direction in which colocations are followed: true from a resource to its primaries, false to its dependents.
   */
  readonly towardsPrimaries: boolean;
  readonly onlyNonNegative: boolean;
  readonly undoable: boolean;
}

/**
 * After this many steps through the colocation graph, precomputed score totals are used where possible instead of
 * adding each resource's scores separately.
 */
const STEPS_ONE_BY_ONE = 100;
/** The maximum number of steps through the colocation graph, per traversal and per scheduler run. */
const STEPS_OF_SUM = 20_000;
const STEPS_OF_PLAN = 200_000;

/** The state of one traversal of the colocation graph. The scores of the visited resources do not change during it. */
class Sum {
  readonly cluster: Cluster;
  /** The resources on the current path through the colocation graph. A path never visits a resource twice. */
  readonly onPath: Set<Resource>;
  /**
   * A cache of the score additions that each resource passes on through its colocations, keyed by resource, then by the
   * colocation's weight and settings. An entry is `null` if the colocations form a cycle.
   */
  readonly additions = new Map<Resource, Map<string, ScoreAdditions | null>>();
  /** True if the traversal also adds the scores of indirectly colocated resources, not just directly colocated ones. */
  readonly isFar: boolean;
  #steps = 0;

  constructor(cluster: Cluster, onPath: readonly Resource[], isFar: boolean) {
    this.cluster = cluster;
    this.onPath = new Set(onPath);
    this.isFar = isFar;
  }

  get isLong(): boolean {
    return this.#steps > STEPS_ONE_BY_ONE;
  }

  /** True if the traversal has exceeded its step limit and must be abandoned. */
  get isTooLong(): boolean {
    return this.isFar && this.isLong && (this.#steps > STEPS_OF_SUM || this.cluster.scoreSteps > STEPS_OF_PLAN);
  }

  countStep(): void {
    this.#steps += 1;
    this.cluster.scoreSteps += 1;
  }
}

/**
 * Runs `addAll` to sum the scores of colocated resources. If the colocation graph has too many paths, runs it again
 * with only the directly colocated resources. Little is lost: in such a graph the indirect ones add the same scores
 * many times over.
 */
function sumUp(
  cluster: Cluster,
  onPath: readonly Resource[],
  addAll: (sum: Sum) => NodeScores | null,
): NodeScores | null {
  const sum = new Sum(cluster, onPath, true);
  const result = addAll(sum);
  return sum.isTooLong ? addAll(new Sum(cluster, onPath, false)) : result;
}

/** Adds the node scores of the colocations' dependents, recursively, to the resource's scores. */
export function addDependentScores(cluster: Cluster, resource: Resource, colocations: readonly Colocation[]): void {
  if (colocations.length === 0) return;
  const options = { onlyNonNegative: resource.kind === 'clone', undoable: true };
  const result = sumUp(cluster, [], (sum) => {
    let scores = resource.scores;
    for (const colocation of colocations) {
      scores = addNeighbor(sum, dependentNeighbor(cluster, colocation), scores, options) ?? scores;
    }
    return scores;
  });
  if (result) resource.scores = result;
}

/**
 * Returns `scores` plus the node scores of one resource that is colocated with `owner`, and of that resource's
 * dependents. Returns `scores` itself if there is nothing to add. If colocations lead back to `owner`, its scores are
 * not counted again.
 */
export const withNeighborScores = (
  cluster: Cluster,
  owner: Resource,
  neighbor: ColocatedNeighbor,
  scores: NodeScores,
  options: AddingOptions,
): NodeScores => sumUp(cluster, [owner], (sum) => addNeighbor(sum, neighbor, scores, options)) ?? scores;

/**
 * Adds the scores of a colocated resource to the target's scores. The target's own scores are not added again if
 * colocations lead back to it.
 */
export function addNeighborScores(
  cluster: Cluster,
  target: Resource,
  neighbor: ColocatedNeighbor,
  options: AddingOptions,
): void {
  const result = sumUp(cluster, [target], (sum) => addNeighbor(sum, neighbor, target.scores, options));
  if (result) target.scores = result;
}

/** Returns the resource's scores plus those of its colocation primaries, recursively. */
export function withPrimaries(cluster: Cluster, resource: Resource): NodeScores {
  const adding = { colocation: null, towardsPrimaries: true, onlyNonNegative: false, undoable: false };
  return sumUp(cluster, [], (sum) => add(sum, resource, null, 1, adding)) ?? resource.scores;
}

function addNeighbor(
  sum: Sum,
  { colocation, other }: ColocatedNeighbor,
  scores: NodeScores,
  { onlyNonNegative, undoable }: AddingOptions,
): NodeScores | null {
  const adding = { colocation, towardsPrimaries: false, onlyNonNegative, undoable };
  return add(sum, other, scores, colocation.score / INFINITY, adding);
}

/**
 * A marker that replaces a positive node score when an addition is skipped because it would make that score negative.
 * At the end of the traversal, the marker becomes a score of 1.
 */
const LEFT_POSITIVE = -INFINITY - 1;

/**
 * Returns `scores` plus the scores of `source` and of the resources colocated with it, scaled by `strength`, or `null`
 * if nothing changes. If `scores` is `null`, starts from the source's own scores.
 */
function add(
  sum: Sum,
  source: Resource,
  scores: NodeScores | null,
  strength: number,
  adding: Adding,
): NodeScores | null {
  if (sum.onPath.has(source) || sum.isTooLong) return null;
  if (source.kind === 'group') {
    const member = scores === null ? source.children.at(-1) : source.children[0];
    if (!member) return null;
    sum.onPath.add(source);
    const result = add(sum, member, scores, strength, adding);
    sum.onPath.delete(source);
    return result;
  }
  sum.countStep();
  let work = copyScores(scores ?? source.scores);
  if (scores !== null) {
    if (sum.isFar && sum.isLong && addAtOnce(sum, source, work, strength, adding)) return work;
    addOwnScores(sum, source, work, strength, adding);
  }
  const hasNode = anyAvailable(work);
  if (!hasNode && adding.undoable) return null;
  if (hasNode) work = addBeyond(sum, source, work, strength, adding);
  for (const score of work.values()) if (score.value === LEFT_POSITIVE) replaceScore(score, 1, 'colocation', source.id);
  return work;
}

function addOwnScores(sum: Sum, source: Resource, scores: NodeScores, strength: number, adding: Adding): void {
  const { colocation, onlyNonNegative } = adding;
  const additionFor = additionOf(sum.cluster, source, strength, colocation);
  for (const [node, score] of scores) {
    if (score.value === LEFT_POSITIVE) continue;
    const addition = additionFor(node);
    if (onlyNonNegative && addScores(addition, score.value) < 0) {
      if (score.value > 0) score.value = LEFT_POSITIVE;
      if (score.value >= 0 || score.value === LEFT_POSITIVE) continue;
    }
    addToScore(score, addition, 'colocation', colocation?.id ?? source.id);
  }
}

const isWithinGroup = ({ dependent, primary }: Colocation): boolean =>
  dependent.parent?.kind === 'group' && dependent.parent === primary.parent;

/** Adds the scores of the resources that are colocated with the source. */
function addBeyond(sum: Sum, source: Resource, scores: NodeScores, strength: number, adding: Adding): NodeScores {
  const { strengthOver } = sum.cluster.placementRules;
  let work = scores;
  sum.onPath.add(source);
  for (const { colocation, other } of neighborsOf(sum.cluster, source, adding.towardsPrimaries)) {
    if (!sum.isFar && !isWithinGroup(colocation)) continue;
    const beyond = { ...adding, colocation, undoable: true };
    work = add(sum, other, work, strengthOver(strength, colocation.score), beyond) ?? work;
  }
  sum.onPath.delete(source);
  return work;
}

/**
 * A faster form of {@link add} that applies one precomputed total per node to `scores`. Returns `false` and changes
 * nothing if one of the individual additions might have to be undone, because their order then matters.
 */
function addAtOnce(sum: Sum, source: Resource, scores: NodeScores, strength: number, adding: Adding): boolean {
  const additions = additionsFrom(sum, source, [...scores.keys()], strength, adding);
  if (!additions) return false;
  const results: [NodeScore, number][] = [];
  let hasNode = false;
  let index = -1;
  for (const [node, score] of scores) {
    index += 1;
    if (score.value === -INFINITY) continue;
    const result = additions.resultFor(index, score.value);
    const isNeverNegative = additions.isNeverNegative(index, score.value);
    if (result === null || (adding.onlyNonNegative && !isNeverNegative)) return false;
    if (isNeverNegative && isAvailable(node)) hasNode = true;
    results.push([score, result]);
  }
  // A score addition is undone if it leaves no allowed node. The precomputed total is therefore valid only if some
  // available node's score never becomes negative along the way.
  if (!hasNode) return false;
  for (const [score, result] of results) bringScoreTo(score, result, 'colocation', adding.colocation?.id ?? source.id);
  return true;
}

/**
 * Below this colocation weight, every nonzero score contributes the minimum of 1 or -1 (see `additionOf`), so all
 * weaker colocations can share a cache entry.
 */
const FAINTEST = 0.1 / INFINITY;
const distinct = (strength: number): number =>
  Math.abs(strength) < FAINTEST ? Math.sign(strength) * FAINTEST : strength;

/**
 * Returns the combined score additions from `source` and from all resources reached through its colocations, cached per
 * weight and node attribute. Returns `null` if the colocations form a cycle.
 */
function additionsFrom(
  sum: Sum,
  source: Resource,
  nodes: readonly Node[],
  strength: number,
  adding: Adding,
): ScoreAdditions | null {
  if (sum.onPath.has(source) || sum.isTooLong) return null;
  const known = sum.additions.get(source) ?? new Map<string, ScoreAdditions | null>();
  sum.additions.set(source, known);
  const key = `${strength} ${adding.colocation?.nodeAttribute} ${adding.colocation?.primary.stickiness}`;
  const found = known.get(key);
  if (found !== undefined) return found;
  sum.countStep();
  sum.onPath.add(source);
  const first = source.children[0];
  const additions =
    source.kind === 'group'
      ? ((first && additionsFrom(sum, first, nodes, strength, adding)) ?? null)
      : ownAdditionsAndBeyond(sum, source, nodes, strength, adding);
  sum.onPath.delete(source);
  known.set(key, additions);
  return additions;
}

function ownAdditionsAndBeyond(
  sum: Sum,
  source: Resource,
  nodes: readonly Node[],
  strength: number,
  adding: Adding,
): ScoreAdditions | null {
  const { strengthOver } = sum.cluster.placementRules;
  const additions = new ScoreAdditions(nodes.map(additionOf(sum.cluster, source, strength, adding.colocation)));
  for (const { colocation, other } of neighborsOf(sum.cluster, source, adding.towardsPrimaries)) {
    const next = distinct(strengthOver(strength, colocation.score));
    const beyond = additionsFrom(sum, other, nodes, next, { ...adding, colocation });
    if (!beyond) return null;
    additions.append(beyond);
  }
  return additions;
}
