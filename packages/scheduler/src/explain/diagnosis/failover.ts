/**
 * Checks whether a resource could fail over if its node went down. Its own constraints are not enough to decide that,
 * because a resource it depends on may have no other node, so the scheduler is run with the node down.
 */
import { schedule } from '../../schedule.ts';
import { inject } from '../../simulate/inject.ts';
import type { Cause } from './cause.ts';
import { whyChanged } from './changes.ts';
import { whyNowhere } from './places.ts';
import { PlanIndex } from './plan-index.ts';
import { plannedNodes } from './root-causes.ts';

/**
 * Explains why the resource would not run anywhere if its current nodes went down. Returns `null` if it would fail
 * over.
 */
export function whyNoFailover(
  { model }: PlanIndex,
  resource: string,
  here: readonly string[],
): readonly Cause[] | null {
  const assumed = inject(
    model,
    here.map((node) => ({ kind: 'node', node, state: 'down' })),
  );
  const lookup = new PlanIndex(assumed, schedule(assumed));
  const members = new Set(lookup.members(resource).map((member) => member.resource));
  const waits = lookup.plan.summary.some((entry) => entry.blocked && members.has(entry.resource ?? ''));
  if (!waits && plannedNodes(lookup, resource).length > 0) return null;
  const absent = lookup.members(resource).find(({ nextNode }) => nextNode === null);
  const causes = waits ? whyChanged(lookup, resource) : whyNowhere(lookup, absent?.resource ?? resource);
  return withoutNodes(causes, new Set(here));
}

/** Removes the causes that apply only to the nodes that the failover check assumed to be down. */
export function withoutNodes(
  causes: readonly Cause[],
  gone: ReadonlySet<string>,
  known = new Map<Cause, Cause>(),
): readonly Cause[] {
  return causes.flatMap((cause) => {
    const nodes = cause.nodes.filter((node) => !gone.has(node));
    if (nodes.length === 0 && cause.nodes.length > 0) return [];
    const rest = known.get(cause) ?? { ...cause, nodes, behind: withoutNodes(cause.behind, gone, known) };
    known.set(cause, rest);
    return [rest];
  });
}
