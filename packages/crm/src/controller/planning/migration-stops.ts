/** When the two ends of a live migration are stopped, where a plan has a stop ready that had better wait. */
import type { GraphAction } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import { hasMigratedAway, instanceHistory, operationsInFlight } from '../instances/queries.ts';
import { type ClusterState, counts } from '../state/cluster-state.ts';

/**
 * `ready` without the stops that wait for one at the source of a migration. That one is among them or under way, on a node that will say how it ends, so nothing waits for ever.
 * Until what has just migrated is stopped at its source, a plan moves it on by a stop and a start; the plan after that stop has it migrate again.
 */
export function sourcesFirst(state: ClusterState, ready: readonly GraphAction[]): readonly GraphAction[] {
  const stops = [...operationsInFlight(state), ...ready.map((action) => ({ ...action, resource: action.recordedAs }))];
  const present = state.nodes.filter(counts).map(({ name }) => name);
  const atSources = stops.filter(
    ({ kind, resource, node }) =>
      kind === 'stop' &&
      resource !== null &&
      node !== null &&
      present.includes(node) &&
      hasMigratedAway(instanceHistory(state, resource, node)),
  );
  return ready.filter(({ kind, recordedAs, node }) => {
    const first = atSources.filter(({ resource }) => resource === recordedAs);
    return kind !== 'stop' || first.length === 0 || first.some((stop) => stop.node === node);
  });
}

const TIMER_PREFIX = 'controller/stop-at-target/';
const PAUSE_MS = 5000;

/**
 * While a source that is out of sight may still be sending, no stop at the target is the last, and each plan has another one. They are made, because what has
 * arrived must not run on; with pauses, because that lasts until the source is isolated.
 */
export class TargetStops {
  readonly #pausing = new Set<string>();

  /** `ready` without the stops whose pause is not over. For those that stay in it a pause begins. */
  paced(state: ClusterState, ready: readonly GraphAction[], effects: Effects): readonly GraphAction[] {
    const sent = operationsInFlight(state).filter(({ kind }) => kind === 'migrateTo');
    return ready.filter(({ kind, recordedAs, node }) => {
      if (kind !== 'stop') return true;
      const arriving = sent.find(({ resource, migration }) => resource === recordedAs && migration?.target === node);
      if (!arriving) return true;
      const id = `${TIMER_PREFIX}${arriving.operationId}`;
      if (this.#pausing.has(id)) return false;
      this.#pausing.add(id);
      effects.timers.push({ type: 'arm', id, delayMs: PAUSE_MS });
      return true;
    });
  }

  /** Takes a timer; true where it ends a pause. */
  takeTimer(id: string): boolean {
    return this.#pausing.delete(id);
  }
}
