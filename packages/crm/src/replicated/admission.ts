/**
 * Decides which messages take effect, by their epoch and their sender. `apply-message.ts` checks this table before it calls a
 * handler, so handlers do not repeat the check.
 *
 * A decision is valid only in the epoch in which it was made, because it rests on that membership. A fact, such as the
 * result of an agent, is valid whenever it arrives.
 */

import type { ApplyContext } from './apply/context.ts';
import { isFencingDecision } from './messages/fencing-messages.ts';
import type { MessageBody, MessageOf, MessageType } from './messages/messages.ts';
import { operationsInFlight } from './state/instance-queries.ts';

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
