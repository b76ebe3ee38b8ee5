/**
 * Limits the wait for a node whose manager is down, that has not joined yet, or that does not catch up. After the
 * timeout, the node counts as lost if it may be running a resource. Otherwise an unresponsive node could block a
 * service forever.
 */

import { type ClusterConfiguration, ringFormationExcessMs } from '@nyx/config';
import type { Effects } from '../../effects.ts';
import { hasDeadline } from '../../replicated/machines/node-machine.ts';
import type { ClusterState, NodeRecord } from '../../replicated/state/cluster-state.ts';
import { mayRunSomething } from '../../replicated/state/instance-queries.ts';
import type { FencingView } from './fencing-reconciler.ts';

const TIMER_PREFIX = 'absence/';

/**
 * The ring restarts a manager within seconds. Hosts that are powered on together can finish booting more than 30 s
 * apart. A member that is catching up waits for its disk and for agents that its previous manager started.
 */
const ABSENCE_TIMEOUT_MS = { 'manager-gone': 45_000, pending: 60_000, joining: 120_000 } as const;

type Absence = keyof typeof ABSENCE_TIMEOUT_MS;

/** A returning manager needs the ring to join its group and again to get the state. The ring may re-form each time. */
const RING_FORMATIONS = 2;

/** Returns how long the cluster waits for a node in this condition, in milliseconds. Slow `timing` extends the wait. */
export const absenceTimeoutMs = (condition: Absence, configuration: ClusterConfiguration | null): number =>
  ABSENCE_TIMEOUT_MS[condition] + (configuration ? RING_FORMATIONS * ringFormationExcessMs(configuration.timing) : 0);

const timeoutFor = (node: NodeRecord, configuration: ClusterConfiguration | null): number | null =>
  hasDeadline(node) ? absenceTimeoutMs(node.condition as Absence, configuration) : null;

export class AbsenceWatch {
  /** When the wait for each node began, on the local clock. Every member tracks this because any may become the DC. */
  readonly #since = new Map<string, { readonly condition: string; readonly sinceMs: number }>();
  /**
   * The nodes whose deadline has passed while this member could not act, as during a round of synchronization. If each
   * new manager of a node hangs in its round, the DC can act only for a moment between two rounds.
   */
  readonly #postponed = new Set<string>();

  /**
   * Updates the timers from the state. A node that keeps restarting without coming online does not restart its wait.
   */
  reconcile(state: ClusterState, configuration: ClusterConfiguration | null, nowMs: number, effects: Effects): void {
    for (const node of state.nodes) {
      const id = `${TIMER_PREFIX}${node.name}`;
      const timeoutMs = timeoutFor(node, configuration);
      const known = this.#since.get(node.name);
      const isPostponed = this.#postponed.delete(node.name);
      if (timeoutMs === null) {
        if (known) effects.timers.push({ type: 'cancel', id });
        this.#since.delete(node.name);
      } else if (isPostponed || known?.condition !== node.condition) {
        const sinceMs = known?.sinceMs ?? nowMs;
        this.#since.set(node.name, { condition: node.condition, sinceMs });
        effects.timers.push({ type: 'arm', id, delayMs: Math.max(0, sinceMs + timeoutMs - nowMs) });
      }
    }
  }

  /** `view` is `null` unless this member is the DC and may fence. */
  takeTimer(id: string, view: FencingView | null, effects: Effects): void {
    if (!id.startsWith(TIMER_PREFIX)) return;
    const name = id.slice(TIMER_PREFIX.length);
    const since = this.#since.get(name);
    const node = view?.state.nodes.find((candidate) => candidate.name === name);
    if (!since) return;
    // Check again later, because this member may be the DC by then.
    effects.timers.push({ type: 'arm', id, delayMs: RECHECK_MS });
    if (!view) this.#postponed.add(name);
    if (!view || !node || timeoutFor(node, view.configuration) === null) return;
    // A node that was unreachable may have started resources that its records do not show, so it blocks their starts.
    if (!node.uncertain && !mayRunSomething(view.state, view.configuration, name)) return;
    const { epoch, nowMs } = view;
    const waitedMs = Math.round(nowMs - since.sinceMs);
    effects.send.push({ type: 'overdue', epoch, node: name, incarnation: node.incarnation, waitedMs });
  }
}

const RECHECK_MS = 10_000;
