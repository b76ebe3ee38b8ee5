/**
 * What this member does while it is the DC: plans, dispatches, fences, watches operations, says when all is settled.
 *
 * It changes nothing by itself: each decision is a message, and takes effect when it is delivered in the agreed order, at this
 * member as at any other. So a DC that dies leaves nothing half-done but what is in the state for the next one to see.
 */

import type { PeerSilence } from '@nyx/membership/client';
import type { ClusterModel, GraphAction, Schedule } from '@nyx/scheduler';
import type { SnapshotFrom } from 'xstate';
import { type ClusterConfiguration, placedPrimitives } from '../../configuration/index.ts';
import { may } from '../authority/authority.ts';
import { isMembershipDurableFor } from '../authority/durability.ts';
import type { Effects, InputBody } from '../effects.ts';
import { accessRecord, awaitsAccess } from '../fencing/access.ts';
import { FencingDuty, type FencingView, type RestartPromise } from '../fencing/fencing-duty.ts';
import { isFencingDecision } from '../fencing/fencing-messages.ts';
import { type PowerAnswer, PowerDuty } from '../fencing/power-duty.ts';
import { SilenceDuty, type SilenceView } from '../fencing/silence-duty.ts';
import { UnfencingDuty } from '../fencing/unfencing-duty.ts';
import { mayRunWhileFrozen } from '../freeze.ts';
import { operationsInFlight } from '../instances/queries.ts';
import { advance, begin } from '../machine.ts';
import type { MessageBody } from '../messages.ts';
import { LastWord } from '../news/last-word.ts';
import { NewsDuty } from '../news/news-duty.ts';
import type { Environment } from '../replica/context.ts';
import type { AttributeTable } from '../state/agent-attributes.ts';
import { type ClusterState, counts, findNode, plannedRevision } from '../state/cluster-state.ts';
import { pendingFencing } from '../state/fencing-operation.ts';
import type { Standing } from '../sync/primary-component.ts';
import { AbsenceWatch } from './absence-watch.ts';
import { attributeNews } from './attribute-news.ts';
import { blockedResources } from './awaited.ts';
import { clearingModel, clearingNodes } from './clearing.ts';
import { clusterModel, wholeModel } from './cluster-model.ts';
import { dispatchOf } from './dispatch.ts';
import { hasStoppedAll, runGates } from './gates.ts';
import { HeadStart } from './head-start.ts';
import { TargetStops } from './migration-stops.ts';
import { readyActions } from './next-steps.ts';
import { stepNotices, toldInstances } from './notices.ts';
import { OperationWatch } from './operation-watch.ts';
import { isCatchingUpUncertain, isProbed, maySafelyBegin } from './safety.ts';

import { type TransitionEvent, transitionMachine } from './transition-machine.ts';

export interface ControllerView extends FencingView {
  /** What the present members may do. */
  readonly standing: Standing;
  readonly epochMs: number;
  readonly quorate: boolean;
  /** The replica of a member has a fault: see `../freeze.ts`. */
  readonly isFrozen: boolean;
  /** Unique in the cluster and for this manager's life: what operation ids begin with. */
  readonly idPrefix: string;
  readonly schedule: Environment['schedule'];
}

const RECHECK_TIMER = 'controller/recheck';

export class Controller {
  #transition: SnapshotFrom<typeof transitionMachine> = begin(transitionMachine, undefined).snapshot;
  /** One for a manager, so that no two of its questions have the same number. */
  readonly power = new PowerDuty();
  readonly #fencing = new FencingDuty(this.power);
  readonly #silence = new SilenceDuty(this.power);
  readonly #unfencing = new UnfencingDuty();
  readonly #watch = new OperationWatch();
  readonly #absences = new AbsenceWatch();
  readonly #news = new NewsDuty();
  readonly #lastWord = new LastWord();
  readonly #headStart = new HeadStart();
  readonly #targetStops = new TargetStops();
  #inTransit = 0;
  #operationCount = 0;
  #shutdownsSent: readonly string[] = [];
  /** The attributes as they were when there was nothing to do, or when a plan was last told. */
  #knownAttributes: AttributeTable | null = null;

  /** Something was applied that a plan depends on. */
  noteChange(view: ControllerView | null, effects: Effects): void {
    this.#take({ type: 'CHANGED' }, effects);
    const before = effects.send.length;
    if (view && may(view, 'fence')) this.#fencing.follow(view, effects);
    this.#noteSent(before, effects);
  }

  /** Follows the state, whoever is in charge. */
  noteState(state: ClusterState, configuration: ClusterConfiguration | null, nowMs: number, effects: Effects): void {
    this.#absences.reconcile(state, configuration, nowMs, effects);
  }

  /** Notes decisions that were sent outside of a turn to plan: the next plan waits until they are delivered. */
  #noteSent(before: number, effects: Effects): void {
    const sent = effects.send.slice(before).filter(isDecision).length;
    if (sent === 0) return;
    this.#inTransit += sent;
    this.#take({ type: 'CHANGED' }, effects);
    this.#take({ type: 'DISPATCHED' }, effects);
  }

  /** A message of this DC's own has been delivered. */
  noteDelivery(body: MessageBody, effects: Effects): void {
    // No plan waits for what people are told. What has changed meanwhile is looked at with the next one.
    if (body.type === 'news' && this.#news.noteDelivery()) this.#take({ type: 'CHANGED' }, effects);
    if (!isDecision(body) || this.#inTransit === 0) return;
    this.#inTransit -= 1;
    if (this.#inTransit === 0) this.#take({ type: 'DELIVERED' }, effects);
  }

  /** The group has changed: what was in transit may be void, and another may be in charge. */
  noteEpoch(effects: Effects): void {
    this.#inTransit = 0;
    this.#shutdownsSent = [];
    this.#fencing.reset(effects);
    this.#unfencing.reset(effects);
    this.#watch.reset(effects);
    this.#news.reset(effects);
    this.#headStart.end(effects);
    this.#take({ type: 'EPOCH' }, effects);
  }

  /** Clients of a service get answers again. Noted by every member, for the same reason. */
  noteClients(silence: { readonly service: string; readonly silentMs: number }, epochMs: number): void {
    this.#news.noteClients(silence, epochMs);
  }

  /** A node promises to be back soon after it falls silent. Noted by every member: any may be in charge by then. */
  noteRestart(promise: RestartPromise, nowMs: number): void {
    this.#fencing.noteRestart(promise, nowMs);
  }

  #take(event: TransitionEvent, effects: Effects): void {
    const step = advance(transitionMachine, this.#transition, event);
    this.#transition = step.snapshot;
    if (step.requests.includes('plan')) effects.planWanted = true;
  }

  /** Takes the turn to plan. Without a view this member is not in charge, or there is nothing yet to plan from. */
  plan(view: ControllerView | null, effects: Effects): void {
    if (this.#transition.value !== 'due') return;
    if (!view) return this.#take({ type: 'NOTHING_READY' }, effects);
    const before = effects.send.length;
    const isPutOff = this.#headStart.putsOffPlan(view.state, effects);
    if (view.isFrozen) this.#decideWhileFrozen(view, effects);
    else if (!isPutOff && agentsAreDescribed(view.state, view.configuration)) this.#decide(view, effects);
    this.#watch.reconcile(view.state, effects);
    this.#account(before, effects);
  }

  #account(before: number, effects: Effects): void {
    this.#inTransit = effects.send.slice(before).filter(isDecision).length;
    this.#take({ type: this.#inTransit > 0 ? 'DISPATCHED' : 'NOTHING_READY' }, effects);
  }

  #decide(view: ControllerView, effects: Effects): void {
    const { state, configuration, epochMs, quorate } = view;
    const model = clusterModel({ state, configuration, epochMs, quorate });
    const plan = view.schedule(model);
    if (may(view, 'fence')) this.#fencing.reconcile(view, plan, effects);
    if (may(view, 'unfence')) this.#unfencing.reconcile(view, effects);
    for (const node of clearingNodes(state)) this.#clear(view, node, effects);
    const { passed, unconfirmed: unsure } = runGates({ ...view, model, plan });
    const due = passed.filter(
      ({ kind, node }) => kind !== 'shutdown' || this.#isShutdownDue(view, model, node, effects),
    );
    const ready = this.#targetStops.paced(state, due, effects);
    // What is found may lead to another plan.
    const isLooking = plan.graph.actions.some(({ kind }) => kind === 'probe');
    const told = new Set([...toldInstances(state, configuration).values()].flatMap((names) => [...names]));
    const dispatch = dispatchOf({
      epoch: view.epoch,
      state,
      configuration,
      plan,
      step: stepNotices({ state, configuration, plan, ready }),
      isFollowed: (action) =>
        !isLooking &&
        unsure.length === 0 &&
        !awaitsAccess(state, configuration, action) &&
        !(action.recordedAs !== null && told.has(action.recordedAs)),
      // An operation under way may tell.
      unsure: unsure.filter(
        ({ resource, node }) =>
          !operationsInFlight(state).some(
            (each) => each.resource === resource && [each.node, each.migration?.target].includes(node),
          ),
      ),
      news: attributeNews(this.#knownAttributes, state.agentAttributes, model),
      nextOperationId: () => this.#nextOperationId(view),
    });
    if (dispatch ? dispatch.announce !== null : isQuiet(state)) this.#knownAttributes = state.agentAttributes;
    if (dispatch) {
      this.#shutdownsSent = [...this.#shutdownsSent, ...dispatch.shutdowns];
      effects.send.push(dispatch);
      this.#headStart.consider(plan, dispatch, effects);
    } else if (
      isQuiet(state) &&
      !isBeingRecorded(state, configuration) &&
      !state.settled &&
      effects.send.length === 0
    ) {
      const blocked = blockedResources(state, configuration, model, plan);
      effects.send.push({
        type: 'settled',
        epoch: view.epoch,
        revision: plannedRevision(state),
        blocked: [...blocked],
      });
    }
    this.#news.look(view, model, plan, effects);
    armRecheck(plan, epochMs, effects);
  }

  /** Dispatches only the part of the plan that a frozen cluster may carry out. */
  #decideWhileFrozen(view: ControllerView, effects: Effects): void {
    const plan = view.schedule(clusterModel(view));
    if (may(view, 'fence')) this.#fencing.reconcile(view, plan, effects);
    const mayShutDown = (node: string | null): boolean =>
      node !== null && !this.#shutdownsSent.includes(node) && hasStoppedAll(view, node, []);
    const ready = readyActions(plan).filter(
      ({ kind, node }) => mayRunWhileFrozen(view, kind, node) && (kind !== 'shutdown' || mayShutDown(node)),
    );
    this.#dispatchOnly(view, plan, ready, effects);
  }

  /** A shutdown is dispatched once. The DC's own waits until its alerts are sent. */
  #isShutdownDue(view: ControllerView, model: ClusterModel, node: string | null, effects: Effects): boolean {
    if (node === view.state.dc && this.#lastWord.holdsLeave(view, model, effects)) return false;
    return node !== null && !this.#shutdownsSent.includes(node);
  }

  #nextOperationId({ idPrefix }: ControllerView): string {
    this.#operationCount += 1;
    return `${idPrefix}-${this.#operationCount}`;
  }

  /** Has a node that was cut off while it ran stop everything. */
  #clear(view: ControllerView, node: string, effects: Effects): void {
    const { state, configuration, epochMs, quorate } = view;
    const plan = view.schedule(clearingModel(wholeModel({ state, configuration, epochMs, quorate }), node));
    const ready = readyActions(plan).filter(
      (action) => action.node === node && mayBeginWhileFenced(view, node, action),
    );
    this.#dispatchOnly(view, plan, ready, effects);
  }

  /** Dispatches `ready` without notifications or follow-ups. */
  #dispatchOnly(view: ControllerView, plan: Schedule, ready: readonly GraphAction[], effects: Effects): void {
    const { state, configuration, epoch } = view;
    const step = { ready, notices: state.notices, tellings: [] };
    const nextOperationId = (): string => this.#nextOperationId(view);
    const isFollowed = null;
    const dispatch = dispatchOf({
      ...{ epoch, state, configuration, plan, step, isFollowed, unsure: [], news: null, nextOperationId },
    });
    if (!dispatch) return;
    this.#shutdownsSent = [...this.#shutdownsSent, ...dispatch.shutdowns];
    effects.send.push(dispatch);
  }

  /** Takes a timer that fired; false where it is none of the controller's. */
  takeTimer(view: ControllerView | null, id: string, effects: Effects): boolean {
    const waiting = [this.#unfencing, this.#news, this.#headStart, this.#targetStops];
    if (id === RECHECK_TIMER || waiting.some((each) => each.takeTimer(id))) {
      this.noteChange(view, effects);
      return true;
    }
    const before = effects.send.length;
    const taken =
      this.#fencing.takeTimer(view && may(view, 'fence') ? view : null, id, effects) ||
      this.#watch.takeTimer(view?.isFrozen === false, id, effects) ||
      this.#absences.takeTimer(id, view && may(view, 'fence') ? view : null, effects);
    if (!taken) return false;
    this.#noteSent(before, effects);
    return true;
  }

  /** A member has missed a heartbeat, or answers again. `member` is `null` where this one may decide nothing, `view` where it is not in charge. */
  noteSilence(
    member: SilenceView | null,
    view: ControllerView | null,
    name: string,
    silence: PeerSilence,
    effects: Effects,
  ): void {
    this.#silence.take(member, name, silence, effects);
    const before = effects.send.length;
    if (!silence.isSilent && view && may(view, 'fence')) this.#fencing.noteHeard(view, name, effects);
    this.#noteSent(before, effects);
  }

  noteKernel(member: SilenceView | null, answer: Extract<InputBody, { type: 'kernel-known' }>, effects: Effects): void {
    this.#silence.takeKernel(member, answer, effects);
  }

  /** The fence devices of a silent node have told whether it has power. */
  notePower(member: SilenceView | null, view: ControllerView | null, answer: PowerAnswer, effects: Effects): void {
    // The query has ended even if its answer cannot be used. Otherwise the target would never be queried again.
    if (!member) return this.power.forget(answer.target);
    if (!this.power.take(answer, member.nowMs)) return;
    this.#silence.notePower(member, answer.target, effects);
    if (!view || !may(view, 'fence')) return;
    const before = effects.send.length;
    this.#fencing.notePower(view, answer.target, effects);
    this.#noteSent(before, effects);
  }

  /** When this DC first wanted the target isolated, on its monotonic clock. */
  fencingSinceMs(target: string): number | null {
    return this.#fencing.sinceMs(target);
  }
}

/** A fabric-fenced node is treated like one without quorum, and shuts down only after all its probes. */
const mayBeginWhileFenced = ({ state, configuration }: ControllerView, node: string, action: GraphAction): boolean =>
  action.kind === 'shutdown'
    ? isProbed(state, configuration, node)
    : maySafelyBegin({ state, configuration, standing: 'apart' }, action);

/** Whether a message changes what the next plan starts from, and is sent by the DC alone. */
const isDecision = (body: MessageBody): boolean =>
  body.type === 'dispatch' ||
  body.type === 'settled' ||
  (body.type === 'unfencing' && body.step === 'started') ||
  (body.type === 'fencing' && isFencingDecision(body));

/** What agents advertise gives timeouts and monitors: no plan is made without it, or it would change at once. */
const agentsAreDescribed = (state: ClusterState, configuration: ClusterConfiguration): boolean =>
  placedPrimitives(configuration).every(({ primitive }) => state.agents[primitive.agent] !== undefined);

/** Whether disks that work have yet to say who takes part: starts wait for that. */
const isBeingRecorded = (state: ClusterState, configuration: ClusterConfiguration): boolean =>
  state.nodes.some((node) => counts(node) && !isMembershipDurableFor(state, configuration, node.name)) &&
  state.nodes.some((node) => counts(node) && node.diskTrouble === null && !state.recordedOn.includes(node.name));

/** Nothing is under way, and no fencing will lead to more by itself soon. */
function isQuiet(state: ClusterState): boolean {
  const busy = operationsInFlight(state).some((operation) => {
    const node = findNode(state, operation.node);
    return node !== undefined && counts(node);
  });
  return (
    !busy &&
    state.notices.every(({ round }) => round === null) &&
    !state.unfencing.some(({ phase, node }) => phase === 'running' && accessRecord(state, node)) &&
    !state.nodes.some(isCatchingUpUncertain) &&
    pendingFencing(state).every((operation) => operation.phase === 'no-device')
  );
}

function armRecheck(plan: Schedule, epochMs: number, effects: Effects): void {
  if (plan.recheckAtMs === null) effects.timers.push({ type: 'cancel', id: RECHECK_TIMER });
  else effects.timers.push({ type: 'arm', id: RECHECK_TIMER, delayMs: Math.max(100, plan.recheckAtMs - epochMs) });
}
