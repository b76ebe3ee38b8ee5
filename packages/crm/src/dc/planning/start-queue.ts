/**
 * Limits the starts that run on a node at once, so that the most important service returns first.
 *
 * The queue is the plan itself: a start that does not fit is not dispatched, and the next plan offers it again. So a
 * waiting start has no running timeout, and never begins after a command or a loss of quorum has made it wrong.
 *
 * Stops, probes and monitors are not limited here, so that no hung agent can hold them back. The executor spreads them
 * out (`agents/src/io/launch-pacer.ts`).
 */
import { type ClusterConfiguration, placedPrimitives, primitiveOf } from '@nyx/config';
import type { GraphAction, Schedule } from '@nyx/scheduler';
import type { ConfiguredState } from '../../replicated/state/cluster-state.ts';
import { operationsInFlight } from '../../replicated/state/instance-queries.ts';

/** A live migration counts on its source. Its second half must not wait, because the resource has already left. */
const isLimited = (kind: GraphAction['kind']): boolean =>
  kind === 'start' || kind === 'promote' || kind === 'reload' || kind === 'migrateTo';

/**
 * Returns the priority of each action of a resource, by action id: the highest among its own resource and the resources
 * that wait for it. Otherwise an important service would wait for a prerequisite at the end of the queue.
 */
function inheritedPriorities(configuration: ClusterConfiguration, { graph }: Schedule): ReadonlyMap<string, number> {
  const byPriority = Map.groupBy(
    graph.actions.filter(({ recordedAs }) => recordedAs !== null),
    ({ recordedAs }) => primitiveOf(configuration, recordedAs ?? '')?.meta.priority ?? configuration.defaults.priority,
  );
  const predecessors = Map.groupBy(graph.edges, ({ then }) => then);
  const priorities = new Map<string, number>();
  for (const [priority, actions] of [...byPriority].sort(([left], [right]) => right - left)) {
    const open = actions.map(({ id }) => id);
    for (const id of open) {
      if (priorities.has(id)) continue;
      priorities.set(id, priority);
      for (const { first } of predecessors.get(id) ?? []) open.push(first);
    }
  }
  return priorities;
}

/**
 * Returns the actions that may begin without exceeding `concurrent-starts` on any node, highest priority first.
 *
 * If priorities differ, the last place on a node is kept for the highest one, so that slow starts of other resources
 * cannot delay it.
 */
export function withinStartLimit(
  { state, configuration }: ConfiguredState,
  plan: Schedule,
  actions: readonly GraphAction[],
): readonly GraphAction[] {
  const limit = configuration.defaults.concurrentStarts;
  const highest = Math.max(...placedPrimitives(configuration).map(({ meta }) => meta.priority));
  const priorities = inheritedPriorities(configuration, plan);
  // An action whose pre-notification has been sent keeps its place. Otherwise it would be announced again and again.
  const announced = state.transition.notifications.flatMap(({ round }) =>
    round?.phase === 'before' ? round.instances : [],
  );
  const rankOf = ({ id, recordedAs, node }: GraphAction): number =>
    announced.some((each) => each.resource === recordedAs && each.node === node)
      ? Number.MAX_SAFE_INTEGER
      : (priorities.get(id) ?? highest);
  const begun = new Map<string | null, number>();
  const count = (node: string | null): void => void begun.set(node, (begun.get(node) ?? 0) + 1);
  for (const { kind, node } of operationsInFlight(state)) if (isLimited(kind)) count(node);
  return actions
    .map((action) => ({ action, rank: rankOf(action) }))
    .sort((left, right) => right.rank - left.rank)
    .flatMap(({ action, rank }) => {
      if (!isLimited(action.kind)) return [action];
      const places = rank < highest ? Math.max(1, limit - 1) : limit;
      if ((begun.get(action.node) ?? 0) >= places) return [];
      count(action.node);
      return [action];
    });
}
