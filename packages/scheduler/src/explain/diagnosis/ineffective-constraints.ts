/**
 * Finds constraints that have no effect because they refer to a missing resource or node, to a role that the resource
 * never has, or to a rule that matches no node. The scheduler ignores them, which the operator probably does not
 * expect.
 */

import { joinClauses, nearestWord, t } from '@nyx/foundation';
import type { ClusterModel } from '../../model/cluster-model.ts';
import type { LocationConstraint } from '../../model/constraint.ts';
import { configuredTree } from '../../model/resource-tree.ts';
import { allNodes } from './places.ts';
import type { PlanIndex } from './plan-index.ts';
import { conditionWords, describeMatchingValues, holdsOn } from './rules.ts';

/** A constraint that has no effect, with the reason. */
export interface IneffectiveConstraint {
  readonly constraint: string;
  /** The existing resources that the constraint refers to. */
  readonly resources: readonly string[];
  readonly sentence: string;
}

/** Returns all constraints that have no effect, in configuration order within each kind of problem. */
export function ineffectiveConstraints(lookup: PlanIndex): readonly IneffectiveConstraint[] {
  const { locations } = lookup.model.constraints;
  const seen = new Set<string>();
  return [
    ...unknownResources(lookup.model),
    ...locations.flatMap(
      (constraint) => unknownNode(lookup.model, constraint) ?? ruleThatNeverHolds(lookup, constraint) ?? [],
    ),
    ...rolesThatNeverAre(lookup),
  ].filter(({ sentence }) => !seen.has(sentence) && seen.add(sentence));
}

const guess = (name: string, known: readonly string[]): string => {
  const nearest = nearestWord(name, known);
  return nearest === null ? '' : t` (did you mean ${nearest}?)`;
};

function unknownResources({ unknownReferences = [], resources }: ClusterModel): readonly IneffectiveConstraint[] {
  const known = resources.flatMap(configuredTree).map(({ id }) => id);
  return unknownReferences.map(({ constraint, name, others }) => ({
    constraint,
    resources: others,
    sentence: t`constraint ${constraint} has no effect: there is no resource ${name}${guess(name, known)}`,
  }));
}

function unknownNode(model: ClusterModel, { id, resource, node }: LocationConstraint): IneffectiveConstraint | null {
  const names = model.nodes.map(({ name }) => name);
  const known = [...names, ...model.nodes.map((each) => each.id)];
  if (node === undefined || known.includes(node)) return null;
  return {
    constraint: id,
    resources: [resource],
    sentence: t`constraint ${id} has no effect: there is no node ${node}${guess(node, names)}`,
  };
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
    constraint: id,
    resources: [resource],
    sentence: joinClauses([t`constraint ${id} currently has no effect: there is no node where ${asked}`, ...found]),
  };
}

function rolesThatNeverAre(lookup: PlanIndex): readonly IneffectiveConstraint[] {
  const { locations, colocations, orders } = lookup.model.constraints;
  const named: readonly (readonly [id: string, resource: string | undefined, role: string | undefined])[] = [
    ...locations.map(({ id, resource, role }) => [id, resource, role] as const),
    ...colocations.flatMap((each) => [
      [each.id, each.dependent, each.dependentRole] as const,
      [each.id, each.primary, each.primaryRole] as const,
    ]),
    ...orders.flatMap((each) =>
      'sets' in each
        ? []
        : [[each.id, each.first, each.firstAction] as const, [each.id, each.then, each.thenAction] as const],
    ),
  ];
  return named.flatMap(([constraint, resource, role]) => {
    const isOfPromotion = role === 'Promoted' || role === 'promote' || role === 'demote';
    if (resource === undefined || !isOfPromotion || lookup.lineage(resource).length === 0) return [];
    if (lookup.isPromotable(resource)) return [];
    const sentence = t`constraint ${constraint} has no effect: ${resource} is never promoted because it does not have promotable=true`;
    const all = named.flatMap(([id, other]) => (id === constraint ? (other ?? []) : []));
    return [{ constraint, resources: all, sentence }];
  });
}
