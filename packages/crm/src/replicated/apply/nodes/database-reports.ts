/**
 * Applies what the nodes report about their databases, and what else takes trust away from a copy. None of this waits for
 * a commit: it only withdraws permissions, and a state that has missed it derives it again from the next report.
 */

import { databaseNamed, replicatedDatabases } from '@nyx/config';
import type { DatabaseReport } from '../../messages/database-messages.ts';
import { canBeFabricFenced } from '../../rules/access.ts';
import {
  outdatedAttribute,
  primaryAttribute,
  scoreAttribute,
  setting,
  sourceAttribute,
} from '../../rules/database-attributes.ts';
import { keepsDatabaseRecords } from '../../rules/database-copies.ts';
import { isAvoidedForClients, withChange } from '../../state/agent-attributes.ts';
import type { ClusterState, ConfiguredState, NodeRecord } from '../../state/cluster-state.ts';
import { type DatabaseRecord, isCurrentReplica, withoutCurrentReplica } from '../../state/database-record.ts';
import { recordOf, reportOf, updateRecords } from '../../state/databases.ts';
import { findInstance, type Instance } from '../../state/instance.ts';
import { usesWitness } from '../../state/witness-terms.ts';

export function applyDatabaseReport(
  { state, configuration }: ConfiguredState,
  node: NodeRecord,
  report: DatabaseReport,
) {
  const { resource } = report;
  if (!keepsDatabaseRecords(state) || !databaseNamed(configuration, resource)) return;
  const isNewPrimary = report.role === 'primary' && reportOf(state, resource, node.name)?.role !== 'primary';
  node.databases = [...(node.databases ?? []).filter((each) => each.resource !== resource), report];
  // A switchover must lose nothing. If clients reach only the peer, it is a failover, which may lose Redis's last writes.
  if (report.isAhead && !isAvoidedForClients(state.agentAttributes, node.name))
    updateRecords(state, (record) =>
      record.resource === resource && record.primary.node === node.name ? withoutCurrentReplica(record) : record,
    );
  if (!isNewPrimary || isPromotedByCluster(findInstance(state, resource, node.name))) return;
  // Nyx has not promoted this server, so it may have acknowledged writes of its own.
  updateRecords(state, (record) => {
    const isKnownReplica = record.replica?.node === node.name && record.replica.data === report.data;
    return record.resource === resource && isKnownReplica
      ? { ...withoutCurrentReplica(record), hold: 'disputed' }
      : record;
  });
}

/** The report usually comes before the result of the promotion, but a change of the membership can delay it. */
const isPromotedByCluster = (instance: Instance | undefined): boolean =>
  instance !== undefined &&
  (instance.pending.some(({ kind }) => kind === 'promote') ||
    instance.history.findLast(({ intervalMs }) => intervalMs === 0)?.operation === 'promote');

/** Whether the replica's report shows that it has lost something since it became current. */
function hasLostData(state: ClusterState, { resource, replica }: DatabaseRecord): boolean {
  const report = replica && reportOf(state, resource, replica.node);
  if (!report || replica.run === null) return false;
  if (report.data !== replica.data) return true;
  return report.role === 'stopped' ? replica.run !== '' : report.role === 'replica' && report.run !== replica.run;
}

/** Runs after every message. Ends the currency that a report has overtaken, and lets the attributes follow the records. */
export function followDatabases({ state, configuration }: ConfiguredState): void {
  if (state.databases === undefined) return;
  if (state.databases.some((record) => hasLostData(state, record)))
    updateRecords(state, (record) => (hasLostData(state, record) ? withoutCurrentReplica(record) : record));
  for (const database of replicatedDatabases(configuration)) {
    const record = recordOf(state, database.primitive);
    if (!record) continue;
    const isOutdated = (node: string): boolean => node !== record.primary.node && !isCurrentReplica(record, node);
    const changes = [
      // These must not name a primary again if the database is removed and added with other data.
      ...[primaryAttribute(database), sourceAttribute(database)].map((place) => setting(place, null)),
      ...database.nodes.flatMap((node) => [
        setting(scoreAttribute(database, node), null),
        ...(database.kind === 'postgresql'
          ? [setting(outdatedAttribute(database, node), isOutdated(node) ? 'yes' : 'no')]
          : []),
      ]),
    ];
    state.agentAttributes = changes.reduce(withChange, state.agentAttributes);
  }
}

/**
 * Handles an operator's confirmation that the nodes outside `members` are off. One of them may have continued alone.
 *
 * A replica stays current only if that was impossible without ending its manager: `isLive` says that the manager has run
 * since the two nodes last agreed, and the peer could have continued only after powering this node off.
 */
export function doubtDatabases(
  { state, configuration }: ConfiguredState,
  members: readonly string[],
  isLive: boolean,
): void {
  const couldOutlive = (node: string): boolean =>
    !isLive || !configuration.quorum.twoNode || usesWitness(state) || canBeFabricFenced(configuration, node);
  updateRecords(state, (record) => {
    const { primary, replica, hold } = record;
    if (databaseNamed(configuration, record.resource)?.nodes.every((node) => members.includes(node))) return record;
    const isStale = replica !== null && !members.includes(primary.node) && couldOutlive(replica.node);
    return { ...(isStale ? withoutCurrentReplica(record) : record), hold: hold === 'never' ? 'if-promoted' : hold };
  });
}
