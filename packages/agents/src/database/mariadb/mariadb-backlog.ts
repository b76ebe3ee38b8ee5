/** Makes a MariaDB replica stop receiving, and apply what it has received. */
import { resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { t } from '@nyx/foundation';
import { runClient } from '../client-programs.ts';
import { formatGtids, LOCAL_DOMAIN } from './gtid.ts';
import { END_CLIENT_SESSIONS, LOAD, type MariadbSession, type Row, sqlString } from './mariadb-client.ts';
import { applyError, hasBacklog, LOOK, storedBy } from './mariadb-facts.ts';
import type { MariadbSettings } from './mariadb-settings.ts';

const POLL_MS = 20;
/** The clients of a replica lose their sessions this often, because their locks can hold up its backlog. */
export const CLIENTS_GRACE_MS = 1000;

/**
 * Closes the connection to the primary at once. STOP SLAVE would first spend a second on the attempt to disconnect from
 * a primary that has lost power. The thread is still listed for that time.
 */
export async function stopReceiving(session: MariadbSession, signal: AbortSignal): Promise<void> {
  const { id } = await session.ask(
    "SELECT MAX(id) AS id FROM information_schema.processlist WHERE command = 'Slave_IO';",
    signal,
  );
  if (id === undefined) return;
  await session.ask(`KILL CONNECTION ${id};`, signal).catch(() => session.ask('STOP SLAVE IO_THREAD;', signal));
}

/**
 * With GTIDs, the start of a thread discards the relay log unless the other thread runs. So does a CHANGE MASTER that
 * does not name a place in that log. Without GTIDs the log stays. The replica is then disconnected, and the next
 * `follow` selects them again.
 */
async function resumeApplying(session: MariadbSession, look: Row, signal: AbortSignal): Promise<void> {
  if (look.Slave_SQL_Running === 'Yes' && look.SQL_Delay === '0') return;
  const place = await session.ask('STOP SLAVE; SHOW SLAVE STATUS;', signal);
  await session.ask(
    `CHANGE MASTER TO master_use_gtid = no, master_delay = 0,
      relay_log_file = ${sqlString(place.Relay_Log_File ?? '')}, relay_log_pos = ${Number(place.Relay_Log_Pos)};
    START SLAVE SQL_THREAD; SET GLOBAL rpl_semi_sync_slave_enabled = OFF;`,
    signal,
  );
}

/**
 * Returns once the replica has applied all that it has received. Throws the server's error if it cannot.
 * The clients keep their sessions for `graceMs`. A promotion or a stop ends them anyway, and need not wait.
 */
export async function applyBacklog(session: MariadbSession, signal: AbortSignal, graceMs = 0): Promise<void> {
  let look = await session.ask(LOOK, signal);
  if (!hasBacklog(look)) return;
  // A thread that waits for a lock cannot always be stopped.
  if (look.SQL_Delay !== '0') await session.ask(END_CLIENT_SESSIONS, signal);
  await resumeApplying(session, look, signal);
  for (let dueMs = performance.now() + graceMs; ; await pause(POLL_MS, undefined, { signal })) {
    look = await session.ask(LOOK, signal);
    if (!hasBacklog(look)) return;
    if (look.Slave_SQL_Running !== 'Yes') throw new Error(applyError(look) ?? t`replication was stopped by hand`);
    if (performance.now() < dueMs) continue;
    await session.ask(END_CLIENT_SESSIONS, signal);
    dueMs = performance.now() + CLIENTS_GRACE_MS;
  }
}

/** Returns the file that lists the relay logs, unless the server has no source. */
export const relayIndexOf = ({ datadir }: MariadbSettings, { relayIndex, Relay_Log_File }: Row): string | undefined =>
  Relay_Log_File && resolve(datadir, relayIndex ?? Relay_Log_File.replace(/\d+$/, 'index'));

/** The log can end in the middle of a transaction, which the end of the session then rolls back. */
const REPLAY = `cd "$0" && setpriv --reuid mysql --regid mysql --init-groups xargs -a "$1" -d '\\n' \
  mariadb-binlog --no-defaults --skip-gtid-strict-mode --ignore-domain-ids=${LOCAL_DOMAIN} --start-position="$2" |
  ${LOAD} -S "$3" -u "$4"`;

/**
 * Applies the commits that the replica had received before its server was restarted. The server would discard them as
 * soon as a replication thread starts, because it expects its primary to send them again.
 */
export async function replayRelayLog(session: MariadbSession, settings: MariadbSettings, signal: AbortSignal) {
  const look = await session.ask(LOOK, signal);
  const index = relayIndexOf(settings, look);
  if (!index || look.Gtid_IO_Pos) return;
  await session.ask(END_CLIENT_SESSIONS, signal);
  const { datadir, socket, test_user, test_passwd } = settings;
  const words = ['sh', '-c', REPLAY, datadir, index, formatGtids(storedBy(look)), socket, test_user];
  await runClient({ words, environment: { MYSQL_PWD: test_passwd } }, signal);
}
