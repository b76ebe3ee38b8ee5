/**
 * Applies one message, in agreed order, to the replicated state.
 *
 * This file only routes each message to its handler. Applying is deterministic: the same state and the same message
 * produce the same new state and the same consequences on every member.
 */

import type { ClusterCommand } from '@nyx/contract';
import {
  applyBootstrap,
  applyChange,
  applyDurable,
  applyNotDurable,
  applySecretUnreadable,
  decideProposals,
  noteStateWritten,
} from './apply/commands/changes.ts';
import { isOverrideCommand } from './apply/commands/overrides.ts';
import { applyRequest } from './apply/commands/requests.ts';
import { acceptUnchanged, changesNothing } from './apply/commands/unchanged.ts';
import { isAccessCommand } from './apply/commands/users.ts';
import type { ApplyContext } from './apply/context.ts';
import { applyAlertsDelivered, applyIncidentUpdate } from './apply/incident-alerts.ts';
import { applyDescribed } from './apply/instances/agent-metadata.ts';
import { applyAttributes, applyDampened } from './apply/instances/attributes.ts';
import { applyDispatch, applySettled } from './apply/instances/dispatches.ts';
import { applyLaunchable } from './apply/instances/launch-failures.ts';
import { noteSent } from './apply/instances/migrations.ts';
import { applyReport, applyResult } from './apply/instances/results.ts';
import { applyWitness } from './apply/nodes/arbitration.ts';
import { applyDeviceChecked, applyDeviceTested, applyPowerChecked } from './apply/nodes/device-checks.ts';
import { applyFencing } from './apply/nodes/fencing.ts';
import { applyCaughtUp } from './apply/nodes/manager-restart.ts';
import { applyDiverged, applyFault, applyObserved } from './apply/nodes/observations.ts';
import { applyOverdue } from './apply/nodes/presence.ts';
import { applyUnfencing } from './apply/nodes/unfencing.ts';
import { noteRecorded } from './enter-partition.ts';
import { isFencingDecision } from './messages/fencing-messages.ts';
import type { MessageBody, MessageOf, MessageType } from './messages/messages.ts';
import { operationsInFlight } from './state/instance-queries.ts';

/** Applies `body`. The messages that synchronize the members are handled in `sync/` and change nothing here. */
export function applyMessage(context: ApplyContext, body: MessageBody): void {
  if (body.type === 'summary' || body.type === 'snapshot' || body.type === 'continue') return;
  if (body.type === 'digest' || body.type === 'resync' || body.type === 'unsent') return;
  if (body.type === 'incidents') context.state.minorRevisions.alerts += 1;
  if (!isAdmitted(context, body)) {
    // The message still counts as a revision, so that the DC plans again instead of waiting for its effect.
    context.state.revision += 1;
    return;
  }
  // A `settled` message names the revision on which the DC decided it, so apply it before the revision increases.
  if (body.type === 'settled') applySettled(context, body);
  if (body.type === 'attributes') return applyAttributes(context, body);
  context.state.revision += 1;
  if (body.type !== 'settled') HANDLERS[body.type](context, body as never);
}

type Rule<Body> = (context: ApplyContext, body: Body) => boolean;

const always = (): boolean => true;

const inThisEpoch: Rule<{ readonly epoch: string }> = (context, { epoch }) => epoch === context.epoch;

const fromDcInThisEpoch: Rule<{ readonly epoch: string }> = (context, body) =>
  inThisEpoch(context, body) && context.sender === context.state.dc;

/** The messages that form the agreement. They arrive before any epoch is agreed, so the round checks them (`agreement/round.ts`). */
type SyncType = 'summary' | 'snapshot' | 'continue';

const RULES: { readonly [Type in Exclude<MessageType, SyncType>]: Rule<MessageOf<Type>> } = {
  dispatch: fromDcInThisEpoch,
  settled: fromDcInThisEpoch,
  overdue: fromDcInThisEpoch,
  dampened: fromDcInThisEpoch,
  incidents: fromDcInThisEpoch,
  'caught-up': inThisEpoch,
  recorded: inThisEpoch,
  witness: inThisEpoch,
  // Replicas that differ may also disagree about the DC.
  digest: inThisEpoch,
  fault: inThisEpoch,
  resync: always,
  unsent: always,
  // Only the target itself can prove that it is running.
  'power-checked': (context, check) =>
    inThisEpoch(context, check) && (check.powerStatus !== 'runs' || context.sender === check.target),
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
  launchable: always,
  'device-checked': always,
  'device-tested': always,
  observed: always,
  described: always,
  diverged: always,
  attributes: always,
  'alerts-delivered': always,
};

/** Whether the message takes effect, given its sender and the current epoch. */
export function isAdmitted(context: ApplyContext, body: Exclude<MessageBody, { readonly type: SyncType }>): boolean {
  return (RULES[body.type] as Rule<typeof body>)(context, body);
}

type Applied = Exclude<
  MessageType,
  'summary' | 'snapshot' | 'continue' | 'digest' | 'resync' | 'unsent' | 'attributes' | 'settled'
>;

const HANDLERS: { readonly [Type in Applied]: (context: ApplyContext, body: MessageOf<Type>) => void } = {
  'caught-up': (context, body) => {
    applyCaughtUp(context.state, context.sender, context.writer);
    noteStateWritten(context, body.revision, body.diskError);
    if (body.diskError === null && context.partitionRole === 'primary') noteRecorded(context);
    decideProposals(context);
  },
  recorded: (context, body) => {
    noteStateWritten(context, body.revision, body.diskError);
    if (body.diskError === null) noteRecorded(context);
    decideProposals(context);
  },
  overdue: applyOverdue,
  command: (context, body) => {
    if (changesNothing(context, body.command)) acceptUnchanged(context, body.commandId);
    else if (isVersioned(body.command)) applyChange(context, body);
    else applyRequest(context, body);
  },
  bootstrap: applyBootstrap,
  durable: applyDurable,
  'not-durable': applyNotDurable,
  'secret-unreadable': applySecretUnreadable,
  dispatch: applyDispatch,
  result: (context, body) => {
    if (body.sent) noteSent(context, body.sent);
    applyResult(context, body);
  },
  report: applyReport,
  launchable: (context, body) => applyLaunchable(context, body.resource),
  fencing: applyFencing,
  witness: applyWitness,
  unfencing: applyUnfencing,
  'device-checked': applyDeviceChecked,
  'device-tested': applyDeviceTested,
  'power-checked': applyPowerChecked,
  observed: applyObserved,
  described: applyDescribed,
  diverged: applyDiverged,
  fault: applyFault,
  dampened: applyDampened,
  incidents: applyIncidentUpdate,
  'alerts-delivered': applyAlertsDelivered,
};

const isVersioned = (command: ClusterCommand): boolean =>
  ['configure', 'standby', 'unstandby'].includes(command.type) ||
  isOverrideCommand(command) ||
  isAccessCommand(command);
