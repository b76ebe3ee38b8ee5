/**
 * Applies one message, in agreed order, to the replicated state.
 *
 * This file only routes each message to its handler. Applying is deterministic: the same state and the same message
 * produce the same new state and the same consequences on every member.
 */
import { assertNever } from '@nyx/foundation';
import { applyLaunchable } from '../instances/launch-failures.ts';
import { noteSent } from '../instances/migrations.ts';
import { applyReport, applyResult } from '../instances/results.ts';
import type { MessageBody } from '../messages.ts';
import { plannedRevision } from '../state/cluster-state.ts';
import { abortPlan, goesAsPlanned } from '../state/follow-ups.ts';
import { isAdmitted } from './admission.ts';
import { applyDescribed } from './agent-metadata.ts';
import { applyAttributes, applyDampened } from './attributes.ts';
import {
  applyBootstrap,
  applyChange,
  applyDurable,
  applyNotDurable,
  applySecretUnreadable,
  decideProposals,
  noteStateWritten,
} from './changes.ts';
import type { ApplyContext } from './context.ts';
import { applyDeviceChecked, applyDeviceTested, applyPowerChecked } from './device-checks.ts';
import { applyDispatch, applySettled } from './dispatches.ts';
import { noteRecorded } from './enter-partition.ts';
import { applyFencing } from './fencing.ts';
import { applyAlertsDelivered, applyIncidentUpdate } from './incident-alerts.ts';
import { applyCaughtUp } from './manager-restart.ts';
import { applyDiverged, applyFault, applyObserved } from './observations.ts';
import { isOverrideType } from './overrides.ts';
import { applyOverdue } from './presence.ts';
import { applyRequest } from './requests.ts';
import { applyUnfencing } from './unfencing.ts';
import { isUserCommandType } from './users.ts';

/** Applies `body`. The messages that synchronize the members are handled in `sync/` and change nothing here. */
export function applyMessage(context: ApplyContext, body: MessageBody): void {
  const { state } = context;
  const planned = plannedRevision(state);
  apply(context, body);
  if (plannedRevision(state) !== planned && !goesAsPlanned(body)) abortPlan(state);
}

function apply(context: ApplyContext, body: MessageBody): void {
  if (body.type === 'summary' || body.type === 'snapshot' || body.type === 'continue') return;
  if (body.type === 'digest' || body.type === 'resync') return;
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
  applyByType(context, body);
}

type Applied = Exclude<
  MessageBody,
  { readonly type: 'summary' | 'snapshot' | 'continue' | 'digest' | 'resync' | 'attributes' }
>;

function applyByType(context: ApplyContext, body: Applied): void {
  switch (body.type) {
    case 'settled':
      return;
    case 'caught-up':
      applyCaughtUp(context.state, context.sender, context.writer);
      noteStateWritten(context, body.revision, body.diskError);
      if (body.diskError === null && context.partitionRole === 'primary') noteRecorded(context);
      return decideProposals(context);
    case 'recorded':
      noteStateWritten(context, body.revision, body.diskError);
      if (body.diskError === null) noteRecorded(context);
      return decideProposals(context);
    case 'overdue':
      return applyOverdue(context, body);
    case 'command':
      return isVersioned(body.command.type) ? applyChange(context, body) : applyRequest(context, body);
    case 'bootstrap':
      return applyBootstrap(context, body);
    case 'durable':
      return applyDurable(context, body);
    case 'not-durable':
      return applyNotDurable(context, body);
    case 'secret-unreadable':
      return applySecretUnreadable(context, body);
    case 'dispatch':
      return applyDispatch(context, body);
    case 'result':
      if (body.sent) noteSent(context, body.sent);
      return applyResult(context, body);
    case 'report':
      return applyReport(context, body);
    case 'launchable':
      return applyLaunchable(context, body.resource);
    case 'fencing':
      return applyFencing(context, body);
    case 'unfencing':
      return applyUnfencing(context, body);
    case 'device-checked':
      return applyDeviceChecked(context, body);
    case 'device-tested':
      return applyDeviceTested(context, body);
    case 'power-checked':
      return applyPowerChecked(context, body);
    case 'observed':
      return applyObserved(context, body);
    case 'described':
      return applyDescribed(context, body);
    case 'diverged':
      return applyDiverged(context, body);
    case 'fault':
      return applyFault(context, body);
    case 'dampened':
      return applyDampened(context, body);
    case 'incidents':
      return applyIncidentUpdate(context, body);
    case 'alerts-delivered':
      return applyAlertsDelivered(context, body);
    default:
      return assertNever(body, 'unhandled message type');
  }
}

export const isVersioned = (type: string): boolean =>
  VERSIONED.includes(type) || isOverrideType(type) || isUserCommandType(type);

const VERSIONED: readonly string[] = ['configure', 'standby', 'unstandby'];
