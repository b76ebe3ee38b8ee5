/**
 * Predicts the plans that the DC would make from a state. The code that dispatches real operations and applies their
 * results runs on a copy of the state. Only the agents are assumed:
 *
 * - A probe finds the instance as it was last seen.
 * - Every other operation, and every fencing, succeeds unless it is one of the given faults.
 * - An agent deletes its node attributes when it stops. When it starts, it sets the values that they last had on that
 *   node, or else on another node.
 *
 * A fallback is predicted, because it ends a failover. Retries and the expiry of failures come later, and are not.
 */

import { withoutNumber } from '@nyx/config';
import {
  applyPlan,
  attributesSet,
  type ClusterModel,
  type Faults,
  type GraphAction,
  type OperationOutcome,
  type Planned,
} from '@nyx/scheduler';
import { OCF } from '@nyx/scheduler/replay';
import { dispatchOf } from '../dc/planning/dispatch.ts';
import { reviewFallbacks } from '../dc/planning/fallbacks.ts';
import { followRemoval } from '../replicated/apply/commands/changes.ts';
import { followRestarts } from '../replicated/apply/commands/restarts.ts';
import type { ApplyContext } from '../replicated/apply/context.ts';
import { applyDispatch } from '../replicated/apply/instances/dispatches.ts';
import { applyFallback } from '../replicated/apply/instances/fallbacks.ts';
import { applyReport, finishOperation } from '../replicated/apply/instances/results.ts';
import { sendNodeEvent } from '../replicated/apply/nodes/transitions.ts';
import { isWithheld } from '../replicated/rules/safety.ts';
import { withChange } from '../replicated/state/agent-attributes.ts';
import { type ClusterState, type ConfiguredState, findNode, noTransition } from '../replicated/state/cluster-state.ts';
import { findInstance, type OperationInFlight } from '../replicated/state/instance.ts';
import { mayRun, operationsOnOnlineNodes } from '../replicated/state/instance-queries.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';

/** Rules on node attributes can make plans alternate forever. */
const PLANS_MAX = 10;
/** An instance is probed with the parameters of its start, and then with the configured ones. */
const PROBE_ROUNDS = 2;
/** The order in which one plan changes one instance. The result of a `migrateTo` begins its `migrateFrom`. */
const STEPS = ['clearFailCount', 'cancel', 'migrateTo', 'demote', 'stop', 'start', 'promote', 'monitor'] as const;

/** The cluster before the command. A command can discard what is known about an instance, but not change the instance. */
interface LastSeen {
  readonly state: ClusterState;
  readonly model: ClusterModel;
}

export interface Prediction extends Omit<ApplyContext, keyof ConfiguredState>, ConfiguredState {
  readonly quorate: boolean;
  readonly lastSeen: LastSeen;
}

/** A prediction under way, with the faults that have not occurred yet. */
interface Progress extends Prediction {
  failures: NonNullable<Faults['failures']>;
  readonly fencingFails: NonNullable<Faults['fencingFails']>;
}

export interface PredictedPlan extends Planned {
  /** The faults that were still to occur when the plan began. */
  readonly faults: Faults;
}

/**
 * Returns the plans until the cluster would be idle, or would only repeat itself. The last one is not carried out. Each is made
 * after the results of its probes. Modifies nothing.
 */
export function predictedPlans(
  start: Prediction,
  { failures = [], fencingFails = [] }: Faults = {},
): readonly [PredictedPlan, ...PredictedPlan[]] {
  const prediction = { ...start, state: structuredClone(start.state), consequences: [], failures, fencingFails };
  finishOperations(prediction, ({ kind }) => kind === 'probe');
  let planned = planAfterProbes(prediction);
  const plans: [PredictedPlan, ...PredictedPlan[]] = [planned];
  while (plans.length < PLANS_MAX && advance(prediction, planned)) {
    planned = planAfterProbes(prediction);
    plans.push(planned);
  }
  return plans;
}

/** Does what the DC would do next. Returns false if that is nothing. */
function advance(prediction: Progress, planned: PredictedPlan): boolean {
  const { state, environment, writer } = prediction;
  if (carryOut(prediction, planned)) return true;
  // The client probes are assumed to agree with the resources, so the decision need not wait for them.
  const moment = { epochMs: writer.epochMs, clusterMs: Number.POSITIVE_INFINITY };
  const view = {
    ...prediction,
    ...planned,
    ...moment,
    state: { ...state, probes: [] },
    schedule: environment.schedule,
  };
  const { update } = reviewFallbacks(view);
  if (update) applyFallback(prediction, { type: 'fallback', epoch: prediction.epoch, ...update });
  if (update?.begun) return true;
  // A move ends when the cluster settles, and the resource may then prefer another node.
  if (state.transition.moves.length === 0) return false;
  state.transition = noTransition();
  return true;
}

function planAfterProbes(prediction: Progress): PredictedPlan {
  for (let round = 0; ; round++) {
    followRemoval(prediction);
    const model = clusterModel({ ...prediction, epochMs: prediction.writer.epochMs });
    const planned = { model, plan: prediction.environment.schedule(model) };
    const probes = planned.plan.graph.actions.filter(({ kind }) => kind === 'probe');
    const { failures, fencingFails } = prediction;
    if (round === PROBE_ROUNDS || !begin(prediction, planned, probes))
      return { ...planned, faults: { failures, fencingFails } };
    finishOperations(prediction, ({ kind }) => kind === 'probe');
  }
}

/** Carries out the actions of the plan that no fault prevents. Returns false if there are none. */
function carryOut(prediction: Progress, planned: PredictedPlan): boolean {
  const { state, failures, fencingFails } = prediction;
  const { model, plan, faults } = planned;
  const executions = failures.length + fencingFails.length > 0 ? applyPlan(model, plan, faults).executions : [];
  const skipped = new Set(executions.flatMap(({ action, outcome }) => (outcome === 'skipped' ? action : [])));
  const actions = plan.graph.actions.filter((action) => !skipped.has(action));
  const ofKind = (wanted: GraphAction['kind']) => actions.filter(({ kind }) => kind === wanted);
  let hasActed = finishOperations(prediction) || state.transition.notifications.length > 0;
  state.transition.notifications = [];
  const depart = (name: string | null, event: 'FENCED' | 'SHUT_DOWN'): void => {
    const node = findNode(state, name ?? '');
    if (node && sendNodeEvent(state, node, event)) hasActed = true;
  };
  for (const { operation, node } of ofKind('fence'))
    if (operation !== 'on' && !fencingFails.includes(node ?? '')) depart(node, 'FENCED');
  for (const kind of STEPS) {
    if (!begin(prediction, planned, ofKind(kind))) continue;
    finishOperations(prediction);
    hasActed = true;
  }
  for (const { node } of ofKind('shutdown')) depart(node, 'SHUT_DOWN');
  assumeAttributes(prediction, model, actions);
  followRestarts(prediction);
  return hasActed;
}

/** Dispatches those of the plan's actions that can be launched. Returns false if there are none. */
function begin(prediction: Prediction, { plan }: Planned, actions: readonly GraphAction[]): boolean {
  const { state } = prediction;
  const ready = actions.filter((each) => !each.inFlight && !isWithheld(state, each));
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

/** Applies the assumed results of the selected operations in flight, and of those that these begin. Returns false if there are none. */
function finishOperations(prediction: Progress, isSelected = (_: OperationInFlight): boolean => true): boolean {
  const operations = operationsOnOnlineNodes(prediction.state).filter(isSelected);
  for (const operation of operations) {
    const { kind, expectedExitCode, resource, node, intervalMs } = operation;
    const fault = prediction.failures.find(
      (each) =>
        [resource, withoutNumber(resource)].includes(each.resource) &&
        each.node === node &&
        each.operation === operation.operation &&
        each.intervalMs === intervalMs,
    );
    prediction.failures = prediction.failures.filter((each) => each !== fault);
    // A monitor that starts on a failed resource finds it as a probe would.
    const looks =
      kind === 'probe' || (kind === 'monitor' && findInstance(prediction.state, resource, node)?.state === 'failed');
    finish(prediction, operation, fault ?? { exitCode: looks ? probeResult(prediction, operation) : expectedExitCode });
  }
  if (operations.length > 0) finishOperations(prediction, isSelected);
  return operations.length > 0;
}

/** Applies the result of an operation in flight, as its node would report it. */
export function finish(
  context: ApplyContext,
  operation: OperationInFlight,
  { exitCode, status = 'done' }: Pick<OperationOutcome, 'exitCode' | 'status'>,
): void {
  const known = status === 'done' || status === 'timed-out' || status === 'not-installed';
  const ending = {
    status: known ? status : 'error',
    exitCode,
    exitReason: '',
    durationMs: 0,
    detection: null,
  } as const;
  if (operation.kind !== 'monitor')
    return finishOperation(context, operation, { type: 'result', operationId: operation.operationId, ...ending });
  applyReport(
    { ...context, sender: operation.node },
    { ...operation, ...ending, type: 'report', trigger: 'kernel event' },
  );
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
function assumeAttributes({ state, lastSeen }: Prediction, model: ClusterModel, actions: readonly GraphAction[]): void {
  const namesBy = { stop: attributesSet(lastSeen.model), start: attributesSet(model) };
  for (const kind of ['stop', 'start'] as const) {
    for (const { recordedAs, node: owner } of actions.filter((each) => each.kind === kind)) {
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
