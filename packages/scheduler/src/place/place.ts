/**
 * The placement: decides where each slot should be, and in which role. `docs/reference/scheduling.md` states its rules.
 *
 * Whether a start can happen yet is a matter of the sequence. So is quorum, except that a frozen partition keeps its promotions.
 */

import { strandedAmong } from '../compile/needed-members.ts';
import type { ConstrainedCluster } from '../observe/observe.ts';
import { Allocation, type Position } from './allocation.ts';
import { type Choice, choiceOf } from './candidates.ts';
import { Decider } from './decide.ts';
import { decisionOrderOf } from './decision-order.ts';
import { brokenLinks, type Context, fitOn } from './fit.ts';
import { Links, linksBetween, yieldingLink } from './links.ts';
import { nodesOf } from './nodes.ts';
import type { OptionalMove } from './optional-moves.ts';
import type { Link, Placeable, Unit } from './placeable.ts';
import type { ExplainedTarget } from './placement.ts';
import { promotedRole } from './promoted-role.ts';
import { resourcePlaceables } from './resource-placeables.ts';
import { retriesOf } from './retries.ts';
import { targetsOf } from './targets.ts';

export interface Placed {
  /** A target for each slot, by its ID. No managed slot gets a node that it is banned from. */
  readonly targets: ReadonlyMap<string, ExplainedTarget>;
  /** The optional moves that the targets include. */
  readonly optionalMoves: readonly OptionalMove[];
}

/** Places all slots. Of the optional moves, it makes those that `mayMove` accepts. */
export function place(
  { model, slots, observation, constraints: { locations, affinities, waits } }: ConstrainedCluster,
  mayMove: (move: OptionalMove) => boolean,
): Placed {
  const nodes = nodesOf(model, observation);
  const exclusive = new Set(
    model.constraints.locations.flatMap(({ discovery, resource }) => (discovery === 'exclusive' ? resource : [])),
  );
  const facts = { model, nodes, locations, exclusive };
  const resources = resourcePlaceables(facts, slots, observation);
  const placeables = resources.flatMap((resource) => [resource, promotedRole(facts, resource) ?? []].flat());
  const links = linksBetween(placeables, affinities);
  const strategy = model.options.placementStrategy;
  const decideAll = (yields: readonly Link[], disregarded: Context['disregarded'] = new Map()): Round => {
    const order = decisionOrderOf(placeables, links, yields);
    const [allocation, retries] = [new Allocation(order), retriesOf(model, order)];
    const context = { ...order, nodes, strategy, allocation, retries, disregarded };
    const decider = new Decider(context, mayMove);
    const choices = new Map<Unit, Choice>();
    for (const [placeable, { units }] of order.ranks) {
      for (const unit of units) choices.set(unit, choiceOf(context, placeable, unit, decider.decide(placeable, unit)));
    }
    withdrawUnfounded(context, choices);
    const inVain = disregarded.size === 0 ? movesInVain({ context, choices }) : new Map();
    return inVain.size === 0 ? { context, choices } : decideAll(yields, inVain);
  };
  const first = decideAll([]);
  // A dependent may have got the capacity that its prerequisite lacks. Once it yields, another one may take that.
  let [last, yields]: [Round, readonly Link[]] = [first, []];
  while (strategy !== 'default') {
    const known = new Links(yields);
    const stranded = strandedAmong(resources, waits, (each) => runningIn(last, each));
    const added = stranded.filter(([own, other]) => !known.toPrimaries(own).some(({ primary }) => primary === other));
    if (added.length === 0) break;
    yields = [...yields, ...added.map((pair) => yieldingLink(...pair))];
    last = decideAll(yields);
  }
  const isBetter = yields.some(({ primary }) => runningIn(last, primary) > runningIn(first, primary));
  const { context, choices } = isBetter ? last : first;
  const optionalMoves = [...choices.values()].map(({ optionalMove }) => optionalMove).filter((move) => move !== null);
  return { targets: targetsOf(context, choices, slots, observation), optionalMoves };
}

interface Round {
  readonly context: Context;
  readonly choices: ReadonlyMap<Unit, Choice>;
}

const runningIn = ({ choices }: Round, { units }: Placeable): number =>
  units.reduce((most, unit) => Math.max(most, choices.get(unit)?.chosen?.running ?? 0), 0);

/**
 * A forecast can be wrong, because it does not know all later decisions. Returns each unit that has left its current node, with the
 * placeables that run less than it expected. Such a move would disturb a service for nothing, and the next plan might undo it.
 */
function movesInVain({ context: { allocation }, choices }: Round): Context['disregarded'] {
  const runningOf = (position: Position): number => (position === 'waiting' ? 0 : (position?.running ?? 0));
  const total = (positions: readonly Position[]): number => positions.reduce((sum, each) => sum + runningOf(each), 0);
  const inVain = new Map<Unit, ReadonlySet<Placeable>>();
  for (const [unit, { chosen, expected }] of choices) {
    if (!unit.currentNode || chosen?.node === unit.currentNode) continue;
    const short = expected.filter(
      ({ placeable, fits }) => total(placeable.units.map((each) => allocation.positionOf(each))) < total(fits),
    );
    if (short.length > 0) inVain.set(unit, new Set(short.map(({ placeable }) => placeable)));
  }
  return inVain;
}

/** In a cycle, a unit is placed before its primary. If the primary has not joined it, the unit and its dependents get no node. */
function withdrawUnfounded(context: Context, choices: Map<Unit, Choice>): void {
  const { allocation, links, ranks } = context;
  const positionOf = (placeable: Placeable): number => ranks.get(placeable)?.position ?? 0;
  const isEarly = (placeable: Placeable): boolean =>
    links.toPrimaries(placeable).some(({ primary }) => positionOf(primary) > positionOf(placeable));
  const doubtful = new Set(context.placeables.filter(isEarly));
  for (const placeable of doubtful) {
    doubtful.delete(placeable);
    for (const unit of placeable.units) {
      const choice = choices.get(unit);
      if (!choice?.chosen || brokenLinks(context, placeable, unit, choice.chosen.node).length === 0) continue;
      allocation.set(placeable, unit, null);
      const fits = context.nodes.map((node) => fitOn(context, placeable, unit, node));
      const nowhere = { fits, forecasts: [], chosen: null, lostBy: new Map(), optionalMove: null };
      choices.set(unit, choiceOf(context, placeable, unit, nowhere));
      for (const { dependent } of links.toDependents(placeable)) doubtful.add(dependent);
    }
  }
}
