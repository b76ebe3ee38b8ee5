/**
 * Finds the in-flight operations that an action must wait for when the pseudo-action between them is not in the graph.
 *
 * An action ordered after a group or clone waits for its pseudo-action (`group_running_0`), which waits for each
 * member. If all members are running except one whose start is in flight, the group needs no further actions. The
 * pseudo-action is then omitted, which would lose the dependency on that start.
 */

import { has } from '../actions/action.ts';
import { ACTION, ORDER } from '../actions/flags.ts';
import type { Action } from '../state/cluster.ts';

/** Returns the in-flight operations that precede `then` through pseudo-actions that are not in the graph. */
export function inFlightPredecessors(then: Action): readonly Action[] {
  const found = new Set<Action>();
  const seen = new Set<Action>();
  const open: Action[] = omittedPseudoActionsBefore(then);
  for (let marker = open.pop(); marker; marker = open.pop()) {
    if (seen.has(marker)) continue;
    seen.add(marker);
    for (const { action, flags } of marker.before) {
      if (flags !== ORDER.none && action.inFlight && action !== then) found.add(action);
    }
    open.push(...omittedPseudoActionsBefore(marker));
  }
  return [...found].sort((left, right) => left.index - right.index);
}

const omittedPseudoActionsBefore = (then: Action): Action[] =>
  then.before
    .filter(({ action, flags }) => flags !== ORDER.none && has(action, ACTION.pseudo) && !action.inGraph)
    .map(({ action }) => action);
