/** Begins operations on instances, and records their results in the instance's state, history and failures. */

import { primitiveOf } from '@nyx/config';
import type { EndedOperation } from '@nyx/scheduler';
import {
  changesResource,
  judgeResult,
  OCF,
  ON_FAIL_POLICIES,
  plainExitCode,
  recordResult,
} from '@nyx/scheduler/replay';
import type { OperationParameters } from '../../../reporting/resource-events.ts';
import type { InstanceEvent } from '../../machines/instance-machine.ts';
import { isLeaving, isOnline } from '../../machines/node-machine.ts';
import type { Dispatch, DispatchedOperation, Result } from '../../messages/messages.ts';
import { recordBookmark, writeEntry } from '../../reporting/record.ts';
import { forgoFallbacks, noteFailureForFallbacks } from '../../rules/fallbacks.ts';
import { isIgnored, leavesUnpromoted, noteVerifiedEffect } from '../../rules/ignored-failures.ts';
import { operationModels } from '../../rules/operation-settings.ts';
import { updateOwnership } from '../../rules/ownership.ts';
import { expectOutcome, noteOutcome } from '../../rules/post-notifications.ts';
import { type ClusterState, findNode } from '../../state/cluster-state.ts';
import {
  endOnFailPolicies,
  findInstance,
  type Instance,
  instanceRecord,
  instancesOf,
  isSameOperation,
  noteProof,
  type OperationInFlight,
  PENDING_EXIT_CODE,
  readDigests,
  sendEvent,
  setStartParameters,
} from '../../state/instance.ts';
import { makesRun } from '../../state/instance-queries.ts';
import { isInAttempt } from '../../state/retries.ts';
import type { ApplyContext } from '../context.ts';

/** The event that each kind of operation sends when it begins. */
const BEGIN_EVENTS: Readonly<Record<DispatchedOperation['kind'], InstanceEvent | null>> = {
  start: 'START',
  migrateFrom: 'START',
  stop: 'STOP',
  promote: 'PROMOTE',
  demote: 'DEMOTE',
  migrateTo: 'MIGRATE',
  probe: null,
  monitor: null,
  notify: null,
};

/**
 * Begins an operation, unless the state has changed since the DC decided on it, so that its node is offline or the
 * instance already has an operation in flight.
 */
export function beginOperation(context: ApplyContext, dispatched: DispatchedOperation): void {
  const { state, writer } = context;
  const { kind, operation, resource, intervalMs } = dispatched;
  const node = findNode(state, dispatched.node);
  if (!node || !isOnline(node) || (isLeaving(node) && makesRun(kind))) return;
  if (kind === 'migrateTo' && !canReceive(state, dispatched)) return;
  const instance = instanceRecord(state, dispatched);
  if (instance.pending.some((other) => other.kind !== 'monitor')) return;
  state.settled = false;
  const bookmark = `operation ${dispatched.operationId}` as const;
  const cause = ['transition', 'trigger'] as const;
  if (isInAttempt(state, resource)) recordBookmark(state, bookmark, cause);
  else
    writeEntry(state, writer, () => ({
      code: 'operation-started',
      parameters: operationParameters(dispatched),
      node: node.name,
      resource,
      cause,
      bookmark,
      data: { operation, intervalMs },
    }));
  const event = BEGIN_EVENTS[kind];
  // An operation that changes the instance ends its recurring monitors. Their history records stay until its result: a
  // failed monitor is the reason for the operation, and a plan that is made meanwhile must still see it.
  instance.pending = event === null ? [...instance.pending, dispatched] : [dispatched];
  if (event !== null) sendEvent(instance, event);
  if (event === 'START') {
    setStartParameters(instance, dispatched);
    forgetStopsElsewhere(context, dispatched);
  }
  expectOutcome(instance, dispatched);
  if (kind === 'migrateTo') expectMigration(context, dispatched);
  context.consequences.push({ type: 'execute', node: node.name, operation: dispatched });
}

/**
 * Whether the result of a returning node's open operation still matters. It does not if the cluster has applied its
 * success, or has fabric-fenced the node: another node may have taken the resource over since.
 */
export function needsResult(state: ClusterState, { operationId, resource, node }: DispatchedOperation): boolean {
  const instance = findInstance(state, resource, node);
  const record = instance?.history.find(({ id }) => id === operationId);
  return instance?.state !== 'fabricFenced' && (!record || judgeResult(record) === 'failed');
}

/** Puts an operation in flight again that its node began before it caught up. The instance's probe waits for the result. */
export function resumeOperation({ state }: ApplyContext, operation: DispatchedOperation): void {
  const instance = instanceRecord(state, operation);
  if (instance.pending.length > 0) return;
  const event = BEGIN_EVENTS[operation.kind];
  instance.pending = [operation];
  recordBookmark(state, `operation ${operation.operationId}`, `node ${operation.node}`);
  if (event !== null) sendEvent(instance, event);
  // This state may have missed the dispatch.
  if (event === 'START') setStartParameters(instance, operation);
  expectOutcome(instance, operation);
}

/** Once a resource or a member of its group starts on a node, its former nodes no longer attract it. */
function forgetStopsElsewhere(
  { state: { transition }, configuration }: ApplyContext,
  start: DispatchedOperation,
): void {
  const wholeOf = (resource: string): string =>
    (configuration && primitiveOf(configuration, resource)?.group) ?? resource;
  const whole = wholeOf(start.resource);
  transition.stopped = transition.stopped.filter(
    ({ resource, node }) => node === start.node || wholeOf(resource) !== whole,
  );
}

function canReceive(state: ClusterState, { migration }: DispatchedOperation): boolean {
  return findNode(state, migration?.target ?? '')?.condition === 'online';
}

/** From now on the resource may also run on the migration target, where its `migrate_from` is pending. */
function expectMigration(context: ApplyContext, dispatched: DispatchedOperation): void {
  if (dispatched.migration === null) return;
  const arriving = { ...dispatched, node: dispatched.migration.target, operation: 'migrate_from' };
  const instance = instanceRecord(context.state, arriving);
  const ended = endedOperation(context, arriving, { status: 'pending', exitCode: PENDING_EXIT_CODE, exitReason: '' });
  sendEvent(instance, 'MIGRATION_SENT');
  setStartParameters(instance, arriving);
  addToHistory(context, instance, ended, 'none');
}

export function cancelMonitor(context: ApplyContext, cancel: Dispatch['cancels'][number]): void {
  const instance = instanceRecord(context.state, cancel);
  instance.history = instance.history.filter((record) => !isSameOperation(record, cancel));
  // The monitor's result was the only evidence, for example after a cleanup while its first result was pending.
  if (instance.history.length === 0) sendEvent(instance, 'REPROBE');
  context.consequences.push({ type: 'cancel-recurring', ...cancel });
}

export function operationParameters(dispatched: DispatchedOperation): OperationParameters {
  const { kind, resource, node, operation, intervalMs, notify } = dispatched;
  const notification = kind === 'notify' ? (notify?.event ?? null) : null;
  return { resource, node, operation, intervalMs, isProbe: kind === 'probe', notification };
}

export type Ended = EndedOperation & { readonly id: string };

/** The meaning of the exit codes for the promoted role, if the resource is not promotable. */
const WITHOUT_ROLES: ReadonlyMap<number, number> = new Map([
  [OCF.promoted, OCF.ok],
  [OCF.degradedPromoted, OCF.degraded],
  [OCF.failedPromoted, OCF.error],
]);

/** Combines an operation and its result into the scheduler's form. */
export function endedOperation(
  { configuration }: Pick<ApplyContext, 'configuration'>,
  run: Pick<
    OperationInFlight,
    'operationId' | 'resource' | 'node' | 'operation' | 'intervalMs' | 'expectedExitCode' | 'digest'
  > &
    Partial<Pick<OperationInFlight, 'migration'>>,
  { status, exitCode, exitReason }: Pick<Ended, 'status'> & Pick<Result, 'exitCode' | 'exitReason'>,
): Ended {
  const placed = configuration ? primitiveOf(configuration, run.resource) : undefined;
  const hasRoles = placed === undefined || placed.clone?.promotion != null;
  return {
    id: run.operationId,
    resource: run.resource,
    node: run.node,
    agent: null,
    operation: run.operation,
    intervalMs: run.intervalMs,
    // A canceled operation may have taken effect in part, so the instance has to be stopped.
    status: status === 'cancelled' && changesResource(run.operation) ? 'error' : status,
    exitCode: hasRoles ? exitCode : (WITHOUT_ROLES.get(exitCode) ?? exitCode),
    expectedExitCode: run.expectedExitCode,
    exitReason,
    ...(run.digest === null ? {} : { digests: readDigests(run.digest) }),
    ...(run.migration ? { migrateSource: run.migration.source, migrateTarget: run.migration.target } : {}),
  };
}

/** Returns the event that a result means for the instance, or `null` if it says nothing about the instance's state. */
function eventOf(ended: Ended): InstanceEvent | null {
  const { operation, intervalMs, status, expectedExitCode } = ended;
  const exitCode = status === 'done' ? plainExitCode(ended) : null;
  if (changesResource(operation)) return exitCode === OCF.ok ? 'SUCCEEDED' : 'FAILED';
  if (operation !== 'monitor' || status === 'cancelled') return null;
  if (judgeResult(ended) === 'cannot-run') return 'FOUND_STOPPED';
  if (exitCode === OCF.ok) return 'FOUND_STARTED';
  if (exitCode === OCF.promoted) return 'FOUND_PROMOTED';
  if (exitCode !== OCF.notRunning) return 'FOUND_FAILED';
  if (intervalMs === 0) return 'FOUND_STOPPED';
  return expectedExitCode === OCF.notRunning ? null : 'FOUND_NOT_RUNNING';
}

/**
 * How a failed result is held against the instance: `counted` increases the fail count, `listed` only shows the failure
 * in the status, and `none` is for an operation that Nyx itself interrupted.
 */
export type Blame = 'counted' | 'listed' | 'none';

type RecordingContext = Pick<ApplyContext, 'state' | 'configuration' | 'writer'>;

/** Applies a result to the instance. */
export function recordEnd(context: RecordingContext, instance: Instance, ended: Ended, blame: Blame): void {
  const isExcused = judgeResult(ended) === 'failed' && isIgnored(context.configuration, instance, ended);
  const event = isExcused && leavesUnpromoted(instance, ended) ? null : eventOf(ended);
  if (event !== null) sendEvent(instance, event);
  noteOutcome(context.state, context.configuration, instance);
  // The scheduler probes an instance only while it has no history.
  if (instance.state === 'unknown') return;
  noteVerifiedEffect(instance);
  // A successful start shows that no earlier failure keeps the resource off this node.
  if (event === 'SUCCEEDED' && ended.operation === 'start') {
    endOnFailPolicies(instance);
    forgoFallbacks(context.state, instance.resource);
  }
  if (event === 'SUCCEEDED')
    for (const each of instancesOf(context.state, [instance.resource])) noteProof(each, ended.operation);
  addToHistory(context, instance, ended, isExcused && blame === 'counted' ? 'listed' : blame);
  if (event !== null) updateOwnership(instance, judgeResult(ended) !== 'failed');
}

/** Records that an operation which another node had begun for the instance has failed. It does not count as a failure. */
export function recordInterruption(context: ApplyContext, instance: Instance, ended: Ended): void {
  sendEvent(instance, 'FOUND_FAILED');
  addToHistory(context, instance, ended, 'none');
}

function addToHistory(context: RecordingContext, instance: Instance, ended: Ended, blame: Blame): void {
  const { state, writer, configuration } = context;
  const { resource, node, operation, intervalMs } = ended;
  const placed = configuration && primitiveOf(configuration, resource);
  const known = instance.failures.find(({ latest }) => isSameOperation(latest, ended));
  const count = known?.count ?? 0;
  const operations = placed ? operationModels(configuration, placed, null) : [];
  const replaced = instance.history.find((record) => isSameOperation(record, ended));
  const stamped = { ...ended, epochMs: writer.epochMs };
  state.callId += 1;
  const { history, failCounts } = recordResult(
    {
      history: [{ resource, node, operations: instance.history }],
      failCounts: [{ resource, node, operation, intervalMs, count, lastFailureMs: 0 }],
    },
    stamped,
    {
      nowMs: state.clusterMs,
      callId: state.callId,
      startFailureIsFatal: configuration?.defaults.startFailureIsFatal ?? true,
      managed: blame === 'counted',
      operations,
    },
  );
  instance.history = history[0]?.operations ?? [];
  const latest = instance.history.at(-1);
  if (!latest || blame === 'none') return;
  if (judgeResult(latest) !== 'failed') {
    // A monitor can succeed again while the dependents stop. `on-fail: stop` and `standby` must outlast its record.
    const onFail = operations.find((each) => each.name === operation && each.intervalMs === intervalMs)?.onFail;
    if (count > 0 && replaced && judgeResult(replaced) === 'failed' && onFail && ON_FAIL_POLICIES[onFail].survivesStop)
      instance.failures = instance.failures.map((each) => (each === known ? { ...each, predatesProbe: true } : each));
    return;
  }
  const failure = {
    latest,
    count: failCounts[0]?.count ?? count,
    predatesProbe: known?.predatesProbe ?? false,
    ...(blame === 'listed' && known?.isWaived && { isWaived: true }),
  };
  instance.failures = [...instance.failures.filter((other) => other !== known), failure];
  if (configuration) noteFailureForFallbacks({ state, configuration }, instance, latest);
}
