/**
 * The DC's cycle: plan, fence, gate, dispatch, settle. Read this file from top to bottom to learn how Nyx decides.
 *
 * Each change of the replicated state makes a cycle due (`controller.ts`). A lost node is fenced without waiting for it.
 *
 * 1. **Plan.** The state becomes the scheduler's model, and the scheduler returns a graph of actions. No plan is stored:
 *    the next one is computed from the next state, with the operations in flight as an input.
 * 2. **Fence.** The DC fences the nodes that are lost, that an operator has named, that the plan needs fenced, or that
 *    are unfit and keep a service down.
 * 3. **Gate.** The actions without pending predecessors pass safety checks that do not rely on the scheduler (`gates.ts`).
 * 4. **Dispatch.** The DC multicasts the actions that have passed. It also decides on the fallbacks and retries of
 *    services that failures have left without a node.
 * 5. **Settle.** If there was nothing to dispatch, and no work is in flight, it reports that the cluster has settled.
 *
 * The DC never changes the state. Each decision is a message, which takes effect on every member, including the DC, in
 * `replicated/apply-message.ts`. The nodes then run the agents and multicast the results, which begin the next cycle.
 * So if the DC fails, the next DC finds all unfinished work in the state.
 *
 * A partition has one DC, so a change to this file needs no feature level, as long as the other members understand its
 * messages. The turns of a fence race do (`fencing/delay.ts`): there, the DCs of two partitions must agree.
 */

import { type ClusterConfiguration, placedPrimitives } from '@nyx/config';
import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import { blockedResources } from '../health/resource-waits.ts';
import type { Dispatch } from '../replicated/messages/messages.ts';
import { drainingNodes, drainModel } from '../replicated/model/draining.ts';
import { wholeModel } from '../replicated/model/whole-model.ts';
import { guarded } from '../replicated/reporting/guard.ts';
import { may } from '../replicated/rules/authority.ts';
import { type ClusterState, plannedRevision } from '../replicated/state/cluster-state.ts';
import { operationsOf, operationsOnOnlineNodes } from '../replicated/state/instance-queries.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { armRecheck, type ControllerView, type CycleMemory } from './cycle-memory.ts';
import { neededTargets } from './fencing/targets.ts';
import { hasStoppedAll, mayBeginWhileFenced, mayRunWhileFrozen, runGates } from './gates.ts';
import { placementAttributeChanges } from './planning/attribute-changes.ts';
import { type DispatchInput, dispatchOf } from './planning/dispatch.ts';
import { reviewPrimaries } from './planning/ending-primaries.ts';
import { reviewFallbacks } from './planning/fallbacks.ts';
import { readyActions } from './planning/next-steps.ts';
import { stepNotifications } from './planning/notifications.ts';
import { awaitsQuorum, urgentActions } from './planning/quorum-grace.ts';
import { reviewRetries } from './planning/retries.ts';
import { withShutdownStops } from './planning/shutdown-stops.ts';
import { hasSettled, isQuiet } from './settling.ts';

interface Cycle {
  readonly view: ControllerView;
  readonly memory: CycleMemory;
  readonly effects: Effects;
}

/** Runs one cycle, and adds its decisions to `effects`. */
export function runCycle(view: ControllerView, memory: CycleMemory, effects: Effects): void {
  const cycle = { view, memory, effects };
  if (view.isFrozen) decideWhileFrozen(cycle);
  else if (!isPlanHeld(cycle) && agentsAreDescribed(view.state, view.configuration)) decide(cycle);
  memory.watch.reconcile(view.state, effects);
}

// 1. Plan

function decide(cycle: Cycle): void {
  const { view, memory, effects } = cycle;
  const { state } = view;
  const model = clusterModel(view);
  const plan = view.schedule(model);
  if (awaitsQuorum(view, effects)) return stopOnlyUrgently(cycle, model, plan);

  fence(cycle, model, plan);
  if (may(view, 'fence')) memory.departures.reconcile(view, effects);
  if (may(view, 'unfence')) memory.unfencing.reconcile(view, effects);
  const drainPlans = drainingNodes(state).map((node) => drain(cycle, node));

  const ending = reviewPrimaries(view, plan);
  if (ending) effects.send.push({ type: 'ending-primaries', epoch: view.epoch, ...ending });
  const dispatched = dispatch(cycle, gate(cycle, model, plan));
  const recovery = recover(cycle, model, plan, dispatched !== null);

  if (dispatched) memory.pause.begin(state, dispatched, effects);
  else if (!recovery.isDeciding) settle(cycle, model, plan);

  memory.spacing.begin(view, dispatched, effects);
  report(cycle, model, plan, dispatched);
  armRecheck([plan, ...drainPlans, recovery], view.epochMs, effects);
}

const isPlanHeld = ({ view, memory, effects }: Cycle): boolean =>
  memory.takeover.holdsPlan(view, effects) ||
  memory.pause.holdsPlan(view.state, effects) ||
  memory.spacing.holdsPlan(view.state, effects);

/** Agent metadata provides timeouts and monitors. A plan made without it would be outdated immediately. */
const agentsAreDescribed = (state: ClusterState, configuration: ClusterConfiguration): boolean =>
  placedPrimitives(configuration).every(({ primitive }) => state.agents[primitive.agent] !== undefined);

/** Just after a loss of quorum, dispatches only the stops that another partition may rely on. */
function stopOnlyUrgently(cycle: Cycle, model: ClusterModel, plan: Schedule): void {
  for (const node of drainingNodes(cycle.view.state)) drain(cycle, node);
  const urgent = urgentActions(cycle.view.configuration, plan);
  if (urgent.size > 0) dispatch(cycle, gate(cycle, model, plan, urgent));
}

/** Dispatches only the part of the plan that a frozen cluster may carry out. */
function decideWhileFrozen(cycle: Cycle): void {
  const { view, memory } = cycle;
  const model = clusterModel(view);
  const plan = view.schedule(model);
  fence(cycle, model, plan);
  const mayShutDown = (node: string | null): boolean =>
    node !== null && !memory.shutdownsSent.includes(node) && hasStoppedAll(view, node, []);
  const ready = withShutdownStops({ ...view, model }, readyActions(plan)).filter(
    ({ kind, node }) => mayRunWhileFrozen(view, kind, node) && (kind !== 'shutdown' || mayShutDown(node)),
  );
  dispatchOnly(cycle, plan, ready);
  report(cycle, model, plan, null);
}

// 2. Fence

/**
 * Begins the fencing operations that are needed, and cancels those that no longer are.
 *
 * This is where a failed stop becomes a fencing. Its result is in the instance's history, and the scheduler answers
 * that with a `fence` action for the node, on which the resource's start elsewhere depends. If fencing the node would
 * not help, the model tells the scheduler to block the resource instead (`scheduling/spared-nodes.ts`).
 *
 * One state machine for each target then waits for its turn, orders the attempts and retries them
 * (`fencing/fencing-machine.ts`). The node that a `started` message names launches the fence agent
 * (`member/fencing/agent-runs.ts`). Only the delivered `succeeded` message lets a later plan take over.
 */
function fence({ view, memory, effects }: Cycle, model: ClusterModel, plan: Schedule): void {
  if (!may(view, 'fence')) return memory.unfit.reset();
  const needs = neededTargets(view, plan);
  memory.fencing.reconcile(
    view,
    view.isFrozen ? needs : memory.unfit.review(view, { model, plan }, needs, effects),
    effects,
  );
}

/** Dispatches the probes and stops that drain a fabric-fenced node, and returns their plan. */
function drain(cycle: Cycle, node: string): Schedule {
  const { view } = cycle;
  const plan = view.schedule(drainModel(wholeModel(view), node));
  const ready = readyActions(plan).filter((action) => action.node === node && mayBeginWhileFenced(view, node, action));
  dispatchOnly(cycle, plan, ready);
  return plan;
}

// 3. Gate

type DispatchWork = Omit<DispatchInput, keyof ControllerView | 'nextOperationId'>;

/**
 * Returns the work that may begin now: the actions that pass the gates, their notifications, and further probes. With `only`, no
 * other actions than those with these IDs.
 */
function gate(cycle: Cycle, model: ClusterModel, plan: Schedule, only?: ReadonlySet<string>): DispatchWork {
  const { view, memory, effects } = cycle;
  const { state, configuration } = view;
  const { passed, unconfirmed } = runGates({ ...view, model, plan });
  const due = passed
    .filter(({ id }) => only?.has(id) ?? true)
    .filter(({ kind, node }) => kind !== 'shutdown' || isShutdownDue(cycle, model, node));
  const ready = memory.targetStops.paced(state, due, effects);
  const stillWaiting = new Set(plan.postponed.map(({ resource }) => resource));
  return {
    plan,
    step: stepNotifications({ state, configuration, plan, ready }),
    // An operation in flight may make another probe unnecessary.
    unconfirmed: unconfirmed.filter(
      ({ resource, node }) =>
        !operationsOf(state, [resource]).some((each) => [each.node, each.migration?.target].includes(node)),
    ),
    attributeChanges: guarded(state, 'comparing the attributes', () =>
      placementAttributeChanges(memory.knownAttributes, state.agentAttributes, model),
    ),
    endsWait: [...memory.postponed].some((id) => !stillWaiting.has(id)),
  };
}

/** A shutdown is dispatched once. Those of the last members wait until the alerts are sent. */
function isShutdownDue({ view, memory, effects }: Cycle, model: ClusterModel, node: string | null): boolean {
  if (node === null || memory.shutdownsSent.includes(node)) return false;
  const awaitsAlerts = () => memory.shutdownAlerts.delaysShutdown(view, model, node, effects);
  return !guarded(view.state, 'awaiting the last alerts', awaitsAlerts);
}

// 4. Dispatch

/** Sends the dispatch for `work` and returns it, or returns `null` if there is nothing to send. */
function dispatch({ view, memory, effects }: Cycle, work: DispatchWork): Dispatch | null {
  const { state, configuration, epoch, idPrefix } = view;
  const nextOperationId = (): string => `${idPrefix}-${++memory.operationCount}`;
  const message = dispatchOf({ state, configuration, epoch, nextOperationId, ...work });
  if (!message) return null;
  memory.shutdownsSent = [...memory.shutdownsSent, ...message.shutdowns];
  effects.send.push(message);
  return message;
}

/** Dispatches `ready` without notifications. */
function dispatchOnly(cycle: Cycle, plan: Schedule, ready: readonly GraphAction[]): void {
  const { view } = cycle;
  const step = { ready, notifications: view.state.transition.notifications, toSend: [] };
  dispatch(cycle, { plan, step, unconfirmed: [], attributeChanges: null });
}

/** Decides what happens to the services that failures have left without a node. A fallback precedes the retries. */
function recover({ view, effects }: Cycle, model: ClusterModel, plan: Schedule, hasDispatched: boolean) {
  const { epoch } = view;
  const fallbacks = reviewFallbacks({ ...view, model, plan });
  if (fallbacks.update) effects.send.push({ type: 'fallback', epoch, ...fallbacks.update });
  if (fallbacks.update || fallbacks.recheckAtMs !== null)
    return { isDeciding: true, recheckAtMs: fallbacks.recheckAtMs };
  const isInProgress = hasDispatched || operationsOnOnlineNodes(view.state).length > 0;
  const retries = reviewRetries({ ...view, model, plan, isInProgress });
  if (retries.update) effects.send.push({ type: 'retry', epoch, ...retries.update });
  return { isDeciding: false, recheckAtMs: retries.recheckAtMs };
}

// 5. Settle

function settle({ view, memory, effects }: Cycle, model: ClusterModel, plan: Schedule): void {
  const { state, configuration, epoch } = view;
  const hasDecided = effects.send.length > 0;
  const isAboutToDecide = memory.unfit.isDeciding(state) || memory.departures.awaitsFirstReply || awaitsWriter(plan);
  if (state.settled || hasDecided || isAboutToDecide || !hasSettled(view)) return;
  const blocked =
    guarded(state, 'explaining the waits', () => blockedResources(state, configuration, model, plan)) ?? [];
  effects.send.push({ type: 'settled', epoch, revision: plannedRevision(state), blocked });
}

/** A later run of a recurring monitor is not in flight, but a move that waits for it is still to come. */
const awaitsWriter = ({ postponed }: Schedule): boolean => postponed.some(({ awaited }) => awaited.event === 'write');

/** Reviews the incidents and alerts. All decisions are made by now, and an exception here does not affect them. */
function report(
  { view, memory, effects }: Cycle,
  model: ClusterModel,
  plan: Schedule,
  dispatched: Dispatch | null,
): void {
  const { state } = view;
  const beginsTransition = dispatched !== null && dispatched.announce !== null;
  const continuesTransition = dispatched !== null && !beginsTransition;
  const isIdle = dispatched === null && isQuiet(state) && !awaitsWriter(plan);
  if (beginsTransition || isIdle) {
    memory.knownAttributes = state.agentAttributes;
    memory.postponed.clear();
  }
  for (const { resource } of plan.postponed) memory.postponed.add(resource);
  // The review would delay the next step. The cycle at the end of the pause does it instead.
  if (continuesTransition && memory.pause.isActive) return;
  guarded(state, 'reviewing the services', () => memory.alerts.reviewServices(view, model, plan, effects));
}
