/** Records an ordering between two actions or resource operations. The code in `ordering/` applies it later. */
import type { Action, Cluster, OrderedEnd, Resource } from '../state/cluster.ts';

/** One side of an ordering: an existing action, or a resource operation whose actions are looked up later. */
export interface OrderEnd {
  readonly resource?: Resource | null;
  readonly task?: string;
  readonly intervalMs?: number;
  readonly action?: Action | null;
}

const orderedEnd = (end: OrderEnd, resource: Resource | null): OrderedEnd => ({
  resource,
  task: end.resource ? (end.task ?? null) : null,
  intervalMs: end.intervalMs ?? 0,
  action: end.action ?? null,
});

/** Queues an ordering to be applied after all actions have been created. */
export function addOrdering(cluster: Cluster, first: OrderEnd, then: OrderEnd, flags: number, id: string): void {
  cluster.orderings.push({
    id,
    first: orderedEnd(first, first.resource ?? first.action?.resource ?? null),
    then: orderedEnd(then, then.resource ?? then.action?.resource ?? null),
    flags,
  });
}
