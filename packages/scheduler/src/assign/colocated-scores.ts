/**
 * Adds the scores of colocated resources to those of a resource that has no node yet. Where `web` must be with `database` and has a
 * score of 100 for n1, `database`, which gets its node first, has 100 more for n1, too; and so on to the dependents of `web`.
 *
 * Scores are added along every path over colocations, and a few dozen resources that avoid each other have millions of paths. Once
 * a sum has taken many steps, all that lies beyond a colocation is added at once, where that gives the same result.
 */
import { addScores, INFINITY } from '../model/score.ts';
import { anyAvailable, isAvailable } from '../state/availability.ts';
import type { Cluster, Colocation, Node, NodeScore, NodeScores, Resource } from '../state/cluster.ts';
import { addToScore, bringScoreTo, copyScores, replaceScore } from '../state/node-scores.ts';
import { dependentNeighbour, type Neighbour, neighboursOf } from './colocations.ts';
import { additionOf, ScoreAdditions } from './score-additions.ts';

/** How the scores of a colocated resource are added. */
export interface AddingOptions {
  /** Whether an addition that would make a score negative is left out. */
  readonly onlyNonNegative: boolean;
  /** Whether the additions are undone where they leave no node. */
  readonly undoable: boolean;
}

/** What is the same for one colocated resource and all beyond it, but for the colocation over which their scores come. */
interface Adding {
  readonly colocation: Colocation | null;
  /** Whether the sum goes on from a resource to its primaries, instead of its dependents. */
  readonly towardsPrimaries: boolean;
  readonly onlyNonNegative: boolean;
  readonly undoable: boolean;
}

/** From so many steps on, the scores beyond a colocation are added at once where possible. */
const STEPS_ONE_BY_ONE = 100;
/** The most steps for one sum, and for all of a plan. */
const STEPS_OF_SUM = 20_000;
const STEPS_OF_PLAN = 200_000;

/** One sum over all paths, while the scores of the other resources stay as they are. */
class Sum {
  readonly cluster: Cluster;
  /** The resources on the present path: no path visits one twice. */
  readonly onPath: Set<Resource>;
  /** Additions known by resource, strength and what of the colocation counts; `null` where colocations lead back in a circle. */
  readonly additions = new Map<Resource, Map<string, ScoreAdditions | null>>();
  /** Whether resources count that are colocated with the target only through others. */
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

  /** Whether so many resources have been visited that the sum is given up. */
  get isTooLong(): boolean {
    return this.isFar && this.isLong && (this.#steps > STEPS_OF_SUM || this.cluster.scoreSteps > STEPS_OF_PLAN);
  }

  countStep(): void {
    this.#steps += 1;
    this.cluster.scoreSteps += 1;
  }
}

/**
 * The result of `addAll`. Where there are more paths than any time is enough for, only the resources that are colocated with the target
 * itself count: the scores of the others would come again and again, for and against the same nodes.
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

/** Adds the scores of the colocations' dependents, and of theirs, to those of the resource. */
export function addDependentScores(cluster: Cluster, resource: Resource, colocations: readonly Colocation[]): void {
  if (colocations.length === 0) return;
  const options = { onlyNonNegative: resource.kind === 'clone', undoable: true };
  const result = sumUp(cluster, [], (sum) => {
    let scores = resource.scores;
    for (const colocation of colocations) {
      scores = addNeighbour(sum, dependentNeighbour(cluster, colocation), scores, options) ?? scores;
    }
    return scores;
  });
  if (result) resource.scores = result;
}

/**
 * `scores` with those of the neighbour, and of its dependents, added; `scores` itself where nothing is to be added. The neighbour is one of
 * `owner`, whose own scores are not added where colocations lead back to it.
 */
export const withNeighbour = (
  cluster: Cluster,
  owner: Resource,
  neighbour: Neighbour,
  scores: NodeScores,
  options: AddingOptions,
): NodeScores => sumUp(cluster, [owner], (sum) => addNeighbour(sum, neighbour, scores, options)) ?? scores;

/** Adds the scores of the neighbour to those of the target, whose own are not added once more where colocations lead back to it. */
export function addNeighbourScores(
  cluster: Cluster,
  target: Resource,
  neighbour: Neighbour,
  options: AddingOptions,
): void {
  const result = sumUp(cluster, [target], (sum) => addNeighbour(sum, neighbour, target.scores, options));
  if (result) target.scores = result;
}

/** The scores of the resource with those of its primaries, and of theirs, added. */
export function withPrimaries(cluster: Cluster, resource: Resource): NodeScores {
  const adding = { colocation: null, towardsPrimaries: true, onlyNonNegative: false, undoable: false };
  return sumUp(cluster, [], (sum) => add(sum, resource, null, 1, adding)) ?? resource.scores;
}

function addNeighbour(
  sum: Sum,
  { colocation, other }: Neighbour,
  scores: NodeScores,
  { onlyNonNegative, undoable }: AddingOptions,
): NodeScores | null {
  const adding = { colocation, towardsPrimaries: false, onlyNonNegative, undoable };
  return add(sum, other, scores, colocation.score / INFINITY, adding);
}

/** Marks a score that was positive before an addition was left out, so that it stays positive: it becomes 1 in the end. */
const LEFT_POSITIVE = -INFINITY - 1;

/**
 * `scores` with those of `source`, and of all beyond it, added at that strength; `null` where they are to stay as they are. Without
 * `scores` the source's own are the beginning.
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
  for (const { colocation, other } of neighboursOf(sum.cluster, source, adding.towardsPrimaries)) {
    if (!sum.isFar && !isWithinGroup(colocation)) continue;
    const beyond = { ...adding, colocation, undoable: true };
    work = add(sum, other, work, strengthOver(strength, colocation.score), beyond) ?? work;
  }
  sum.onPath.delete(source);
  return work;
}

/**
 * Does to `scores` what {@link add} does step by step, with one addition for each node; `false`, and nothing is changed, where a
 * step might be undone on the way, so that the order of the steps counts.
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
  // A step that leaves no node is undone. No step does where one available node never has a negative score.
  if (!hasNode) return false;
  for (const [score, result] of results) bringScoreTo(score, result, 'colocation', adding.colocation?.id ?? source.id);
  return true;
}

/** Below this strength any score adds 1 (`additionOf`), so that weaker colocations need not be told apart. */
const FAINTEST = 0.1 / INFINITY;
const distinct = (strength: number): number =>
  Math.abs(strength) < FAINTEST ? Math.sign(strength) * FAINTEST : strength;

/** All additions from the source and beyond it, found once for each strength and attribute; `null` where they go round in a circle. */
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
  for (const { colocation, other } of neighboursOf(sum.cluster, source, adding.towardsPrimaries)) {
    const next = distinct(strengthOver(strength, colocation.score));
    const beyond = additionsFrom(sum, other, nodes, next, { ...adding, colocation });
    if (!beyond) return null;
    additions.append(beyond);
  }
  return additions;
}
