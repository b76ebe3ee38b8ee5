/**
 * Attributes a disagreement with an older Pacemaker version to placement rules that have changed since.
 *
 * Nyx's scheduler is rerun with the older rules. The disagreement is attributed to those rules only if the result
 * matches the older Pacemaker's plan, action by action.
 */
import type { PlacementRules } from '../../src/state/cluster.ts';
import { PLACEMENT_RULES } from '../../src/state/placement-rules.ts';
import { OLDER_RULES } from './older-rules.ts';

/**
 * A placement rule that differs in the older Pacemaker version. `docs/internals/scheduler/version-differences.md` lists
 * them.
 */
export type ChangedRule = keyof PlacementRules;

const CHANGED_RULES = Object.keys(OLDER_RULES) as readonly ChangedRule[];

/** Returns the current placement rules, with the named rules replaced by their older versions. */
export const withOlder = (names: readonly ChangedRule[]): PlacementRules => ({
  ...PLACEMENT_RULES,
  ...Object.fromEntries(names.map((name) => [name, OLDER_RULES[name]])),
});

/**
 * Returns a minimal set of changed rules that explains a disagreement, or `null` if the changed rules do not explain
 * it. `agrees` returns whether Nyx reproduces the older Pacemaker's plan with the given rules.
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
