/**
 * Limits the starts that run on a node at once, so that the most important service returns first.
 *
 * The queue is the plan itself: a start that does not fit is not dispatched, and the next plan offers it again. So a
 * waiting start has no running timeout, and never begins after a command or a loss of quorum has made it wrong.
 *
 * Stops, probes and monitors are not limited here, so that no hung agent can hold them back. The executor spreads them
 * out (`agents/src/io/launch-pacer.ts`).
 */
import { type ClusterConfiguration, type PlacedPrimitive, placedPrimitives, primitiveOf } from '@nyx/config';
import type { GraphAction, Schedule } from '@nyx/scheduler';
import { isNotifiedOperation } from '../../replicated/rules/post-notifications.ts';
import type { ConfiguredState } from '../../replicated/state/cluster-state.ts';
import { operationsInFlight } from '../../replicated/state/instance-queries.ts';

/** A live migration counts on its source. Its second half must not wait, because the resource has already left. */
const isLimited = (kind: GraphAction['kind']): boolean =>
  kind === 'start' || kind === 'promote' || kind === 'migrateTo';

/** A promotion waits for the starts on all nodes, so a promotable clone goes before other resources of its priority. */
const priorityOf = ({ meta, clone }: PlacedPrimitive): number => meta.priority + (clone?.promotion ? 0.5 : 0);

function priorityOfInstance(configuration: ClusterConfiguration, name: string): number {
  const placed = primitiveOf(configuration, name);
  return placed ? priorityOf(placed) : configuration.defaults.priority;
}

/**
 * Returns the priority of each action of a resource, by action id: the highest among its own resource and the resources
 * that wait for it. Otherwise an important service would wait for a prerequisite at the end of the queue.
 */
function inheritedPriorities(configuration: ClusterConfiguration, { graph }: Schedule): ReadonlyMap<string, number> {
  const byPriority = Map.groupBy(
    graph.actions.filter(({ recordedAs }) => recordedAs !== null),
    ({ recordedAs }) => priorityOfInstance(configuration, recordedAs ?? ''),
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
 * If priorities differ, the last place on a node is kept for a start that is more important than one that runs there, so
 * that slow starts of minor resources cannot delay it.
 */
export function withinStartLimit(
  { state, configuration }: ConfiguredState,
  plan: Schedule,
  actions: readonly GraphAction[],
): readonly GraphAction[] {
  const limit = configuration.defaults.concurrentStarts;
  const highest = Math.max(...placedPrimitives(configuration).map(priorityOf));
  const priorities = inheritedPriorities(configuration, plan);
  // An action whose pre-notification has been sent keeps its place. Otherwise it would be announced again and again.
  const announced = state.transition.notifications.flatMap(({ round }) =>
    round?.phase === 'before' ? round.instances : [],
  );
  const rankOf = ({ id, recordedAs, node }: GraphAction): number =>
    announced.some((each) => each.resource === recordedAs && each.node === node)
      ? Number.MAX_SAFE_INTEGER
      : (priorities.get(id) ?? highest);
  // The actions of a clone in the middle of a round of notifications cannot begin, so they must take no place.
  const inRound = state.transition.notifications.flatMap(({ clone, round }) =>
    round && round.phase !== 'before' ? clone : [],
  );
  const awaitsRound = ({ kind, recordedAs }: GraphAction): boolean =>
    isNotifiedOperation(kind) && inRound.includes(primitiveOf(configuration, recordedAs ?? '')?.clone?.id ?? '');
  /** The ranks of the starts on each node. */
  const begun = new Map<string | null, readonly number[]>();
  const count = (node: string | null, rank: number): void => void begun.set(node, [...(begun.get(node) ?? []), rank]);
  for (const { kind, node, resource } of operationsInFlight(state))
    if (isLimited(kind)) count(node, priorityOfInstance(configuration, resource));
  return actions
    .map((action) => ({ action, rank: rankOf(action) }))
    .sort((left, right) => right.rank - left.rank)
    .flatMap(({ action, rank }) => {
      if (!isLimited(action.kind) || awaitsRound(action)) return [action];
      const others = begun.get(action.node) ?? [];
      const isLastPlaceKept = limit > 1 && rank < highest && others.every((each) => rank <= each && each < highest);
      if (others.length >= limit - Number(isLastPlaceKept)) return [];
      count(action.node, rank);
      return [action];
    });
}
