/**
 * Replays the history of one resource on one node to determine its role there and the required failure handling.
 *
 * `history-migration.ts` handles live migrations, and `history-apply.ts` applies the outcome to the resource.
 */

import { changesResource, compareRecords, hasExpired, isProbe, OCF, plainExitCode } from '../history/result.ts';
import type { OperationRecord } from '../model/history.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import {
  type Cluster,
  isAnonymousClone,
  type Node,
  type Resource,
  ROLE,
  setNextRole,
  topOf,
} from '../state/cluster.ts';
import { hasOtherParameters } from '../state/digests.ts';
import { countFailures } from '../state/failures.ts';
import { canFence } from '../state/fencing-need.ts';
import { allRecordsOf } from '../state/history-index.ts';
import { ban } from '../state/node-scores.ts';
import { type FailureHandling, failureHandling, HANDLING, type Handling, survivesProbe } from '../state/operations.ts';
import { recheckAfter } from '../state/recheck.ts';
import { promotableTop } from '../state/target.ts';
import {
  replayMigrateFromFailure,
  replayMigrateTo,
  replayMigrateToFailure,
  replayUnfinishedMigrateTo,
} from './history-migration.ts';

/** The state accumulated from the records replayed so far. */
export interface Replay {
  readonly node: Node;
  readonly resource: Resource;
  handling: Handling;
  /** A failed stop blocks the resource, even if the `handling` of another failure ranks higher. */
  isStopBlocked: boolean;
  hasFailedStop: boolean;
  hasFailedDemotion: boolean;
  lastFailure: OperationRecord | null;
}

interface Entry {
  readonly record: OperationRecord;
  status: OperationRecord['status'];
  exitCode: number;
}

/**
 * Returns the effective exit code. An operation that timed out has no meaningful exit code and counts as a generic
 * error.
 */
const exitCodeOf = (record: OperationRecord): number => (record.status === 'timed-out' ? OCF.error : record.exitCode);

/** True if a probe reported that the resource cannot run on the node. That is not treated as a resource failure. */
function saysCannotRunHere(record: OperationRecord): boolean {
  if (!isProbe(record)) return false;
  const { exitCode, status } = record;
  return status === 'not-installed' || exitCode === OCF.notInstalled || exitCode === OCF.invalidParameter;
}

export function setActive(resource: Resource): void {
  resource.role = promotableTop(resource) ? ROLE.unpromoted : ROLE.started;
}

/** Applies one history record to the replay state. */
export function replayRecord(cluster: Cluster, replay: Replay, record: OperationRecord): void {
  if (record.operation === 'notify' || record.operation === 'meta-data') return;
  const entry: Entry = { record, status: record.status, exitCode: exitCodeOf(record) };
  const expired = checkExpiry(cluster, replay, record) && !awaitsRecovery(cluster, replay, record);
  remap(cluster, replay, entry, expired && !cluster.placementRules.expiredStopBlocks);
  const { resource, node } = replay;
  const asExpected = entry.exitCode === record.expectedExitCode && record.status !== 'not-installed';
  if (expired && !asExpected) return;
  if (!asExpected && saysCannotRunHere(record)) {
    const banned = resource.unique ? resource : outermostClone(resource);
    ban(banned, node, 'failures', resource.id, failureOf('probe', resource, node));
    resource.role = ROLE.stopped;
    return;
  }
  if (entry.status === 'cancelled') return;
  if (entry.status === 'pending') {
    replayPending(cluster, replay, record);
    return;
  }
  if (entry.status === 'done') {
    replayResult(cluster, replay, record, entry.exitCode);
    return;
  }
  replayFailure(cluster, replay, entry);
}

/**
 * Applies a failure from before the latest probe, after all other records. The probe determines the role, with one
 * exception: a blocked resource counts as active until it is cleaned up, so that nothing is started in its place.
 */
export function replayEarlierFailure(cluster: Cluster, replay: Replay, record: OperationRecord): void {
  const { resource } = replay;
  const { role } = resource;
  const { hasFailedDemotion } = replay;
  if (!survivesProbe(failureHandling(cluster, resource, record.operation, record.intervalMs).handling)) return;
  replayRecord(cluster, replay, record);
  replay.hasFailedDemotion = hasFailedDemotion;
  if (role === ROLE.unknown || (replay.handling !== HANDLING.block && !replay.isStopBlocked)) resource.role = role;
}

const outermostClone = (resource: Resource): Resource => {
  const top = topOf(resource);
  return isAnonymousClone(top) ? top : resource.unique ? resource : top;
};

function replayPending(cluster: Cluster, { resource, node, lastFailure }: Replay, record: OperationRecord): void {
  if (
    lastFailure &&
    record.intervalMs !== 0 &&
    lastFailure.operation === record.operation &&
    lastFailure.intervalMs === record.intervalMs &&
    compareRecords(lastFailure, record, true) > 0
  ) {
    return;
  }
  if (record.operation === 'start') {
    setActive(resource);
  } else if (record.operation === 'promote') {
    resource.role = ROLE.promoted;
  } else if (record.operation === 'migrate_to' && node.unclean) {
    replayUnfinishedMigrateTo(cluster, resource, record);
  }
  if (resource.pendingTask === null && !isProbe(record)) {
    resource.pendingTask = record.operation;
    resource.pendingNode = node;
  }
}

/**
 * Updates the entry's status according to its exit code. Does nothing if the operation did not complete, because its
 * exit code is then meaningless.
 */
function remap(cluster: Cluster, replay: Replay, entry: Entry, isForgiven: boolean): void {
  const { record } = entry;
  if (entry.status !== 'done' && entry.status !== 'error') return;
  const { resource } = replay;
  const expected = record.expectedExitCode;
  entry.exitCode = plainExitCode({ operation: record.operation, exitCode: entry.exitCode });
  if (expected < 0) entry.status = entry.exitCode === OCF.ok ? 'done' : 'error';
  else if (entry.exitCode === expected) {
    entry.status = 'done';
  } else if (entry.status === 'done') entry.status = 'error';
  switch (entry.exitCode) {
    case OCF.ok:
      if (isProbe(record) && expected === OCF.notRunning) entry.status = 'done';
      break;
    case OCF.notRunning:
      if (isProbe(record) || expected === entry.exitCode || !resource.managed) {
        entry.status = 'done';
        resource.role = ROLE.stopped;
        replay.handling = HANDLING.ignore;
        setNextRole(resource, ROLE.unknown);
      }
      break;
    case OCF.promoted:
      if (isProbe(record) && entry.exitCode !== expected) entry.status = 'done';
      resource.role = ROLE.promoted;
      break;
    case OCF.failedPromoted:
      resource.role = ROLE.promoted;
      entry.status = 'error';
      break;
    case OCF.notConfigured:
      // Agents also return this code for problems of one host, such as a missing network interface, so it is not fatal.
      entry.status = 'hard-error';
      break;
    case OCF.unimplemented:
      if (record.intervalMs === 0) {
        if (!isForgiven) blockIfUnrecoverable(cluster, replay, record);
        entry.status = 'hard-error';
      } else entry.status = 'not-supported';
      break;
    case OCF.notInstalled:
    case OCF.invalidParameter:
    case OCF.insufficientPrivileges:
      if (!isForgiven) blockIfUnrecoverable(cluster, replay, record);
      entry.status = 'hard-error';
      break;
    default:
      // An unknown exit code is a failure even if it was the expected one.
      if (entry.status === 'done') entry.status = 'error';
  }
}

/**
 * Blocks the resource if its stop failed with a hard error, which a retry cannot fix, and its node cannot be fenced.
 */
function blockIfUnrecoverable(cluster: Cluster, { resource, node }: Replay, record: OperationRecord): void {
  if (record.operation !== 'stop' || canFence(cluster, node)) return;
  resource.managed = false;
  resource.blocked = true;
}

/**
 * True if the record is a failed monitor whose recovery has not begun. Such a record outlasts the `failure-timeout`.
 * Otherwise the resource would count as running again while its dependents stop, and they would start without it.
 */
function awaitsRecovery(cluster: Cluster, { resource, node }: Replay, record: OperationRecord): boolean {
  if (record.intervalMs === 0 || !resource.managed || node.maintenance) return false;
  const { handling } = failureHandling(cluster, resource, record.operation, record.intervalMs);
  if ((handling !== HANDLING.restart && handling !== HANDLING.demote) || exitCodeOf(record) === record.expectedExitCode)
    return false;
  const history = cluster.history.get(node.name)?.get(resource.historyName ?? resource.id);
  const isLater = ({ callId, status }: OperationRecord): boolean => status !== 'pending' && callId > record.callId;
  return history !== undefined && !allRecordsOf(history).some(isLater);
}

/** True if the record has expired. Also notes the fail counts that have expired. */
function checkExpiry(cluster: Cluster, { resource, node }: Replay, record: OperationRecord): boolean {
  if (record.status === 'not-installed') return false;
  const isLastFailure = record.id.endsWith('_last_failure_0');
  let expired = false;
  let unexpired = 0;
  if (resource.failureTimeoutMs > 0 && record.lastChangeMs !== undefined) {
    const counted = countFailures(cluster, resource, node, true);
    unexpired = counted.count;
    expired = hasExpired(record.lastChangeMs, resource.failureTimeoutMs, cluster.nowMs);
    if (unexpired > 0) recheckAfter(cluster, counted.lastFailureMs + resource.failureTimeoutMs);
    // A failed stop blocks its resource even without a fail count, which a removed resource does not keep.
    else if (!expired && record.operation === 'stop' && exitCodeOf(record) !== record.expectedExitCode)
      recheckAfter(cluster, record.lastChangeMs + resource.failureTimeoutMs);
  }
  if (expired && countFailures(cluster, resource, node, false).count > 0) {
    if (unexpired === 0) resource.obsoleteFailures.set(node, { code: 'failure-expired' });
    else expired = false;
  }
  if (!expired && isLastFailure) cluster.lastFailures.push({ resource, node, record });
  const code = exitCodeOf(record);
  const stateful =
    code === OCF.ok ||
    code === OCF.notRunning ||
    code === OCF.promoted ||
    code === OCF.degraded ||
    code === OCF.degradedPromoted;
  return expired && !(isProbe(record) && stateful);
}

/**
 * True if the failed start or monitor ran with different parameters than the current ones, so its failure is no longer
 * relevant.
 */
function ranWithOtherParameters(cluster: Cluster, resource: Resource, node: Node, record: OperationRecord): boolean {
  if (record.operation !== 'start' && record.operation !== 'monitor') return false;
  return resource.model !== null && hasOtherParameters(cluster.model, resource.model, node.attributes, record);
}

/** Notes the fail counts of resources whose parameters have changed since they failed. */
export function forgetChangedFailures(cluster: Cluster): void {
  for (const { resource, node, record } of cluster.lastFailures) {
    if (!node.unclean && ranWithOtherParameters(cluster, resource, node, record)) {
      resource.obsoleteFailures.set(node, { code: 'changed-since-failure' });
    }
  }
}

/** Applies the result of a successful operation. */
function replayResult(cluster: Cluster, replay: Replay, record: OperationRecord, exitCode: number): void {
  const { resource } = replay;
  let clearsFailure = false;
  if (exitCode === OCF.notInstalled) resource.role = ROLE.stopped;
  else if (exitCode === OCF.notRunning) clearsFailure = true;
  else {
    switch (record.operation) {
      case 'monitor': {
        const last = replay.lastFailure;
        clearsFailure = last?.operation === 'monitor' && last.intervalMs === record.intervalMs;
        if (resource.role < ROLE.started) setActive(resource);
        break;
      }
      case 'start':
      case 'migrate_from':
        resource.role = ROLE.started;
        clearsFailure = true;
        break;
      case 'stop':
        resource.role = ROLE.stopped;
        clearsFailure = true;
        break;
      case 'promote':
        resource.role = ROLE.promoted;
        clearsFailure = true;
        break;
      case 'demote':
        clearsFailure = replay.handling === HANDLING.demote;
        resource.role = ROLE.unpromoted;
        break;
      case 'migrate_to':
        replayMigrateTo(cluster, replay, record);
        break;
      default:
        if (resource.role < ROLE.started) setActive(resource);
    }
  }
  if (changesResource(record.operation) || exitCode === OCF.notRunning) {
    replay.hasFailedStop &&= record.operation === 'demote';
    replay.hasFailedDemotion = false;
  }
  if (clearsFailure) clearPastFailure(replay);
}

function clearPastFailure(replay: Replay): void {
  replay.isStopBlocked = false;
  switch (replay.handling) {
    case HANDLING.stop:
    case HANDLING.ban:
    case HANDLING.standby:
    case HANDLING.fence:
      return;
    default:
  }
  replay.handling = HANDLING.ignore;
  setNextRole(replay.resource, ROLE.unknown);
}

function replayFailure(cluster: Cluster, replay: Replay, entry: Entry): void {
  const { resource, node } = replay;
  const { record } = entry;
  const configured = failureHandling(cluster, resource, record.operation, record.intervalMs);
  const isSpared =
    record.operation === 'stop' && configured.handling === HANDLING.fence && node.model.blocksOnFailedStop;
  const failure = isSpared ? { ...configured, handling: HANDLING.block } : configured;
  const banned = resource.unique ? resource : topOf(resource);
  if (entry.status === 'not-installed') {
    if (failure.handling === HANDLING.ignore) replay.handling = HANDLING.ban;
    ban(banned, node, 'failures', resource.id, failureOf(record.operation, resource, node));
    applyFailure(cluster, replay, entry, failure);
    return;
  }
  if (failure.handling === HANDLING.ignore) {
    replayResult(cluster, replay, record, record.expectedExitCode);
    resource.failureIgnored = true;
    resource.failedOperations.push({ node, record });
    return;
  }
  applyFailure(cluster, replay, entry, failure);
  if (entry.status === 'hard-error') {
    ban(banned, node, 'failures', resource.id, failureOf(record.operation, resource, node));
  } else if (entry.status === 'fatal-error') {
    // A fatal error bans the resource from every node, including nodes for which it has no score entry yet.
    for (const each of cluster.nodes) {
      ban(banned, each, 'failures', resource.id, failureOf(record.operation, resource, node));
    }
  }
}

function applyFailure(cluster: Cluster, replay: Replay, entry: Entry, failure: FailureHandling): void {
  const { resource, node } = replay;
  const { record } = entry;
  replay.lastFailure = record;
  resource.failedOperations.push({ node, record });
  if (replay.handling < failure.handling) replay.handling = failure.handling;
  if (record.operation === 'stop' && failure.handling === HANDLING.block) replay.isStopBlocked = true;
  applyFailureToRole(cluster, replay, entry, failure);
  if (isProbe(record) && entry.exitCode === OCF.notInstalled) resource.role = ROLE.stopped;
  else if (resource.role < ROLE.started) setActive(resource);
  if (failure.roleAfter !== ROLE.started && resource.nextRole < failure.roleAfter) {
    setNextRole(resource, failure.roleAfter, 'on-fail');
  }
  if (failure.roleAfter === ROLE.stopped) banEverywhere(cluster, resource, record);
}

function applyFailureToRole(cluster: Cluster, replay: Replay, entry: Entry, failure: FailureHandling): void {
  const { resource, node } = replay;
  switch (entry.record.operation) {
    case 'stop':
      replay.hasFailedStop = true;
      ban(resource, node, 'failures', resource.id, { code: 'failed-stop', node: node.name });
      break;
    case 'migrate_to':
      replayMigrateToFailure(cluster, replay, entry.record);
      break;
    case 'migrate_from':
      replayMigrateFromFailure(cluster, replay, entry.record);
      break;
    case 'promote':
      resource.role = ROLE.promoted;
      break;
    case 'demote':
      replay.hasFailedDemotion = entry.exitCode !== OCF.notRunning;
      if (failure.handling === HANDLING.block) {
        resource.role = ROLE.promoted;
        setNextRole(resource, ROLE.stopped, 'on-fail=block');
      } else resource.role = entry.exitCode === OCF.notRunning ? ROLE.stopped : ROLE.unpromoted;
      break;
    default:
  }
}

function banEverywhere(cluster: Cluster, resource: Resource, record: OperationRecord): void {
  const banned = resource.parent && isAnonymousClone(topOf(resource)) ? topOf(resource) : resource;
  for (const node of cluster.nodes) {
    ban(banned, node, 'failures', resource.id, {
      code: 'stopped-by-failure',
      resource: resource.id,
      task: record.operation,
    });
  }
}

const failureOf = (task: string, resource: Resource, node: Node): PlanReason => ({
  code: 'operation-failed',
  task,
  resource: resource.id,
  node: node.name,
});
