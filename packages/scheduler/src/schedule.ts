/**
 * The scheduler's entry point. It compiles the resources into slots, observes their state, compiles the constraints between them,
 * places them, and sequences the steps. `docs/reference/scheduling.md` states the rules.
 */

import { assert } from '@nyx/foundation';
import { compile } from './compile/compile.ts';
import { compileConstraints } from './compile/constraints.ts';
import type { Slot } from './compile/slot.ts';
import { checkModel } from './model/check.ts';
import type { ClusterModel } from './model/cluster-model.ts';
import { primitivesIn } from './model/resource-tree.ts';
import type { ObservedNode, ObservedSlot } from './observe/observation.ts';
import { type ObservedCluster, observe } from './observe/observe.ts';
import type { ExplainedTarget } from './place/placement.ts';
import type { AssignedRole, NodeVerdict, ResourceAssignment, Schedule } from './plan/schedule.ts';
import { planWithReadyMoves } from './postpone.ts';
import { nextChange } from './rules/next-change.ts';

/**
 * Computes the plan for `model`. Deterministic: equal models give byte-identical plans.
 *
 * Throws `NYX_SCHEDULER_INVALID_MODEL` if the model is inconsistent or exceeds a size limit.
 */
export function schedule(model: ClusterModel): Schedule {
  checkModel(model);
  const cluster = compileConstraints(observe(compile(model)));
  const { slots, observation } = cluster;
  const { targets, graph, summary, postponed } = planWithReadyMoves(cluster);
  const resources = slots.map((slot) => describeAssignment(slot, observation.slots.get(slot.id), targets.get(slot.id)));
  return {
    assignment: { resources },
    graph,
    summary,
    postponed,
    nodes: [...observation.nodes.values()].map(describeNode),
    recheckAtMs: recheckAt(cluster),
    blocked: summary.flatMap((entry) =>
      entry.blocked && entry.resource !== null
        ? [{ resource: entry.resource, reason: entry.reason ?? { code: 'prerequisite-blocked' } }]
        : [],
    ),
  };
}

/** Returns the earliest time at which something expires or a time-based rule may change its result. */
function recheckAt({ model, observation }: ObservedCluster): number | null {
  const conditions = [
    ...model.constraints.locations.flatMap(({ rules = [] }) => rules),
    ...model.resources.flatMap(primitivesIn).flatMap(({ conditionalParameters = [] }) => conditionalParameters),
  ].map(({ condition }) => condition);
  const moments = [observation.recheckAtMs, ...conditions.map((condition) => nextChange(condition, model))];
  return moments.reduce((first, moment) => (first === null || (moment !== null && moment < first) ? moment : first));
}

function describeAssignment(slot: Slot, observed?: ObservedSlot, target?: ExplainedTarget): ResourceAssignment {
  assert(observed && target, 'every slot must have been observed and placed');
  return {
    resource: slot.id,
    top: slot.top,
    managed: observed.control === 'managed' && !observed.isBlocked,
    blocked: observed.isBlocked,
    currentRole: highestRole(observed),
    currentNodes: observed.copies.map(({ node }) => node),
    nextRole: target.role,
    nextNode: target.node,
    candidates: target.candidates,
    promotion: target.promotion,
  };
}

const highestRole = ({ copies }: ObservedSlot): AssignedRole =>
  (copies.find(({ role }) => role === 'Promoted') ?? copies[0])?.role ?? 'Stopped';

const describeNode = ({ name, contact, fencing, standby, isInMaintenance }: ObservedNode): NodeVerdict => ({
  node: name,
  online: contact !== 'absent',
  unclean: fencing !== null,
  standby: standby !== null,
  pending: contact === 'joining',
  maintenance: isInMaintenance,
  reason: fencing?.reason ?? null,
});
