/** Turns a decision into the comparison that the plan keeps for each member of the unit. */

import { addScores } from '../model/score.ts';
import type { Ban, Candidate } from '../plan/comparison.ts';
import type { Decision } from './decide.ts';
import type { Fit } from './fit.ts';

/** Returns the candidates of each member, in the order of the nodes' names. The members share the scores of their unit. */
export function candidatesOf(
  { fits, forecasts, lostBy }: Decision,
  members: number,
): readonly (readonly Candidate[])[] {
  const outcomesOn = new Map(forecasts.map(({ fit, outcomes }) => [fit, outcomes]));
  const ofUnit = fits.map((fit) => {
    const preferences =
      outcomesOn.get(fit)?.flatMap(({ weighed }) => weighed) ?? fit.ratings.flatMap((each) => each.preferences);
    const score = preferences.reduce((sum, each) => addScores(sum, each.score), 0);
    const candidate = {
      node: fit.node.name,
      available: fit.node.isAvailable,
      bans: NONE,
      preferences,
      score,
      lostBy: lostBy.get(fit.node) ?? null,
    };
    return { fit, candidate };
  });
  return Array.from({ length: members }, (_, member) =>
    ofUnit.map(({ fit, candidate }) =>
      member < fit.running ? candidate : { ...candidate, bans: bansOf(fit, member) },
    ),
  );
}

const NONE: readonly Ban[] = [];

/** The bans of a member that does not run: its own, and either the obstacles or the earlier member that has met them. */
function bansOf({ unit, ratings, running, obstacles }: Fit, member: number): readonly Ban[] {
  const own = ratings[member]?.bans ?? [];
  if (member > running) return [...own, { kind: 'group', source: unit.members[running]?.id ?? '' }];
  // A promotion lacks its instance both by its rating and by its link.
  return [...own.filter(({ kind }) => !obstacles.some((each) => each.kind === kind)), ...obstacles];
}
