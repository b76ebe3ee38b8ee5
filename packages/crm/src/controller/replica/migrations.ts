/**
 * What is still believed of a resource that live migration may have brought to a node, and when that node receives it.
 *
 * All else that makes a resource run on a node is done there, one operation after the other. A migration is done by its source, and may
 * arrive after a stop or a probe of the target has said that nothing runs. So such a word counts only from the moment on at which nobody can be
 * sending any more; whatever was said or begun before is forgotten then, and the next plan asks again.
 */
import { type EndedOperation, hasSurelyStopped, OCF, recordResult } from '@nyx/scheduler';
import {
  type ClusterConfiguration,
  mayMigrate,
  namesInState,
  type PlacedPrimitive,
  placedPrimitives,
  primitiveOf,
} from '../../configuration/index.ts';
import type { DispatchedOperation, Result } from '../messages.ts';
import { isUnsought } from '../planning/discovery.ts';
import { operationModels } from '../planning/operation-settings.ts';
import { maySafelyBegin } from '../planning/safety.ts';
import {
  type ClusterState,
  counts,
  findNode,
  isGone,
  type OperationInFlight,
  type StartRecord,
} from '../state/cluster-state.ts';
import { turn } from '../state/follow-ups.ts';
import type { ApplyContext } from './context.ts';
import { mayRun, recordsOf } from './records.ts';
import { noteStart, startOf } from './starts.ts';

/** Who may be sending something. */
export interface Senders {
  readonly migrations: readonly OperationInFlight[];
  /**
   * Nodes whose agents may be at work unseen.
   * One that catches up has waited for those of its former manager; of its own it tells with their result, which comes before that of its probe.
   */
  readonly unseen: readonly string[];
  /** What was started where, and how. */
  readonly starts: readonly StartRecord[];
}

export const sendersIn = ({ operations, nodes, starts }: ClusterState): Senders => ({
  starts,
  migrations: operations.filter(({ kind }) => kind === 'migrateTo'),
  unseen: nodes.filter((node) => !counts(node) && !isGone(node)).map(({ name }) => name),
});

/** Has it asked anew wherever something may have arrived from those of `before` that have ceased to send since. */
export function lookAfterSenders(context: ApplyContext, before: Senders): void {
  const { state, configuration } = context;
  const now = sendersIn(state);
  for (const operation of before.migrations) {
    const { operationId, migration } = operation;
    const isOver = now.migrations.every((each) => each.operationId !== operationId);
    if (!isOver || migration === null) continue;
    expectAt(state, operation, migration.target);
    if (findNode(state, migration.source)?.condition === 'fenced') noteBrokenOff(context, operation, migration);
  }
  const quiet = before.unseen.filter((name) => !now.unseen.includes(name));
  if (configuration === null || quiet.length === 0) return;
  // Where nothing isolates, a lost node counts as running nothing.
  const awaited = now.unseen.filter(
    (name) => configuration.fencing.enabled || findNode(state, name)?.condition !== 'lost',
  );
  const adrift = placedPrimitives(configuration)
    .filter((placed) => mayMigrate(configuration, placed))
    .flatMap((placed) => namesInState(configuration, placed).map((resource) => ({ resource, placed })))
    .filter(({ resource, placed }) => placed.clone?.unique === false || !isInSight(state, resource));
  for (const { resource, placed } of adrift) {
    const closed = closedByFailure(state, configuration, placed, resource);
    const mayHaveIt = (node: string): boolean =>
      !closed.includes(node) && !isUnsought(state, configuration, resource, node);
    for (const { name } of state.nodes.filter(counts)) if (mayHaveIt(name)) doubtAbsence(state, resource, name);
    // Who cannot be asked now may have it until it can.
    const sent = before.starts.find((start) => start.resource === resource && quiet.includes(start.node));
    if (sent) for (const name of awaited.filter(mayHaveIt)) expectAt(state, sent, name);
  }
}

/**
 * The nodes where the resource has failed so that it is to stay stopped, or the node to stand by. Nothing is sent there until that is forgotten, and it holds
 * by the very records that a doubt would drop. A probe does not count: it may fail while a migration is on its way.
 */
function closedByFailure(
  state: ClusterState,
  configuration: ClusterConfiguration,
  placed: PlacedPrimitive,
  resource: string,
): readonly string[] {
  const closing = operationModels(configuration, placed, null).filter(
    ({ onFail }) => onFail === 'stop' || onFail === 'standby',
  );
  return state.failures
    .filter((failure) => failure.resource === resource)
    .filter(({ operation, intervalMs }) =>
      closing.some((each) => each.name === operation && each.intervalMs === intervalMs),
    )
    .map(({ node }) => node);
}

/** Whether the node to which a resource is to move is there, and stays. */
export function receives(state: ClusterState, { migration }: DispatchedOperation): boolean {
  const target = findNode(state, migration?.target ?? '');
  return target !== undefined && counts(target) && !target.leaving;
}

/**
 * The `migrate_from` that follows an operation which has succeeded, or `null`. What has come over is received wherever it is wanted by now, and can migrate again
 * from there: a plan that wants it elsewhere would stop it at both ends. Instances of a clone are left to the plan, which tells the others.
 */
export function receptionOf(
  { state, configuration, standing }: ApplyContext,
  { startedSeq: _, ...sent }: OperationInFlight,
): DispatchedOperation | null {
  const { resource, migration } = sent;
  const placed = configuration && primitiveOf(configuration, resource);
  if (sent.kind !== 'migrateTo' || migration === null || !placed || placed.clone !== null) return null;
  const { source: migrateSource, target: node } = migration;
  const action = { kind: 'migrateFrom', recordedAs: resource, node, migrateSource, migrateTarget: node } as const;
  if (!startOf(state, resource, node) || !maySafelyBegin(state, configuration, standing, action)) return null;
  const operation = 'migrate_from';
  const settings = operationModels(configuration, placed, state.agents[sent.agent] ?? null);
  const timeoutMs = settings.find(({ name }) => name === operation)?.timeoutMs ?? sent.timeoutMs;
  return { ...sent, operationId: `${sent.operationId}-from`, kind: action.kind, node, operation, timeoutMs };
}

/** The sender's migration has ended, whether the state still knew of it or not. */
export function noteSent({ state, sender }: ApplyContext, { resource, target }: NonNullable<Result['sent']>): void {
  const start = startOf(state, resource, sender);
  if (start) expectAt(state, start, target);
  else doubtAbsence(state, resource, target);
}

/** What was sent is looked for, and stopped, as it was started: the configuration may say otherwise by now, or nothing. */
function expectAt(state: ClusterState, sent: OperationInFlight | StartRecord, target: string): void {
  const node = findNode(state, target);
  if (!node || isGone(node)) return;
  doubtAbsence(state, sent.resource, target);
  if (!startOf(state, sent.resource, target)) noteStart(state, { ...sent, node: target });
}

/**
 * The source was isolated while it sent. An agent may take the half that has arrived for running, in a probe and in a start alike, so it is on record as
 * failed and is stopped first. That is no fault of the target, and does not count against it.
 */
function noteBrokenOff(
  { state, writer }: ApplyContext,
  { operationId: id, resource }: OperationInFlight,
  { source, target }: NonNullable<OperationInFlight['migration']>,
): void {
  if (!startOf(state, resource, target)) return;
  const ended: EndedOperation = {
    id,
    resource,
    node: target,
    agent: null,
    operation: 'migrate_from',
    intervalMs: 0,
    status: 'error',
    exitCode: OCF.error,
    expectedExitCode: OCF.ok,
    exitReason: `the migration source ${source} was fenced`,
    migrateSource: source,
    migrateTarget: target,
  };
  state.callId += 1;
  const rules = { nowMs: writer.epochMs, callId: state.callId, startFailureIsFatal: false, managed: false };
  state.history = recordResult({ history: state.history, failCounts: state.failCounts }, ended, rules).history;
}

/** Whether the resource is on a node that can be asked, and not on its way there: then nobody else has it to send. */
const isInSight = (state: ClusterState, resource: string): boolean =>
  state.nodes.filter(counts).some(({ name }) => {
    const records = recordsOf(state, resource, name);
    return mayRun(records) && records.every(({ status }) => status !== 'pending');
  });

/** Forgets that the resource does not run on the node. A stop that is about to say so has its effect unheard, so nothing that was known before it holds. */
function doubtAbsence(state: ClusterState, resource: string, node: string): void {
  const isThere = (entry: { readonly resource: string; readonly node: string }): boolean =>
    entry.resource === resource && entry.node === node;
  const telling = state.operations.filter((each) => isThere(each) && (each.kind === 'probe' || each.kind === 'stop'));
  if (telling.length === 0 && !hasSurelyStopped(recordsOf(state, resource, node))) return;
  state.operations = state.operations.filter((each) => !telling.includes(each));
  state.history = state.history.filter((entry) => !isThere(entry));
  state.settled = false;
  turn(state);
}
