/**
 * Predicts the plans that the DC would make from a state. The code that dispatches real operations and applies their
 * results runs on a copy of the state. Only the agents are assumed:
 *
 * - A probe finds the instance as it was last seen.
 * - Every other operation, and every fencing, succeeds.
 * - An agent deletes its node attributes when it stops. When it starts, it sets the values that they last had on that
 *   node, or else on another node.
 */

import { withoutNumber } from '@nyx/config';
import { attributesSet, type ClusterModel, type GraphAction, type Planned } from '@nyx/scheduler';
import { OCF } from '@nyx/scheduler/replay';
import { dispatchOf } from '../dc/planning/dispatch.ts';
import { followRemoval } from '../replicated/apply/commands/changes.ts';
import { followRestarts } from '../replicated/apply/commands/restarts.ts';
import type { ApplyContext } from '../replicated/apply/context.ts';
import { applyDispatch } from '../replicated/apply/instances/dispatches.ts';
import { finishOperation } from '../replicated/apply/instances/results.ts';
import { sendNodeEvent } from '../replicated/apply/nodes/transitions.ts';
import { isWithheld } from '../replicated/rules/safety.ts';
import { withChange } from '../replicated/state/agent-attributes.ts';
import { type ClusterState, type ConfiguredState, findNode, noTransition } from '../replicated/state/cluster-state.ts';
import { findInstance, type OperationInFlight } from '../replicated/state/instance.ts';
import { mayRun, operationsOnOnlineNodes } from '../replicated/state/instance-queries.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';

/** Rules on node attributes can make plans alternate forever. */
const PLANS_MAX = 6;
/** An instance is probed with the parameters of its start, and then with the configured ones. */
const PROBE_ROUNDS = 2;
/** The order in which one plan changes one instance. The result of a `migrateTo` begins its `migrateFrom`. */
const STEPS = ['clearFailCount', 'cancel', 'migrateTo', 'demote', 'stop', 'start', 'reload', 'promote'] as const;

/** The cluster before the command. A command can discard what is known about an instance, but not change the instance. */
interface LastSeen {
  readonly state: ClusterState;
  readonly model: ClusterModel;
}

export interface Prediction extends Omit<ApplyContext, keyof ConfiguredState>, ConfiguredState {
  readonly quorate: boolean;
  readonly lastSeen: LastSeen;
}

/** Returns the plans until the cluster would be idle. Each is made after the results of its probes. Modifies nothing. */
export function predictedPlans(start: Prediction): readonly [Planned, ...Planned[]] {
  const prediction = { ...start, state: structuredClone(start.state), consequences: [] };
  const { state } = prediction;
  finishOperations(prediction, ({ kind }) => kind === 'probe');
  let planned = planAfterProbes(prediction);
  const plans: [Planned, ...Planned[]] = [planned];
  while (plans.length < PLANS_MAX) {
    if (planned.plan.summary.some(({ blocked }) => !blocked)) carryOut(prediction, planned);
    // A move ends when the cluster settles, and the resource may then prefer another node.
    else if (state.transition.moves.length > 0) state.transition = noTransition();
    else break;
    planned = planAfterProbes(prediction);
    plans.push(planned);
  }
  return plans;
}

function planAfterProbes(prediction: Prediction): Planned {
  for (let round = 0; ; round++) {
    followRemoval(prediction);
    const model = clusterModel({ ...prediction, epochMs: prediction.writer.epochMs });
    const planned = { model, plan: prediction.environment.schedule(model) };
    if (round === PROBE_ROUNDS || !begin(prediction, planned, 'probe')) return planned;
    finishOperations(prediction, ({ kind }) => kind === 'probe');
  }
}

function carryOut(prediction: Prediction, planned: Planned): void {
  const { state } = prediction;
  finishOperations(prediction);
  state.transition.notifications = [];
  for (const { kind, operation, node } of planned.plan.graph.actions) {
    const target = kind === 'fence' && operation !== 'on' && findNode(state, node ?? '');
    if (!target) continue;
    target.fenceRequests = [];
    sendNodeEvent(state, target, 'FENCED');
  }
  for (const kind of STEPS) if (begin(prediction, planned, kind)) finishOperations(prediction);
  assumeAttributes(prediction, planned);
  followRestarts(prediction);
}

/** Dispatches the plan's actions of one kind. Returns false if there are none. */
function begin(prediction: Prediction, { plan }: Planned, kind: GraphAction['kind']): boolean {
  const { state } = prediction;
  const ready = plan.graph.actions.filter((each) => each.kind === kind && !each.inFlight && !isWithheld(state, each));
  const dispatch = dispatchOf({
    ...prediction,
    plan,
    step: { ready, notifications: state.transition.notifications, toSend: [] },
    unconfirmed: [],
    attributeChanges: null,
    nextOperationId: () => `predicted-${++state.callId}`,
  });
  if (dispatch) applyDispatch(prediction, { ...dispatch, announce: null });
  return dispatch !== null;
}

/** Applies the assumed results of the selected operations in flight, and of those that these results begin. */
function finishOperations(
  prediction: Prediction,
  isSelected = ({ kind }: OperationInFlight): boolean => kind !== 'monitor',
): void {
  const operations = operationsOnOnlineNodes(prediction.state).filter(isSelected);
  for (const operation of operations) {
    const { operationId, kind, expectedExitCode } = operation;
    const exitCode = kind === 'probe' ? probeResult(prediction, operation) : expectedExitCode;
    const ending = { status: 'done', exitCode, exitReason: '', durationMs: 0, detection: null } as const;
    finishOperation(prediction, operation, { type: 'result', operationId, ...ending });
  }
  if (operations.length > 0) finishOperations(prediction, isSelected);
}

function probeResult({ state, lastSeen }: Prediction, { resource, node }: OperationInFlight): number {
  const instance = findInstance(state, resource, node);
  if (!instance || !mayRun(instance)) return OCF.notRunning;
  const seen = findInstance(lastSeen.state, resource, node);
  const failure = seen?.state === 'failed' ? seen.history.at(-1) : undefined;
  if (failure && failure.intervalMs > 0) return failure.exitCode;
  // A failed start or probe has never shown the instance running.
  if (failure?.operation === 'start' || failure?.operation === 'monitor') return OCF.notRunning;
  return instance.wasPromoted ? OCF.promoted : OCF.ok;
}

/** A service can follow a `ping` attribute or a promotion score, and so stop or move in the next plan. */
function assumeAttributes({ state, lastSeen }: Prediction, { model, plan }: Planned): void {
  const namesBy = { stop: attributesSet(lastSeen.model), start: attributesSet(model) };
  for (const kind of ['stop', 'start'] as const) {
    for (const { recordedAs, node: owner } of plan.graph.actions.filter((each) => each.kind === kind)) {
      if (recordedAs === null || owner === null) continue;
      for (const name of [`master-${recordedAs}`, ...(namesBy[kind].get(withoutNumber(recordedAs)) ?? [])]) {
        const holders = lastSeen.model.nodes.filter(({ transientAttributes }) => name in transientAttributes);
        const last = (holders.find((node) => node.name === owner) ?? holders[0])?.transientAttributes[name];
        if (last === undefined) continue;
        const change = { scope: 'transient', owner, name, value: kind === 'stop' ? null : last, delayMs: 0 } as const;
        state.agentAttributes = withChange(state.agentAttributes, change);
      }
    }
  }
}
