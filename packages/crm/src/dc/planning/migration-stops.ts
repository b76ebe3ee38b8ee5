/** Delays stops on the target of a live migration, although the plan has them ready. */

import type { GraphAction } from '@nyx/scheduler';
import type { Effects } from '../../effects.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { operationsInFlight } from '../../replicated/state/instance-queries.ts';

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
