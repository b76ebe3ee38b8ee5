/** Sends statements to the local MariaDB server and to its peer, through the program `mariadb`. */
import { t } from '@nyx/foundation';
import { type ClientCommand, ClientSession, runClient } from '../client-programs.ts';
import type { DriverCall } from '../driver.ts';
import type { MariadbSettings } from './mariadb-settings.ts';

/** The columns of some statements that return at most one row each. */
export type Row = Readonly<Record<string, string | undefined>>;

/** The client would otherwise print a failed statement, which can contain a password. */
const BATCH = ['--batch', '--unbuffered', '--skip-reconnect', '--loose-skip-print-query-on-error'];
/** The command that loads a dump or a log from its input. */
export const LOAD = 'mariadb --no-defaults --binary-mode --loose-skip-print-query-on-error --max-allowed-packet=1G';
/** The server's defaults for a session must not change what the statements mean, and none of them is replicated. */
const SESSION = "SET sql_log_bin = 0, sql_mode = '', autocommit = 1, max_statement_time = 0, NAMES utf8mb4";

/** A session can end between the list and its turn, which is error 1094. */
export const END_CLIENT_SESSIONS = `DELIMITER //
BEGIN NOT ATOMIC
  DECLARE CONTINUE HANDLER FOR 1094 BEGIN END;
  FOR client IN (SELECT id FROM information_schema.processlist
    WHERE id <> CONNECTION_ID() AND user <> 'system user' AND command NOT IN ('Binlog Dump', 'Daemon'))
  DO KILL CONNECTION client.id; END FOR;
END //
DELIMITER ;`;

export const sqlString = (text: string): string => `'${text.replace(/['\\]/g, '\\$&').replaceAll('\n', '\\n')}'`;

function rowOf(lines: readonly string[]): Row {
  const cells = (parity: number) =>
    lines.filter((_, index) => index % 2 === parity).flatMap((line) => line.split('\t'));
  const values = cells(1);
  return Object.fromEntries(
    cells(0).map((name, index) => [name, values[index] === 'NULL' ? undefined : values[index]]),
  );
}

/** The kept session with the local server. */
export class MariadbSession {
  readonly #session: ClientSession;

  constructor({ socket, test_user, test_passwd }: MariadbSettings) {
    const words = ['mariadb', '--no-defaults', ...BATCH, `--init-command=${SESSION}`, '-S', socket, '-u', test_user];
    this.#session = new ClientSession(
      () => ({ words, environment: { MYSQL_PWD: test_passwd } }),
      (word) => `SELECT '${word}' AS end;`,
    );
  }

  /** Returns the lines of the results, each after its line of column names. */
  async lines(statements: string, signal: AbortSignal): Promise<string[]> {
    return (await this.#session.ask(statements, signal)).slice(0, -1);
  }

  async ask(statements: string, signal: AbortSignal): Promise<Row> {
    return rowOf(await this.lines(statements, signal));
  }

  close(): void {
    this.#session.close();
  }
}

/** Returns the options and the environment with which a client signs in at `host` as the replication user. */
export const asReplicator = (settings: MariadbSettings, host: string): Required<Omit<ClientCommand, 'user'>> => ({
  words: [
    '--no-defaults',
    '--protocol=tcp',
    '-h',
    host,
    '-P',
    settings.replication_port,
    '-u',
    settings.replication_user,
  ],
  environment: { MYSQL_PWD: settings.replication_passwd },
});

/** Selects `columns` on the peer, at the first of its addresses that answers. Throws unless the peer is a primary. */
export async function askPrimary(settings: MariadbSettings, { peer, signal }: DriverCall, columns: string) {
  if (peer === null) throw new Error(t`the database has no single other node`);
  const errors: unknown[] = [];
  // A site with `node_list` has granted replication to the addresses that those names resolve to.
  for (const host of settings.node_list || peer.addresses.length === 0 ? [peer.name] : peer.addresses) {
    const { words, environment } = asReplicator(settings, host);
    const command = { words: ['mariadb', ...words, ...BATCH, '--connect-timeout=2'], environment };
    const output = await runClient(command, signal, `SELECT @@read_only AS isReplica, ${columns}`).catch(
      (error: unknown) => void errors.push(error),
    );
    if (output === undefined) continue;
    const row = rowOf(output.split('\n').slice(0, 2));
    if (row.isReplica !== '0') throw new Error(t`the other node's server is not a primary`);
    return { host, row };
  }
  throw errors[0];
}
