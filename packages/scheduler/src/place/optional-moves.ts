/** Recognizes a move that can wait, because everything that runs could stay where it is. `postpone.ts` decides whether it does. */

import type { LostBy } from '../plan/comparison.ts';
import type { Affected } from './affected.ts';
import type { Comparison } from './criteria.ts';
import type { Fit } from './fit.ts';
import { arrivalsIn, type Forecast, runningIn } from './forecast.ts';
import { isNeed } from './links.ts';
import type { Placeable } from './placeable.ts';
import { closure } from './walks.ts';

/** All IDs are those of top-level resources. */
export interface OptionalMove {
  /** Identifies the move in all placements of one cluster. */
  readonly key: string;
  /** The resource that was decided, and its destination. */
  readonly resource: string;
  readonly node: string;
  /** The resources that the move brings to a new node, including those that it makes room for. */
  readonly arrivals: readonly Site[];
  /** The arrivals, and the resources that they need on their new nodes. */
  readonly prerequisites: readonly Site[];
  /** The resources that any chain of links connects with the move. A clone does not connect its users with each other. */
  readonly linked: ReadonlySet<string>;
  /** True if a part of the service has failed or is being stopped, so that staying would not spare its clients. */
  readonly isInterrupted: boolean;
  /** True if a part of the service is already active on its new node, so that staying would move that part. */
  readonly isPartlyThere: boolean;
}

export interface Site {
  readonly resource: string;
  readonly node: string;
}

/** `stay` is the forecast for the unit's current node, which has lost against `best`. Returns `null` if the move must not wait. */
export function optionalMoveOf(
  { context: { links }, placeable, unit, affected }: Comparison,
  best: Forecast,
  stay: Forecast,
  lostBy: LostBy | undefined,
): OptionalMove | null {
  if (lostBy?.criterion === 'move' || lostBy?.criterion === 'failed-promotion') return null;
  if (isReached(best) && !isReached(stay)) return null;
  if (affected.some((each, index) => isInterruptedWith(each) && mustLeave(best, stay, index))) return null;
  const idsFrom = (
    start: readonly Placeable[],
    next: (placeable: Placeable) => readonly Placeable[],
  ): readonly string[] => [...closure(start, next)].map(({ id }) => id);
  const neighborsOf = (each: Placeable): readonly Placeable[] => [
    ...links.toPrimaries(each).map(({ primary }) => primary),
    ...(each.units.length > 1 && !each.promotes ? [] : links.toDependents(each).map(({ dependent }) => dependent)),
  ];
  const arrivals = arrivalsIn(best, stay);
  const ofService = new Set(affected.filter(isInterruptedWith).map((each) => each.placeable));
  const own = arrivals.filter((each) => ofService.has(each.placeable));
  // The parts of a service are arrivals themselves, so following their links to each other would only repeat them.
  const needsOf = (each: Placeable): readonly Placeable[] =>
    links.toPrimaries(each).flatMap((link) => (isNeed(link) && !ofService.has(link.primary) ? link.primary : []));
  return {
    key: [unit.members[0]?.id, placeable.promotes !== null, stay.fit.node.name, best.fit.node.name].join(' '),
    resource: placeable.id,
    node: best.fit.node.name,
    arrivals: arrivals.map((each) => ({ resource: each.placeable.id, node: each.fit.node.name })),
    prerequisites: arrivals.flatMap((each) =>
      idsFrom([each.placeable], needsOf).map((resource) => ({ resource, node: each.fit.node.name })),
    ),
    linked: new Set(
      idsFrom(
        affected.map((each) => each.placeable),
        neighborsOf,
      ),
    ),
    isInterrupted: own.some(({ fit }) => runningMembers(fit).some(({ isGoingDown }) => isGoingDown)),
    isPartlyThere: own.some((each) => isActiveThere(each.placeable, each.fit)),
  };
}

const runningMembers = ({ unit, running }: Fit) => unit.members.slice(0, running);

/** All units of a promoted role are active on the nodes of all primaries, so the node of another unit does not count. */
const isActiveThere = ({ units }: Placeable, fit: Fit): boolean =>
  runningMembers(fit).some(({ activeOn, isJustStopped }) => !isJustStopped && activeOn.includes(fit.node)) &&
  units.every((unit) => unit === fit.unit || unit.currentNode !== fit.node);

const isInterruptedWith = ({ isOfService, influence }: Affected): boolean => isOfService || influence === 'dependent';

/** True if clients can reach the node of the forecast, while they cannot reach all nodes. */
const isReached = ({ outcomes }: Forecast): boolean =>
  outcomes.some(({ weighed }) =>
    weighed.some(({ node, reason }) => reason?.code === 'clients-reach' && node === outcomes[0]?.fits[0]?.node.name),
  );

/** True if a member of the affected placeable at `index` is active, and only the move keeps it running. */
function mustLeave(best: Forecast, stay: Forecast, index: number): boolean {
  const [moved, kept] = [best.outcomes[index], stay.outcomes[index]];
  if (!moved || !kept) return false;
  return moved.placeable.parts.some(
    (_, member) =>
      runningIn(moved, member) > runningIn(kept, member) &&
      kept.fits.some(({ unit, running }) => running <= member && unit.members[member]?.activeOn.length),
  );
}
