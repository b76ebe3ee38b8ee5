/**
 * Chooses the node of one unit. For each node that the unit may use, it forecasts where the affected placeables would go, by
 * deciding them tentatively. Then it compares the forecasts.
 *
 * The first decision of a service thus chooses the node for all of it. Its dependents find only that node allowed.
 */

import type { LostBy } from '../plan/comparison.ts';
import { type Affected, affectedBy, alone } from './affected.ts';
import { type Comparison, compare, outrankingIn, type Ranking, stayIn, staying } from './criteria.ts';
import { type Context, type Fit, fitOn } from './fit.ts';
import { type Forecast, outcomeOf } from './forecast.ts';
import { isJoining } from './links.ts';
import { type OptionalMove, optionalMoveOf } from './optional-moves.ts';
import type { Placeable, PlacementNode, Unit } from './placeable.ts';

export interface Decision {
  /** The unit on each node that was considered. */
  readonly fits: readonly Fit[];
  /** One for each allowed node. */
  readonly forecasts: readonly Forecast[];
  readonly chosen: Fit | null;
  readonly lostBy: ReadonlyMap<PlacementNode, LostBy>;
  /** Set if the unit leaves a node on which it could stay for now. */
  readonly optionalMove: OptionalMove | null;
}

/**
 * How far a decision looks ahead. A real one considers `all` affected placeables. Within its forecasts, each of them considers only
 * its own `service`, and the parts of that consider `nothing`.
 */
type Scope = 'all' | 'service' | 'nothing';

/**
 * How many times the forecasts of one plan may judge a member or a link on a node. After that, units are decided by their own
 * scores. The placement stays legal, and the work bounded.
 */
const EFFORT_MAX = 5_000_000;

export class Decider {
  readonly #context: Context;
  readonly #mayMove: (move: OptionalMove) => boolean;
  #effort = 0;

  /** A unit whose optional move fails `mayMove` stays on its node. */
  constructor(context: Context, mayMove: (move: OptionalMove) => boolean) {
    this.#context = context;
    this.#mayMove = mayMove;
  }

  /** Decides the unit, and records the result in the allocation. */
  decide(placeable: Placeable, unit: Unit): Decision {
    return this.#decide(placeable, unit, this.#context.nodes, 'all');
  }

  #decide(placeable: Placeable, unit: Unit, nodes: readonly PlacementNode[], scope: Scope): Decision {
    const context = this.#context;
    context.allocation.set(placeable, unit, null);
    const fits = nodes.map((node) => fitOn(context, placeable, unit, node));
    const allowed = fits.filter(({ running }) => running > 0);
    const isLinked = context.links.toDependents(placeable).length + context.links.toPrimaries(placeable).length > 0;
    const looksAhead =
      isLinked && scope !== 'nothing' && this.#effort < EFFORT_MAX && hasChoice(context, placeable, allowed);
    const wide = looksAhead ? affectedBy(context, placeable, unit, scope) : [alone(placeable)];
    const widely = this.#forecasts(allowed, wide, scope);
    const affected = widely ? wide : [alone(placeable)];
    const forecasts = widely ?? this.#forecasts(allowed, affected, scope) ?? [];
    const {
      best,
      lostBy,
      optionalMove = null,
    } = this.#choose({ context, placeable, unit, affected, forecasts }, scope);
    context.allocation.set(placeable, unit, best?.fit ?? null);
    return { fits, forecasts, chosen: best?.fit ?? null, lostBy, optionalMove };
  }

  /** Only a real decision is postponed or dropped. A forecast is about the outcome. */
  #choose(comparison: Comparison, scope: Scope): Ranking & { readonly optionalMove?: OptionalMove } {
    const ranking = compare(comparison);
    const { best, lostBy } = ranking;
    if (scope !== 'all' || !best || best.fit.node === comparison.unit.currentNode) return ranking;
    const stay = stayIn(comparison);
    const optionalMove = stay && optionalMoveOf(comparison, best, stay, lostBy.get(stay.fit.node));
    if (!optionalMove) return ranking;
    // A service that can run completely only on the other node fails over, and a separated resource yields to that.
    const outranking = lostBy.get(stay.fit.node)?.criterion !== 'dependents' && outrankingIn(comparison, best, stay);
    if (outranking) return staying(ranking, stay, 'outranked', outranking.id);
    return this.#mayMove(optionalMove)
      ? { ...ranking, optionalMove }
      : staying(ranking, stay, 'postponed', optionalMove.resource);
  }

  /** Returns `null` if the effort runs out, because complete forecasts cannot be compared with partial ones. */
  #forecasts(allowed: readonly Fit[], affected: readonly Affected[], scope: Scope): readonly Forecast[] | null {
    const [decided, ...others] = affected;
    if (!decided) return [];
    const { allocation, ranks } = this.#context;
    const forecasts: Forecast[] = [];
    for (const fit of allowed) {
      const home = (fit.unit.currentNode ?? fit.node) === fit.node ? fit.node : null;
      const outcomes = [outcomeOf(decided, [fit], home)];
      forecasts.push({ fit, outcomes });
      if (others.length === 0) continue;
      allocation.set(decided.placeable, fit.unit, fit);
      for (const each of others) {
        const units = this.#effort < EFFORT_MAX ? (ranks.get(each.placeable)?.units ?? []) : [];
        const fits = units.map((unit) => this.#tryOut(each.placeable, unit, fit.node, scope));
        outcomes.push(outcomeOf(each, fits, home));
      }
      for (const { placeable } of others)
        for (const unit of placeable.units) allocation.set(placeable, unit, 'waiting');
      allocation.set(decided.placeable, fit.unit, null);
      if (this.#effort >= EFFORT_MAX) return null;
    }
    return forecasts;
  }

  /** Decides a unit within the forecast for `node`. If it gets no node, returns why it cannot be on that one. */
  #tryOut(placeable: Placeable, unit: Unit, node: PlacementNode, outer: Scope): Fit {
    const context = this.#context;
    const nodes = possibleNodes(context, placeable);
    this.#effort += (nodes.length + 1) * (unit.members.length + context.links.toPrimaries(placeable).length);
    context.allocation.set(placeable, unit, null);
    const here = fitOn(context, placeable, unit, node);
    const isSettled = nodes.length === 1 ? nodes[0] === node : outer === 'service';
    if (isSettled && here.running > 0) {
      context.allocation.set(placeable, unit, here);
      return here;
    }
    return this.#decide(placeable, unit, nodes, outer === 'all' ? 'service' : 'nothing').chosen ?? here;
  }
}

/** False if the outcome is the same for the other placeables, whichever of the nodes the unit gets. */
function hasChoice({ allocation }: Context, { units, perNode }: Placeable, allowed: readonly Fit[]): boolean {
  if (allowed.length <= 1) return false;
  const unplaced = units.filter((unit) => unit.currentNode === null && allocation.positionOf(unit) === 'waiting');
  return perNode > 1 || unplaced.length + 1 < allowed.length;
}

/** Returns the node of a decided part of the placeable's service that it must join, or all nodes. This only saves work. */
function possibleNodes({ allocation, links, nodes }: Context, placeable: Placeable): readonly PlacementNode[] {
  for (const { primary } of links.toPrimaries(placeable).filter(isJoining)) {
    const position = primary.units[0] ? allocation.positionOf(primary.units[0]) : null;
    if (position !== 'waiting') return position ? [position.node] : [];
  }
  return nodes;
}
