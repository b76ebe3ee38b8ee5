/**
 * The interface through which ordering code reports that an action has changed, so that its orderings are evaluated
 * again. `propagate.ts` decides when that happens.
 */
import type { Action, Cluster } from '../state/cluster.ts';

export interface Propagation {
  readonly cluster: Cluster;
  /** Evaluates the action against all its predecessors again, immediately or before the propagation ends. */
  revisit(action: Action): void;
}

/** Evaluates all successors of the action again. */
export function revisitAfter(propagation: Propagation, action: Action): void {
  for (const relation of [...action.after]) propagation.revisit(relation.action);
}
