/** Connects a MariaDB replica to its primary, if its data is an earlier state of the primary's. */
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { t } from '@nyx/foundation';
import { readSmallFile } from '../database-files.ts';
import type { DriverCall } from '../driver.ts';
import { formatGtids, type Gtid, isUnique, LOCAL_DOMAIN, newestOf, offsetOf, parseGtids } from './gtid.ts';
import { askPrimary, type MariadbSession, type Row, sqlString } from './mariadb-client.ts';
import { isReceiving, LOOK, linkError, NOT_IN_LOG, storedBy } from './mariadb-facts.ts';
import type { MariadbSettings } from './mariadb-settings.ts';

const POLL_MS = 20;
/** The name of a second connection, whose relay log is never applied. */
const TRIAL = "'nyx_trial'";

/** Strict mode refuses a position that omits the replica's local statements. */
const setPosition = (gtids: readonly Gtid[]): string =>
  `SET GLOBAL gtid_strict_mode = OFF; SET GLOBAL gtid_slave_pos = '${formatGtids(gtids)}', GLOBAL gtid_strict_mode = ON;`;

/** Returns the position of a restored base backup, or `null` if the server has logged something since, or is none. */
export async function restoredPosition({ datadir }: MariadbSettings, look: Row): Promise<string | null> {
  if (newestOf(look.logged ?? '').length > 0) return null;
  for (const name of ['mariadb_backup_info', 'xtrabackup_info']) {
    const text = (await readSmallFile(join(datadir, name)))?.text;
    if (text) return /GTID of the last change '([\d,-]*)'/.exec(text)?.[1] ?? '';
  }
  return null;
}

/** A base backup has no binary log, and would show the position at which its server last was a replica. */
export async function adoptBackup(session: MariadbSession, settings: MariadbSettings, look: Row, signal: AbortSignal) {
  const restored = await restoredPosition(settings, look);
  if (restored) await session.ask(`RESET SLAVE ALL; ${setPosition(newestOf(restored, look.applied ?? ''))}`, signal);
}

const isAmong = (gtid: Gtid, list: string): boolean =>
  formatGtids(parseGtids(list))
    .split(',')
    .includes(formatGtids([gtid]));

/**
 * Whether the primary may have begun as this copy. By itself, it would ignore a domain that it lacks, and send an empty
 * server a log that begins after the first data.
 */
function mayPrecede(look: Row, theirs: string, isKnown: boolean): boolean {
  const own = storedBy(look);
  const isShared = ({ domain, server, sequence }: Gtid): boolean =>
    parseGtids(theirs).some((each) => each.domain === domain && each.server === server && each.sequence >= sequence);
  // A reinstalled host has its former server ID, and counts the same first GTIDs again.
  const isProof = (gtid: Gtid): boolean => isKnown || isUnique(gtid) || isAmong(gtid, look.applied ?? '');
  return own.every(isShared) && own.some(isProof);
}

/**
 * Returns the primary's error if its binary log lacks the position. The trial is asynchronous, because MariaDB 10.11 never
 * sends that error to a semisynchronous replica, which then seems to be streaming.
 */
async function tryPosition(session: MariadbSession, source: string, own: readonly Gtid[], signal: AbortSignal) {
  await session.ask(`CHANGE MASTER ${TRIAL} TO ${source}; START SLAVE ${TRIAL} IO_THREAD;`, signal);
  for (;;) {
    const trial = await session.ask(`SHOW SLAVE ${TRIAL} STATUS;`, signal);
    const error = linkError(trial);
    if (error !== null || !isReceiving(trial) || offsetOf(newestOf(trial.Gtid_IO_Pos ?? '')) > offsetOf(own)) {
      await session.ask(`STOP SLAVE ${TRIAL}; RESET SLAVE ${TRIAL} ALL;`, signal);
      if (trial.Last_IO_Errno === NOT_IN_LOG || (error === null && isReceiving(trial))) return error;
      throw new Error(error ?? t`replication was stopped by hand`);
    }
    await pause(POLL_MS, undefined, { signal });
  }
}

/** Replicates from the peer, and returns `null`. Otherwise returns why the data does not fit, and leaves it unchanged. */
export async function connect(session: MariadbSession, settings: MariadbSettings, call: DriverCall, isKnown: boolean) {
  const { signal } = call;
  const columns = '@@gtid_binlog_state AS state, @@gtid_binlog_pos AS logged, @@gtid_slave_pos AS applied';
  const { host, row: primary } = await askPrimary(settings, call, columns);
  const look = await session.ask(`STOP ALL SLAVES; ${LOOK}`, signal);
  const [own, theirs] = [storedBy(look), `${primary.state},${primary.applied}`];
  if (!mayPrecede(look, theirs, isKnown)) return t`its data is not an earlier state of the primary's data`;
  // The primary would otherwise send what root ran there while it was a replica, from logs that may have expired.
  const skipped = parseGtids(primary.logged ?? '').filter(({ domain }) => domain === LOCAL_DOMAIN);
  // An order that was canceled can have left its trial.
  if ((await session.lines('SHOW ALL SLAVES STATUS;', signal)).some((line) => line.startsWith(TRIAL.slice(1, -1))))
    await session.ask(`RESET SLAVE ${TRIAL} ALL;`, signal);
  await session.ask(`RESET SLAVE ALL; ${setPosition([...own, ...skipped])}`, signal);
  const source = `master_host = ${sqlString(host)}, master_port = ${Number(settings.replication_port)},
    master_user = ${sqlString(settings.replication_user)}, master_password = ${sqlString(settings.replication_passwd)},
    master_use_gtid = slave_pos, master_delay = 0, master_connect_retry = 1, master_heartbeat_period = 1`;
  const error = own.every((gtid) => isAmong(gtid, theirs)) ? null : await tryPosition(session, source, own, signal);
  if (error !== null) return error;
  await session.ask(
    `SET GLOBAL rpl_semi_sync_master_enabled = OFF, GLOBAL rpl_semi_sync_slave_kill_conn_timeout = 1,
      GLOBAL slave_net_timeout = 10, GLOBAL gtid_domain_id = ${LOCAL_DOMAIN};
    CHANGE MASTER TO ${source}; SET GLOBAL rpl_semi_sync_slave_enabled = ON; START SLAVE;`,
    signal,
  );
  return null;
}
