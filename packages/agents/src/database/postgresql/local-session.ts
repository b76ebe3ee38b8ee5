/** Nyx's session with the server on this node, and the one query that a look at the server takes. */
import { setTimeout as pause } from 'node:timers/promises';
import { t } from '@nyx/foundation';
import { ClientSession } from '../client-programs.ts';
import { type Installation, literal } from './installation.ts';
import { REPLICATION_USER } from './remote-primary.ts';

/** A poll is one short query, and lies in the pause of a failover. */
const POLL_MS = 5;
const POLL_MAX_MS = 100;
const RELOAD_MS = 10_000;

/** Positions are in bytes. */
export interface ServerState {
  readonly isStandby: boolean;
  readonly system: string;
  readonly timeline: number;
  /** The end of the WAL that is on disk. */
  readonly flushed: number;
  readonly isEmpty: boolean;
  readonly standbyNames: string;
  /** Whether `synchronous_commit` makes a commit wait for the standby's disk. */
  readonly waitsForFlush: boolean;
  /** On a primary: the position that the peer's standby has on disk, if it is connected. */
  readonly confirmed: number | null;
  /** On a primary: identifies each commit that waits for the standby. */
  readonly waiting: readonly string[] | null;
  /** The value of `nyx.link`, or `null` in a server that Nyx's settings have not started. */
  readonly link: 'none' | 'peer' | null;
  readonly source: string;
  readonly receiver: { readonly pid: number; readonly hasData: boolean } | null;
  readonly replayed: number | null;
  readonly replayAgeSeconds: number | null;
  /** Whether the standby has replayed all its WAL, and waits for more. */
  readonly isIdle: boolean;
  readonly isPaused: boolean;
}

/** The first OID that `initdb` does not use. */
const FIRST_USER_OID = 16384;

/** The server's own `synchronous_commit`. A setting for the superuser or its database hides it from this session. */
const COMMIT_MODE = `SELECT CASE WHEN source NOT IN ('user', 'database', 'database user') THEN setting ELSE coalesce(
    (SELECT setting FROM pg_file_settings WHERE lower(name) = 'synchronous_commit' ORDER BY seqno DESC LIMIT 1), boot_val) END
  FROM pg_settings WHERE name = 'synchronous_commit'`;

/** A base backup streams WAL too, through a slot with its own name or without a position on disk. */
const stateQuery = (peer: string): string => `SELECT to_json(state) FROM pg_is_in_recovery() AS standby, LATERAL (SELECT
  standby AS "isStandby",
  (SELECT system_identifier::text FROM pg_control_system()) AS system,
  CASE WHEN standby THEN coalesce(
      (SELECT nullif(received_tli, 0) FROM pg_stat_wal_receiver WHERE status = 'streaming'),
      (SELECT ('x' || left(max(name), 8))::bit(32)::int FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'))
    ELSE ('x' || left(pg_walfile_name(pg_current_wal_flush_lsn()), 8))::bit(32)::int END AS timeline,
  CASE WHEN standby THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
    ELSE pg_current_wal_flush_lsn() END - '0/0' AS flushed,
  NOT EXISTS (SELECT FROM pg_database WHERE oid >= ${FIRST_USER_OID})
    AND NOT EXISTS (SELECT FROM pg_class WHERE oid >= ${FIRST_USER_OID})
    AND NOT EXISTS (SELECT FROM pg_authid WHERE oid >= ${FIRST_USER_OID} AND rolname <> '${REPLICATION_USER}') AS "isEmpty",
  current_setting('synchronous_standby_names') AS "standbyNames",
  lower((${COMMIT_MODE})) IN ('on', 'true', 'yes', '1', 'remote_apply') AS "waitsForFlush",
  (SELECT max(flush_lsn) - '0/0' FROM pg_stat_replication
    WHERE lower(application_name) = lower(${literal(peer)}) AND state IN ('catchup', 'streaming')
      AND pid NOT IN (SELECT active_pid FROM pg_replication_slots WHERE active AND slot_name = 'pg_basebackup_' || active_pid)) AS confirmed,
  (SELECT json_agg(concat(pid, ' ', backend_xid, ' ', query_start)) FROM pg_stat_get_activity(NULL)
    WHERE wait_event = 'SyncRep') AS waiting,
  current_setting('nyx.link', true) AS link,
  current_setting('primary_conninfo') AS source,
  (SELECT json_build_object('pid', pid, 'hasData', coalesce(written_lsn > '0/0', false)) FROM pg_stat_wal_receiver
    WHERE status = 'streaming') AS receiver,
  pg_last_wal_replay_lsn() - '0/0' AS replayed,
  extract(epoch FROM now() - pg_last_xact_replay_timestamp()) AS "replayAgeSeconds",
  EXISTS (SELECT FROM pg_stat_get_activity(NULL) WHERE backend_type = 'startup'
    AND wait_event IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream')) AS "isIdle",
  CASE WHEN standby THEN pg_is_wal_replay_paused() ELSE false END AS "isPaused"
) AS state;`;

export class LocalSession {
  readonly #session: ClientSession;
  #isOpen = false;

  constructor(installation: Installation) {
    this.#session = new ClientSession(
      () => installation.psql(),
      (word) => `\\echo ${word}`,
    );
  }

  /** Runs statements that can be repeated. An administrator or a crashed backend may have ended the last session. */
  async ask(statements: string, signal: AbortSignal): Promise<string> {
    const wasOpen = this.#isOpen;
    this.#isOpen = false;
    const lines = await this.#session.ask(statements, signal).catch((error: unknown) => {
      if (!wasOpen || signal.aborted) throw error;
      return this.#session.ask(statements, signal);
    });
    this.#isOpen = true;
    return lines.join('\n');
  }

  async state(signal: AbortSignal, peer = ''): Promise<ServerState> {
    return JSON.parse(await this.ask(stateQuery(peer), signal));
  }

  async until(holds: (state: ServerState) => boolean, signal: AbortSignal): Promise<ServerState> {
    for (let pauseMs = POLL_MS; ; pauseMs = Math.min(pauseMs + 1, POLL_MAX_MS)) {
      const state = await this.state(signal);
      if (holds(state)) return state;
      await pause(pauseMs, undefined, { signal });
    }
  }

  /** Has the server read its files again. After a syntax error in any of them, it keeps all its settings. */
  async reload(holds: (state: ServerState) => boolean, signal: AbortSignal): Promise<void> {
    await this.ask('SELECT pg_reload_conf();', signal);
    const deadlineMs = performance.now() + RELOAD_MS;
    if (!holds(await this.until((state) => holds(state) || performance.now() > deadlineMs, signal)))
      throw new Error(t`PostgreSQL has not applied a new setting. Look for a configuration error in its log`);
  }

  close(): void {
    this.#isOpen = false;
    this.#session.close();
  }
}
