/**
 * Lets what has just migrated migrate again. Until it is stopped at its source too, a plan moves it on by a stop and a start; the plan after that stop needs neither.
 */
import type { GraphAction } from '@nyx/scheduler';
import { hasSent, recordsOf } from '../replica/records.ts';
import { type ClusterState, counts } from '../state/cluster-state.ts';

/** `ready` without the stops that wait for one at the source of a migration. That one is among them or under way, on a node that will say how it ends, so nothing waits for ever. */
export function sourcesFirst(state: ClusterState, ready: readonly GraphAction[]): readonly GraphAction[] {
  const stops = [...state.operations, ...ready.map((action) => ({ ...action, resource: action.recordedAs }))];
  const present = state.nodes.filter(counts).map(({ name }) => name);
  const atSources = stops.filter(
    ({ kind, resource, node }) =>
      kind === 'stop' &&
      resource !== null &&
      node !== null &&
      present.includes(node) &&
      hasSent(recordsOf(state, resource, node)),
  );
  return ready.filter(({ kind, recordedAs, node }) => {
    const first = atSources.filter(({ resource }) => resource === recordedAs);
    return kind !== 'stop' || first.length === 0 || first.some((stop) => stop.node === node);
  });
}
