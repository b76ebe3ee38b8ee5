/** A real PostgreSQL server on a loopback address, with the driver that runs it. */
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, vi } from 'vitest';
import type { DatabaseContext, DatabaseFacts, DatabaseOrder } from '../src/database/database-contract.ts';
import type { DriverCall } from '../src/database/driver.ts';
import { LocalDatabase } from '../src/database/local-database.ts';
import { postgresqlDriver } from '../src/database/postgresql/postgresql-driver.ts';

export const [BINDIR] = globSync('/usr/lib/postgresql/*/bin/postgres').map((path) => join(path, '..'));
export const DEADLINE = { timeout: 60_000, interval: 50 };

const runAsResource: DriverCall['programs']['runAsResource'] = (file, ...words) =>
  promisify(execFile)(file, words, { cwd: '/' }).then(
    ({ stdout }) => ({ exitCode: 0, stdout, errorLine: '' }),
    ({ stderr }: { stderr: string }) => ({ exitCode: 1, stdout: '', errorLine: stderr.trim() }),
  );

export class PostgresqlNode {
  readonly root = mkdtempSync(join(tmpdir(), 'nyx-postgresql-'));
  readonly data = join(this.root, 'data');
  readonly port: number;
  readonly #name: string;
  readonly #peer: NonNullable<DatabaseContext['peer']>;
  #database: LocalDatabase;
  #facts: DatabaseFacts | null = null;

  /** `id` is 1 or 2. The node has its configuration, but no data. */
  constructor(id: number, port: number) {
    const { root, data } = this;
    this.port = port;
    this.#name = `node-${id}`;
    this.#peer = { name: `node-${3 - id}`, addresses: [`127.0.0.${3 - id}`] };
    const settings = [`data_directory = '${data}'`, `unix_socket_directories = '${root}'`, `port = ${port}`];
    const small = ['fsync = off', 'shared_buffers = 16MB', 'wal_retrieve_retry_interval = 200ms'];
    writeFileSync(
      join(root, 'postgresql.conf'),
      `${[...settings, `listen_addresses = '127.0.0.${id}'`, ...small].join('\n')}\n`,
    );
    writeFileSync(
      join(root, 'pg_hba.conf'),
      'local all,replication all peer\nhost replication,postgres replicator 127.0.0.0/8 trust\n',
    );
    writeFileSync(join(root, 'pg_ident.conf'), '');
    chmodSync(root, 0o755);
    execFileSync('chown', ['-R', 'postgres:', root]);
    this.#database = this.#open({});
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail')
        process.stderr.write(`${this.#name}:\n${this.shell('tail -n 12 data/server.log || true')}\n`);
      await this.run('stop');
      this.#database.close();
      rmSync(root, { recursive: true });
    });
  }

  #open(further: Readonly<Record<string, string>>): LocalDatabase {
    const directories = { bindir: BINDIR ?? '', pgdata: this.root, datadir: this.data, pghost: this.root };
    const parameters = {
      ...directories,
      system_user: 'postgres',
      pgport: String(this.port),
      start_opts: '',
      ...further,
    };
    const server = postgresqlDriver.open({ resource: 'postgresql', nodeName: this.#name, parameters });
    return new LocalDatabase(server, { onFacts: (facts) => (this.#facts = facts), onProgress() {} });
  }

  /** Has the effect of a new manager, or of other parameters. */
  reopen(parameters: Readonly<Record<string, string>> = {}): void {
    this.#database.close();
    this.#database = this.#open(parameters);
  }

  #call(context: Partial<DatabaseContext> = {}): DriverCall {
    const ordinary = { peer: this.#peer, isMixed: false, rejoins: false, startRefusal: null, promotable: {} };
    const timeoutMs = DEADLINE.timeout;
    return { ...ordinary, ...context, timeoutMs, signal: AbortSignal.timeout(timeoutMs), programs: { runAsResource } };
  }

  run(action: string, context?: Partial<DatabaseContext>) {
    return this.#database.run(action, this.#call(context));
  }

  async must(...actions: readonly string[]): Promise<void> {
    for (const action of actions) expect(await this.run(action), action).toEqual({ exitCode: 0, exitReason: '' });
  }

  order(order: DatabaseOrder) {
    return this.#database.carryOut(order, this.#call());
  }

  async look(): Promise<Readonly<Record<string, unknown>>> {
    await this.order({ type: 'observe' });
    return { ...this.#facts };
  }

  until(facts: object): Promise<void> {
    return vi.waitFor(async () => expect(await this.look()).toMatchObject(facts), DEADLINE);
  }

  #asOwner(script: string): string[] {
    const environment = [`PATH=${BINDIR}:/usr/bin:/bin`, `PGHOST=${this.root}`, `PGPORT=${this.port}`];
    return ['-u', 'postgres', '--', 'env', ...environment, 'sh', '-ec', script];
  }

  /** Runs a script as the server's user, in the directory of its configuration. */
  shell(script: string): string {
    return execFileSync('runuser', this.#asOwner(script), { cwd: this.root, encoding: 'utf8' }).trim();
  }

  async sql(statements: string): Promise<string> {
    const client = promisify(execFile)('runuser', this.#asOwner('psql -XqAt -v ON_ERROR_STOP=1'), { cwd: '/' });
    client.child.stdin?.end(statements);
    return (await client).stdout.trim();
  }

  untilSql(query: string, answer: string): Promise<void> {
    return vi.waitFor(async () => expect(await this.sql(query)).toBe(answer), DEADLINE);
  }

  /** Creates data with the replication user, who has no further rights, and the table `written`. */
  create(): void {
    this.shell(`initdb --no-sync --auth=peer --wal-segsize=1 data; pg_ctl -D . -l data/server.log start
      psql -c 'CREATE ROLE replicator REPLICATION LOGIN; CREATE TABLE written (n int)'; pg_ctl -D . stop`);
  }

  get pid(): number {
    return Number.parseInt(readFileSync(join(this.data, 'postmaster.pid'), 'utf8'), 10);
  }

  /** Ends all processes at once, as a power cut does. */
  async crash(): Promise<void> {
    this.shell(`kill -STOP ${this.pid}; kill -KILL $(pgrep -P ${this.pid}) ${this.pid}`);
    await this.until({ role: 'stopped' });
  }

  async promoteAlone(): Promise<void> {
    await this.must('promote');
    await this.order({ type: 'synchronize', isOn: false });
  }

  async follow(mayDiscard: boolean): Promise<void> {
    await this.order({ type: 'follow', mayDiscard });
    await this.until({ link: 'streaming', fault: null });
  }

  async synchronize(): Promise<void> {
    await this.order({ type: 'synchronize', isOn: true });
    await this.until({ isSynchronous: true, hasReplica: true });
  }
}

export async function twoNodes(): Promise<[PostgresqlNode, PostgresqlNode]> {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  listener.close();
  return [new PostgresqlNode(1, port), new PostgresqlNode(2, port)];
}

/** Returns a synchronous primary and its standby. */
export async function replicatingPair(): Promise<[PostgresqlNode, PostgresqlNode]> {
  const [primary, standby] = await twoNodes();
  primary.create();
  await primary.must('start', 'promote');
  await standby.order({ type: 'rebuild' });
  await standby.must('start');
  await standby.follow(false);
  await primary.synchronize();
  return [primary, standby];
}
