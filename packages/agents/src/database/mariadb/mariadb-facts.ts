/** The look at a MariaDB server, and what its answer means. */
import { t } from '@nyx/foundation';
import type { PrimaryFacts, ReplicaFacts, ReplicationFault } from '../database-contract.ts';
import { formatGtids, type Gtid, isUnique, newestOf, offsetOf, positionOf } from './gtid.ts';
import type { MariadbSession, Row } from './mariadb-client.ts';

/** The server has no value for "never". This is about a century. */
export const ENDLESS_MS = 3e12;
/** The primary's binary log does not contain the replica's position. */
export const NOT_IN_LOG = '1236';

const STATUS = {
  isWaitingOn: 'Rpl_semi_sync_master_status',
  replicas: 'Rpl_semi_sync_master_clients',
  waiting: 'Rpl_semi_sync_master_wait_sessions',
  confirmed: 'Rpl_semi_sync_master_yes_tx',
  logFile: 'Binlog_snapshot_file',
  logOffset: 'Binlog_snapshot_position',
};

/** Needs no lock that a waiting commit holds, unlike SHOW MASTER STATUS or a query of the users. */
export const LOOK = `SELECT ${Object.entries(STATUS)
  .map(([alias, name]) => `MAX(IF(variable_name = '${name}', variable_value, NULL)) AS ${alias}`)
  .join(', ')} FROM information_schema.global_status;
SHOW SLAVE STATUS;
SELECT @@read_only AS isReplica, @@server_id AS server, @@gtid_binlog_pos AS logged, @@gtid_slave_pos AS applied,
  @@log_bin AS hasLog, @@relay_log_index AS relayIndex, @@rpl_semi_sync_slave_enabled AS follows,
  @@log_bin AND @@sync_binlog = 1 AND @@innodb_flush_log_at_trx_commit IN (1, 3) AND @@rpl_semi_sync_master_enabled
    AND @@rpl_semi_sync_master_wait_no_slave AND @@rpl_semi_sync_master_wait_point = 'AFTER_SYNC'
    AND @@rpl_semi_sync_master_timeout >= ${ENDLESS_MS} AS hasRule,
  (SELECT COUNT(*) FROM information_schema.schemata
    WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')) AS userSchemas;`;

/** The transactions that are in the tables. `gtid_current_pos` would omit those that were logged under another ID. */
export const storedBy = ({ logged = '', applied = '' }: Row): Gtid[] => newestOf(logged, applied);

const receivedBy = ({ logged = '', applied = '', Gtid_IO_Pos = '' }: Row): Gtid[] =>
  newestOf(logged, applied, Gtid_IO_Pos);

/** A statement that root has logged in the primary's domain must not count as an applied transaction. */
export const hasBacklog = ({ applied = '', Gtid_IO_Pos = '' }: Row): boolean =>
  offsetOf(newestOf(applied, Gtid_IO_Pos)) > offsetOf(newestOf(applied));

export const isReceiving = ({ Slave_IO_Running = 'No' }: Row): boolean => Slave_IO_Running !== 'No';

export const applyError = (look: Row): string | null =>
  look.Slave_SQL_Running === 'No' && look.Last_SQL_Errno !== '0'
    ? `${look.Last_SQL_Error} (${look.Last_SQL_Errno})`
    : null;

/** Whether the apply thread has stopped at a full disk. The server calls a table that cannot grow "full", error 1114. */
export const hasStoppedAtFullDisk = (look: Row): boolean =>
  applyError(look) !== null &&
  (look.Last_SQL_Errno === '1114' || /(Errcode|errno):? 28\b/.test(look.Last_SQL_Error ?? ''));

/** A query of `information_schema.processlist` would itself need room, for a temporary table on disk. */
export async function waitsForDisk(session: MariadbSession, signal: AbortSignal): Promise<boolean> {
  const [names = [], ...rows] = (await session.lines('SHOW PROCESSLIST;', signal)).map((line) => line.split('\t'));
  return rows.some((row) => row[names.indexOf('State')] === 'Waiting for someone to free space');
}

export const fullDisk = (): string => t`the disk is full, and the server waits for free space`;

export const linkError = (look: Row): string | null =>
  look.Last_IO_Errno === '0' ? null : `${look.Last_IO_Error} (${look.Last_IO_Errno})`;

const commonFacts = (look: Row, gtids: readonly Gtid[]) => ({
  position: positionOf(gtids),
  description: `GTID ${formatGtids(gtids) || '-'}`,
  isEmpty: look.userSchemas === '0',
});

export const primaryFacts = (look: Row, waitingMs: number): PrimaryFacts => ({
  role: 'primary',
  ...commonFacts(look, storedBy(look)),
  // The primary takes the first acknowledgment, so a second semisynchronous replica would answer for the peer.
  isSynchronous: look.hasRule === '1' && look.isWaitingOn === 'ON' && Number(look.replicas) <= 1,
  hasReplica: Number(look.replicas) > 0,
  waitingMs,
  confirmedOffset: null,
});

/** Only `follow` enables `rpl_semi_sync_slave_enabled`, which tells an administrator's STOP SLAVE from a disconnection. */
function linkOf(look: Row, isDiskFull: boolean): Pick<ReplicaFacts, 'link' | 'fault'> {
  if (look.Master_Host === undefined || look.follows === '0') return { link: 'none', fault: null };
  if (isDiskFull) return { link: 'connecting', fault: { kind: 'link', message: fullDisk() } };
  if (look.Slave_IO_Running === 'Yes') return { link: 'streaming', fault: null };
  const kind = look.Last_IO_Errno === NOT_IN_LOG ? 'history' : 'link';
  const message = linkError(look) ?? (isReceiving(look) ? null : t`replication was stopped by hand`);
  return { link: 'connecting', fault: message === null ? null : { kind, message } };
}

export const changedData = (): string => t`a statement has changed data on this replica`;

/** What the driver knows about a replica beside the server's answer. */
export interface ReplicaNotes {
  readonly run: string;
  /** Why the last `follow` has not connected it. */
  readonly refusal: ReplicationFault | null;
  readonly hasChangedData: boolean;
  readonly isRestored: boolean;
  readonly isDiskFull: boolean;
  /** It has stopped at a full disk, which has room again. Like a replica without a source, it then needs a `follow`. */
  readonly hasRoomAgain: boolean;
  /** How long it has had a backlog that it does not apply. */
  readonly pausedMs: number;
}

export function replicaFacts(look: Row, notes: ReplicaNotes): ReplicaFacts {
  const gtids = receivedBy(look);
  const { link, fault } = linkOf(look, notes.isDiskFull);
  const refusal = link === 'none' ? notes.refusal : null;
  const message = notes.hasChangedData ? changedData() : applyError(look);
  // Data that an earlier release has promoted lacks Nyx's marks, and either copy may have been restored since.
  const lineage = formatGtids(gtids.map((gtid) => (isUnique(gtid) ? gtid : { ...gtid, sequence: 0 })));
  return {
    role: 'replica',
    ...commonFacts(look, gtids),
    // Without GTIDs, the server does not say what it has received.
    ...((notes.hasChangedData || (link !== 'none' && look.Using_Gtid === 'No')) && { position: null }),
    run: notes.hasChangedData ? `${notes.run}-changed` : notes.run,
    link: refusal?.kind === 'history' ? 'connecting' : notes.hasRoomAgain ? 'none' : link,
    fault: refusal ?? (message === null ? fault : { kind: 'apply', message }),
    lagSeconds: Number(look.Seconds_Behind_Master ?? Math.floor(notes.pausedMs / 1000)),
    // Without a GTID nothing shows that two servers have the same data, and two backups can be of any age.
    unused: gtids[0] && !notes.isRestored ? { lineage, isCopy: String(gtids[0].server) !== look.server } : null,
  };
}
