/**
 * How long a node is waited for whose manager is away, which has not come yet, or which does not catch up. Afterwards it counts as lost if
 * something may run there: a wait without an end would pin the service to a node that nobody can ask.
 */
import { type ClusterConfiguration, ringFormationExcessMs } from '../../configuration/index.ts';
import type { Effects } from '../effects.ts';
import { mayRunSomething } from '../instances/queries.ts';
import { type ClusterState, hasDeadline, type NodeRecord } from '../state/cluster-state.ts';

const TIMER_PREFIX = 'absence/';

/**
 * The ring starts a manager again within seconds. Hosts that get their power back together differ by half a minute and more. Whoever
 * catches up waits for agents of a predecessor and for its disk.
 */
const PATIENCE_MS = { 'manager-gone': 45_000, awaited: 60_000, joining: 120_000 } as const;

type Absence = keyof typeof PATIENCE_MS;

/** A returning manager needs the ring to join its group and again to get the state. The ring may re-form each time. */
const RING_FORMATIONS = 2;

/** Returns how long the cluster waits for a node in this condition, in milliseconds. Slow `timing` extends the wait. */
export const absenceTimeoutMs = (condition: Absence, configuration: ClusterConfiguration | null): number =>
  PATIENCE_MS[condition] + (configuration ? RING_FORMATIONS * ringFormationExcessMs(configuration.timing) : 0);

const patienceWith = (node: NodeRecord, configuration: ClusterConfiguration | null): number | null =>
  hasDeadline(node) ? absenceTimeoutMs(node.condition as Absence, configuration) : null;

export class AbsenceWatch {
  /** Since when each node is awaited, on this node's clock. Every member because any may be in charge by then. */
  readonly #since = new Map<string, { readonly condition: string; readonly sinceMs: number }>();

  /** Follows the state. A node that comes and goes without ever counting is not waited for anew each time. */
  reconcile(state: ClusterState, configuration: ClusterConfiguration | null, nowMs: number, effects: Effects): void {
    for (const node of state.nodes) {
      const id = `${TIMER_PREFIX}${node.name}`;
      const patience = patienceWith(node, configuration);
      const known = this.#since.get(node.name);
      if (patience === null) {
        if (known) effects.timers.push({ type: 'cancel', id });
        this.#since.delete(node.name);
      } else if (known?.condition !== node.condition) {
        const sinceMs = known?.sinceMs ?? nowMs;
        this.#since.set(node.name, { condition: node.condition, sinceMs });
        effects.timers.push({ type: 'arm', id, delayMs: Math.max(0, sinceMs + patience - nowMs) });
      }
    }
  }

  /**
   * Takes a timer; false where it is none of this watch's. `view`: null where this member is not in charge, or may not decide.
   */
  takeTimer(
    id: string,
    view: {
      readonly epoch: string;
      readonly state: ClusterState;
      readonly configuration: ClusterConfiguration;
      readonly nowMs: number;
    } | null,
    effects: Effects,
  ): boolean {
    if (!id.startsWith(TIMER_PREFIX)) return false;
    const name = id.slice(TIMER_PREFIX.length);
    const since = this.#since.get(name);
    const node = view?.state.nodes.find((candidate) => candidate.name === name);
    if (!since) return true;
    // Whoever is in charge later looks again.
    effects.timers.push({ type: 'arm', id, delayMs: LOOK_AGAIN_MS });
    if (!view || !node || patienceWith(node, view.configuration) === null) return true;
    if (!mayRunSomething(view.state, view.configuration, name)) return true;
    const { epoch, nowMs } = view;
    const waitedMs = Math.round(nowMs - since.sinceMs);
    effects.send.push({ type: 'overdue', epoch, node: name, incarnation: node.incarnation, waitedMs });
    return true;
  }
}

const LOOK_AGAIN_MS = 10_000;
