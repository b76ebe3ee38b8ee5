/**
 * Limits how often the DC of a large cluster plans while operations are in flight.
 *
 * The cost of a plan grows with the number of resources, and so does the number of results in a failover. A plan for
 * each result would take most of the time of the thread that launches the agents. So the next plan waits until a node
 * has ended its operations of one priority, but at most for a time that grows with the resources.
 * No guarantee depends on when a plan is made.
 */
import { placedPrimitives, primitiveOf } from '@nyx/config';
import type { Effects } from '../../effects.ts';
import type { Dispatch, DispatchedOperation } from '../../replicated/messages/messages.ts';
import type { ClusterState, ConfiguredState } from '../../replicated/state/cluster-state.ts';
import { findInstance } from '../../replicated/state/instance.ts';
import { operationsOnOnlineNodes } from '../../replicated/state/instance-queries.ts';

const TIMER = 'controller/plan-spacing';
/** With fewer resources, a plan takes less time than an agent. */
const RESOURCES_MIN = 50;
/** Several times the cost of a plan. */
const GAP_PER_RESOURCE_MS = 1;

type Awaited = Pick<DispatchedOperation, 'operationId' | 'resource' | 'node'>;

const isInFlight = (state: ClusterState, { operationId, resource, node }: Awaited): boolean =>
  findInstance(state, resource, node)?.pending.some((each) => each.operationId === operationId) ?? false;

export class PlanSpacing {
  /** The operations after the last plan, for each node and priority. Empty outside a gap. */
  #work: readonly (readonly Awaited[])[] = [];
  #isPlanHeld = false;

  /** Begins the gap after a plan, which has made `dispatch`. */
  begin({ state, configuration }: ConfiguredState, dispatch: Dispatch | null, effects: Effects): void {
    const resources = placedPrimitives(configuration).length;
    if (resources < RESOURCES_MIN) return;
    const priorityOf = (resource: string) => primitiveOf(configuration, resource)?.meta.priority;
    // The next step of an important service must not wait for the operations of the others.
    const batches = Map.groupBy(
      [...operationsOnOnlineNodes(state), ...(dispatch?.operations ?? [])],
      ({ node, resource }) => `${node} ${priorityOf(resource)}`,
    );
    this.#work = [...batches.values()].map((operations) => {
      // The next starts must not wait for the first monitors of the previous ones.
      const others = operations.filter(({ kind }) => kind !== 'monitor');
      return others.length > 0 ? others : operations;
    });
    if (batches.size > 0) effects.timers.push({ type: 'arm', id: TIMER, delayMs: GAP_PER_RESOURCE_MS * resources });
  }

  /** Whether a due plan has to wait. */
  holdsPlan(state: ClusterState, effects: Effects): boolean {
    if (this.#work.length === 0) return false;
    // This runs after each result. The last operation of a batch usually ends last, so the search begins there.
    this.#isPlanHeld = this.#work.every((batch) => batch.findLast((each) => isInFlight(state, each)) !== undefined);
    if (!this.#isPlanHeld) this.end(effects);
    return this.#isPlanHeld;
  }

  /** Handles a timer, and returns true if a plan has waited for it. */
  takeTimer(id: string): boolean {
    if (id !== TIMER) return false;
    const isDue = this.#isPlanHeld;
    this.#work = [];
    this.#isPlanHeld = false;
    return isDue;
  }

  end(effects: Effects): void {
    if (this.#work.length > 0) effects.timers.push({ type: 'cancel', id: TIMER });
    this.#work = [];
    this.#isPlanHeld = false;
  }
}
