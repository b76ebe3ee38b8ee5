/** Orders the actions of other resources after a probe whose result could make their restart or stop unnecessary. */

import { findCompatibleInstance } from '../assign/interleave.ts';
import { has, orderActions } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import {
  type Action,
  type Cluster,
  type OrderedEnd,
  primitivesOf,
  type Relation,
  type Resource,
  ROLE,
} from '../state/cluster.ts';
import { actionsAt } from './apply.ts';

export function orderProbes(cluster: Cluster): void {
  const probes = cluster.resources.flatMap(primitivesOf).flatMap(probesOf);
  for (const probe of probes) orderRestarts(cluster, probe);
  orderStops(cluster);
}

/** Returns the probes that the plan has for a primitive. */
export const probesOf = (resource: Resource): readonly Action[] =>
  resource.actions.filter((action) => action.task === 'monitor' && action.intervalMs === 0 && action.node !== null);

/**
 * Follows the orderings from the probe to every action that could force a restart, and makes that restart wait for the
 * probe.
 */
function orderRestarts(cluster: Cluster, probe: Action): void {
  const visited = new Set<Action>();
  const ahead = probe.after.map((relation) => relation.action).reverse();
  for (let after = ahead.pop(); after; after = ahead.pop()) {
    if (visited.has(after)) continue;
    visited.add(after);
    orderBeforeStop(probe, after);
    ahead.push(...concernedAfter(cluster, probe, after).reverse());
  }
}

/**
 * If `after` would restart a resource, orders that resource's stop after the probe, which may show that no restart is
 * needed.
 */
function orderBeforeStop(probe: Action, after: Action): void {
  const resource = after.resource;
  if (resource?.kind !== 'primitive' || probe.resource === resource) return;
  const task = after.task === 'start' ? 'stop' : after.task === 'promote' ? 'demote' : null;
  for (const action of task ? resource.actions : []) {
    if (action.task === task && !has(action, ACTION.pseudo)) orderActions(probe, action, ORDER.ordered);
  }
}

/** Returns the successors of `after` that depend on the result of the probe. */
function concernedAfter(cluster: Cluster, probe: Action, after: Action): Action[] {
  const resource = after.resource;
  const interleave = resource?.kind === 'clone' && resource.clone?.interleave === true;
  const partner =
    interleave && probe.resource
      ? findCompatibleInstance(cluster, probe.resource, resource, ROLE.unknown, false)
      : null;
  const isConcerned = ({ flags, action }: Relation): boolean => {
    if (flags & ORDER.firstImpliesThen) return true;
    const next = action.resource;
    if (!resource || resource.kind === 'primitive' || probe.resource?.parent === resource || !next) return false;
    if (next.parent !== resource) return false;
    return !interleave || partner === next;
  };
  return after.after.filter(isConcerned).map((relation) => relation.action);
}

const isStop = ({ action, task, intervalMs }: OrderedEnd): boolean =>
  action ? action.task === 'stop' : task === 'stop' && intervalMs === 0;

/** Makes every action that waits for a resource's stop also wait for its probes, which may find the resource active. */
function orderStops(cluster: Cluster): void {
  for (const ordering of cluster.orderings) {
    const { first, then } = ordering;
    const stopped = first.resource;
    if (ordering.flags === ORDER.none || !stopped || stopped === then.resource || !isStop(first)) continue;
    if (then.resource && stopped.container === then.resource && isStop(then)) continue;
    const kept = ordering.flags & (ORDER.ifFirstUnmigratable | ORDER.ifOnSameNode);
    const exclusive = ordering.flags === ORDER.ifRequiredOnSameNode || ordering.flags === ORDER.ifOnSameNodeOrTarget;
    const flags = exclusive ? ordering.flags : ORDER.ordered | kept;
    for (const action of actionsAt(then)) {
      // Fencing and shutdown actions do not wait for probes: a node is probed only after it is unfenced, and a shutdown
      // waits only for stops.
      if (action.task === 'stonith' || action.task === 'do_shutdown') continue;
      for (const probe of probesOf(stopped)) orderActions(probe, action, flags);
    }
  }
}
