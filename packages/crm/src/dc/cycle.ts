/**
 * The DC's cycle: observe, plan, fence, gate, dispatch. Read this file from top to bottom to learn how Nyx decides.
 *
 * 1. **Observe.** Each change of the replicated state makes a plan due. A lost node is fenced without waiting for it.
 * 2. **Plan.** The state becomes the scheduler's model, and the scheduler returns a graph of actions. No plan is stored:
 *    the next one is computed from the next state, with the operations in flight as an input.
 * 3. **Fence.** The DC fences the nodes that are lost, that an operator has named, that the plan needs fenced, or that
 *    are unfit and keep a service down.
 * 4. **Gate.** The actions without pending predecessors pass safety checks that do not rely on the scheduler.
 * 5. **Dispatch.** The DC multicasts the actions that have passed. If there are none, and no work is in flight, it
 *    reports that the cluster has settled. It also schedules the retries of services that failures have left without a node.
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
import { createMachine } from 'xstate';
import { type Effects, noEffects } from '../effects.ts';
import { blockedResources } from '../health/resource-waits.ts';
import type { PartitionRole } from '../replicated/agreement/primary-component.ts';
import type { Environment } from '../replicated/apply/context.ts';
import { markConfirmedOff } from '../replicated/apply/nodes/presence.ts';
import { isBusy } from '../replicated/machines/instance-machine.ts';
import { type Harmless, transitionTable } from '../replicated/machines/machine.ts';
import { isLeaving, isOnline } from '../replicated/machines/node-machine.ts';
import { isFencingDecision } from '../replicated/messages/fencing-messages.ts';
import type { Dispatch, MessageBody } from '../replicated/messages/messages.ts';
import { drainingNodes, drainModel } from '../replicated/model/draining.ts';
import { assumingUnchanged } from '../replicated/model/instance-model.ts';
import { wholeModel } from '../replicated/model/whole-model.ts';
import { awaitsAccess, isBeingUnfenced } from '../replicated/rules/access.ts';
import { may, type Partition } from '../replicated/rules/authority.ts';
import { isMembershipDurableFor } from '../replicated/rules/durability.ts';
import {
  actionsFor,
  awaitsFirstProbes,
  expiredStops,
  hasNoProbeToRun,
  isCatchingUpUncertain,
  isExclusive,
  isProbed,
  isWithheld,
  mayReceiveMigration,
  maySafelyBegin,
  restartsInPlace,
  startDenialOf,
  unconfirmedInstances,
} from '../replicated/rules/safety.ts';
import type { AttributeTable } from '../replicated/state/agent-attributes.ts';
import {
  type ClusterState,
  type ConfiguredState,
  findNode,
  onlineNames,
  plannedRevision,
} from '../replicated/state/cluster-state.ts';
import { pendingFencing } from '../replicated/state/fencing-operation.ts';
import { type InstanceKey, instancesOn } from '../replicated/state/instance.ts';
import {
  makesRun,
  mayRunAt,
  mayRunOn,
  operationsOf,
  operationsOnOnlineNodes,
  stateOf,
} from '../replicated/state/instance-queries.ts';
import { ticketModels } from '../replicated/state/tickets.ts';
import { awaitsWatchdog } from '../replicated/state/witness-terms.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { IncidentReconciler, type IncidentView } from './alerts/incident-reconciler.ts';
import { ShutdownAlert } from './alerts/shutdown-alert.ts';
import { AbsenceWatch } from './fencing/absence-watch.ts';
import { DepartureWatch } from './fencing/departure-watch.ts';
import { FencingReconciler, type FencingView } from './fencing/fencing-reconciler.ts';
import { MissedHeartbeatHandler, type MissedHeartbeatView } from './fencing/missed-heartbeat-handler.ts';
import { PowerStatusHandler, type PowerStatusReply } from './fencing/power-status-handler.ts';
import { neededTargets } from './fencing/targets.ts';
import { UnfencingReconciler } from './fencing/unfencing-reconciler.ts';
import { UnfitWatch } from './fencing/unfit-watch.ts';
import { placementAttributeChanges } from './planning/attribute-changes.ts';
import { type DispatchInput, dispatchOf } from './planning/dispatch.ts';
import { TargetStops } from './planning/migration-stops.ts';
import { readyActions, type Shortcut } from './planning/next-steps.ts';
import { stepNotifications } from './planning/notifications.ts';
import { OperationWatch } from './planning/operation-watch.ts';
import { PlanPause } from './planning/plan-pause.ts';
import { PlanSpacing } from './planning/plan-spacing.ts';
import { awaitsReprobe } from './planning/reprobe-waits.ts';
import { reviewRetries } from './planning/retries.ts';
import { withShutdownStops } from './planning/shutdown-stops.ts';
import { withinStartLimit } from './planning/start-queue.ts';

export interface ControllerView extends FencingView, Pick<IncidentView, 'problems' | 'silenceSince'> {
  /** The role of this partition, which determines what it may do. */
  readonly partitionRole: PartitionRole;
  readonly epochMs: number;
  readonly quorate: boolean;
  /** Whether a member's state is inconsistent. See `member/freeze.ts`. */
  readonly isFrozen: boolean;
  /** The prefix of operation ids. Unique in the cluster, and different for each run of the manager. */
  readonly idPrefix: string;
  readonly schedule: Environment['schedule'];
}

type DispatchWork = Omit<DispatchInput, keyof ControllerView | 'nextOperationId'>;

const RECHECK_TIMER = 'controller/recheck';

export type PlanningState = 'idle' | 'due' | 'inTransit';
export type PlanningEvent = 'CHANGED' | 'DISPATCHED' | 'DELIVERED' | 'NOTHING_READY' | 'EPOCH';

/**
 * The DC plans only after all its earlier decisions have been applied, so no plan uses a state that is about to change.
 * It does not wait for operations in flight.
 */
const transitionMachine = createMachine({
  id: 'transition',
  types: {} as { events: { type: PlanningEvent } },
  initial: 'idle',
  meta: {
    CHANGED: 'A plan is due already, or follows the delivery.',
    EPOCH: 'Nothing is due or in transit.',
  } satisfies Harmless<PlanningEvent>,
  states: {
    idle: { id: 'idle', on: { CHANGED: 'due' } },
    due: { id: 'due', on: { DISPATCHED: 'inTransit', NOTHING_READY: 'idle', EPOCH: 'idle' } },
    inTransit: {
      id: 'inTransit',
      on: { DELIVERED: 'due', EPOCH: 'idle' },
      meta: { DISPATCHED: 'The last of the deliveries ends the wait.' } satisfies Harmless<PlanningEvent>,
    },
  },
});

/** Returns the state after an event. An event without a transition leaves it unchanged. */
const nextPlanningState = transitionTable<PlanningState, PlanningEvent>(transitionMachine);

/** Runs the cycle while this member is the DC. Its methods get `null` instead of a view on any other member. */
export class Controller {
  #planning: PlanningState = 'idle';
  /** One per manager, so that the numbers of its power status queries are unique. */
  readonly power = new PowerStatusHandler();
  // Every member feeds these four, because any member may become the DC.
  readonly absences = new AbsenceWatch();
  readonly fencing = new FencingReconciler(this.power);
  readonly silence = new MissedHeartbeatHandler(this.power);
  readonly unfit = new UnfitWatch();
  readonly #departures = new DepartureWatch(this.power);
  readonly #alerts = new IncidentReconciler();
  readonly #unfencing = new UnfencingReconciler();
  readonly #watch = new OperationWatch();
  readonly #shutdownAlerts = new ShutdownAlert();
  readonly #pause = new PlanPause();
  readonly #spacing = new PlanSpacing();
  readonly #targetStops = new TargetStops();
  #inTransit = 0;
  #operationCount = 0;
  #shutdownsSent: readonly string[] = [];
  /** The attributes when the cluster was last idle, or when a plan was last announced. */
  #knownAttributes: AttributeTable | null = null;

  // 1. Observe

  /** Requests a new plan after a change to its input. */
  noteChange(view: ControllerView | null, effects: Effects): void {
    this.#take('CHANGED', effects);
    const before = effects.send.length;
    if (view && may(view, 'fence')) this.fencing.follow(view, effects);
    this.#noteSent(before, effects);
  }

  takeTimer(view: ControllerView | null, id: string, effects: Effects): void {
    const waiting = [this.unfit, this.#unfencing, this.#alerts, this.#pause, this.#spacing, this.#targetStops];
    if (id === RECHECK_TIMER || waiting.some((each) => each.takeTimer(id))) return this.noteChange(view, effects);
    const before = effects.send.length;
    const fencingView = view && may(view, 'fence') ? view : null;
    this.fencing.takeTimer(fencingView, id, effects);
    this.#watch.takeTimer(view?.isFrozen === false, id, effects);
    this.absences.takeTimer(id, fencingView, effects);
    if (this.#departures.takeTimer(fencingView, id, effects)) this.#take('CHANGED', effects);
    this.#noteSent(before, effects);
  }

  /** A node responds to heartbeats again. `view` is `null` if this member is not the DC. */
  noteHeard(view: ControllerView | null, name: string, effects: Effects): void {
    const before = effects.send.length;
    if (view && may(view, 'fence')) this.fencing.noteHeard(view, name, effects);
    this.#noteSent(before, effects);
  }

  /**
   * Handles the power status that the fence devices report for an unreachable node. `member` is `null` if this
   * member may not make decisions, and `view` is `null` if it is not the DC.
   */
  notePower(
    member: MissedHeartbeatView | null,
    view: ControllerView | null,
    answer: PowerStatusReply,
    effects: Effects,
  ): void {
    // The query has ended even if its answer cannot be used. Otherwise the target would never be queried again.
    if (!member) return this.power.forget(answer.target);
    const finding = this.power.take(answer, member.nowMs);
    if (!finding) return;
    this.silence.notePower(member, answer.target, effects);
    if (!view || !may(view, 'fence')) return;
    const before = effects.send.length;
    this.fencing.notePower(view, answer.target, effects);
    if (this.#departures.notePower(view, answer.target, finding, effects)) this.#take('CHANGED', effects);
    this.#noteSent(before, effects);
  }

  /** Handles a group change, which invalidates undelivered decisions and may change the DC. */
  noteEpoch(effects: Effects): void {
    this.#inTransit = 0;
    this.#shutdownsSent = [];
    this.fencing.reset(effects);
    this.unfit.reset();
    this.#departures.reset();
    this.#unfencing.reset(effects);
    this.#watch.reset(effects);
    this.#alerts.reset(effects);
    this.#pause.end(effects);
    this.#spacing.end(effects);
    this.#take('EPOCH', effects);
  }

  #take(event: PlanningEvent, effects: Effects): void {
    const next = nextPlanningState(this.#planning, event);
    if (next === 'due' && this.#planning !== 'due') effects.planWanted = true;
    this.#planning = next;
  }

  // 2. Plan

  /** Plans if a plan is due. `view` is `null` if this member is not the DC or has no state to plan from yet. */
  plan(view: ControllerView | null, effects: Effects): void {
    if (this.#planning !== 'due') return;
    if (!view) return this.#take('NOTHING_READY', effects);
    const before = effects.send.length;
    if (view.isFrozen) this.#decideWhileFrozen(view, effects);
    else if (!this.#isHeld(view, effects) && agentsAreDescribed(view.state, view.configuration))
      this.#decide(view, effects);
    this.#watch.reconcile(view.state, effects);
    this.#inTransit = effects.send.slice(before).filter(isDecision).length;
    this.#take(this.#inTransit > 0 ? 'DISPATCHED' : 'NOTHING_READY', effects);
  }

  #isHeld(view: ControllerView, effects: Effects): boolean {
    return this.#pause.holdsPlan(view.state, effects) || this.#spacing.holdsPlan(view.state, effects);
  }

  #decide(view: ControllerView, effects: Effects): void {
    const { state, epochMs } = view;
    const model = clusterModel(view);
    const plan = view.schedule(model);
    this.#fence(view, model, plan, effects);
    if (may(view, 'fence')) this.#departures.reconcile(view, effects);
    if (may(view, 'unfence')) this.#unfencing.reconcile(view, effects);
    const drainPlans = drainingNodes(state).map((node) => this.#drain(view, node, effects));
    const dispatch = this.#dispatch(view, effects, this.#gate(view, model, plan, effects));
    const retries = reviewRetries({ ...view, model, plan });
    if (retries.update) effects.send.push({ type: 'retry', epoch: view.epoch, ...retries.update });
    if (dispatch ? dispatch.announce !== null : isQuiet(state)) this.#knownAttributes = state.agentAttributes;
    const isDeciding = this.unfit.isDeciding(state) || this.#departures.awaitsFirstReply;
    if (dispatch) this.#pause.begin(state, dispatch, effects);
    else if (!state.settled && effects.send.length === 0 && hasSettled(view) && !isDeciding) {
      const blocked = blockedResources(state, view.configuration, model, plan);
      effects.send.push({ type: 'settled', epoch: view.epoch, revision: plannedRevision(state), blocked });
    }
    this.#spacing.begin(view, dispatch, effects);
    // The review would delay the next step of a transition. The plan at the end of the pause does it instead.
    if (!(dispatch?.announce === null && this.#pause.isActive)) this.#alerts.reviewServices(view, model, plan, effects);
    armRecheck([plan, ...drainPlans, retries], epochMs, effects);
  }

  /** Dispatches only the part of the plan that a frozen cluster may carry out. */
  #decideWhileFrozen(view: ControllerView, effects: Effects): void {
    const model = clusterModel(view);
    const plan = view.schedule(model);
    this.#fence(view, model, plan, effects);
    const mayShutDown = (node: string | null): boolean =>
      node !== null && !this.#shutdownsSent.includes(node) && hasStoppedAll(view, node, []);
    const ready = withShutdownStops({ ...view, model }, readyActions(plan)).filter(
      ({ kind, node }) => mayRunWhileFrozen(view, kind, node) && (kind !== 'shutdown' || mayShutDown(node)),
    );
    this.#dispatchOnly(view, plan, ready, effects);
  }

  // 3. Fence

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
  #fence(view: ControllerView, model: ClusterModel, plan: Schedule, effects: Effects): void {
    if (!may(view, 'fence')) return this.unfit.reset();
    const needs = neededTargets(view, plan);
    this.fencing.reconcile(
      view,
      view.isFrozen ? needs : this.unfit.review(view, { model, plan }, needs, effects),
      effects,
    );
  }

  /** Dispatches the probes and stops that drain a fabric-fenced node, and returns their plan. */
  #drain(view: ControllerView, node: string, effects: Effects): Schedule {
    const plan = view.schedule(drainModel(wholeModel(view), node));
    const ready = readyActions(plan).filter(
      (action) => action.node === node && mayBeginWhileFenced(view, node, action),
    );
    this.#dispatchOnly(view, plan, ready, effects);
    return plan;
  }

  // 4. Gate

  /** Returns the work that may begin now: the actions that pass the gates, their notifications, and further probes. */
  #gate(view: ControllerView, model: ClusterModel, plan: Schedule, effects: Effects): DispatchWork {
    const { state, configuration } = view;
    const { passed, unconfirmed } = runGates({ ...view, model, plan });
    const due = passed.filter(
      ({ kind, node }) => kind !== 'shutdown' || this.#isShutdownDue(view, model, node, effects),
    );
    const ready = this.#targetStops.paced(state, due, effects);
    return {
      plan,
      step: stepNotifications({ state, configuration, plan, ready }),
      // An operation in flight may make another probe unnecessary.
      unconfirmed: unconfirmed.filter(
        ({ resource, node }) =>
          !operationsOf(state, [resource]).some((each) => [each.node, each.migration?.target].includes(node)),
      ),
      attributeChanges: placementAttributeChanges(this.#knownAttributes, state.agentAttributes, model),
    };
  }

  /** A shutdown is dispatched once. The DC's own waits until its alerts are sent. */
  #isShutdownDue(view: ControllerView, model: ClusterModel, node: string | null, effects: Effects): boolean {
    if (node === view.state.dc && this.#shutdownAlerts.delaysShutdown(view, model, effects)) return false;
    return node !== null && !this.#shutdownsSent.includes(node);
  }

  // 5. Dispatch

  /** Sends the dispatch for `work` and returns it, or returns `null` if there is nothing to send. */
  #dispatch(view: ControllerView, effects: Effects, work: DispatchWork): Dispatch | null {
    const { state, configuration, epoch, idPrefix } = view;
    const nextOperationId = (): string => `${idPrefix}-${++this.#operationCount}`;
    const dispatch = dispatchOf({ state, configuration, epoch, nextOperationId, ...work });
    if (!dispatch) return null;
    this.#shutdownsSent = [...this.#shutdownsSent, ...dispatch.shutdowns];
    effects.send.push(dispatch);
    return dispatch;
  }

  /** Dispatches `ready` without notifications. */
  #dispatchOnly(view: ControllerView, plan: Schedule, ready: readonly GraphAction[], effects: Effects): void {
    const step = { ready, notifications: view.state.transition.notifications, toSend: [] };
    this.#dispatch(view, effects, { plan, step, unconfirmed: [], attributeChanges: null });
  }

  /** Counts decisions that were sent outside `plan`. The next plan waits until they are delivered. */
  #noteSent(before: number, effects: Effects): void {
    const sent = effects.send.slice(before).filter(isDecision).length;
    if (sent === 0) return;
    this.#inTransit += sent;
    this.#take('CHANGED', effects);
    this.#take('DISPATCHED', effects);
  }

  /** Handles the delivery of a message that this DC sent. */
  noteDelivery(body: MessageBody, effects: Effects): void {
    // Plans do not wait for alert messages. The next plan picks up the changes since this one was sent.
    if (body.type === 'incidents' && this.#alerts.noteDelivery()) this.#take('CHANGED', effects);
    if (!isDecision(body) || this.#inTransit === 0) return;
    this.#inTransit -= 1;
    if (this.#inTransit === 0) this.#take('DELIVERED', effects);
  }

  /** Sends `parts` in place of one dispatch that could not be sent. */
  sendInParts(parts: readonly Dispatch[], effects: Effects): void {
    this.#inTransit += parts.length - 1;
    effects.send.push(...parts);
  }

  /** Stops waiting for a message that could not be sent. The next plan makes its decision again. */
  noteUnsent(body: MessageBody, effects: Effects): void {
    if (body.type === 'fencing') this.fencing.reset(effects);
    if (body.type === 'dispatch')
      this.#shutdownsSent = this.#shutdownsSent.filter((node) => !body.shutdowns.includes(node));
    if (body.type === 'incidents') this.#take('CHANGED', effects);
    this.noteDelivery(body, effects);
  }
}

// The gates

export interface GateInput extends Partition {
  readonly configuration: ClusterConfiguration;
  readonly model: ClusterModel;
  /** The plan for `model`. */
  readonly plan: Schedule;
  readonly schedule: (model: ClusterModel) => Schedule;
}

/** `unconfirmed` are the instances whose state does not prove the role that the plan assumes. */
type Gate = (
  actions: readonly GraphAction[],
  input: GateInput,
  unconfirmed: readonly InstanceKey[],
) => readonly GraphAction[];

/**
 * The scheduler says which actions are ready; each gate can hold some of them back, for a reason that the scheduler's
 * model does not contain. They run in this order. Gates are pure, so `nyxctl what-if` runs them too.
 */
export const GATES = {
  // This partition may start and promote, and the node's membership is on enough disks.
  authority: (actions, input) => actions.filter((action) => startDenialOf(input, action) === null),
  // The node can launch the agent.
  launch: (actions, { state }) => actions.filter((action) => !isWithheld(state, action)),
  // The first start after the cluster has formed waits for the probes of all resources.
  'first-probes': (actions, { state, plan }) =>
    awaitsFirstProbes(state, plan) ? actions.filter(({ kind }) => !makesRun(kind) && kind !== 'migrateTo') : actions,
  // The instance records prove that the resource is not active, or promoted, on too many other nodes.
  exclusivity: (actions, input) => {
    const passed = new Map<string | null, readonly GraphAction[]>();
    return actions.filter((action) => {
      const alongside = passed.get(action.recordedAs) ?? [];
      const mayBegin = isExclusive(input, action, alongside);
      if (mayBegin) passed.set(action.recordedAs, [...alongside, action]);
      return mayBegin;
    });
  },
  // The node has access to the shared devices.
  unfencing: (actions, { state, configuration }) =>
    actions.filter((action) => !awaitsAccess(state, configuration, action)),
  // Instances that were running before a manager restarted have been probed again.
  reprobe: (actions, { state, configuration, model, plan, schedule }) => {
    // This dispatch requests the probes. The next plan then orders the dependent resources after them.
    if (expiredStops(state, configuration, plan).length > 0)
      return actions.filter(({ kind }) => kind === 'clearFailCount');
    const waits = awaitsReprobe(state, model, plan, schedule);
    return actions.filter((action) => !waits(action));
  },
  // The node has stopped everything.
  shutdown: (actions, input, unconfirmed) =>
    actions.filter(
      ({ kind, node }) => kind !== 'shutdown' || (node !== null && hasStoppedAll(input, node, unconfirmed)),
    ),
  // The node is not already running as many starts as it may. The highest priority goes first.
  'concurrent-starts': (actions, input) => withinStartLimit(input, input.plan, actions),
} as const satisfies Readonly<Record<string, Gate>>;

export type GateName = keyof typeof GATES;

export interface GateResult {
  /** The actions that may begin now, by priority and then in the order of the plan. */
  readonly passed: readonly GraphAction[];
  /** The other ready actions, each with the first gate that held it back. */
  readonly held: readonly { readonly action: GraphAction; readonly gate: GateName }[];
  /** The instances that must be probed again before the plan can rely on their state. */
  readonly unconfirmed: readonly InstanceKey[];
}

/** Runs the ready actions of a plan through all gates. */
export function runGates(input: GateInput): GateResult {
  const { state, configuration, plan } = input;
  const unconfirmed = [
    ...unconfirmedInstances(state, configuration, plan),
    ...expiredStops(state, configuration, plan),
  ];
  const held: GateResult['held'][number][] = [];
  let passed = withShutdownStops(input, readyActions(plan, shortcutsOf(input)));
  for (const gate of Object.keys(GATES) as GateName[]) {
    const before = passed;
    passed = GATES[gate](before, input, unconfirmed);
    if (passed.length === before.length) continue;
    const kept = new Set(passed);
    for (const action of before) if (!kept.has(action)) held.push({ action, gate });
  }
  return { passed: [...passed, ...monitorsBehindWithheldProbes(input, held, passed)], held, unconfirmed };
}

/** Returns the waits of the plan that do not apply, because safety or availability outranks the order. */
function shortcutsOf({ state, configuration, model }: GateInput): readonly Shortcut[] {
  const restartInPlace: Shortcut = {
    isFor: (action) => restartsInPlace(state, configuration, action),
    skips: ({ kind, operation }) => kind === 'fence' && operation !== 'on',
  };
  // Another partition may take over at any time, so a node without quorum never delays its stops for another node.
  const stopsWithoutQuorum = (mustStopWithoutQuorum(model) ? onlineNames(state) : []).map(
    (name): Shortcut => ({
      isFor: ({ kind, node }) => (kind === 'stop' || kind === 'demote') && node === name,
      skips: ({ node }) => node !== name,
    }),
  );
  return [restartInPlace, ...stopsWithoutQuorum];
}

const mustStopWithoutQuorum = ({ quorate, options: { noQuorumPolicy } }: ClusterModel): boolean =>
  !quorate && (noQuorumPolicy === 'stop' || noQuorumPolicy === 'demote');

/** Whether the plan's stops are all that the node needs before it shuts down. */
function hasStoppedAll(
  { state, configuration }: ConfiguredState,
  node: string,
  unconfirmed: readonly InstanceKey[],
): boolean {
  // The plan does not contain the resources that a fabric-fenced node still runs.
  if (drainingNodes(state).includes(node) && mayRunOn(state, node).length > 0) return false;
  // The plan orders a shutdown after its own stops, but not after an operation in flight that it would not have chosen.
  if (instancesOn(state, node).some((instance) => isBusy(instance.state))) return false;
  // Nothing would stop a resource that a live migration brings to the node after it has left.
  if (mayReceiveMigration(state, configuration, node)) return false;
  return hasNoProbeToRun(state, configuration, node) && unconfirmed.every((instance) => instance.node !== node);
}

/**
 * Returns the recurring monitors of running instances that the plan orders after a probe that cannot be launched. That
 * probe may never run, and a crash of those instances must still be noticed.
 */
function monitorsBehindWithheldProbes(
  { state, model, schedule }: GateInput,
  held: GateResult['held'],
  passed: readonly GraphAction[],
): readonly GraphAction[] {
  const probes = held.flatMap(({ gate, action: { kind, recordedAs: resource, node } }) =>
    gate === 'launch' && kind === 'probe' && resource !== null && node !== null && mayRunAt(state, resource, node)
      ? [{ resource, node }]
      : [],
  );
  if (probes.length === 0) return [];
  return readyActions(schedule(assumingUnchanged(model, state, probes))).filter((action) => {
    const { kind, recordedAs, node } = action;
    if (kind !== 'monitor' || recordedAs === null || node === null || isWithheld(state, action)) return false;
    const isRunning = ['started', 'promoted'].includes(stateOf(state, recordedAs, node));
    return isRunning && !actionsFor(passed, recordedAs).some((other) => other.node === node);
  });
}

export type FrozenView = Partition & { readonly quorate: boolean };

/**
 * Whether an action of this kind may run on `node` in a frozen cluster. A resource is stopped only if another node or
 * site may be about to start it: after a loss of quorum or of a ticket, or when its node shuts down.
 */
export function mayRunWhileFrozen(view: FrozenView, kind: string, node: string | null): boolean {
  if (kind === 'probe' || kind === 'monitor') return true;
  if (kind !== 'stop' && kind !== 'demote' && kind !== 'shutdown') return false;
  const { state, configuration, partitionRole, quorate } = view;
  if (!quorate || partitionRole === 'non-primary' || (node !== null && isLeaving(findNode(state, node)))) return true;
  const held = ticketModels(state.agentAttributes).filter(({ granted, standby }) => granted && !standby);
  return (configuration?.constraints ?? []).some(
    (each) => each.kind === 'ticket' && !held.some(({ id }) => id === each.ticket),
  );
}

/** A fabric-fenced node is treated like one without quorum, and shuts down only after all its probes. */
const mayBeginWhileFenced = ({ state, configuration }: ControllerView, node: string, action: GraphAction): boolean =>
  action.kind === 'shutdown'
    ? isProbed(state, configuration, node)
    : maySafelyBegin({ state, configuration, partitionRole: 'non-primary' }, action);

// The beginning and the end of a cycle

/** Agent metadata provides timeouts and monitors. A plan made without it would be outdated immediately. */
const agentsAreDescribed = (state: ClusterState, configuration: ClusterConfiguration): boolean =>
  placedPrimitives(configuration).every(({ primitive }) => state.agents[primitive.agent] !== undefined);

/** Whether the message is sent only by the DC and changes the input of the next plan. */
const isDecision = (body: MessageBody): boolean =>
  body.type === 'dispatch' ||
  body.type === 'settled' ||
  body.type === 'retry' ||
  (body.type === 'unfencing' && body.step === 'started') ||
  (body.type === 'fencing' && isFencingDecision(body));

/** Whether no work is in flight, and no start waits for something that is about to happen by itself. */
const hasSettled = ({ state, configuration, partitionRole }: ControllerView): boolean =>
  isQuiet(state) &&
  !isBeingRecorded(state, configuration) &&
  !(partitionRole === 'primary' && state.nodes.some((node) => isOnline(node) && awaitsWatchdog(state, node.name)));

/** Whether no work is in flight, and no pending fencing can proceed automatically. */
function isQuiet(state: ClusterState): boolean {
  return (
    operationsOnOnlineNodes(state).length === 0 &&
    state.transition.notifications.every(({ round }) => round === null) &&
    !state.nodes.some(({ name }) => isBeingUnfenced(state, name)) &&
    !state.nodes.some(isCatchingUpUncertain) &&
    pendingFencing(state).every((operation) => operation.phase === 'no-device')
  );
}

/** Whether starts are waiting for writable disks to record the current membership. */
const isBeingRecorded = (state: ClusterState, configuration: ClusterConfiguration): boolean =>
  state.nodes.some((node) => isOnline(node) && !isMembershipDurableFor(state, configuration, node.name)) &&
  state.nodes.some(
    (node) => isOnline(node) && node.diskError === null && !state.primary.recordedOn.includes(node.name),
  );

function armRecheck(plans: readonly Pick<Schedule, 'recheckAtMs'>[], epochMs: number, effects: Effects): void {
  const times = plans.flatMap(({ recheckAtMs }) => recheckAtMs ?? []);
  if (times.length === 0) effects.timers.push({ type: 'cancel', id: RECHECK_TIMER });
  else effects.timers.push({ type: 'arm', id: RECHECK_TIMER, delayMs: Math.max(100, Math.min(...times) - epochMs) });
}

/**
 * Computes and discards a plan, as if all other nodes had just been fenced, to keep the planning code compiled. The
 * first plan of a process takes more than ten times as long as later ones, and a new DC would otherwise make it during
 * a failover. Each member repeats this periodically, because the runtime discards compiled code that stays unused.
 */
export function warmUpPlanner(view: ControllerView): void {
  const state = structuredClone({ ...view.state, journal: [] });
  const others = state.nodes.filter(({ name }) => name !== view.self.name).map(({ name }) => name);
  markConfirmedOff(state, others);
  const controller = new Controller();
  const effects = noEffects();
  const alone: ControllerView = { ...view, state, partitionRole: 'primary', quorate: true };
  controller.noteChange(alone, effects);
  controller.plan(alone, effects);
}
