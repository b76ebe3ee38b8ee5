/**
 * The list by which the nodes that a unit may use are compared. Each test keeps the nodes that do best in it, until one is
 * left. `docs/reference/scheduling.md` has the same list for administrators.
 */

import type { PlacementStrategy } from '../model/options.ts';
import { INFINITY } from '../model/score.ts';
import { type Criterion, isMove, type LostBy, type Preference } from '../plan/comparison.ts';
import type { Affected, Influence } from './affected.ts';
import type { Context } from './fit.ts';
import { arrivalsIn, bansIn, type Forecast, type Outcome, runningIn, stayingIn } from './forecast.ts';
import { type Placeable, type PlacementNode, sumOf, type Unit } from './placeable.ts';

export interface Comparison {
  readonly context: Context;
  readonly placeable: Placeable;
  readonly unit: Unit;
  /** The placeable itself comes first. */
  readonly affected: readonly Affected[];
  /** One for each allowed node, in the order of their names. */
  readonly forecasts: readonly Forecast[];
}

interface Test {
  readonly criterion: Criterion;
  readonly resource: string;
  /** Higher is better. `leading` are the forecasts that have passed the earlier tests. */
  readonly measure: (forecast: Forecast, leading: readonly Forecast[]) => number;
  readonly loss?: (forecast: Forecast) => LostBy['loss'];
}

function* testsOf(comparison: Comparison): Generator<Test> {
  const { context, placeable, unit, affected, forecasts } = comparison;
  const own = (criterion: Criterion, measure: Test['measure']): Test => ({
    criterion,
    resource: placeable.id,
    measure,
  });
  const total = (criterion: Criterion, part: 'weighed' | 'minor'): Test =>
    own(criterion, ({ outcomes }) => outcomes.reduce((sum, outcome) => sum + sumOf(outcome[part]), 0));
  const losses = affected.length === 1 && placeable.parts.length === 1 ? [] : possibleLosses(comparison);
  // Most units have only finite scores, and skip the tests for the others.
  const hasStrong = forecasts.some(({ outcomes }) => outcomes.some(({ weighed }) => weighed.some(isStrong)));

  const retries = context.retries.size > 0 ? [...retryTests(comparison)] : [];
  yield* retries.filter(({ influence }) => influence !== 'other');
  for (const test of losses) if (test.criterion === 'dependents') yield test;
  for (const [index, { placeable: role, isOfService }] of affected.entries()) {
    const failedOn = role.promotes?.failedOn;
    if (!isOfService || !failedOn?.size) continue;
    const nodesIn = ({ outcomes }: Forecast) =>
      outcomes[index]?.fits.flatMap(({ running, node }) => (running > 0 ? node : [])) ?? [];
    const measure: Test['measure'] = (forecast, leading) => {
      const others = leading.flatMap(nodesIn).filter((node) => !failedOn.has(node));
      const yields = (impaired: readonly string[]) =>
        impaired.length > 0 && others.every(({ name }) => impaired.includes(name));
      return -nodesIn(forecast).filter((node) => failedOn.has(node) && !yields(failedOn.get(node) ?? [])).length;
    };
    yield { criterion: 'failed-promotion', resource: role.id, measure };
  }
  if (hasStrong) {
    const isMoved = forecasts.some(({ outcomes }) =>
      outcomes.some(({ weighed }, index) => affected[index]?.isOfService && weighed.some(isMove)),
    );
    // A move that overcame a `prefer` with `must` would be undone as soon as it had ended.
    if (isMoved) yield* preferenceTests(comparison, 'must-prefer', isMustPrefer);
    yield* preferenceTests(comparison, 'move', isMove);
    yield* preferenceTests(comparison, 'must-stay', ({ kind, score }) => kind === 'stickiness' && score >= INFINITY);
  }
  // The retry of a separated service must not keep it from yielding to a failover or a move.
  yield* retries.filter(({ influence }) => influence === 'other');
  if (placeable.perNode > 1) yield own('spread', ({ fit }) => -siblingCount(context, placeable, unit, fit.node));
  const mustPrefer = hasStrong ? [...preferenceTests(comparison, 'must-prefer', isMustPrefer)] : [];
  yield* mustPrefer.filter(({ influence }) => influence !== 'other');
  for (const test of losses) if (test.criterion === 'others') yield test;
  // The preference of a separated service must not keep that service from running.
  yield* mustPrefer.filter(({ influence }) => influence === 'other');
  yield total('score', 'weighed');
  for (const [index, each] of affected.entries()) {
    yield { criterion: 'stay', resource: each.placeable.id, measure: ofOutcome(index, stayingIn) };
  }
  for (const test of losses) if (test.criterion === 'no-influence') yield test;
  yield total('no-influence', 'minor');
  for (const measure of LOAD[context.strategy]) yield own('load', ({ fit }) => measure(context, fit.node, unit));
  yield own('name', ({ fit }) => -fit.node.index);
}

export interface Ranking {
  readonly best: Forecast | null;
  /** For each other node, the test in which it fell behind. */
  readonly lostBy: ReadonlyMap<PlacementNode, LostBy>;
}

/** Returns the forecast in which the unit stays on its node, if it can. */
export const stayIn = ({ unit, forecasts }: Comparison): Forecast | undefined =>
  forecasts.find(({ fit }) => fit.node === unit.currentNode);

/**
 * Chooses the best forecast. A separated resource can hold the unit on its node, but never moves it if it has a lower priority, or
 * would not be better off itself.
 */
export function compare(comparison: Comparison): Ranking {
  const { affected, forecasts } = comparison;
  const ranking = rank(comparison);
  const { best } = ranking;
  const stay = stayIn(comparison);
  if (!best || !stay || best === stay) return ranking;
  const outranked = outrankedIn(comparison, best, stay);
  const unheard = new Set([...outranked, ...unservedIn(comparison, best, stay)]);
  if (unheard.size === 0) return ranking;
  const without = <Each extends { placeable: Placeable }>(all: readonly Each[]) =>
    all.filter(({ placeable }) => !unheard.has(placeable));
  const own = rank({
    ...comparison,
    affected: without(affected),
    forecasts: forecasts.map(({ fit, outcomes }) => ({ fit, outcomes: without(outcomes) })),
  });
  if (own.best?.fit !== stay.fit) return ranking;
  const served = arrivalsIn(best, stay).findLast(({ placeable }) => outranked.has(placeable));
  return served
    ? staying({ best, lostBy: own.lostBy }, stay, 'priority', served.placeable.id)
    : { best: stay, lostBy: own.lostBy };
}

/** Returns the ranking in which `stay` wins instead of the best forecast. */
export function staying({ best, lostBy }: Ranking, stay: Forecast, criterion: Criterion, resource: string): Ranking {
  const others = new Map(lostBy);
  others.delete(stay.fit.node);
  if (best) others.set(best.fit.node, { criterion, resource, loss: null });
  return { best: stay, lostBy: others };
}

const highestPriority = ({ ranks }: Context, all: readonly Affected[]): number =>
  all.reduce((highest, { placeable }) => Math.max(highest, ranks.get(placeable)?.servicePriority ?? 0), -Infinity);

const weighedScore = ({ weighed }: Outcome): number => sumOf(weighed);

/** The score by which a separated service chooses its own node. It includes promotion scores that are not weighed for others. */
const ownScore = ({ weighed, minor }: Outcome): number =>
  sumOf(weighed) + sumOf(minor.filter(({ kind }) => kind === 'promotion'));

const runsMore = (moved?: Outcome, kept?: Outcome): boolean =>
  moved !== undefined &&
  kept !== undefined &&
  moved.placeable.parts.some((_, member) => runningIn(moved, member) > runningIn(kept, member));

/** No sum of preferences outweighs it. It does not apply to a ban that may yield, because another node has a new fault. */
const FAILED_PROMOTION_SCORE = 1000 * INFINITY;

const isFirmlyBanned = ({ placeable, fits }: Outcome): number =>
  Number(fits.some(({ running, node }) => running > 0 && placeable.promotes?.failedOn.get(node)?.length === 0));

/** Returns the affected placeables whose service runs more with the move, or has a higher score and avoids its failed promotions. */
function betterOffIn(
  { context, affected }: Comparison,
  best: Forecast,
  stay: Forecast,
  scoreOf: (outcome: Outcome) => number,
): ReadonlySet<Affected> {
  const serviceOf = ({ placeable }: Affected) => context.ranks.get(placeable)?.service ?? placeable;
  const gains = new Map<ReturnType<typeof serviceOf>, number>();
  for (const [index, each] of affected.entries()) {
    const scoreIn = ofOutcome(index, (outcome) => scoreOf(outcome) - FAILED_PROMOTION_SCORE * isFirmlyBanned(outcome));
    const gain = runsMore(best.outcomes[index], stay.outcomes[index]) ? Infinity : scoreIn(best) - scoreIn(stay);
    gains.set(serviceOf(each), (gains.get(serviceOf(each)) ?? 0) + gain);
  }
  return new Set(affected.filter((each) => (gains.get(serviceOf(each)) ?? 0) > 0));
}

/** Returns the separated resources that the move would take off their nodes, without being better off elsewhere. */
function displacedIn(comparison: Comparison, best: Forecast, stay: Forecast): readonly Affected[] {
  const betterOff = betterOffIn(comparison, best, stay, weighedScore);
  return comparison.affected.filter((each, index) => {
    const stayers = ofOutcome(index, stayingIn);
    return each.influence === 'other' && stayers(best) < stayers(stay) && !betterOff.has(each);
  });
}

/** Returns the separated placeables whose service has a lower priority than the resources that the move would interrupt. */
function outrankedIn(comparison: Comparison, best: Forecast, stay: Forecast): ReadonlySet<Placeable> {
  const { context, affected } = comparison;
  const { other = [], dependent = [] } = Object.groupBy(affected, ({ influence }) => influence);
  const highest = highestPriority(context, [...dependent, ...displacedIn(comparison, best, stay)]);
  return new Set(other.filter((each) => highestPriority(context, [each]) < highest).map(({ placeable }) => placeable));
}

/** Returns the separated placeables for which no move is made: it would not help their service, or only through a third one. */
function unservedIn(comparison: Comparison, best: Forecast, stay: Forecast): readonly Placeable[] {
  const betterOff = betterOffIn(comparison, best, stay, ownScore);
  return comparison.affected
    .filter((each) => each.influence === 'other' && (each.isIndirect || !betterOff.has(each)))
    .map(({ placeable }) => placeable);
}

/** Returns a separated resource that the move would displace, although it has a higher priority than all that the move serves. */
export function outrankingIn(comparison: Comparison, best: Forecast, stay: Forecast): Placeable | undefined {
  const { context, affected } = comparison;
  const displaced = displacedIn(comparison, best, stay);
  const betterOff = betterOffIn(comparison, best, stay, weighedScore);
  const arriving = new Set(arrivalsIn(best, stay).map(({ placeable }) => placeable));
  const served = affected.filter(
    (each) => arriving.has(each.placeable) && (each.influence !== 'other' || betterOff.has(each)),
  );
  return displaced.find((each) => highestPriority(context, [each]) > highestPriority(context, served))?.placeable;
}

function rank(comparison: Comparison): Ranking {
  const lostBy = new Map<PlacementNode, LostBy>();
  let leading = comparison.forecasts;
  for (const { criterion, resource, measure, loss } of leading.length > 1 ? testsOf(comparison) : []) {
    const values = leading.map((forecast, _, all) => measure(forecast, all));
    const highest = Math.max(...values);
    if (Math.min(...values) === highest) continue;
    const plain = { criterion, resource, loss: null };
    leading.forEach((forecast, index) => {
      if (values[index] !== highest) lostBy.set(forecast.fit.node, loss ? { ...plain, loss: loss(forecast) } : plain);
    });
    leading = leading.filter((_, index) => values[index] === highest);
    if (leading.length === 1) break;
  }
  return { best: leading[0] ?? null, lostBy };
}

const ofOutcome =
  (index: number, measure: (outcome: Outcome) => number) =>
  ({ outcomes }: Forecast): number => {
    const outcome = outcomes[index];
    return outcome ? measure(outcome) : 0;
  };

/** A unit that can stay does not leave for a forecast that relies on a retry. */
function* retryTests(comparison: Comparison): Generator<Test & { readonly influence: Influence | undefined }> {
  const { context, affected, forecasts } = comparison;
  const stay = stayIn(comparison);
  if (!stay) return;
  for (const forecast of forecasts) {
    for (const { placeable, fit } of arrivalsIn(forecast, stay)) {
      const resource = context.retries.get(placeable)?.get(fit.node.name);
      if (resource === undefined) continue;
      const influence = affected.find((each) => each.placeable === placeable)?.influence;
      yield { criterion: 'retry', resource, measure: (each) => Number(each !== forecast), influence };
    }
  }
}

const isStrong = (preference: Preference): boolean => preference.score >= INFINITY || isMove(preference);

const isMustPrefer = (preference: Preference): boolean =>
  preference.kind === 'location' && preference.score >= INFINITY && !isMove(preference);

/** Tests for each affected placeable, primaries first, whether it gets a node with such a preference. */
function* preferenceTests(
  { affected, forecasts }: Comparison,
  criterion: Criterion,
  counts: (each: Preference) => boolean,
) {
  for (const [index, { placeable, influence }] of affected.entries()) {
    const measure = ofOutcome(index, ({ weighed }) => Number(weighed.some(counts)));
    if (forecasts.some(measure)) yield { criterion, resource: placeable.id, measure, influence };
  }
}

/**
 * Returns a test for each resource that would run with some of the nodes but not with all. The highest priority comes first. At
 * equal priority, a resource that could keep running comes before one that would have to start.
 */
function possibleLosses(comparison: Comparison): readonly Test[] {
  const { affected, forecasts } = comparison;
  const losses: (Test & { readonly priority: number; readonly canStay: boolean })[] = [];
  for (const [index, each] of affected.entries()) {
    for (const [member, { id, priority }] of each.placeable.parts.entries()) {
      const measure = ofOutcome(index, (outcome) => runningIn(outcome, member));
      const counts = forecasts.map(measure);
      if (counts.every((count) => count === counts[0])) continue;
      const canStay = forecasts.some(ofOutcome(index, (outcome) => stayingIn(outcome, member)));
      const loss = ({ outcomes }: Forecast): LostBy['loss'] => {
        const lacking = outcomes[index]?.fits.find(({ running }) => running <= member);
        return { role: each.placeable.promotes ? 'Promoted' : null, bans: lacking ? bansIn(lacking) : [] };
      };
      losses.push({
        criterion: lossCriterion(comparison, each, member),
        resource: id,
        measure,
        loss,
        priority,
        canStay,
      });
    }
  }
  return losses.sort((left, right) => right.priority - left.priority || Number(right.canStay) - Number(left.canStay));
}

function lossCriterion({ placeable, unit }: Comparison, affected: Affected, member: number): Criterion {
  const { influence, isBridge } = affected;
  if (influence !== 'no-influence' && member < affected.placeable.critical)
    return influence === 'other' ? 'others' : 'dependents';
  // A resource without influence is considered where that moves nothing. A promoted role has no current node between its demotion and
  // its promotion, and must not change its mind then.
  if (unit.currentNode === null && !placeable.promotes) return 'others';
  // Its own failures must not move its primaries, but it still keeps them together.
  const ratings = unit.currentNode ? affected.placeable.units[0]?.ratings[unit.currentNode.index] : [];
  return isBridge && ratings?.every(({ bans }) => bans.length === 0) ? 'others' : 'no-influence';
}

const siblingCount = ({ allocation }: Context, placeable: Placeable, unit: Unit, node: PlacementNode): number =>
  allocation.unitsOn(placeable, node).size - Number(allocation.unitsOn(placeable, node).has(unit));

type LoadMeasure = (context: Context, node: PlacementNode, unit: Unit) => number;

function freeOn({ allocation }: Context, node: PlacementNode, capacity: string): number {
  const { placed, waiting } = allocation.loadOn(node);
  return (node.capacity.get(capacity) ?? 0) - placed.of(capacity) - waiting.of(capacity);
}

const mostResources: LoadMeasure = ({ allocation }, node) =>
  allocation.loadOn(node).placed.members + allocation.loadOn(node).waiting.members;

const fewestResources: LoadMeasure = (...inputs) => -mostResources(...inputs);

/** 1 if the unit fits beside the resources of lower priority. */
const displacesNothing: LoadMeasure = (context, node, { members }) => {
  const needs = Map.groupBy(
    members.flatMap(({ utilization }) => [...utilization]),
    ([capacity]) => capacity,
  );
  const fits = ([capacity, amounts]: [string, [string, number][]]): boolean =>
    amounts.reduce((sum, [, amount]) => sum + amount, 0) <= freeOn(context, node, capacity);
  return Number([...needs].every(fits));
};

/** Each kind of capacity counts as a share of the largest node's, so that its unit does not matter. */
const mostFreeCapacity: LoadMeasure = (context, node) =>
  [...node.capacity.keys()].sort().reduce((sum, capacity) => {
    const largest = context.nodes.reduce((most, each) => Math.max(most, each.capacity.get(capacity) ?? 0), 1);
    return sum + freeOn(context, node, capacity) / largest;
  }, 0);

const LOAD: Readonly<Record<PlacementStrategy, readonly LoadMeasure[]>> = {
  default: [fewestResources],
  utilization: [displacesNothing, fewestResources],
  balanced: [displacesNothing, mostFreeCapacity, fewestResources],
  minimal: [displacesNothing, mostResources],
};
