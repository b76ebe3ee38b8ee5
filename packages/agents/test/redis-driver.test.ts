/**
 * Runs the Redis driver on two real servers, on loopback. It keeps these protections:
 *
 * - A server starts as a read-only replica, so a stale or empty one never replaces the other's data.
 * - New, restored or deleted files are not taken for the data that was promoted, also after `rsync`.
 * - A snapshot without append-only files is not ignored and overwritten.
 * - A stop succeeds for a crashed or suspended server, and for one that could not write a snapshot.
 * - A node without the software or the configuration runs no server.
 * - No password is in an argument or a message.
 */
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OCF_EXIT } from '../src/core/ocf-exit-code.ts';
import type { DatabaseContext, DatabaseFacts, DatabaseOrder } from '../src/database/database-contract.ts';
import { type DriverCall, NEEDS_COPY } from '../src/database/driver.ts';
import { LocalDatabase } from '../src/database/local-database.ts';
import { redisDriver } from '../src/database/redis/redis-driver.ts';

const PASSWORD = 'pass "word" 7';
const DEADLINE = { timeout: 30_000, interval: 50 };
const shell = (script: string): string => execFileSync('sh', ['-ec', script], { encoding: 'utf8' });

const runAsResource: DriverCall['programs']['runAsResource'] = (file, ...words) =>
  promisify(execFile)(file, words).then(
    ({ stdout }) => ({ exitCode: 0, stdout, errorLine: '' }),
    ({ stderr }: { stderr: string }) => ({ exitCode: 1, stdout: '', errorLine: stderr.trim() }),
  );

class Node {
  readonly root = mkdtempSync(join(tmpdir(), 'nyx-redis-'));
  readonly data = join(this.root, 'data');
  readonly config = join(this.root, 'redis.conf');
  readonly port: number;
  readonly #database: LocalDatabase;
  readonly #server: readonly string[];
  readonly #peer: string;
  #facts: DatabaseFacts | null = null;

  constructor(address: string, peer: string, port: number) {
    this.port = port;
    const { root, data, config } = this;
    const password = JSON.stringify(PASSWORD);
    shell(`cd ${root}; mkdir data conf.d; chown -R redis: .`);
    writeFileSync(join(root, 'conf.d/nyx.conf'), `RequirePass ${password}\nmasterauth ${password}\nappendonly yes\n`);
    const network = `bind ${address}\nbind-source-addr ${address}\nport ${port}`;
    writeFileSync(config, `${network}\ndir "${data}"\nlogfile ${root}/log\ninclude ${root}/conf.d/*.conf\n`);
    const defaults = redisDriver.metadata.parameters.map(({ name, defaultValue }) => [name, defaultValue]);
    const parameters = { ...Object.fromEntries(defaults), config, rundir: join(root, 'run'), port: String(port) };
    const server = redisDriver.open({ resource: 'redis', nodeName: address, parameters });
    this.#database = new LocalDatabase(server, { onFacts: (facts) => (this.#facts = facts), onProgress() {} });
    [this.#server, this.#peer] = [['-h', address, '-p', String(port)], peer];
    onTestFinished(async () => {
      await this.run('stop');
      this.#database.close();
      shell(`rm -rf ${root}`);
    });
  }

  #call(context: Partial<DatabaseContext> = {}): DriverCall {
    const [peer, timeoutMs] = [{ name: 'peer', addresses: [this.#peer] }, DEADLINE.timeout];
    const ordinary = { peer, isMixed: false, rejoins: false, startRefusal: null, promotable: {} };
    return { ...ordinary, ...context, timeoutMs, signal: AbortSignal.timeout(timeoutMs), programs: { runAsResource } };
  }

  run(action: string, context?: Partial<DatabaseContext>) {
    return this.#database.run(action, this.#call(context));
  }

  async must(...actions: readonly string[]): Promise<void> {
    for (const action of actions) expect(await this.run(action), action).toMatchObject({ exitCode: 0 });
  }

  order(order: DatabaseOrder) {
    return this.#database.carryOut(order, this.#call());
  }

  async look(): Promise<Readonly<Record<string, unknown>>> {
    await this.order({ type: 'observe' });
    return { ...this.#facts };
  }

  until(facts: object) {
    return vi.waitFor(async () => expect(await this.look()).toMatchObject(facts), DEADLINE);
  }

  /** Returns the replies to the commands, as a client gets them. */
  async ask(commands: string): Promise<string> {
    const env = { ...process.env, REDISCLI_AUTH: PASSWORD };
    const client = promisify(execFile)('redis-cli', this.#server, { env });
    client.child.stdin?.end(`${commands}\n`);
    return (await client).stdout.trim();
  }

  signal(name: NodeJS.Signals): void {
    process.kill(Number(readFileSync(join(this.root, 'run/redis-server.pid'), 'utf8')), name);
  }

  async crash(): Promise<void> {
    this.signal('SIGKILL');
    await this.until({ role: 'stopped' });
  }

  async beAlone(): Promise<void> {
    await this.must('start', 'promote');
    await this.order({ type: 'synchronize', isOn: false });
  }
}

async function nodes(): Promise<[Node, Node]> {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  await listener[Symbol.asyncDispose]();
  return [new Node('127.0.0.1', '127.0.0.2', port), new Node('127.0.0.2', '127.0.0.1', port)];
}

/** Returns a synchronous primary with the key `first`, and its replica. */
async function pair(): Promise<[Node, Node]> {
  const [primary, replica] = await nodes();
  await Promise.all([primary.beAlone(), replica.must('start')]);
  await primary.ask('SET first 1');
  await replica.order({ type: 'follow', mayDiscard: false });
  await replica.until({ link: 'streaming' });
  await primary.until({ hasReplica: true });
  await primary.order({ type: 'synchronize', isOn: true });
  return [primary, replica];
}

const isRunnable = process.getuid?.() === 0 && existsSync('/usr/bin/redis-server');

describe.runIf(isRunnable)('a Redis server', { timeout: 60_000 }, () => {
  test('starts read-only and disconnected, and accepts no write alone until it is told to', async () => {
    const [node] = await nodes();
    await node.must('start');
    expect(await node.look()).toMatchObject({ link: 'none', fault: null, unused: { lineage: 'empty' } });
    expect(await node.ask('SET a 1')).toMatch(/^READONLY/);
    await node.must('promote');
    expect(await node.look()).toMatchObject({ isSynchronous: true, hasReplica: false, wasPrimary: true });
    expect(await node.ask('SET a 1')).toMatch(/^NOREPLICAS/);
    await node.order({ type: 'synchronize', isOn: false });
    expect(await node.ask('SET a 1\nCONFIG GET appendfsync')).toBe('OK\nappendfsync\nalways');
    expect(shell('ps -ww -u redis -o args')).not.toContain(PASSWORD);
  });

  test('is not promoted if it refuses synchronous mode, and not demoted if it refuses that', async () => {
    const [node] = await nodes();
    await node.must('start');
    await node.ask('ACL SETUSER default -config|set');
    expect(JSON.stringify(await node.run('promote'))).toContain('NOPERM');
    expect(await node.ask('SET a 1')).toMatch(/^READONLY/);
    await node.ask('ACL SETUSER default +config|set');
    await node.must('promote');
    await node.ask('ACL SETUSER default -replicaof');
    expect(JSON.stringify(await node.run('demote'))).toContain('NOPERM');
  });

  test('writes alone after a promotion in a cluster with an earlier release', async () => {
    const [node] = await nodes();
    await node.must('start');
    await node.run('promote', { isMixed: true });
    expect(await node.ask('SET a 1')).toBe('OK');
  });

  test('keeps its writes and its identity through a rewrite and a crash, and can be promoted again', async () => {
    const [node] = await nodes();
    await node.beAlone();
    const { data } = await node.look();
    await node.ask('SET a 1\nBGREWRITEAOF');
    await vi.waitFor(async () => expect(await node.ask('INFO')).toContain('aof_rewrite_in_progress:0'), DEADLINE);
    await node.ask('SET b 2');
    await node.crash();
    expect(await node.run('monitor')).toMatchObject({ exitCode: OCF_EXIT.notRunning });
    await node.must('demote', 'stop', 'start');
    expect(await node.look()).toMatchObject({ role: 'replica', data, wasPrimary: true, unused: null });
    expect(await node.run('promote', { promotable: { data: String(data) } })).toMatchObject({ exitCode: 0 });
    expect(await node.ask('MGET a b')).toBe('1\n2');
  });

  test.for([
    ['a restored directory', 'rm -r data; cp -a backup data'],
    [
      'restored files beside the old mark, as after rsync',
      'cp -a --remove-destination backup/*/*.aof data/appendonlydir',
    ],
    ['a lost append-only directory', 'rm -r data/appendonlydir'],
    ['lost append-only files', 'rm data/appendonlydir/appendonly*'],
  ] as const)('has another identity with %s', async ([, change]) => {
    const [node] = await nodes();
    await node.beAlone();
    await node.ask('SET a 1');
    shell(`cd ${node.root}; cp -a data backup`);
    await node.ask('SET b 2');
    await node.must('stop');
    const { data } = await node.look();
    shell(`cd ${node.root}; ${change}`);
    await node.must('start');
    expect([null, data]).not.toContain((await node.look()).data);
    expect(await node.run('promote', { promotable: { data: String(data) } })).toMatchObject({ exitCode: 1 });
  });

  test('that has crashed during a snapshot is demoted without a second failure', async () => {
    const [node] = await nodes();
    await node.beAlone();
    await node.ask('SET a 1\nCONFIG SET rdb-key-save-delay 50000000\nBGSAVE');
    node.signal('SIGKILL');
    await node.until({ role: 'silent', reason: expect.stringContaining('has crashed') });
    await node.must('demote');
    expect(await node.look()).toMatchObject({ role: 'stopped' });
  });

  test('loads a snapshot that has no append-only files', async () => {
    const [node] = await nodes();
    await node.beAlone();
    await node.ask('SET a 1\nSAVE');
    await node.must('stop');
    rmSync(join(node.data, 'appendonlydir'), { recursive: true });
    await node.must('start');
    expect(await node.look()).toMatchObject({ isEmpty: false, wasPrimary: false });
    expect(await node.ask('GET a')).toBe('1');
  });

  test('stops although it is suspended, or cannot write a snapshot', async () => {
    const [node] = await nodes();
    await node.beAlone();
    shell(`mkdir ${node.data}/dump.rdb`);
    await node.must('stop', 'start');
    expect(readFileSync(join(node.root, 'log'), 'utf8')).toContain('ready to exit');
    node.signal('SIGSTOP');
    await node.until({ role: 'silent' });
    await node.must('stop');
    expect(await node.look()).toMatchObject({ role: 'stopped' });
  });

  test('shuts down without being killed although a script does not end, and keeps its writes', async () => {
    const [node] = await nodes();
    await node.beAlone();
    await node.ask('SET a 1\nCONFIG SET busy-reply-threshold 100');
    const script = node.ask(`EVAL "redis.call('SET', 'a', 2) while true do end" 0`).catch(() => {});
    await node.until({ role: 'silent', reason: expect.stringContaining('BUSY') });
    await node.must('stop', 'start');
    await script;
    expect(readFileSync(join(node.root, 'log'), 'utf8')).toContain('ready to exit');
    expect(await node.ask('GET a')).toBe('1');
  });

  test('names the cause of a failed start, and asks for a new copy only for damaged files', async () => {
    const [node] = await nodes();
    await node.beAlone();
    await node.must('stop');
    const config = readFileSync(node.config, 'utf8');
    const startWith = (text: string) => {
      writeFileSync(node.config, config + text);
      return node.run('start').then((answer) => JSON.stringify(answer));
    };
    expect(await startWith('appendonly no\n')).toContain('must set appendonly to yes');
    expect(await startWith('rename-command config ""\n')).toContain('must not rename the command CONFIG');
    expect(await startWith('include /missing.conf\n')).toContain('/missing.conf cannot be read');
    expect(await startWith(`include ${node.config}\n`)).toContain('cannot be read');
    expect(await startWith('requirepass two words\n')).toMatch(/^(?!.*two words).*wrong number of arguments/);
    appendFileSync(join(node.data, 'appendonlydir/appendonly.aof.1.incr.aof'), 'damage\n');
    expect(await startWith('')).toMatch(new RegExp(`${NEEDS_COPY}.*Bad file format`));
  });

  test('does not run on a node without its configuration', async () => {
    const [node] = await nodes();
    rmSync(node.config);
    expect(await node.run('monitor')).toMatchObject({ exitCode: OCF_EXIT.notRunning });
    expect(await node.run('start')).toMatchObject({ exitCode: OCF_EXIT.notInstalled });
  });
});

describe.runIf(isRunnable)('a Redis pair', { timeout: 60_000 }, () => {
  test.for(['demote', 'stop'])('loses no acknowledged write in a %s under load', async (action) => {
    const [primary, replica] = await pair();
    const counting = primary.ask('INCR count\n'.repeat(20_000)).catch(({ stdout }: { stdout: string }) => stdout);
    await vi.waitFor(async () => expect(await replica.ask('GET count')).not.toBe(''), DEADLINE);
    await replica.ask('CLIENT PAUSE 700 WRITE');
    await primary.must(action);
    const received = Number(await replica.ask('GET count'));
    expect(received).toBeGreaterThanOrEqual(Number((await counting).match(/^\d+$/gm)?.at(-1)));
  });

  test('changes roles without a new copy', async () => {
    const [former, next] = await pair();
    await former.must('demote');
    expect(await former.look()).toMatchObject({ link: 'none', position: (await next.look()).position });
    expect(await former.look()).not.toHaveProperty('isAhead');
    await next.must('promote');
    await former.order({ type: 'follow', mayDiscard: true });
    await former.until({ link: 'streaming', wasPrimary: false });
    expect(await next.ask('INFO')).toContain('sync_full:0');
  });

  test('refuses writes once the replica is silent', async () => {
    const [primary, replica] = await pair();
    replica.signal('SIGSTOP');
    await primary.until({ hasReplica: false });
    await vi.waitFor(async () => expect(await primary.ask('SET a 1')).toMatch(/^NOREPLICAS/), DEADLINE);
    await primary.must('demote');
    expect(await primary.look()).toMatchObject({ isAhead: true });
  });

  test('does not take a further replica for its peer', async () => {
    const [primary, replica] = await pair();
    const further = new Node('127.0.0.3', '127.0.0.1', primary.port);
    const attach = async (): Promise<void> => {
      await further.must('start');
      await further.order({ type: 'follow', mayDiscard: true });
      await vi.waitFor(async () => expect(await primary.ask('INFO')).toContain('good_slaves:2'), DEADLINE);
      await primary.look();
    };
    await attach();
    await further.must('stop');
    await primary.look();
    expect(await primary.ask('SET a 1')).toBe('OK');
    await attach();
    await replica.crash();
    await primary.until({ hasReplica: false });
    expect(await primary.ask('SET a 2')).toMatch(/^NOREPLICAS/);
    await primary.must('demote');
    expect(await primary.look()).toMatchObject({ isAhead: true });
  });

  test('reports a replica that answers but applies nothing, and applies its backlog before a promotion', async () => {
    const [primary, replica] = await pair();
    await replica.ask('CLIENT PAUSE 60000 WRITE');
    await primary.ask('SET late 1');
    await vi.waitFor(async () => expect((await primary.look()).waitingMs).toBeGreaterThan(1000), DEADLINE);
    primary.signal('SIGSTOP');
    await replica.must('promote');
    expect(await replica.ask('GET late')).toBe('1');
  });

  test('counts a new copy only once it is on disk, and tells a later rewrite from it', async () => {
    const [primary, replica] = await nodes();
    await Promise.all([primary.beAlone(), replica.must('start')]);
    await primary.ask('MSET a 1 b 2');
    await replica.ask('CONFIG SET rdb-key-save-delay 1000000');
    const before = await replica.look();
    await replica.order({ type: 'follow', mayDiscard: false });
    await vi.waitFor(async () => expect(await replica.ask('INFO')).toContain('link_status:up'), DEADLINE);
    const storing = await replica.look();
    expect(storing).toMatchObject({ link: 'connecting', position: null, fault: null });
    await replica.until({ link: 'streaming' });
    const { run } = await replica.look();
    expect(new Set([before.run, storing.run, run]).size).toBe(3);
    await replica.ask('BGREWRITEAOF');
    expect(await replica.look()).toMatchObject({ link: 'streaming', run });
    await replica.crash();
    await replica.must('stop', 'start');
    expect((await replica.look()).run).not.toBe(run);
    expect(await replica.ask('DBSIZE')).toBe('2');
  });

  test('discards unknown keys only in a rebuild, which keeps their files', async () => {
    const [primary, other] = await nodes();
    await Promise.all([primary.beAlone(), other.beAlone()]);
    await Promise.all([primary.ask('SET key primary'), other.ask('SET key other')]);
    await expect(other.order({ type: 'rebuild' })).rejects.toThrow('role has changed');
    await other.must('demote');
    await expect(primary.order({ type: 'rebuild' })).rejects.toThrow('is not a primary');
    await other.order({ type: 'follow', mayDiscard: false });
    expect(await other.look()).toMatchObject({ link: 'connecting', fault: { kind: 'history' } });
    expect(await other.ask('GET key')).toBe('other');
    const former = await other.order({ type: 'rebuild' });
    expect(shell(`cat ${former}/appendonlydir/*.aof`)).toContain('other');
    await other.order({ type: 'follow', mayDiscard: false });
    await other.until({ link: 'streaming' });
    expect(await other.ask('GET key')).toBe('primary');
  });

  test("reports a broken link with the server's message", async () => {
    const [primary, replica] = await pair();
    await replica.ask('CONFIG SET masterauth wrong');
    await primary.ask('CLIENT KILL TYPE replica');
    await replica.until({ link: 'connecting', fault: { kind: 'link', message: expect.stringContaining('WRONGPASS') } });
  });
});
