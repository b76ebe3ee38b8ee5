/**
 * Tracks the commands submitted to this member. A command that is certain to fail is refused immediately. Any other is
 * tracked until its outcome is decided in the agreed order.
 */

import type { ClusterCommand, CommandAcceptance, HealthProblem } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import type { Schedule } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import { planWithFutureScores } from '../health/future-scores.ts';
import { arbitrationObstacle } from '../health/readiness.ts';
import { takeoverGap } from '../health/takeover.ts';
import { acknowledgmentRefusal } from '../replicated/apply/commands/acknowledgments.ts';
import { namedNodes } from '../replicated/apply/commands/changes.ts';
import { peerRestartRefusal } from '../replicated/apply/commands/requests.ts';
import type { ApplyContext, Consequence, ConsequenceOf, Environment } from '../replicated/apply/context.ts';
import { commandLevel, featureLevelRefusal } from '../replicated/apply/feature-level.ts';
import { isMember } from '../replicated/machines/node-machine.ts';
import { guarded } from '../replicated/reporting/guard.ts';
import { commitRefusal, type Partition, wouldHaveQuorum } from '../replicated/rules/authority.ts';
import { isDurable } from '../replicated/rules/durability.ts';
import {
  type ConfiguredState,
  findNode,
  isNodeOnline,
  onlineNames,
  withCommitted,
} from '../replicated/state/cluster-state.ts';
import { isUnfit, unfitReason } from '../replicated/state/fitness.ts';
import { messageOf } from '../reporting/catalog.ts';
import { renderPhrase } from '../reporting/phrases.ts';
import type { Refusal } from '../reporting/refusals.ts';
import { isUncertainGap } from '../reporting/service-events.ts';
import { joinWithCommas } from '../reporting/template.ts';
import { avoidingNodes } from '../scheduling/avoided-nodes.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { type EndedResources, endedResources } from '../scheduling/ended-resources.ts';
import { moveRefusal } from './move-refusal.ts';
import { unfitRefusal } from './unfit-refusals.ts';

export interface SubmissionView extends Partition {
  readonly epochMs: number;
  readonly clusterMs: number;
  readonly quorate: boolean;
  /** An operator has forced the members to continue regardless of votes; see {@link Replica.isRecovered}. */
  readonly isRecovered: boolean;
  /** This member is in sync and online. */
  readonly ready: boolean;
  readonly reason: string;
  readonly schedule: Environment['schedule'];
  /** Computes the problems of this node's verdict. Only acknowledgments may depend on them. */
  readonly problems: () => readonly HealthProblem[];
  /** A refused move gets its root cause. That is too slow for the manager's own thread. */
  readonly findsCauses?: boolean;
}

type ConfiguredView = SubmissionView & ConfiguredState;

type Answer = { readonly acceptance: CommandAcceptance } | { readonly refusal: Refusal };
const DEADLINE_TIMER = 'submissions/deadline/';
/**
 * How long a pending command may stay unanswered after a member is lost. A majority decides it well within this time. One
 * of two nodes can decide nothing until its peer is fenced, which may never happen.
 */
const PARTITION_DEADLINE_MS = 5000;

/**
 * Returns why the sender in `context` refuses a command without sending it, or `null`. Conditions that depend on the agreed
 * order are checked on delivery.
 */
export function refusalBeforeSending(
  view: SubmissionView,
  command: ClusterCommand,
  context: ApplyContext,
): Refusal | null {
  const { configuration, quorate, findsCauses = false } = view;
  const self = context.sender;
  if (!view.ready || !configuration)
    return { code: 'NYX_CLUSTER_NOT_READY', message: t`cannot accept commands yet: ${view.reason}` };
  // An older member cannot decode an unknown command, so this check cannot wait until the command is delivered.
  const tooNew = featureLevelRefusal(view.state, commandLevel(command));
  if (tooNew) return tooNew;
  // Quorum is local knowledge, so it is checked here. The partition's role is checked when the command is delivered.
  if (!view.quorate && command.type !== 'leave' && command.type !== 'recover') return commitRefusal(view);
  const configured = { ...view, configuration };
  const unfit = unfitRefusal(configured, command, self);
  if (unfit) return unfit;
  if (command.type === 'standby' && !command.stopServices) {
    const names = namedNodes(configuration, command.nodes);
    if ('code' in names) return names;
    return serviceStop(configured, names, (outcome) => t`${outcome} with ${listed(names)} in standby`);
  }
  if (command.type === 'leave' && !command.stopServices)
    return peerRestartRefusal(view.state, self, view.clusterMs) ?? leaveRefusal(configured, self);
  if (command.type === 'acknowledge')
    return acknowledgmentRefusal(guarded(view.state, 'listing the problems', view.problems) ?? [], command.id);
  if (command.type === 'move')
    return moveRefusal({ ...context, configuration, quorate, findsCauses }, command.resource, command.node);
  if (command.type === 'test-failover') return failoverTestRefusal(configured, command.node);
  if (command.type === 'measure-fencing') return measurementRefusal(configured, self, command.node);
  return null;
}

/** Unlike a node in standby, a node that leaves also removes its vote. */
function leaveRefusal(view: ConfiguredView, self: string): Refusal | null {
  const refusal = serviceStop(view, [self], (outcome) => t`${outcome} without ${self}`);
  const staying = view.state.nodes
    .filter((node) => node.condition === 'online' && node.name !== self)
    .map(({ name }) => name);
  if (refusal || wouldHaveQuorum(view.configuration, { voters: staying })) return refusal;
  return serviceStop({ ...view, quorate: false }, [self], (outcome) => t`${outcome} without the vote of ${self}`);
}

/** Computes the failover gap again: the gaps in the state lag, and omit nodes that are needed only for their vote. */
function failoverTestRefusal(view: ConfiguredView, node: string): Refusal | null {
  if (!isNodeOnline(view.state, node)) return null;
  const model = clusterModel(view);
  const gap = takeoverGap(view, model, view.schedule(model), node);
  // A test is the way to find out whether an uncertain failover works.
  if (!gap || isUncertainGap(gap)) return null;
  return {
    code: 'NYX_CLUSTER_FAILOVER_TEST_REFUSED',
    message: t`the services would not be able to fail over from ${node}: ${renderPhrase(gap.why)}`,
  };
}

/** Refuses to power-cycle a node unless the other nodes can continue without it. */
function measurementRefusal({ state, configuration }: ConfiguredView, self: string, node: string): Refusal | null {
  const code = 'NYX_CLUSTER_MEASUREMENT_REFUSED';
  if (!wouldHaveQuorum(configuration, { voters: onlineNames(state).filter((name) => name !== node) }))
    return { code, message: t`the cluster would lose quorum without ${node}` };
  const obstacle = arbitrationObstacle(state, self);
  return obstacle && { code, message: t`${self} could not continue without ${node}: ${renderPhrase(obstacle.why)}` };
}

/** Refuses to evacuate the nodes if a service would have no node left. `how` names the cause in the message. */
function serviceStop(
  view: ConfiguredView,
  names: readonly string[],
  under: (outcome: string) => string,
): Refusal | null {
  const { state, configuration, quorate } = view;
  const attributes = { ...state.committed.attributes };
  for (const name of names) attributes[name] = { standby: true };
  // An unfit node is a last resort in a failover, but a service that works is not given up for it.
  const unfit = state.nodes.filter(isUnfit).map(({ name }) => name);
  const model = avoidingNodes(view, clusterModel({ ...view, state: withCommitted(state, { attributes }) }), unfit);
  const plan = view.schedule(model);
  const stopsIn = (then: Schedule): readonly string[] =>
    describeStops(endedResources(plan, then, new Set(onlineNames(state)), configuration));
  const ended = stopsIn(quorate ? plan : withoutStarts(plan));
  if (ended.length === 0) return null;
  const code = 'NYX_CLUSTER_SERVICE_STOPS';
  const hopeful = quorate ? planWithFutureScores(configuration, model, plan, view.schedule) : null;
  const certain = hopeful ? stopsIn(hopeful.plan) : ended;
  const avoided = state.nodes.find((node) => isUnfit(node) && !names.includes(node.name));
  const reason = avoided && unfitReason(avoided);
  if (reason && certain.length > 0) {
    const remedy = t`Repair ${avoided.name}, and repeat the command.`;
    return { code, message: t`${under(joinWithCommas(certain))}: ${renderPhrase(reason)}`, remedy };
  }
  if (!hopeful || certain.length > 0) return { code, message: under(joinWithCommas(certain)) };
  const doubt = under(t`the services might stop`);
  return { code, message: t`${doubt}: ${renderPhrase(hopeful.why)}` };
}

/**
 * Without quorum, a plan still assigns a node to the resources that it stops or demotes, but cannot start them there.
 */
function withoutStarts(plan: Schedule): Schedule {
  const has = (wanted: 'stop' | 'demote', id: string): boolean =>
    plan.graph.actions.some(({ kind, resource }) => kind === wanted && resource === id);
  const resources = plan.assignment.resources.map((each): typeof each => {
    if (has('stop', each.resource)) return { ...each, nextNode: null, nextRole: 'Stopped' };
    return has('demote', each.resource) ? { ...each, nextRole: 'Unpromoted' } : each;
  });
  return { ...plan, assignment: { ...plan.assignment, resources } };
}

const describeStops = ({ stopped, demoted }: EndedResources): readonly string[] => [
  ...(stopped.length === 0 ? [] : [t`${listed(stopped)} would have no node to run on`]),
  ...(demoted.length === 0 ? [] : [t`${listed(demoted)} would have no node to be promoted on`]),
];

/** A request whose effect or cancellation is not yet on every disk. */
interface Unwritten {
  /** The answer if enough disks have it. Otherwise the answer is `answerWithoutDisks`. */
  readonly answer: Answer;
  readonly answerWithoutDisks: Refusal;
  /** A revision of the state that includes the effect. */
  readonly revision: number;
  /**
   * The primary partition has changed since. A disk counts only if it also has the new partition record; otherwise a
   * replica without the effect could still win.
   */
  readonly needsRecord: boolean;
  awaited: readonly string[];
  readonly durableOn: Set<string>;
}

export class Submissions {
  readonly #open = new Set<string>();
  readonly #unwritten = new Map<string, Unwritten>();
  /** The commands whose deadline timer is running. */
  readonly #deadlines = new Set<string>();

  begin(commandId: string): void {
    this.#open.add(commandId);
  }

  /** Answers a command that was not sent. */
  refuse(commandId: string, refusal: Refusal, effects: Effects): void {
    if (this.#open.delete(commandId)) effects.replies.push({ commandId, refusal });
  }

  /** Handles the consequences of commands in the agreed order, including commands submitted to other members. */
  take(consequence: Consequence, view: SubmissionView, effects: Effects): void {
    switch (consequence.type) {
      case 'refused':
        return this.#answer(consequence, { refusal: consequence.refusal }, view, effects);
      case 'written': {
        const { commandId, node, isDurable } = consequence;
        const request = this.#unwritten.get(commandId);
        if (request && !request.needsRecord) this.#noteWritten(request, node, isDurable);
        return;
      }
      case 'component-changed':
        for (const [commandId, request] of this.#unwritten) this.#awaitDisks(commandId, request, view, true);
        return;
      case 'state-written':
        for (const request of this.#unwritten.values()) {
          if (request.revision <= consequence.revision)
            this.#noteWritten(request, consequence.node, consequence.isDurable);
        }
        return;
      case 'accepted': {
        const accepted = consequence.acceptance;
        const acceptance = { ...accepted, summary: messageOf(accepted.summary) };
        return this.#answer(consequence, { acceptance }, view, effects);
      }
      default:
        return;
    }
  }

  #answer(decision: ConsequenceOf<'accepted' | 'refused'>, answer: Answer, view: SubmissionView, effects: Effects) {
    const { commandId } = decision;
    if (!this.#open.delete(commandId)) return;
    const answerWithoutDisks =
      'refusal' in answer ? cancellationNotDurable(answer.refusal) : effectNotDurable(answer.acceptance);
    if (decision.answer === 'now') effects.replies.push({ commandId, ...answer });
    else this.#awaitDisks(commandId, { answer, answerWithoutDisks }, view);
  }

  #awaitDisks(
    commandId: string,
    answers: Pick<Unwritten, 'answer' | 'answerWithoutDisks'>,
    { state }: SubmissionView,
    needsRecord = false,
  ): void {
    // Members that are catching up are included: they write the command's effect to disk before they are online.
    const awaited = state.nodes.filter(isMember).map((node) => node.name);
    this.#unwritten.set(commandId, {
      ...answers,
      revision: state.revision,
      needsRecord,
      awaited,
      durableOn: new Set(),
    });
  }

  #noteWritten(request: Unwritten, node: string, isDurable: boolean): void {
    request.awaited = request.awaited.filter((name) => name !== node);
    if (isDurable) request.durableOn.add(node);
  }

  /**
   * Answers the requests for which no present member's write is pending. Call this only in the primary partition: in
   * any other, a replica without the effect could still win.
   */
  review(view: SubmissionView, effects: Effects): void {
    for (const [commandId, request] of this.#unwritten) {
      request.awaited = request.awaited.filter((name) => isMember(findNode(view.state, name)));
      if (request.awaited.length > 0) continue;
      this.#unwritten.delete(commandId);
      const isKept = isDurable(view.configuration, view.isRecovered, { disks: [...request.durableOn] });
      effects.replies.push({ commandId, ...(isKept ? request.answer : { refusal: request.answerWithoutDisks }) });
    }
  }

  /**
   * Answers pending commands with "outcome unknown", because this member's state was replaced or it left the primary
   * partition. `cause` is the command that led to this, which is answered later.
   */
  abandon(cause: string | null, effects: Effects): void {
    for (const commandId of [...this.#open]) {
      if (commandId === cause) continue;
      effects.replies.push({ commandId, refusal: outcomeUnknown() });
      this.#open.delete(commandId);
    }
    for (const commandId of this.#unwritten.keys())
      if (commandId !== cause) effects.replies.push({ commandId, refusal: outcomeUnknown() });
    this.#unwritten.clear();
  }

  /** Starts the deadline of every pending command. Further losses do not extend a deadline. */
  noteMemberLost(effects: Effects): void {
    for (const commandId of [...this.#open, ...this.#unwritten.keys()]) {
      if (this.#deadlines.has(commandId)) continue;
      this.#deadlines.add(commandId);
      effects.timers.push({ type: 'arm', id: DEADLINE_TIMER + commandId, delayMs: PARTITION_DEADLINE_MS });
    }
  }

  /** Answers a command whose deadline has passed. The command may still take effect. */
  takeTimer(id: string, effects: Effects): void {
    if (!id.startsWith(DEADLINE_TIMER)) return;
    const commandId = id.slice(DEADLINE_TIMER.length);
    if (this.#unwritten.has(commandId) || this.#open.has(commandId))
      effects.replies.push({ commandId, refusal: outcomeUnknown() });
    for (const pending of [this.#deadlines, this.#open, this.#unwritten]) pending.delete(commandId);
  }
}

const outcomeUnknown = (): Refusal => ({
  code: 'NYX_CLUSTER_OUTCOME_UNKNOWN',
  message: t`the cluster membership changed while the command was in progress, so its outcome is unknown`,
});

const effectNotDurable = ({ summary }: CommandAcceptance): Refusal => ({
  code: 'NYX_CLUSTER_NOT_DURABLE',
  message: t`the command took effect (${summary}), but too few nodes could write it to disk; it is lost if the nodes lose power now`,
});

const cancellationNotDurable = ({ message }: Refusal): Refusal => ({
  code: 'NYX_CLUSTER_OUTCOME_UNKNOWN',
  message: t`${message}. The change was canceled, but too few nodes could write the cancellation to disk; the change may still take effect if the nodes lose power now`,
});
