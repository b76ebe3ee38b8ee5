/** Applies the results that nodes report: updates the instance and writes the events. */

import { placesOf, primitiveOf } from '@nyx/config';
import { isRepeated, judgeResult, OCF } from '@nyx/scheduler/replay';
import type { ClusterEvent } from '../../../reporting/catalog.ts';
import type { ResultParameters } from '../../../reporting/resource-events.ts';
import { isLeaving } from '../../machines/node-machine.ts';
import type { Report, Result } from '../../messages/messages.ts';
import { recordArrival, recordBookmark, recordResult, writeEntry, writeTrigger } from '../../reporting/record.ts';
import { forgoFallbackAfterShortRun } from '../../rules/fallbacks.ts';
import { noteNotified } from '../../rules/post-notifications.ts';
import { claimObstacle } from '../../rules/unpromotable-volumes.ts';
import { withChange } from '../../state/agent-attributes.ts';
import { type ClusterState, findNode, unsettle } from '../../state/cluster-state.ts';
import { cleanUpInstances } from '../../state/failures.ts';
import {
  findInstance,
  type Instance,
  type InstanceKey,
  instanceRecord,
  isSameOperation,
  type OperationInFlight,
  sendEvent,
  setStartParameters,
} from '../../state/instance.ts';
import { mayRun, operationsInFlight } from '../../state/instance-queries.ts';
import { unmanagedBy } from '../../state/overrides.ts';
import { isInAttempt, isRetried } from '../../state/retries.ts';
import type { ApplyContext } from '../context.ts';
import { isLaunchFailure, recordLaunchFailure } from './launch-failures.ts';
import { receptionOf } from './migrations.ts';
import { setMove } from './moves.ts';
import { findMultipleActive, type MultipleActive, reportMultipleActive } from './multiple-active.ts';
import { endForgottenMonitor } from './observer-monitors.ts';
import {
  type Blame,
  beginOperation,
  type Ended,
  endedOperation,
  operationParameters,
  recordEnd,
} from './operations.ts';
import { unsettleForAttempt } from './retries.ts';
import { supersedeRecords } from './takeovers.ts';

/** Applies the result of an operation. It is ignored if the operation is no longer in flight. */
export function applyResult(context: ApplyContext, result: Result): void {
  const operation = operationsInFlight(context.state).find(({ operationId }) => operationId === result.operationId);
  if (operation) finishOperation(context, operation, result);
}

/** Applies the result of an operation that is in flight. */
export function finishOperation(context: ApplyContext, operation: OperationInFlight, result: Result): void {
  const { state } = context;
  const instance = instanceRecord(state, operation);
  instance.pending = instance.pending.filter((other) => other !== operation);
  recordResult(state, operation.operationId);
  const { status } = result;
  if (isLaunchFailure(instance, operation.kind, status) && operation.kind !== 'notify')
    return recordLaunchFailure(context, instance, operation, result.exitReason);
  // The result of a notification is only logged.
  const ended = endedOperation(context, operation, { ...result, status: status === 'not-launched' ? 'error' : status });
  if (operation.kind === 'notify') {
    noteNotified(instance, operation);
    if (!isInAttempt(state, operation.resource)) writeEnd(context, operation, ended, result, null);
    return;
  }
  // A start that is canceled for a shutdown, or cut off by a restart, must not keep the resource off the node later.
  const isCanceled = result.status === 'cancelled' && (result.isResumed || isLeaving(findNode(state, operation.node)));
  const meaning = judgeResult(ended);
  const isFailedPromotion = operation.kind === 'promote' && meaning === 'failed';
  if (isFailedPromotion && context.configuration && claimObstacle(state, context.configuration, instance)) {
    recordEnd(context, instance, ended, 'none');
    sendEvent(instance, 'REPROBE');
    writeEnd(context, operation, ended, result, null);
    return unsettleByResult(state);
  }
  // A resumed operation may have ended long ago, so a probe confirms its success. Until then, the node keeps the resource.
  const needsProbe = result.isResumed && meaning === 'expected';
  if (needsProbe && (operation.kind === 'stop' || operation.kind === 'migrateTo')) {
    sendEvent(instance, 'RESULTS_MISSED');
    writeEnd(context, operation, ended, result, null);
    return noteLocation(context, instance, operation, false);
  }
  // A node repeats a result if it has not seen it applied.
  const isCounted = instance.failures.some(({ latest }) => latest.id === ended.id);
  const isRoutine = isInAttempt(state, operation.resource) && isNothingNew(instance, operation, ended);
  recordEnd(context, instance, ended, isCanceled ? 'none' : isCounted ? 'listed' : blameFor(context, instance));
  // Pacemaker may have restarted the resource at any time, so an observer relies only on its latest probe.
  if (context.configuration?.observing && operation.kind === 'probe') instance.startedWith = null;
  updateStartParameters(instance, operation);
  const multiple = operation.kind === 'probe' ? findMultipleActive(context, ended) : null;
  const hasArrived =
    meaning === 'expected' && (STARTING_KINDS.includes(operation.kind) || operation.kind === 'promote');
  if (hasArrived) recordArrival(context, operation);
  if (hasArrived || operation.kind === 'probe') supersedeRecords(context, instance, hasArrived);
  if (!isRoutine || multiple !== null) writeEnd(context, operation, ended, result, multiple, hasArrived);
  if (multiple !== null) reportMultipleActive(context, multiple, (node) => isManaged(context, { ...ended, node }));
  if (operation.kind !== 'stop') noteSupervision(instance, result);
  if (isCanceled || (isRoutine && meaning === 'failed')) return;
  if (meaning === 'failed') noteFailure(context, ended, null);
  else if (multiple === null) noteLocation(context, instance, operation, hasArrived);
  else unsettleByResult(state);
  if (meaning !== 'expected') return;
  if (needsProbe) sendEvent(instance, 'REPROBE');
  const reception = receptionOf(context, operation);
  if (reception && isManaged(context, reception)) beginOperation(context, reception);
}

function unsettleByResult(state: ClusterState): void {
  unsettle(state);
  recordBookmark(state, 'trigger', 'result');
}

/** Whether a result of a retry only repeats a failed start or probe, or cleans up after a failure. */
function isNothingNew({ failures, beforeOperation }: Instance, { kind }: OperationInFlight, ended: Ended): boolean {
  if (judgeResult(ended) !== 'failed')
    return kind === 'probe' || (kind === 'stop' && beforeOperation?.state === 'failed');
  const before = failures.find(({ latest }) => isSameOperation(latest, ended))?.latest;
  return (
    (kind === 'start' || kind === 'probe') && before?.status === ended.status && before.exitCode === ended.exitCode
  );
}

/** Marks the events of a retried resource, which cause no alerts of their own. A failed stop is a new problem. */
const retryMark = (state: ClusterState, ended: Ended): { readonly isRetry?: true } =>
  isRetried(state, ended.resource) && !(ended.operation === 'stop' && judgeResult(ended) === 'failed')
    ? { isRetry: true }
    : {};

/** Applies a result of a recurring monitor: its first one, or one that differs from the one before. */
export function applyReport(context: ApplyContext, report: Report): void {
  const { state, sender: node } = context;
  const { resource, operation, intervalMs, status } = report;
  const instance = findInstance(state, resource, node);
  const inFlight = instance?.pending.find(({ operationId }) => operationId === report.operationId);
  const before = instance?.history.find(({ id }) => id === report.operationId);
  // The monitor has been canceled since, so its result is out of date.
  if (!instance || (!inFlight && !before)) {
    if (context.configuration?.observing) endForgottenMonitor(context, instance, report);
    return;
  }
  instance.pending = instance.pending.filter((other) => other !== inFlight);
  recordResult(state, report.operationId);
  if (status === 'not-launched' || status === 'not-installed') {
    if (inFlight) context.consequences.push({ type: 'cancel-recurring', resource, node, operation, intervalMs });
    return recordLaunchFailure(context, instance, inFlight ?? null, report.exitReason);
  }
  if (report.isPackageStop && instance.state === 'started' && isManaged(context, instance))
    return resumeAfterPackageStop(context, instance, report);
  const ended = endedOperation(context, { ...report, node }, { ...report, status });
  // A first result is recorded, because a monitor that always contradicts its probe would cause an endless loop.
  if (context.configuration?.observing && !inFlight && isOtherRole(ended)) return followPacemaker(context, ended);
  noteSupervision(instance, report);
  if (isRepeated({ history: [{ resource, node, operations: instance.history }], failCounts: [] }, ended)) return;
  // A resource that dies in stages reports several different errors, but has failed only once.
  const isNew = !before || judgeResult(before) !== 'failed';
  recordEnd(context, instance, ended, isNew ? blameFor(context, instance) : 'listed');
  if (inFlight && instance.state !== 'stopped') updateStartParameters(instance, inFlight);
  if (judgeResult(ended) !== 'failed') {
    if (inFlight && mayRun(instance)) state.lastNode[resource] ??= node;
    // If probes found two promoted instances, the one that gets a monitor is the one that stays promoted.
    if (inFlight && ended.exitCode === OCF.promoted) state.lastPromoted[resource] = node;
    return;
  }
  if (isNew) forgoFallbackAfterShortRun(state, instance, report);
  noteFailure(context, ended, report.trigger);
  const multiple = findMultipleActive(context, ended);
  if (multiple !== null) {
    reportMultipleActive(context, multiple, (other) => isManaged(context, { resource, node: other }));
  }
}

const isOtherRole = (ended: Ended): boolean =>
  ended.status === 'done' &&
  judgeResult(ended) === 'failed' &&
  [OCF.ok, OCF.notRunning, OCF.promoted].some((code) => code === ended.exitCode);

/** Pacemaker has started, stopped or promoted the resource, and probably others with it. That is no failure. */
function followPacemaker(
  { state, writer, consequences }: ApplyContext,
  { resource, node, operation, intervalMs }: Ended,
): void {
  consequences.push({ type: 'cancel-recurring', resource, node, operation, intervalMs });
  // The agent has withdrawn the score of the former role only in Pacemaker.
  const score = { scope: 'transient', owner: node, name: `master-${resource}` } as const;
  state.agentAttributes = withChange(state.agentAttributes, { ...score, value: null, delayMs: 0 });
  cleanUpInstances(state, state.instances);
  unsettle(state);
  writeTrigger(state, writer, { code: 'change-observed', parameters: { resource, node }, node, resource, cause: null });
}

/**
 * Starts a resource again on its node without recording a failure. A probe must first confirm the stop, so the start
 * is planned with the usual ordering and safety checks.
 */
function resumeAfterPackageStop(context: ApplyContext, instance: Instance, { operation, intervalMs }: Report): void {
  const { state, writer, configuration } = context;
  const { resource, node } = instance;
  context.consequences.push({ type: 'cancel-recurring', resource, node, operation, intervalMs });
  sendEvent(instance, 'REPROBE');
  unsettle(state);
  writeTrigger(state, writer, { code: 'package-stop', parameters: { resource, node }, node, resource, cause: null });
  const placed = configuration && primitiveOf(configuration, resource);
  if (!placed || placed.clone) return;
  // A stopped resource has no stickiness. An operator's pending move takes precedence.
  const top = placed.group ?? placed.primitive.id;
  if (!state.transition.moves.some((move) => move.resource === top))
    setMove(state, { resource: top, to: node, from: node });
}

function updateStartParameters(instance: Instance, operation: OperationInFlight): void {
  if (instance.state === 'stopped') {
    // The instance does not run with its old parameters, but it may run with the configured ones.
    if (operation.asStarted) sendEvent(instance, 'REPROBE');
  } else if (mayRun(instance) && instance.startedWith === null) setStartParameters(instance, operation);
}

function isManaged({ configuration, state }: ApplyContext, { resource, node }: InstanceKey): boolean {
  const placed = configuration && primitiveOf(configuration, resource);
  return !placed || unmanagedBy(state, configuration, placed, node) === null;
}

const blameFor = (context: ApplyContext, key: InstanceKey): Blame => (isManaged(context, key) ? 'counted' : 'listed');

const resultParameters = ({ status, exitCode, expectedExitCode, exitReason = '' }: Ended): ResultParameters => ({
  status,
  exitCode,
  expectedExitCode,
  exitReason,
});

function endEvent(operation: OperationInFlight, ended: Ended, multiple: MultipleActive | null): ClusterEvent {
  const parameters = { ...operationParameters(operation), exitReason: ended.exitReason ?? '' };
  if (judgeResult(ended) === 'failed')
    return { code: 'operation-failed', parameters: { ...parameters, ...resultParameters(ended) } };
  if (multiple === null) return { code: 'operation-finished', parameters };
  return { code: 'probe-found-duplicate', parameters: { ...parameters, role: multiple.role, alsoOn: multiple.alsoOn } };
}

function writeEnd(
  { state, writer }: ApplyContext,
  operation: OperationInFlight,
  ended: Ended,
  result: Result,
  multiple: MultipleActive | null,
  hasOrigin = false,
): void {
  const failed = judgeResult(ended) === 'failed';
  writeEntry(state, writer, () => ({
    ...endEvent(operation, ended, multiple),
    node: operation.node,
    resource: operation.resource,
    cause: 'result',
    bookmark: 'result',
    hasOrigin,
    data: {
      operation: operation.operation,
      intervalMs: operation.intervalMs,
      exitCode: result.exitCode,
      expectedExitCode: operation.expectedExitCode,
      durationMs: result.durationMs,
      ...(multiple === null && retryMark(state, ended)),
      ...(multiple === null || failed ? {} : { alsoOn: multiple.alsoOn.join(', ') }),
    },
  }));
}

/**
 * Makes a failure the trigger of the next transition. `detectedBy` is `null` unless a recurring
 * monitor reported the failure.
 */
function noteFailure(context: ApplyContext, ended: Ended, detectedBy: Report['trigger'] | null): void {
  const { state, writer } = context;
  const { resource, node, operation, intervalMs, exitCode, expectedExitCode } = ended;
  const failure = { resource, node, ...resultParameters(ended), isManaged: isManaged(context, ended) };
  const mark = retryMark(state, ended);
  if (mark.isRetry) unsettleForAttempt(state);
  else unsettle(state);
  writeTrigger(state, writer, {
    ...(detectedBy === null
      ? { code: 'resource-failed', parameters: { ...failure, operation } }
      : {
          code: 'resource-failure-detected',
          parameters: { ...failure, isKernelEvent: detectedBy === 'kernel event' },
        }),
    node,
    resource,
    cause: 'result',
    bookmark: 'result',
    data: {
      operation,
      intervalMs,
      exitCode,
      expectedExitCode,
      ...(detectedBy === null ? {} : { trigger: detectedBy }),
      ...mark,
    },
  });
}

const STARTING_KINDS: readonly OperationInFlight['kind'][] = ['start', 'migrateFrom'];

/** Records where the resource last ran, stopped and was promoted. Writes a `failover` event if an exclusive role has moved. */
function noteLocation(
  { state, writer, configuration }: ApplyContext,
  instance: Instance,
  { kind }: OperationInFlight,
  hasOrigin: boolean,
): void {
  const { resource, node } = instance;
  if (kind === 'stop') {
    const others = state.transition.stopped.filter((each) => each.resource !== resource || each.node !== node);
    state.transition.stopped = [...others, { resource, node }];
  }
  const places = configuration && placesOf(configuration, resource);
  const note = (last: Record<string, string>, isExclusive: boolean, role: 'running' | 'promoted'): void => {
    const before = last[resource];
    last[resource] = node;
    if (!isExclusive || before === undefined || before === node) return;
    writeEntry(state, writer, {
      code: role === 'running' ? 'resource-moved' : 'promotion-moved',
      parameters: { resource, from: before, to: node },
      node,
      resource,
      cause: 'result',
      hasOrigin,
      data: { from: before, to: node },
    });
  };
  if (mayRun(instance)) note(state.lastNode, STARTING_KINDS.includes(kind) && places?.running === 1, 'running');
  if (instance.state === 'promoted') note(state.lastPromoted, kind === 'promote' && places?.promoted === 1, 'promoted');
}

/** Records how the node runs and watches the instance, as reported with a result that found it running. */
function noteSupervision(
  instance: Instance,
  { exitCode, detection, implementation }: Pick<Result, 'exitCode' | 'detection' | 'implementation'>,
): void {
  if (exitCode !== OCF.ok && exitCode !== OCF.promoted) return;
  instance.detection = detection;
  instance.implementation = implementation ?? instance.implementation;
}
