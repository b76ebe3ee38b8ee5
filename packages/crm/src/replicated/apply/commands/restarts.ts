/**
 * Applies `restart`. One request both stops and starts the resource, so the resource does not stay stopped if the
 * requester disconnects in between. It starts on the same node again, if that node can run it.
 */

import { isPromotable, namesInState, weakRequirementOf } from '@nyx/config';
import { refusalFor } from '../../../reporting/refusals.ts';
import { activityOf } from '../../model/activity.ts';
import { recordBookmark } from '../../reporting/record.ts';
import { lostNames, type RestartRequest } from '../../state/cluster-state.ts';
import { mayRunAt, operationsInFlight } from '../../state/instance-queries.ts';
import type { ApplyContext, CommandContext, CommandOf, RequestOutcome } from '../context.ts';
import { startAgain } from '../instances/moves.ts';
import { primitivesNamed, unknownResource } from '../names.ts';
import { unmanagedRefusal } from './overrides.ts';

export function decideRestart(
  { state, configuration, writer }: CommandContext,
  { resource }: CommandOf<'restart'>,
): RequestOutcome {
  const placed = primitivesNamed(configuration, resource);
  const [first] = placed;
  if (!first) return unknownResource(configuration, resource);
  const refusal = unmanagedRefusal(state, configuration, resource);
  if (refusal) return refusal;
  const activities = activityOf(state, configuration, writer);
  const running = placed.map(({ primitive }) => activities.get(primitive.id)).filter((each) => each?.activeOn.length);
  if (running.length === 0) return refusalFor('restart-not-running', { resource });
  // A clone runs wherever it can, so it has no node to return to. For a promotable clone, the promoted role returns.
  const top = first.group ?? first.clone?.id ?? first.primitive.id;
  const places = isPromotable(configuration, top) ? running[0]?.promotedOn : first.clone ? [] : running[0]?.activeOn;
  return {
    summary: { code: 'restart-requested', parameters: { resource } },
    resource,
    durable: true,
    then() {
      const others = state.transition.restarts.filter((restart) => restart.resource !== resource);
      state.transition.restarts = [...others, { resource, top, from: places?.[0] ?? null }];
      recordBookmark(state, `restart ${resource}`, 'trigger');
    },
  };
}

/** Continues the restarts whose resources have stopped. */
export function followRestarts(context: ApplyContext): void {
  const { state, configuration } = context;
  if (state.transition.restarts.length === 0 || !configuration) return;
  const lost = lostNames(state);
  const hasStopped = ({ resource }: RestartRequest): boolean => {
    const names = primitivesNamed(configuration, resource).flatMap((placed) => namesInState(configuration, placed));
    // With `requires: quorum` or `nothing`, a start does not wait for the fencing of a lost node, so a restart must not.
    const counts = (name: string, node: string): boolean =>
      !lost.includes(node) || !weakRequirementOf(configuration, name);
    const isBusy = operationsInFlight(state).some(
      ({ resource: name, node, kind }) => names.includes(name) && kind !== 'monitor' && counts(name, node),
    );
    const mayRun = (name: string): boolean =>
      state.nodes.some((node) => mayRunAt(state, name, node.name) && counts(name, node.name));
    return !isBusy && !names.some(mayRun);
  };
  startAgain(context, state.transition.restarts.filter(hasStopped));
}
