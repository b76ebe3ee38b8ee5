/**
 * Lets the loss of a node that returns before it is fenced pass without an interruption on the other nodes.
 *
 * The plan for a lost node stops what is in the way of the takeover: a separated service, or a dependent of a resource that moves.
 * The takeover waits for the fencing anyway. So these stops wait until its first attempt begins, and then run beside the agent.
 */

import type { GraphAction, Schedule } from '@nyx/scheduler';
import { assumingReturned } from '../../replicated/model/instance-model.ts';
import { may } from '../../replicated/rules/authority.ts';
import { actionsFor } from '../../replicated/rules/safety.ts';
import { lostNames } from '../../replicated/state/cluster-state.ts';
import { fencingOf } from '../../replicated/state/fencing-operation.ts';
import { mayRunOn } from '../../replicated/state/instance-queries.ts';
import { INTERRUPTIONS, type TrialView } from './retry-trials.ts';

/** The first plan after a loss can precede the record of the fencing operation. */
function isFencingDelayed(input: TrialView, node: string): boolean {
  const phase = fencingOf(input.state, node)?.phase ?? 'ended';
  return phase === 'delayed' || (phase === 'ended' && input.configuration.fencing.enabled && may(input, 'fence'));
}

/** Returns a test of whether the plan would not have an interruption if the nodes that await their fencing were back. */
export function awaitsFencingAttempt(input: TrialView): (action: GraphAction) => boolean {
  const { state, model, schedule } = input;
  const awaited = lostNames(state).filter((name) => isFencingDelayed(input, name) && mayRunOn(state, name).length > 0);
  if (awaited.length === 0) return () => false;
  // The second plan is made only if it is needed.
  let withoutLoss: Schedule | null = null;
  return ({ kind, recordedAs, node }) => {
    if (!INTERRUPTIONS.includes(kind)) return false;
    withoutLoss ??= schedule(assumingReturned(model, awaited));
    return !actionsFor(withoutLoss.graph.actions, recordedAs).some((each) => each.kind === kind && each.node === node);
  };
}
