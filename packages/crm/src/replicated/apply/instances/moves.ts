/** Records where a moved or restarted resource is to run next. */
import type { ClusterState, RestartRequest } from '../../state/cluster-state.ts';
import { writeTrigger } from '../../state/journal.ts';
import type { ApplyContext } from '../context.ts';

/** Ends the stop phase of `restarts`, so that the next plan starts their resources. */
export function startAgain({ state, writer }: ApplyContext, restarts: readonly RestartRequest[]): void {
  for (const restart of restarts) {
    const { resource, top, from, seq } = restart;
    state.transition.restarts = state.transition.restarts.filter((other) => other !== restart);
    if (from !== null) setMove(state, { resource: top, to: from, from, seq });
    writeTrigger(state, writer, { code: 'restart-continued', parameters: { resource }, resource, cause: seq });
  }
}

/** Adds a move, in place of any earlier move of the resource. */
export function setMove({ transition }: ClusterState, move: ClusterState['transition']['moves'][number]): void {
  transition.moves = [...transition.moves.filter(({ resource }) => resource !== move.resource), move];
}
