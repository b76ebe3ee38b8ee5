/**
 * Follows a live migration, the only operation whose results concern two nodes. The source sends the resource, so an
 * earlier result of the target no longer shows that it is stopped there (decision 0053).
 */

import { changesResource } from '../history/result-meaning.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord } from '../model/history.ts';
import { isActive, type Result, showsState } from './instance-state.ts';
import { contactWith, isHistoryValid } from './nodes.ts';
import type { Migration } from './observation.ts';
import { isKnown, type Report } from './reports.ts';

export interface MigrationState {
  readonly migration: Migration | null;
  /** The nodes on which a migration that was broken off may have left the resource. */
  readonly toStop: readonly string[];
}

const NO_MIGRATION: MigrationState = { migration: null, toStop: [] };
const brokenOff = (...toStop: readonly string[]): MigrationState => ({ migration: null, toStop });

const hasEnded = ({ status }: OperationRecord): boolean => status !== 'pending' && status !== 'cancelled';

const latestChange = ({ results }: Report): Result | undefined =>
  results.findLast(({ record }) => changesResource(record.operation) && hasEnded(record));

/** Returns the node's `migrate_to`, unless the resource has been started there again. */
function sendingOf({ results }: Report): Result | undefined {
  const latest = results.findLast(
    ({ record: { operation, status } }) =>
      operation === 'migrate_to' || operation === 'start' || (operation === 'migrate_from' && status !== 'pending'),
  );
  return latest?.record.operation === 'migrate_to' && !latest.failure?.hasExpired ? latest : undefined;
}

/**
 * True if both operations have ended, and `record` is known to be the later one. Times order the results of two nodes. If
 * they are equal, call IDs do, which a live cluster counts across all nodes.
 */
function isAfter(record: OperationRecord, other: OperationRecord): boolean {
  if (!hasEnded(record) || !hasEnded(other)) return false;
  if (record.lastChangeMs === other.lastChangeMs) return record.callId > other.callId;
  return (record.lastChangeMs ?? -Infinity) > (other.lastChangeMs ?? Infinity);
}

const hasResultAfter = ({ history }: Report, other: OperationRecord): boolean =>
  history?.operations.some((record) => showsState(record) && isAfter(record, other)) === true;

/** `reports` are those of one slot. */
export function followMigration(model: ClusterModel, reports: readonly Report[]): MigrationState {
  let found = NO_MIGRATION;
  for (const report of reports) {
    const sending = !report.isMerelyStopped && sendingOf(report);
    if (!sending) continue;
    const { migration, toStop } = afterSending(model, reports, report, sending);
    if (migration || toStop.length > 0)
      found = { migration: migration ?? found.migration, toStop: [...found.toStop, ...toStop] };
  }
  return found;
}

function afterSending(
  model: ClusterModel,
  reports: readonly Report[],
  source: Report,
  { record: sending, failure }: Result,
): MigrationState {
  const to = model.nodes.find(({ name }) => name === sending.migrateTarget);
  if (!to || to === source.node) return NO_MIGRATION;
  const ends = { source: source.node.name, target: to.name };
  const target = reports.find(({ node }) => node === to);
  const isOnSource = isActive(source.state);
  const isSourceLost = isOnSource && contactWith(source.node) === 'absent';
  // The target's probe will tell, but it could take what a lost source has half sent for a running resource.
  if (!target || !isKnown(target))
    return isSourceLost && isHistoryValid(model, to) ? brokenOff(ends.source, ends.target) : NO_MIGRATION;

  const last = latestChange(target);
  const hasArrived = last?.record.operation === 'migrate_from' && last.failure === null && isActive(target.state);
  if (hasArrived && hasEnded(sending) && failure === null) {
    const awaitsStop = isOnSource && latestChange(source)?.record === sending;
    return awaitsStop ? { migration: { stage: 'received', ...ends }, toStop: [] } : NO_MIGRATION;
  }
  // The target's own state is up to date. The source has given the resource away, even if it never arrived.
  if (isActive(target.state) || hasResultAfter(target, sending))
    return isOnSource ? brokenOff(ends.source) : NO_MIGRATION;
  if (!isOnSource) return brokenOff(ends.target);
  const canContinue = source.state.kind === 'running' && !isSourceLost && contactWith(to) !== 'absent';
  return canContinue ? { migration: { stage: 'sent', ...ends }, toStop: [] } : brokenOff(ends.source, ends.target);
}
