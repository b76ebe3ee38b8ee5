/** Runs MariaDB servers through their driver, each in its own directory and on its own loopback address. */
import { execFile } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { runClient } from '../src/database/client-programs.ts';
import type { DatabaseContext, DatabaseFacts, DatabaseOrder } from '../src/database/database-contract.ts';
import type { DriverCall } from '../src/database/driver.ts';
import { LocalDatabase } from '../src/database/local-database.ts';
import { mariadbDriver } from '../src/database/mariadb/mariadb-driver.ts';

const TIMEOUT_MS = 120_000;
const PORT = String(randomInt(20_000, 30_000));
const NETWORK = `127.${randomInt(1, 255)}.${randomInt(1, 255)}`;
export const PASSWORD = "it's a \\ secret";

export const shell = (script: string, ...words: readonly string[]): Promise<string> =>
  runClient({ words: ['sh', '-ec', script, ...words] }, AbortSignal.timeout(TIMEOUT_MS));

const programs: DriverCall['programs'] = {
  async runAsResource(file, ...words) {
    return { exitCode: 0, errorLine: '', stdout: (await promisify(execFile)(file, words, { cwd: '/' })).stdout };
  },
};

export class MariadbNode {
  readonly directory: string;
  readonly datadir: string;
  readonly socket: string;
  readonly progress: number[] = [];
  readonly #id: number;
  readonly #database: LocalDatabase;
  #facts: DatabaseFacts | null = null;

  /** The nodes with the IDs 1 and 2 are peers. */
  constructor(directory: string, id: number, changed: Readonly<Record<string, string>> = {}) {
    this.#id = id;
    this.directory = directory;
    this.datadir = join(directory, `data${id}`);
    this.socket = join(directory, `${id}.sock`);
    const config = join(directory, `${id}.cnf`);
    const lines = [
      `server_id=${id}`,
      `bind_address=${NETWORK}.${id}`,
      `port=${PORT}`,
      'log_bin=binlog',
      'binlog_format=ROW',
    ];
    writeFileSync(config, ['[mariadbd]', ...lines, 'skip_name_resolve', 'innodb_log_file_size=8M', ''].join('\n'));
    const parameters = {
      ...Object.fromEntries(mariadbDriver.metadata.parameters.map((each) => [each.name, each.defaultValue ?? ''])),
      ...{ config, datadir: this.datadir, socket: this.socket, replication_port: PORT, replication_passwd: PASSWORD },
      ...{ pid: join(directory, `${id}.pid`), log: join(directory, `${id}.log`), ...changed },
    };
    this.#database = new LocalDatabase(mariadbDriver.open({ resource: 'db', nodeName: `node${id}`, parameters }), {
      onFacts: (facts) => {
        this.#facts = facts;
      },
      onProgress: ({ copiedBytes }) => this.progress.push(copiedBytes),
    });
  }

  #call(context: Partial<DatabaseContext & { timeoutMs: number }> = {}): DriverCall {
    const peer = { name: 'peer', addresses: [`${NETWORK}.${3 - this.#id}`] };
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const usual = { peer, isMixed: false, rejoins: false, startRefusal: null, promotable: {}, timeoutMs: TIMEOUT_MS };
    return { ...usual, signal, programs, ...context };
  }

  attempt(action: string, context?: Partial<DatabaseContext & { timeoutMs: number }>) {
    return this.#database.run(action, this.#call(context));
  }

  async run(action: string, context?: Partial<DatabaseContext>): Promise<void> {
    expect(await this.attempt(action, context)).toEqual({ exitCode: 0, exitReason: '' });
  }

  order(order: DatabaseOrder, context?: Partial<DatabaseContext & { timeoutMs: number }>): Promise<string | null> {
    return this.#database.carryOut(order, this.#call(context));
  }

  async look(): Promise<DatabaseFacts | null> {
    await this.order({ type: 'observe' });
    return this.#facts;
  }

  async until(facts: object): Promise<void> {
    await expect.poll(() => this.look()).toMatchObject(facts);
  }

  async sql(statements: string, user = 'root'): Promise<string> {
    const words = ['mariadb', '--no-defaults', '--skip-reconnect', '-N', '-S', this.socket, '-u', user];
    return (await runClient({ words }, AbortSignal.timeout(TIMEOUT_MS), statements)).trim();
  }

  /** Resolves to whether the server has acknowledged the row. */
  write(row: number): Promise<boolean> {
    return this.sql(`INSERT INTO shop.orders VALUES (${row})`, 'shop').then(
      () => true,
      () => false,
    );
  }

  rows(): Promise<string> {
    return this.sql('SELECT GROUP_CONCAT(n ORDER BY n) FROM shop.orders');
  }

  async crash(): Promise<void> {
    process.kill(Number(readFileSync(join(this.directory, `${this.#id}.pid`), 'utf8')), 'SIGKILL');
    await this.until({ role: 'stopped' });
  }

  /** Ends the server without a shutdown. */
  async end(): Promise<void> {
    if ((await this.look())?.role !== 'stopped') await this.crash();
    this.#database.close();
  }
}
