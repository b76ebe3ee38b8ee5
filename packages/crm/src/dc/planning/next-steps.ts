/**
 * Determines which actions of a plan can begin now.
 *
 * The plan is recomputed after each change and omits completed actions. So an action may begin exactly when only
 * pseudo-actions precede it. This file does not decide placement.
 */

import { type ClusterConfiguration, nameInState } from '@nyx/config';
import type { GraphAction, Schedule, SummaryEntry } from '@nyx/scheduler';
import type { PlanAnnouncement } from '../../reporting/plan-events.ts';

/** The actions that `isFor` selects need not wait for those that `skips` selects, although the plan orders them first. */
export interface Shortcut {
  readonly isFor: (action: GraphAction) => boolean;
  readonly skips: (action: GraphAction) => boolean;
}

/** Returns the real actions that can begin now, in the plan's order. */
export function readyActions(plan: Schedule, shortcuts: readonly Shortcut[] = []): readonly GraphAction[] {
  const waits = waitingActions(plan, () => false);
  const shorter = shortcuts.map(({ isFor, skips }) => ({ isFor, waits: waitingActions(plan, skips) }));
  return plan.graph.actions.filter(
    (action) =>
      !isPseudoAction(action) &&
      !action.inFlight &&
      (!waits.has(action.id) || shorter.some((each) => !each.waits.has(action.id) && each.isFor(action))),
  );
}

/** Notifications count as pseudo-actions here. A plan does not know which were sent, so `notifications.ts` tracks them. */
const isPseudoAction = ({ kind }: GraphAction): boolean => kind === 'pseudo' || kind === 'notify';

/** Returns the ids of the actions that are ordered, on any path, after a real action that is not skipped. */
function waitingActions({ graph }: Schedule, skips: Shortcut['skips']): ReadonlySet<string> {
  const successors = Map.groupBy(graph.edges, ({ first }) => first);
  const waits = new Set<string>();
  const open = graph.actions.filter((action) => !isPseudoAction(action) && !skips(action)).map(({ id }) => id);
  for (const id of open) {
    for (const { then } of successors.get(id) ?? []) {
      if (!waits.has(then)) open.push(then);
      waits.add(then);
    }
  }
  return waits;
}

/**
 * Returns the changes of a plan for the event log, or `null` if it has none. A resource that is being probed and is not
 * known to run anywhere may be found running, so only its probe is announced.
 */
export function announcementOf(plan: Schedule, configuration: ClusterConfiguration): PlanAnnouncement | null {
  const probed = new Set(
    plan.graph.actions.flatMap(({ kind, recordedAs }) => (kind === 'probe' && recordedAs !== null ? [recordedAs] : [])),
  );
  const isUnknown = ({ resource, fromNode }: SummaryEntry): boolean =>
    resource !== null && fromNode === null && probed.has(nameInState(configuration, resource));
  const changes = plan.summary.filter((entry) => !entry.blocked);
  const unknown = changes.flatMap((entry) =>
    entry.resource !== null && isUnknown(entry) ? [nameInState(configuration, entry.resource)] : [],
  );
  const steps = changes
    .filter((entry) => !isUnknown(entry))
    .map(({ verb, resource, node, fromNode, toNode, fenceOperation }) => ({
      action: fenceOperation === 'on' ? 'unfence' : verb.toLowerCase(),
      resource: resource === null ? null : nameInState(configuration, resource),
      from: fromNode,
      to: verb === 'Fence' ? node : toNode,
    }));
  return steps.length + unknown.length === 0 ? null : { steps, probes: [...new Set(unknown)] };
}
