/** Applies the commands that change the record of a database's copies. Each is committed like any other change. */

import { databaseNamed, databasePeer, type ReplicatedDatabase } from '@nyx/config';
import type { CommandSummary } from '../../../reporting/command-events.ts';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { copyFlaw, firstPrimary, unsettledPeer } from '../../rules/database-copies.ts';
import { type ClusterState, type ConfiguredState, isNodeOnline } from '../../state/cluster-state.ts';
import { type DatabaseRecord, isCurrentReplica, withoutCurrentReplica } from '../../state/database-record.ts';
import { proposedRecordOf, recordOf, reportOf } from '../../state/databases.ts';
import type { CommandOf } from '../context.ts';
import { unknownNode } from '../names.ts';

export type DatabaseCommand = CommandOf<'record-database' | 'promote-database' | 'rebuild-database'>;
type Result = { readonly database: DatabaseRecord; readonly summary: CommandSummary } | Refusal;

interface Subject {
  readonly state: ClusterState;
  readonly database: ReplicatedDatabase;
  readonly record: DatabaseRecord | undefined;
  /** The node that the command is about. */
  readonly node: string;
}

/** Returns the record after the command is committed, or a refusal. */
export function recordAfter(
  { state, configuration }: ConfiguredState,
  sender: string,
  command: DatabaseCommand,
): Result {
  const database = databaseNamed(configuration, command.resource);
  if (!database) return refusalFor('not-a-database', { resource: command.resource });
  const node = command.type === 'record-database' ? sender : command.node;
  if (!database.nodes.includes(node)) return unknownNode(node, database.nodes);
  const subject = { state, database, record: proposedRecordOf(state, database.primitive), node };
  if (command.type === 'promote-database') return promote(subject, command.acceptDataLoss);
  if (command.type === 'rebuild-database') return rebuild(subject);
  return observe(subject, command.change) ?? refusalFor('database-record-changed', { resource: database.resource });
}

/** Whether the committed record already is what the command asks for, and no proposal would change it. */
export function leavesRecord(cluster: ConfiguredState, sender: string, command: DatabaseCommand): boolean {
  const after = recordAfter(cluster, sender, command);
  if ('code' in after) return false;
  const { resource } = after.database;
  const record = recordOf(cluster.state, resource);
  const fieldsOf = ({ primary, replica, hold, isRebuilding }: DatabaseRecord): string =>
    JSON.stringify([primary.node, primary.data, replica?.node, replica?.data, replica?.run, hold, isRebuilding]);
  return (
    record !== undefined &&
    record === proposedRecordOf(cluster.state, resource) &&
    fieldsOf(record) === fieldsOf(after.database)
  );
}

/** Returns `null` if the record no longer is what the node has assumed. */
function observe(subject: Subject, change: CommandOf<'record-database'>['change']): Result | null {
  const { state, database, record, node } = subject;
  const parameters = { resource: database.resource, node };
  if (change.type === 'first') return record ? null : first(subject);
  if (!record) return null;
  const isPrimary = record.primary.node === node;
  if (change.type === 'rebuilt') {
    if (isPrimary || !record.isRebuilding) return null;
    const after = { ...record, isRebuilding: false, ...(change.isDone && { replica: null, hold: 'never' as const }) };
    return {
      database: after,
      summary: { code: 'database-rebuilt', parameters: { ...parameters, isDone: change.isDone } },
    };
  }
  if (change.type === 'replica') {
    const { type: _, ...replica } = change;
    if (!isPrimary || record.isRebuilding || databasePeer(database, node) !== replica.node) return null;
    const code = replica.run === null ? 'database-replica-connected' : 'database-replica-current';
    const summary = { code, parameters: { ...parameters, node: replica.node } } as const;
    return { database: { ...record, replica, hold: 'never' }, summary };
  }
  const own = isPrimary ? record.primary : isCurrentReplica(record, node) ? record.replica : null;
  if (own?.data !== change.data || unsettledPeer(state, database, node) !== null) return null;
  const exchanged = { ...record, primary: { node, data: change.data }, replica: { ...record.primary, run: null } };
  const after = isPrimary ? withoutCurrentReplica(record) : exchanged;
  return { database: after, summary: { code: 'database-alone', parameters } };
}

/** Returns the peer's files as they are reported now. */
function peerCopy({ state, database, node }: Subject): DatabaseRecord['replica'] {
  const peer = databasePeer(database, node);
  const data = reportOf(state, database.primitive, peer)?.data;
  return peer !== null && data ? { node: peer, data, run: null } : null;
}

function first(subject: Subject): Result | null {
  const { state, database, node } = subject;
  const data = reportOf(state, database.primitive, node)?.data;
  if (!data || firstPrimary(state, database) !== node) return null;
  const copies = { primary: { node, data }, replica: peerCopy(subject) };
  return {
    database: { resource: database.primitive, ...copies, hold: 'never', isRebuilding: false },
    summary: { code: 'database-alone', parameters: { resource: database.resource, node } },
  };
}

function promote(subject: Subject, acceptsDataLoss: boolean): Result {
  const { state, database, record, node } = subject;
  const { resource, primitive } = database;
  const summary = { code: 'database-primary-chosen', parameters: { resource, node } } as const;
  const data = isNodeOnline(state, node) && reportOf(state, primitive, node)?.data;
  if (!data) return refusalFor('database-without-data', { resource, node });
  const flaw = record && copyFlaw(state, database, node);
  if (record?.primary.node === node && (flaw === null || flaw === 'peer-connected'))
    return { database: record, summary };
  if (flaw === null || flaw === 'lagging') return refusalFor('database-replica-current', { resource, node });
  const lost = unsettledPeer(state, database, node);
  if (lost !== null) return refusalFor('replica-peer-unconfirmed', { node: lost });
  const peer = databasePeer(database, node);
  const theirs = peer !== null && isNodeOnline(state, peer) ? reportOf(state, primitive, peer) : undefined;
  const losesNothing = peer === null || theirs?.data === null || theirs?.isEmpty === true;
  if (!losesNothing && !acceptsDataLoss) return refusalFor('database-data-loss', { resource, node, peer });
  // The last report of an absent peer may be older than its files, so all of them are held.
  const copies = { primary: { node, data }, replica: theirs ? peerCopy(subject) : null };
  // An empty copy follows at once, and must not be held for the data that it then receives.
  const hold = theirs?.isEmpty ? 'never' : 'always';
  return { database: { resource: primitive, ...copies, hold, isRebuilding: false }, summary };
}

function rebuild({ state, database: { resource, primitive }, record, node }: Subject): Result {
  if (record?.primary.node === node || reportOf(state, primitive, node)?.role === 'primary')
    return refusalFor('database-is-primary', { resource, node });
  const source =
    record && isNodeOnline(state, record.primary.node) ? reportOf(state, primitive, record.primary.node) : null;
  // A current replica is given up only for a primary that runs. Any other copy can wait for the promotion.
  const hasSource =
    record && source?.data === record.primary.data && (source.role === 'primary' || !isCurrentReplica(record, node));
  if (!hasSource) return refusalFor('database-without-primary', { resource });
  return {
    database: { ...withoutCurrentReplica(record), isRebuilding: true },
    summary: { code: 'database-rebuild-requested', parameters: { resource, node } },
  };
}
