/** Talks to the primary on the other node, as the replication user. */
import { t } from '@nyx/foundation';
import { type ClientCommand, ClientProgram, runClient } from '../client-programs.ts';
import type { DriverCall } from '../driver.ts';
import { type Connection, formatConnection, parseConnection } from './connection-string.ts';
import { type Installation, PSQL_OPTIONS, SESSION_OPTIONS } from './installation.ts';
import { type Past, parseLsn } from './timelines.ts';

export const REPLICATION_USER = 'replicator';

/** A frozen server accepts the connection, and never answers. */
const ANSWER_MS = 15_000;
/** Ends a copy or a rewind whose primary has lost power. */
const KEEPALIVES = { keepalives_idle: '5', keepalives_interval: '2', keepalives_count: '5' };

export class RemotePrimary {
  readonly #installation: Installation;
  readonly #connection: Connection;

  constructor(installation: Installation, source: string) {
    this.#installation = installation;
    this.#connection = parseConnection(source);
  }

  /** Uses the site's own `primary_conninfo` if it has one, and otherwise the peer's links. */
  static async find(installation: Installation, { peer, signal }: DriverCall): Promise<RemotePrimary> {
    if (peer === null) throw new Error(t`the database has no single other node`);
    const links = { host: peer.addresses.join(), port: installation.port, user: REPLICATION_USER };
    const source = await installation.siteSetting('primary_conninfo', signal);
    return new RemotePrimary(installation, source || formatConnection(links));
  }

  /** The standby's `primary_conninfo`. The primary knows its synchronous standby by the node's name. */
  get source(): string {
    return formatConnection({
      connect_timeout: '2',
      ...this.#connection,
      application_name: this.#installation.nodeName,
    });
  }

  /** Returns a command whose last word is the connection string. Under the node's name, it would count as the standby. */
  #command(name: string, words: readonly string[], further: Connection = {}): ClientCommand {
    const { password, ...rest } = this.#connection;
    const own = { dbname: 'postgres', application_name: 'nyx', ...further };
    const connection = formatConnection({ connect_timeout: '2', ...KEEPALIVES, ...rest, ...own });
    const environment = { PGOPTIONS: SESSION_OPTIONS, ...(password !== undefined && { PGPASSWORD: password }) };
    return { ...this.#installation.program(name, ...words, connection), environment };
  }

  async #psql(statements: string, signal: AbortSignal, further?: Connection): Promise<string> {
    return (await runClient(this.#command('psql', [...PSQL_OPTIONS, '--dbname'], further), signal, statements)).trim();
  }

  ask(statements: string, signal: AbortSignal): Promise<string> {
    return this.#psql(statements, AbortSignal.any([signal, AbortSignal.timeout(ANSWER_MS)]));
  }

  /** Connects as a standby does. */
  async past(callSignal: AbortSignal): Promise<Past> {
    const signal = AbortSignal.any([callSignal, AbortSignal.timeout(ANSWER_MS)]);
    const replicate = (command: string) => this.#psql(command, signal, { replication: 'true' });
    const [system = '', timeline = '', lsn = ''] = (await replicate('IDENTIFY_SYSTEM')).split('|');
    const file = timeline === '1' ? '' : await replicate(`TIMELINE_HISTORY ${timeline}`);
    return { system, timeline: Number(timeline), offset: parseLsn(lsn), history: file.slice(file.indexOf('|') + 1) };
  }

  /** `pg_rewind` reads the primary's timeline from its control file, which has it only after a checkpoint. */
  async publishTimeline(timeline: number, signal: AbortSignal): Promise<void> {
    await this.#psql(
      `SELECT 'CHECKPOINT' FROM pg_control_checkpoint() WHERE timeline_id <> ${timeline} \\gexec`,
      signal,
    );
  }

  async rewind(signal: AbortSignal, ...options: readonly string[]): Promise<void> {
    const target = ['--no-ensure-shutdown', '--target-pgdata', this.#installation.datadir];
    await runClient(this.#command('pg_rewind', [...options, ...target, '--source-server']), signal);
  }

  /** A copy would write a tablespace to the primary's path for it, where this node's former files still are. */
  async size(signal: AbortSignal): Promise<number> {
    const query = `SELECT pg_is_in_recovery(), pg_tablespace_size('pg_default'),
      (SELECT string_agg(spcname, ', ') FROM pg_tablespace WHERE pg_tablespace_location(oid) LIKE '/%')`;
    const [isStandby, bytes, tablespaces = ''] = (await this.ask(query, signal)).split('|');
    if (isStandby !== 'f') throw new Error(t`the other node's server is not a primary`);
    if (tablespaces !== '')
      throw new Error(t`Nyx cannot copy the tablespaces ${tablespaces}. Copy the data with pg_basebackup`);
    return Number(bytes);
  }

  /** The exchange of the directories writes the files to disk. */
  async copy(directory: string, onProgress: (copiedBytes: number) => void, signal: AbortSignal): Promise<void> {
    const options = ['--checkpoint=fast', '--wal-method=stream', '--no-sync', '--no-manifest', '--no-password'];
    const words = [...options, '--progress', '--pgdata', directory, '--dbname'];
    const program = new ClientProgram(this.#command('pg_basebackup', words));
    program.child.stdin.end();
    program.child.stderr.on('data', (text: string) => {
      for (const [, kibibytes] of text.matchAll(/(\d+)\/\d+ kB/g)) onProgress(Number(kibibytes) * 1024);
    });
    await program.succeeded(signal).catch((error: Error) => {
      throw signal.aborted ? error : new Error(error.message.replace(/^.* kB .*[\r\n]*/gm, ''));
    });
  }
}
