/** Finds the programs and files of one PostgreSQL server by the resource's parameters. */
import { join, resolve } from 'node:path';
import { t } from '@nyx/foundation';
import { OCF_EXIT } from '../../core/ocf-exit-code.ts';
import { type ClientCommand, runClient } from '../client-programs.ts';
import { birthOf } from '../data-directory.ts';
import { fileStatus } from '../database-files.ts';
import { DriverError, type ServerLayout, type ServerSettings } from '../driver.ts';

/** Prints bare values, and exits after an error. */
export const PSQL_OPTIONS = ['--no-psqlrc', '--no-password', '-qAt', '--set', 'ON_ERROR_STOP=1'] as const;

/** The site's limits must not end Nyx's sessions. A standby refuses every query in a serializable transaction. */
export const SESSION_OPTIONS = [
  '-c statement_timeout=0',
  '-c idle_session_timeout=0',
  '-c default_transaction_read_only=off',
  '-c default_transaction_isolation=read\\ committed',
  '-c search_path=pg_catalog',
].join(' ');

/** The site's log must not get a statement each second. Only a superuser may set these. */
const QUIET_OPTIONS = '-c log_statement=none -c log_duration=off -c log_min_duration_statement=-1';

/** Quotes a text for SQL or for a configuration file. The two differ only in backslashes, which the caller handles. */
export const literal = (text: string): string => `'${text.replaceAll("'", "''")}'`;

export class Installation {
  readonly nodeName: string;
  readonly bindir: string;
  readonly pgdata: string;
  readonly datadir: string;
  readonly user: string;
  readonly socketDirectory: string;
  readonly port: string;
  /** Shell words, as for `pg_ctl -o`. */
  readonly startOptions: string;

  constructor({ nodeName, parameters }: ServerSettings) {
    this.nodeName = nodeName;
    this.bindir = parameters.bindir ?? '';
    this.pgdata = parameters.pgdata ?? '';
    this.datadir = parameters.datadir ?? '';
    this.user = parameters.system_user ?? '';
    this.socketDirectory = parameters.pghost ?? '';
    this.port = parameters.pgport ?? '';
    this.startOptions = parameters.start_opts ?? '';
  }

  get layout(): ServerLayout {
    requireParameters({ datadir: this.datadir });
    return {
      directory: resolve(this.datadir),
      user: this.user,
      pidFile: this.file('postmaster.pid'),
      processNames: ['postgres', 'postmaster'],
      stopSignal: 'SIGINT',
    };
  }

  /** The site's own configuration file. */
  get siteSettings(): string {
    const [, named] = this.startOptions.match(/config[-_]file=["']?([^\s"']+)/) ?? [];
    return resolve(this.pgdata, named ?? 'postgresql.conf');
  }

  /** Gets the server's output. For a cluster of Debian's, it is the file that Debian uses and rotates. */
  get logFile(): string {
    const [, version, name] = resolve(this.pgdata).match(/^\/etc\/postgresql\/([^/]+)\/([^/]+)$/) ?? [];
    return name ? `/var/log/postgresql/postgresql-${version}-${name}.log` : this.file('server.log');
  }

  /** Exists while `pg_rewind` changes the files. It lies beside them, because `pg_rewind` deletes files that it does not know. */
  get rewindMark(): string {
    return `${resolve(this.datadir)}.nyx-rewinding`;
  }

  /** Returns the path of a file in the data directory. */
  file(name: string): string {
    return join(this.datadir, name);
  }

  async has(name: string): Promise<boolean> {
    return (await fileStatus(this.file(name))) !== null;
  }

  /** The server and `pg_rewind` write the control file in place, so only a restore or a copy changes its birth time. */
  async identifyData(): Promise<string | null> {
    return (await this.isHalfRewound()) ? null : birthOf(this.file('global/pg_control'));
  }

  /** A mark that is older than the control file belongs to data that has been replaced. */
  async isHalfRewound(): Promise<boolean> {
    const mark = await fileStatus(this.rewindMark);
    const control = mark && (await fileStatus(this.file('global/pg_control')));
    return mark !== null && control !== null && mark.mtimeMs >= control.birthtimeMs;
  }

  async validate(): Promise<void> {
    requireParameters({ bindir: this.bindir, pgdata: this.pgdata, datadir: this.datadir });
    for (const path of [join(this.bindir, 'postgres'), join(this.bindir, 'psql'), this.siteSettings]) {
      if ((await fileStatus(path)) === null)
        throw new DriverError(OCF_EXIT.notInstalled, t`${path} is missing. Check the parameters bindir and pgdata`);
    }
  }

  program(name: string, ...words: readonly string[]): ClientCommand {
    return { user: this.user, words: [join(this.bindir, name), ...words] };
  }

  /** Connects to the local server as its superuser. */
  psql(...words: readonly string[]): ClientCommand {
    const server = ['--host', this.socketDirectory, '--port', this.port, '--dbname', 'postgres'];
    const environment = {
      PGAPPNAME: 'nyx',
      PGDATA: this.datadir,
      PGOPTIONS: `${SESSION_OPTIONS} ${QUIET_OPTIONS}`,
    };
    return { ...this.program('psql', ...PSQL_OPTIONS, ...server, ...words), environment };
  }

  /** Runs a shell script as the owner of the data, who could redirect root's reads and writes with a link. */
  script(script: string, words: readonly string[], signal: AbortSignal, input = ''): Promise<string> {
    return runClient({ user: this.user, words: ['sh', '-ec', `umask 077; ${script}`, 'sh', ...words] }, signal, input);
  }

  /** Returns a setting from the site's own files. Throws if they have an error. */
  async siteSetting(name: string, signal: AbortSignal): Promise<string> {
    const postgres = [join(this.bindir, 'postgres'), '-C', name, '-D', this.pgdata];
    return (await this.script(`exec "$@" ${this.startOptions}`, postgres, signal)).trim();
  }

  /** Returns the fields of the control file by their labels. */
  async controlData(signal: AbortSignal): Promise<ReadonlyMap<string, string>> {
    const text = await runClient(this.program('pg_controldata', this.datadir), signal);
    return new Map([...text.matchAll(/^([^:\n]+): *(.*)$/gm)].map(([, label = '', value = '']) => [label, value]));
  }
}

function requireParameters(parameters: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(parameters))
    if (value === '') throw new DriverError(OCF_EXIT.notConfigured, t`the required parameter ${name} is not set`);
}
