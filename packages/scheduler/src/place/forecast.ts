/** What would become of the affected placeables if a unit got a certain node, in the terms that the criteria compare. */

import { type Ban, isMove, type Preference } from '../plan/comparison.ts';
import type { Affected } from './affected.ts';
import type { Fit } from './fit.ts';
import { NEUTRAL, type Placeable, type PlacementNode } from './placeable.ts';

export interface Forecast {
  /** The unit that is decided, on the node in question. */
  readonly fit: Fit;
  /** One for each affected placeable. The first is that of the unit itself. */
  readonly outcomes: readonly Outcome[];
}

export interface Outcome {
  readonly placeable: Placeable;
  /** The placeable's units on the nodes that they would get. A unit that gets none is described on the node in question. */
  readonly fits: readonly Fit[];
  /** The scores that count in the decision. */
  readonly weighed: readonly Preference[];
  /** The scores that only break ties. */
  readonly minor: readonly Preference[];
}

/**
 * Sorts the scores of the fits by their weight.
 *
 * On `home`, the stickiness of a service counts in full, also for members that have no influence or are being stopped, which a
 * restart relies on. `home` is `null` if the service is on another node, because a member that cannot run, or that its move has
 * stopped, must not draw it back.
 */
export function outcomeOf(affected: Affected, fits: readonly Fit[], home: PlacementNode | null): Outcome {
  const { placeable, influence, isOfService, weighsPromotion } = affected;
  const weighed: Preference[] = [];
  const minor: Preference[] = [];
  for (const fit of fits) {
    const isHeard = influence !== 'no-influence';
    if (fit.running > 0) (isHeard ? weighed : minor).push(...fit.attractions);
    for (let member = 0; member < fit.ratings.length; member += 1) {
      for (const preference of fit.ratings[member]?.preferences ?? []) {
        const isStickiness = preference.kind === 'stickiness';
        const staysHome = isStickiness && isOfService && fit.node === home;
        const hasLeft = isStickiness && isOfService && fit.unit.members[member]?.isJustStopped;
        if ((member >= fit.running || hasLeft) && !staysHome) continue;
        const counts =
          preference.kind === 'promotion'
            ? isHeard && weighsPromotion
            : (isHeard && member < placeable.critical) || (isOfService && (isStickiness || isMove(preference)));
        (counts ? weighed : minor).push(preference);
      }
    }
  }
  return { placeable, fits, weighed: weighed.length > 0 ? weighed : NEUTRAL.preferences, minor };
}

/** Returns in how many units the member would run. */
export const runningIn = ({ fits }: Outcome, member: number): number =>
  fits.reduce((count, { running }) => count + Number(running > member), 0);

/** Returns how many members would run where they are now. With `member`, only those at that position count. */
export function stayingIn({ fits }: Outcome, member?: number): number {
  let count = 0;
  for (const { unit, node, running } of fits) {
    for (const [index, { activeOn }] of unit.members.entries()) {
      if (index < running && (member ?? index) === index && activeOn.includes(node)) count += 1;
    }
  }
  return count;
}

/** Returns the units that `forecast` runs on another node than `other` does, or with more members. */
export const arrivalsIn = (
  forecast: Forecast,
  other: Forecast,
): readonly { readonly placeable: Placeable; readonly fit: Fit }[] =>
  forecast.outcomes.flatMap(({ placeable, fits }, index) =>
    fits.flatMap((fit, unit) => {
      const before = other.outcomes[index]?.fits[unit];
      const running = before?.node === fit.node ? before.running : 0;
      return fit.running > running ? { placeable, fit } : [];
    }),
  );

/** Returns what keeps the first member that does not run off the node. */
export const bansIn = ({ ratings, running, obstacles }: Fit): readonly Ban[] => [
  ...(ratings[running]?.bans ?? []),
  ...obstacles,
];
