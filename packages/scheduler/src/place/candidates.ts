/** Reduces a decision to the chosen node, and the comparison that the plan keeps for each member of the unit. */

import { addScores } from '../model/score.ts';
import type { Ban, Candidate, Preference } from '../plan/comparison.ts';
import type { Decision } from './decide.ts';
import { type Context, type Fit, firstShortage } from './fit.ts';
import type { Outcome } from './forecast.ts';
import type { Placeable, Unit } from './placeable.ts';

/** What remains of a decision. The forecasts for the other nodes would take much memory. */
export interface Choice extends Pick<Decision, 'chosen' | 'optionalMove'> {
  /** What the forecast for the chosen node expects of the other affected placeables. */
  readonly expected: readonly Outcome[];
  /** For each member, one for each node in the order of their names. The members share the scores of their unit. */
  readonly candidates: readonly (readonly Candidate[])[];
}

export function choiceOf(context: Context, placeable: Placeable, unit: Unit, decision: Decision): Choice {
  const { fits, forecasts, chosen, lostBy, optionalMove } = decision;
  const { members } = unit;
  const isComplete = chosen?.running === members.length;
  const outcomesOn: (readonly Outcome[] | undefined)[] = fits.map(() => undefined);
  for (const { fit, outcomes } of forecasts) outcomesOn[fit.node.index] = outcomes;
  const candidates = members.map((): Candidate[] => []);
  for (const fit of fits) {
    const { node, ratings, running } = fit;
    const preferences = preferencesOf(ratings, outcomesOn[node.index]);
    const candidate = {
      node: node.name,
      available: node.isAvailable,
      bans: NONE,
      preferences,
      score: preferences.reduce((sum, each) => addScores(sum, each.score), 0),
      lostBy: lostBy.get(node) ?? null,
    };
    // A broken link hides whether the unit would fit, and may only follow from that.
    const isHidden = !isComplete && fit.obstacles.some(({ kind }) => kind === 'colocation');
    const shortage = isHidden ? firstShortage(context, placeable, unit, node, members.length) : null;
    candidates.forEach((own, member) => {
      const hidden = shortage?.member === member ? [{ kind: 'utilization', source: shortage.capacity } as const] : NONE;
      own.push(member < running ? candidate : { ...candidate, bans: [...bansOf(fit, member), ...hidden] });
    });
  }
  return { chosen, optionalMove, expected: (chosen && outcomesOn[chosen.node.index]?.slice(1)) ?? [], candidates };
}

/** Most units affect no other, and `flatMap` is slow. */
function preferencesOf(ratings: Fit['ratings'], outcomes: readonly Outcome[] | undefined): readonly Preference[] {
  if (!outcomes)
    return ratings.length === 1 && ratings[0] ? ratings[0].preferences : ratings.flatMap((each) => each.preferences);
  return outcomes.length === 1 && outcomes[0] ? outcomes[0].weighed : outcomes.flatMap(({ weighed }) => weighed);
}

const NONE: readonly Ban[] = [];

/** The bans of a member that does not run: its own, and either the obstacles or the earlier member that has met them. */
function bansOf({ unit, ratings, running, obstacles }: Fit, member: number): readonly Ban[] {
  const own = ratings[member]?.bans ?? [];
  if (member > running) return [...own, { kind: 'group', source: unit.members[running]?.id ?? '' }];
  // A promotion lacks its instance both by its rating and by its link.
  return [...own.filter(({ kind }) => !obstacles.some((each) => each.kind === kind)), ...obstacles];
}
