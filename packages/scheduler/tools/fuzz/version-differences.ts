/**
 * Attributes a disagreement with an older Pacemaker to rules that are known to have changed since.
 *
 * A plan with older rules is made by the same scheduler, with these rules in the place of its own. Only where that plan is the older
 * program's plan, action by action, is the disagreement due to the rules.
 */
import type { PlacementRules } from '../../src/state/cluster.ts';
import { PLACEMENT_RULES } from '../../src/state/placement-rules.ts';
import { OLDER_RULES } from './older-rules.ts';

/** A rule that the older program decides otherwise, with a class of `docs/internals/scheduler/version-differences.md`. */
export type ChangedRule = keyof PlacementRules;

const CHANGED_RULES = Object.keys(OLDER_RULES) as readonly ChangedRule[];

/** The rules of the present, but for those named, which are as they were. */
export const withOlder = (names: readonly ChangedRule[]): PlacementRules => ({
  ...PLACEMENT_RULES,
  ...Object.fromEntries(names.map((name) => [name, OLDER_RULES[name]])),
});

/**
 * The rules to which a disagreement is due, none of which can be left out, or `null` where it is due to something else.
 * `agrees` tells whether the scheduler makes the older program's plan by these rules.
 */
export function changedRulesBehind(agrees: (rules: PlacementRules) => boolean): readonly ChangedRule[] | null {
  let names = CHANGED_RULES;
  if (!agrees(withOlder(names))) return null;
  for (const name of CHANGED_RULES) {
    const fewer = names.filter((each) => each !== name);
    if (agrees(withOlder(fewer))) names = fewer;
  }
  return names;
}
