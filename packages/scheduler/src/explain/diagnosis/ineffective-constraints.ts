/** Finds the location rules that match no node. They have no effect, which the operator probably does not expect. */
import { joinClauses, t } from '@nyx/foundation';
import type { LocationConstraint } from '../../model/constraint.ts';
import { allNodes } from './places.ts';
import type { PlanIndex } from './plan-index.ts';
import { conditionWords, describeMatchingValues, holdsOn } from './rules.ts';

/** Returns a sentence for each such constraint, in configuration order. */
export function ineffectiveConstraints(lookup: PlanIndex): readonly IneffectiveConstraint[] {
  // The import makes a constraint of each rule. They share the ID, and one of them may well have an effect.
  const byId = Map.groupBy(lookup.model.constraints.locations, ({ id, resource }) => `${id} ${resource}`);
  return [...byId.values()].flatMap(
    ([first, ...others]) => (first && others.length === 0 && ruleThatNeverHolds(lookup, first)) || [],
  );
}

interface IneffectiveConstraint {
  readonly resource: string;
  readonly sentence: string;
}

/**
 * Reports a location rule that matches no node, but only if its score is positive. It is normal for a ban rule to match
 * no node while the cluster is healthy.
 */
function ruleThatNeverHolds(
  lookup: PlanIndex,
  { id, resource, rules }: LocationConstraint,
): IneffectiveConstraint | null {
  const nodes = allNodes(lookup).filter((node) => lookup.verdict(node)?.online === true);
  if (!rules || rules.some(({ score, scoreAttribute }) => score <= 0 || scoreAttribute !== undefined)) return null;
  if (nodes.length === 0 || rules.some(({ condition }) => nodes.some((node) => holdsOn(lookup, condition, node))))
    return null;
  const asked = rules.map(({ condition }) => conditionWords(condition, lookup.model.timeZone)).join(t` or `);
  const found = rules
    .map(({ condition }) => describeMatchingValues(lookup, condition, nodes))
    .filter((words) => words !== '');
  return {
    resource,
    sentence: joinClauses([t`constraint ${id} currently has no effect: there is no node where ${asked}`, ...found]),
  };
}
