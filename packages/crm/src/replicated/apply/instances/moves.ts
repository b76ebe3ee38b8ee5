/** Records where a moved or restarted resource is to run next. */
import { writeTrigger } from '../../reporting/record.ts';
import type { ClusterState, RestartRequest } from '../../state/cluster-state.ts';
import { unsettle } from '../../state/cluster-state.ts';
import type { ApplyContext } from '../context.ts';

/** Ends the stop phase of `restarts`, so that the next plan starts their resources. */
export function startAgain({ state, writer, consequences }: ApplyContext, restarts: readonly RestartRequest[]): void {
  for (const restart of restarts) {
    const { resource, top, from } = restart;
    state.transition.restarts = state.transition.restarts.filter((other) => other !== restart);
    if (from !== null) setMove(state, { resource: top, to: from, from });
    unsettle(state);
    consequences.push({ type: 'restart-continued' });
    writeTrigger(state, writer, {
      code: 'restart-continued',
      parameters: { resource },
      resource,
      cause: `restart ${resource}`,
    });
  }
}

/** Adds a move, in place of any earlier move of the resource. */
export function setMove({ transition }: ClusterState, move: ClusterState['transition']['moves'][number]): void {
  transition.moves = [...transition.moves.filter(({ resource }) => resource !== move.resource), move];
}
