/**
 * Finds the primaries that a plan ends, for whatever reason. Such a primary still runs while its dependents stop, but a stale
 * replica would not catch up with it. Only the DC plans, so it tells the other members. See `rules/stale-replicas.ts`.
 */

import { withoutNumber } from '@nyx/config';
import { assignmentsOf, type Schedule, type SummaryVerb } from '@nyx/scheduler';
import { primariesOf } from '../../replicated/rules/stale-replicas.ts';
import { type ConfiguredState, versionOf } from '../../replicated/state/cluster-state.ts';
import type { InstanceKey } from '../../replicated/state/instance.ts';

/** The changes after which an instance is promoted on the same node, but not without an interruption. */
const INTERRUPTIONS: readonly SummaryVerb[] = ['Restart', 'Recover', 'Re-promote'];

function staysPromoted(plan: Schedule, { resource, node }: InstanceKey): boolean {
  const primitive = withoutNumber(resource);
  // Only the instances of a globally unique clone have their number in the state.
  const assigned = assignmentsOf(plan, primitive).find(
    (each) => each.nextRole === 'Promoted' && each.nextNode === node && [primitive, each.resource].includes(resource),
  );
  return (
    assigned !== undefined &&
    !plan.summary.some((entry) => entry.resource === assigned.resource && INTERRUPTIONS.includes(entry.verb))
  );
}

/** Returns the primaries that `plan` ends, or `null` if the state has exactly that list. */
export function reviewPrimaries(view: ConfiguredState, plan: Schedule) {
  const ending = primariesOf(view).filter((each) => !staysPromoted(plan, each));
  const recorded = view.state.instances.filter(({ mayEnd }) => mayEnd);
  if (recorded.length === ending.length && ending.every(({ mayEnd }) => mayEnd)) return null;
  return { version: versionOf(view.state), instances: ending.map(({ resource, node }) => ({ resource, node })) };
}
