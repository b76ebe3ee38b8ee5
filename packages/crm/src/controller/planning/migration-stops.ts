/** Delays stops on the source and target of a live migration, although the plan has them ready. */

import type { GraphAction } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import { hasMigratedAway, instanceHistory, operationsInFlight } from '../instances/queries.ts';
import { type ClusterState, isNodeOnline } from '../state/cluster-state.ts';

/**
 * Returns `ready` without the stops that must wait for the stop on a migration's source. That stop is ready or in
 * flight on an online node, so the wait ends. Until the source has stopped, a plan would move the resource again by a
 * stop and a start. Afterward, the plan uses another live migration.
 */
export function sourcesFirst(state: ClusterState, ready: readonly GraphAction[]): readonly GraphAction[] {
  const stops = [...operationsInFlight(state), ...ready.map((action) => ({ ...action, resource: action.recordedAs }))];
  const atSources = stops.filter(
    ({ kind, resource, node }) =>
      kind === 'stop' &&
      resource !== null &&
      node !== null &&
      isNodeOnline(state, node) &&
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
 * Spaces out the stops on a migration's target while the source is unreachable and may still be sending. Every plan
 * then has another stop, because a resource that arrives must not keep running. This lasts until the source is fenced.
 */
export class TargetStops {
  readonly #pausing = new Set<string>();

  /** Returns `ready` without the stops that are still paused, and begins a pause for each target stop that passes. */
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

  /** Handles a timer, and returns true if it ends a pause. */
  takeTimer(id: string): boolean {
    return this.#pausing.delete(id);
  }
}
