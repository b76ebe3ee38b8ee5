/**
 * Implements `why` and `why-not`. The answer points the operator to the root cause, and gives no reasons if the
 * resource is healthy.
 *
 * Reasons are derived from the plan, which keeps the comparison that the placement made.
 */

import { NyxError, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import { configuredTree } from '../model/resource-tree.ts';
import type { ResourceAssignment } from '../plan/schedule.ts';
import { requireNode, unknownName } from '../simulate/model-names.ts';
import { memberReasons, promotionReasons } from './candidates.ts';
import { causesToReasons, remedyOf } from './diagnosis/cause.ts';
import { type Diagnosis, diagnose, diagnoseAbsence } from './diagnosis/diagnose.ts';
import { ineffectiveConstraints } from './diagnosis/ineffective-constraints.ts';
import { indexedPlan, type PlanIndex } from './diagnosis/plan-index.ts';
import { orderWords, stepsOf } from './diagnosis/steps.ts';
import type { WhyAnswer, WhyNotAnswer } from './reasons.ts';

/**
 * Explains the placement and planned actions of a resource of any kind, or of an instance (`id:N`). Throws
 * `NYX_CLUSTER_UNKNOWN_RESOURCE` if the resource does not exist.
 */
export function why(model: ClusterModel, resource: string): WhyAnswer {
  const lookup = indexedPlan(model);
  const members = requireResource(lookup, resource);
  return {
    ...explained(lookup, resource, diagnose(lookup, resource)),
    actions: stepsOf(lookup, new Set(members.map((member) => member.resource))),
    orders: orderWords(lookup, resource),
  };
}

/**
 * Explains why the resource is not assigned to the node (in `role`, if given) or, if it is assigned there, why it is.
 * Throws `NYX_CLUSTER_UNKNOWN_*` if the resource or node does not exist.
 */
export function whyNot(
  model: ClusterModel,
  resource: string,
  node: string,
  role: 'Promoted' | null = null,
): WhyNotAnswer {
  requireNode(model, node);
  const lookup = indexedPlan(model);
  const members = requireResource(lookup, resource);
  const assigned = isAssigned(members, node, role);
  const diagnosis = assigned ? diagnose(lookup, resource) : diagnoseAbsence(lookup, resource, node, role);
  return { ...explained(lookup, resource, diagnosis), node, role, assigned };
}

/**
 * Returns one clause for what keeps the resource off the node, or `null` if nothing does. It is the cause behind the first
 * reason of {@link whyNot}, which itself is often a correct colocation that must not be removed.
 */
export function rootCause(model: ClusterModel, resource: string, node: string, role: 'Promoted' | null): string | null {
  const lookup = indexedPlan(model);
  if (isAssigned(requireResource(lookup, resource), node, role)) return null;
  let [cause] = diagnoseAbsence(lookup, resource, node, role).causes;
  while (cause?.behind[0] && !cause.isRoot) cause = cause.behind[0];
  return cause?.say(cause.nodes) ?? null;
}

const isAssigned = (members: readonly ResourceAssignment[], node: string, role: 'Promoted' | null): boolean =>
  members.some(
    ({ nextNode, nextRole }) => nextNode === node && nextRole !== 'Stopped' && (role === null || nextRole === role),
  );

function explained(
  lookup: PlanIndex,
  resource: string,
  { sentence, causes, decidedByScore }: Diagnosis,
): Omit<WhyAnswer, 'actions' | 'orders'> {
  const members = lookup.members(resource);
  return {
    resource,
    sentence,
    reasons: causesToReasons(causes),
    remarks: ineffectiveConstraints(lookup)
      .filter((each) => members.some((member) => lookup.refersTo(each.resource, member.resource)))
      .map((ineffective) => ineffective.sentence),
    suggestion: remedyOf(causes),
    decidedByScore,
    members: members.map(memberReasons),
    promotions: promotionReasons(members),
  };
}

/** Returns the members of the resource. If it does not exist, throws an error that suggests the closest name. */
function requireResource(lookup: PlanIndex, resource: string): readonly ResourceAssignment[] {
  const members = lookup.members(resource);
  if (members.length > 0) return members;
  if (lookup.node(resource)) {
    throw new NyxError('NYX_CLUSTER_UNKNOWN_RESOURCE', t`${resource} is a node, not a resource`, {
      data: { what: 'resource', name: resource },
      remedy: t`To see the state of the node, run: [[nyxctl status]]`,
    });
  }
  const known = new Set([
    ...lookup.model.resources.flatMap(configuredTree).map(({ id }) => id),
    ...lookup.plan.assignment.resources.map((each) => stripInstance(each.resource)),
  ]);
  throw unknownName('resource', resource, [...known]);
}
