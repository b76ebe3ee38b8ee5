/**
 * Applies one message to the replicated state. Read this file from top to bottom to learn how the state changes.
 *
 * The ring delivers every message to all members in one agreed order, and each member applies it by itself:
 *
 * 1. **Admit.** A message from the wrong sender, or from an earlier epoch, only counts as a revision.
 * 2. **Handle.** One handler changes the state, writes events, and lists the work that follows as *consequences*, such
 *    as running an agent or writing to disk. Each member then does its own share of that work (`manager-core.ts`).
 * 3. **Follow up.** The facts that many messages can affect are derived again, such as which node is the DC.
 *
 * Nothing here decides where a resource runs or whether a node is fenced. The DC does that in `dc/cycle.ts`, and its
 * decisions arrive here as messages.
 *
 * The same state and the same message must give the same safety data on every member, also while two releases share a
 * cluster. So an edit under `replicated/` that changes that data, or the form of a message, needs a feature
 * level (`docs/internals/crm/feature-levels.md`). `pnpm compare build` notices such an edit if a simulation reaches it.
 * Events, incidents and alerts may differ: handlers write them through `reporting/record.ts`, and never read them.
 */

import type { ClusterCommand } from '@nyx/contract';
import type { Refusal } from '../reporting/refusals.ts';
import { decideAcknowledgment, endAcknowledgments } from './apply/commands/acknowledgments.ts';
import {
  applyBootstrap,
  applyChange,
  applyDatabasePromotion,
  applyDurable,
  applyLocalData,
  applyNotDurable,
  applySecretUnreadable,
  type Draft,
  decideProposals,
  draftAccess,
  draftConfiguration,
  draftDatabase,
  draftOverrides,
  draftStandby,
  followRemoval,
  noteStateWritten,
} from './apply/commands/changes.ts';
import {
  decideFailoverTest,
  decideFence,
  decideMeasurement,
  decidePowerOn,
  recordFailoverTest,
} from './apply/commands/fence-requests.ts';
import {
  applyRequest,
  decideAnnouncement,
  decideCleanup,
  decideLeave,
  decideMove,
  decideRecover,
  resumeLeave,
} from './apply/commands/requests.ts';
import { decideRestart, followRestarts } from './apply/commands/restarts.ts';
import { acceptUnchanged, changesNothing } from './apply/commands/unchanged.ts';
import {
  type ApplyContext,
  type CommandContext,
  type CommandMessage,
  type CommandOf,
  type RequestOutcome,
  refuseCommand,
} from './apply/context.ts';
import { applyDescribed } from './apply/instances/agent-metadata.ts';
import { applyAttributes, applyDampened } from './apply/instances/attributes.ts';
import { applyDispatch, applyEndingPrimaries, applySettled } from './apply/instances/dispatches.ts';
import { applyFallback, INTERVENTIONS } from './apply/instances/fallbacks.ts';
import { applyLaunchCheck } from './apply/instances/launch-failures.ts';
import { noteSent, probeAfterSenders, sendersIn } from './apply/instances/migrations.ts';
import { applyReport, applyResult } from './apply/instances/results.ts';
import { applyRetry } from './apply/instances/retries.ts';
import { applyWitness } from './apply/nodes/arbitration.ts';
import { applyProbed } from './apply/nodes/client-probes.ts';
import { followDatabases } from './apply/nodes/database-reports.ts';
import { applyDeviceChecked, applyDeviceTested, applyPowerChecked } from './apply/nodes/device-checks.ts';
import { applyFencing } from './apply/nodes/fencing.ts';
import { applyCaughtUp } from './apply/nodes/manager-restart.ts';
import { applyDiverged, applyFault, applyObserved } from './apply/nodes/observations.ts';
import { applyOrderTimes, applyOrderTimesSeen } from './apply/nodes/order-times.ts';
import { applyOverdue, determineDc } from './apply/nodes/presence.ts';
import { applyUnfencing } from './apply/nodes/unfencing.ts';
import { noteRecorded } from './enter-partition.ts';
import { isFencingDecision } from './messages/fencing-messages.ts';
import type { MessageOf, OrderedBody } from './messages/messages.ts';
import {
  recordDeliveries,
  recordDifference,
  recordDueAlerts,
  recordIncidents,
  recordProbeDetails,
  recordProblems,
} from './reporting/record.ts';
import { forgoFallbacks } from './rules/fallbacks.ts';
import { observerRefusal } from './rules/observing.ts';
import { findNode } from './state/cluster-state.ts';
import { operationsInFlight } from './state/instance-queries.ts';
import { followLoneWrites } from './state/lone-writes.ts';
import { followStandings } from './state/volume-standing.ts';

/**
 * Applies the next message of the agreed order to `context.state`, and appends the work that it causes to
 * `context.consequences`. An exception leaves the state half changed; the caller must then stop trusting it.
 */
export function applyMessage(context: ApplyContext, body: OrderedBody): void {
  const senders = sendersIn(context.state);
  handle(context, body);
  // Any message that changes a node's condition can change the DC.
  determineDc(context.state, context.writer);
  // A node that a live migration may have reached is probed once the source can no longer be sending.
  probeAfterSenders(context, senders);
  followRemoval(context);
  if (context.configuration) {
    const cluster = { state: context.state, configuration: context.configuration };
    followStandings(cluster);
    followLoneWrites(cluster);
    followDatabases(cluster);
  }
  followRestarts(context);
  recordDueAlerts(context);
}

const IGNORED_BY_PLANS: readonly OrderedBody['type'][] = [
  'incidents',
  'alerts-delivered',
  'probed',
  'probe-details',
  'reporting-differs',
  'problems',
];

function handle(context: ApplyContext, body: OrderedBody): void {
  // These messages are about the replicas, not about the cluster.
  if (body.type === 'digest' || body.type === 'resync') return;
  if (IGNORED_BY_PLANS.includes(body.type)) context.state.minorRevisions.alerts += 1;
  if (!isAdmitted(context, body)) {
    // The message still counts as a revision, so that the DC plans again instead of waiting for its effect.
    context.state.revision += 1;
    return;
  }
  // A `settled` message names the revision on which the DC decided it, so apply it before the revision increases.
  if (body.type === 'settled') applySettled(context, body);
  // Agents write the same values again and again. Only a new value counts as a revision.
  if (body.type === 'attributes') return applyAttributes(context, body);
  context.state.revision += 1;
  if (body.type !== 'settled') HANDLERS[body.type](context, body as never);
}

// 1. Admit

/** Whether the message takes effect, given its sender and the current epoch. */
export function isAdmitted(context: ApplyContext, body: OrderedBody): boolean {
  return (ADMISSION[body.type] as Rule<typeof body>)(context, body);
}

type Rule<Body> = (context: ApplyContext, body: Body) => boolean;

const always = (): boolean => true;

const inThisEpoch: Rule<{ readonly epoch: string }> = (context, { epoch }) => epoch === context.epoch;

const fromDcInThisEpoch: Rule<{ readonly epoch: string }> = (context, body) =>
  inThisEpoch(context, body) && context.sender === context.state.dc;

/**
 * A decision is valid only in the epoch in which it was made, because it rests on that membership. A fact, such as the
 * result of an agent, is valid whenever it arrives. Handlers do not repeat these checks.
 */
const ADMISSION: { readonly [Type in OrderedBody['type']]: Rule<MessageOf<Type>> } = {
  dispatch: fromDcInThisEpoch,
  settled: fromDcInThisEpoch,
  overdue: fromDcInThisEpoch,
  retry: fromDcInThisEpoch,
  fallback: fromDcInThisEpoch,
  'ending-primaries': fromDcInThisEpoch,
  dampened: fromDcInThisEpoch,
  incidents: fromDcInThisEpoch,
  'caught-up': inThisEpoch,
  recorded: inThisEpoch,
  witness: inThisEpoch,
  // Replicas that differ may also disagree about the DC.
  digest: inThisEpoch,
  'reporting-differs': inThisEpoch,
  fault: inThisEpoch,
  resync: always,
  // Only the target itself can prove that it is running.
  // A node that has left cannot send messages, so the DC reports that its host responds.
  'power-checked': (context, check) =>
    inThisEpoch(context, check) &&
    (check.powerStatus !== 'runs' ||
      context.sender ===
        (findNode(context.state, check.target)?.condition === 'left' ? context.state.dc : check.target)),
  // Unlike the outcome of a fencing attempt, a status reply of "off" expires: the host may have been powered on since.
  fencing: (context, step) =>
    (!isFencingDecision(step) && step.action !== 'status') || fromDcInThisEpoch(context, step),
  unfencing: (context, step) =>
    step.step === 'started' ? fromDcInThisEpoch(context, step) : context.sender === step.node,
  // The DC reports a timeout for an operation that its node never answered.
  result: ({ state, sender }, { operationId }) =>
    sender === state.dc ||
    !operationsInFlight(state).some((each) => each.operationId === operationId && each.node !== sender),
  report: always,
  command: always,
  bootstrap: always,
  durable: always,
  'not-durable': always,
  'secret-unreadable': always,
  'launch-check': always,
  'device-checked': always,
  'device-tested': always,
  'order-times': always,
  'order-times-seen': inThisEpoch,
  observed: always,
  described: always,
  diverged: always,
  attributes: always,
  'alerts-delivered': always,
  probed: always,
  problems: always,
  'probe-details': always,
};

// 2. Handle

type Handler<Body> = (context: ApplyContext, body: Body) => void;
type Handled = Exclude<OrderedBody['type'], 'digest' | 'resync' | 'attributes' | 'settled'>;

const HANDLERS: { readonly [Type in Handled]: Handler<MessageOf<Type>> } = {
  // The DC's decisions begin operations and fencings. The named node finds its work in the consequences.
  dispatch: applyDispatch,
  fencing: applyFencing,
  unfencing: applyUnfencing,
  overdue: applyOverdue,
  retry: applyRetry,
  fallback: applyFallback,
  'ending-primaries': applyEndingPrimaries,
  dampened: applyDampened,
  incidents: (context, update) => {
    if (update.takeoverGaps !== undefined) context.state.takeoverGaps = update.takeoverGaps;
    if (update.successors) context.state.successors = update.successors;
    endAcknowledgments(context, update.endedAcknowledgments);
    recordIncidents(context, update);
  },
  // The node that ran an agent reports its result, which is recorded in the instance's state and history. No
  // recovery is decided here. After a failed stop, the DC's next plan asks for the fencing (`fence` in `dc/cycle.ts`).
  result: (context, body) => {
    if (body.sent) noteSent(context, body.sent);
    applyResult(context, body);
  },
  report: applyReport,
  'launch-check': applyLaunchCheck,
  // A change of the versioned state is committed once every present member reports that it is on disk.
  command: applyCommand,
  bootstrap: applyBootstrap,
  durable: applyDurable,
  'not-durable': applyNotDurable,
  'secret-unreadable': applySecretUnreadable,
  'caught-up': (context, body) => {
    applyCaughtUp(context, body.operations);
    if (body.isLeaving) resumeLeave(context);
    noteStateWritten(context, body.revision, body.diskError);
    if (body.diskError === null && context.partitionRole === 'primary') noteRecorded(context);
    decideProposals(context);
  },
  recorded: (context, body) => {
    noteStateWritten(context, body.revision, body.diskError);
    if (body.diskError === null) noteRecorded(context);
    decideProposals(context);
  },
  // Members report what only they can see.
  witness: applyWitness,
  'device-checked': applyDeviceChecked,
  'device-tested': applyDeviceTested,
  'power-checked': applyPowerChecked,
  'order-times': applyOrderTimes,
  'order-times-seen': applyOrderTimesSeen,
  observed: applyObserved,
  described: applyDescribed,
  diverged: applyDiverged,
  fault: applyFault,
  'alerts-delivered': recordDeliveries,
  'reporting-differs': recordDifference,
  probed: applyProbed,
  problems: recordProblems,
  'probe-details': recordProbeDetails,
};

/** Applies or refuses a command. One whose declared state already holds is accepted without a version or an event. */
export function applyCommand(context: ApplyContext, message: CommandMessage): void {
  // The sender may wait for the event that ends the current transition.
  context.state.transition.isAttempt = false;
  if (INTERVENTIONS.includes(message.command.type)) forgoFallbacks(context.state);
  const refusal = observerRefusal(context.state, context.configuration, message.command);
  if (refusal) refuseCommand(context, message.commandId, refusal);
  else if (changesNothing(context, message.command)) acceptUnchanged(context, message.commandId);
  else COMMANDS[message.command.type](context, message as never);
}

/** A change is proposed as the next version, and takes effect when it is committed. */
const change =
  <Command>(
    draftOf: (context: CommandContext, command: Command) => Draft | Refusal,
  ): Handler<CommandMessage<Command>> =>
  (context, message) =>
    applyChange(context, message, draftOf);

/** A request takes effect on delivery. */
const request =
  <Command>(decide: (context: CommandContext, command: Command) => RequestOutcome): Handler<CommandMessage<Command>> =>
  (context, message) =>
    applyRequest(context, message, decide);

const COMMANDS: { readonly [Type in ClusterCommand['type']]: Handler<CommandMessage<CommandOf<Type>>> } = {
  configure: change(draftConfiguration),
  standby: change(draftStandby),
  unstandby: change(draftStandby),
  maintenance: change(draftOverrides),
  stop: change(draftOverrides),
  start: change(draftOverrides),
  'claim-promotion': change(draftOverrides),
  'release-promotion': change(draftOverrides),
  'use-local-data': applyLocalData,
  'record-database': change(draftDatabase),
  'rebuild-database': change(draftDatabase),
  'promote-database': applyDatabasePromotion,
  'put-user': change(draftAccess),
  'remove-user': change(draftAccess),
  'set-role': change(draftAccess),
  'end-sessions': change(draftAccess),
  'create-token': change(draftAccess),
  'revoke-token': change(draftAccess),
  'create-invitation': change(draftAccess),
  'use-invitation': change(draftAccess),
  'withdraw-invitation': change(draftAccess),
  move: request(decideMove),
  restart: request(decideRestart),
  cleanup: request(decideCleanup),
  acknowledge: request(decideAcknowledgment),
  unacknowledge: request(decideAcknowledgment),
  fence: request(decideFence),
  'test-failover': request(decideFailoverTest),
  'measure-fencing': request(decideMeasurement),
  'power-on': request(decidePowerOn),
  'report-failover-test': request(recordFailoverTest),
  recover: request(decideRecover),
  leave: request(decideLeave),
  'announce-restart': request(decideAnnouncement),
};
