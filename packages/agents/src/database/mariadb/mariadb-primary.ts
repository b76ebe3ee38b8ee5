/** Makes a MariaDB server a primary, sets its semisynchronous mode, and ends its commits. */
import { firstSequence } from './gtid.ts';
import { END_CLIENT_SESSIONS, type MariadbSession, type Row } from './mariadb-client.ts';
import { ENDLESS_MS, fullDisk, LOOK, storedBy, waitsForDisk } from './mariadb-facts.ts';

/** While a node runs an earlier release, no manager ends the wait for a lost replica. */
const MIXED_TIMEOUT_MS = 3000;

export const ASYNCHRONOUS = 'SET GLOBAL rpl_semi_sync_master_enabled = OFF;';

export const synchronous = (timeoutMs = ENDLESS_MS): string =>
  `SET GLOBAL sync_binlog = 1, GLOBAL innodb_flush_log_at_trx_commit = 1, GLOBAL rpl_semi_sync_master_timeout = ${timeoutMs},
    GLOBAL rpl_semi_sync_master_wait_no_slave = ON, GLOBAL rpl_semi_sync_master_wait_point = AFTER_SYNC,
    GLOBAL rpl_semi_sync_master_enabled = ON;`;

/**
 * An open session would keep the replica's domain, so it ends. The flush only puts the new sequence number into the
 * binary log, which also gives a position to data that is older than that log.
 */
export const promotion = (look: Row, isMixed: boolean): string =>
  `STOP SLAVE SQL_THREAD; SET GLOBAL rpl_semi_sync_slave_enabled = OFF, GLOBAL gtid_domain_id = 0; ${ASYNCHRONOUS}
${END_CLIENT_SESSIONS}
  SET sql_log_bin = 1, gtid_domain_id = 0; SET gtid_seq_no = ${firstSequence(storedBy(look), Date.now())};
  FLUSH QUERY CACHE; SET sql_log_bin = 0;
  ${synchronous(isMixed ? MIXED_TIMEOUT_MS : ENDLESS_MS)}
  SET GLOBAL read_only = OFF;`;

/** Returns only when no commit is in progress. */
const READ_ONLY = 'SET lock_wait_timeout = 1; SET GLOBAL read_only = ON;';

/**
 * Makes the primary read-only, and ends the sessions of its clients. Throws if a commit keeps waiting.
 * The server would report success to that client after a shutdown, after the end of semisynchronous mode, and even after
 * a KILL of another session in the same group commit. So sessions end only while none of them can be committing.
 */
export async function endCommits(session: MariadbSession, signal: AbortSignal): Promise<void> {
  // The statements below write to the disk too, and would wait without a timeout.
  if (await waitsForDisk(session, signal)) throw new Error(fullDisk());
  const look = await session.ask(`${READ_ONLY} ${LOOK}`, signal).catch(() => null);
  // A long statement holds up `read_only` too, and root's commits ignore it.
  if (look?.waiting !== '0')
    await session.ask(
      `SET lock_wait_timeout = 1; BACKUP STAGE START; BACKUP STAGE BLOCK_COMMIT;
${END_CLIENT_SESSIONS}
      BACKUP STAGE END; ${READ_ONLY}`,
      signal,
    );
  await session.ask(`${END_CLIENT_SESSIONS}\n${ASYNCHRONOUS} SET GLOBAL rpl_semi_sync_slave_enabled = OFF;`, signal);
}
