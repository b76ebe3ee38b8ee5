/** The scheduler's entry point: runs the phases on a model and converts the working state to the public plan. */

import { NyxError } from '@nyx/foundation';
import { situationOf } from './adapter/situation.ts';
import { promotionOf } from './assign/promotable.ts';
import { checkModel } from './model/check.ts';
import type { ClusterModel } from './model/cluster-model.ts';
import { primitivesIn } from './model/resource-tree.ts';
import type { Candidate, NodeVerdict, Promotion, ResourceAssignment, Schedule } from './plan/schedule.ts';
import { runPromotingTogether } from './promote-together.ts';
import { nextChange } from './rules/next-change.ts';
import { sequence } from './sequence/sequence.ts';
import { isAvailable } from './state/availability.ts';
import { assignedRole, type Cluster, primitivesOf, type Resource, topOf } from './state/cluster.ts';
import { contributionsOf } from './state/node-scores.ts';

/**
 * Computes the plan for `model`. Deterministic: equal models give byte-identical plans.
 *
 * Throws `NYX_SCHEDULER_INVALID_MODEL` if the model is inconsistent or exceeds a size limit.
 */
export function schedule(model: ClusterModel): Schedule {
  checkModel(model);
  return withinStack(() => describe(runPromotingTogether(model)));
}

/**
 * Calls `plan` and reports a stack overflow as an invalid model. Colocation chains are followed recursively, so a very
 * long one overflows the stack.
 */
function withinStack(plan: () => Schedule): Schedule {
  try {
    return plan();
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const message = 'a chain of colocation constraints is too long for the scheduler to process';
    throw new NyxError('NYX_SCHEDULER_INVALID_MODEL', message, { cause: error });
  }
}

function describe(cluster: Cluster): Schedule {
  const assigned = cluster.resources.flatMap(primitivesOf).map(describeAssignment);
  const { graph, summary } = sequence(situationOf(cluster));
  return {
    assignment: { resources: assigned },
    graph,
    summary,
    nodes: cluster.nodes.map(describeNode),
    recheckAtMs: recheckAt(cluster),
    blocked: summary.flatMap((entry) =>
      entry.blocked && entry.resource !== null
        ? [{ resource: entry.resource, reason: entry.reason ?? { code: 'prerequisite-blocked' } }]
        : [],
    ),
  };
}

/** Returns the earliest time at which something expires or a time-based rule may change its result. */
function recheckAt({ model, recheckAtMs }: Cluster): number | null {
  const conditions = [
    ...model.constraints.locations.flatMap(({ rules = [] }) => rules),
    ...model.resources.flatMap(primitivesIn).flatMap(({ conditionalParameters = [] }) => conditionalParameters),
  ].map(({ condition }) => condition);
  const moments = [recheckAtMs, ...conditions.map((condition) => nextChange(condition, model))];
  return moments.reduce((first, moment) => (first === null || (moment !== null && moment < first) ? moment : first));
}

function describeAssignment(resource: Resource): ResourceAssignment {
  return {
    resource: resource.id,
    top: topOf(resource).id,
    managed: resource.managed,
    blocked: resource.blocked,
    currentRole: assignedRole(resource.role),
    currentNodes: resource.runningOn.map((node) => node.name),
    nextRole: assignedRole(resource.nextRole),
    nextNode: resource.assignedTo?.name ?? null,
    candidates: candidatesOf(resource),
    promotion: promotionOfMember(resource),
  };
}

/**
 * Returns the promotion details of the clone instance that contains the resource. A cloned group is promoted as a
 * whole.
 */
function promotionOfMember(resource: Resource): Promotion | null {
  for (let each = resource; each.parent; each = each.parent) {
    if (each.parent.clone) return promotionOf(each.parent, each);
  }
  return null;
}

const candidatesOf = (resource: Resource): readonly Candidate[] =>
  [...resource.scores].map(([node, score]) => ({
    node: node.name,
    score: score.value,
    contributions: contributionsOf(score),
    available: isAvailable(node),
  }));

const describeNode = (node: Cluster['nodes'][number]): NodeVerdict => ({
  node: node.name,
  online: node.online,
  unclean: node.unclean,
  standby: node.standby,
  pending: node.pending,
  maintenance: node.maintenance,
  reason: node.uncleanReason,
});
