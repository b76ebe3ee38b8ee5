/**
 * Tests what the database agents refuse, what they do with wrong settings, and how they stop a server.
 * `test/namespaces/recipes/recipes.test.ts` runs them with the databases.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { NyxError } from '@nyx/foundation';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { OCF_EXIT } from '../src/core/ocf-exit-code.ts';
import { DEFAULT_OCF_ROOT } from '../src/io/agent-files.ts';
import { AgentFixture, isAlive, until } from './agent-fixture.ts';

type Parameters = Readonly<Record<string, string>>;

const REQUIRED = {
  pgsqlms: ['bindir', 'pgdata', 'datadir'],
  mariadb: ['primary_address', 'node_list', 'replication_user', 'replication_passwd'],
};

let fixture: AgentFixture;
beforeEach(() => {
  fixture = new AgentFixture();
});
afterEach(() => fixture.close());

const hasDebianAgent = (type: string): boolean => existsSync(`${DEFAULT_OCF_ROOT}/resource.d/heartbeat/${type}`);

/** Returns a function that runs an action. The agent finds the cluster's programs in the fixture's directory. */
function agentWith(type: string, parameters: Parameters, ocfRoot = DEFAULT_OCF_ROOT) {
  const environment = { HA_SBIN_DIR: fixture.directory, HA_RSCTMP: fixture.directory };
  const { executor } = fixture.agents({ ocfRoots: [ocfRoot], environment });
  return (action: string, timeoutMs = 20_000) =>
    executor.execute(fixture.request(type, action, { agent: `ocf:nyx:${type}`, parameters, timeoutMs }));
}

async function expectRefusal(run: ReturnType<typeof agentWith>, exitCode: number, reason: string): Promise<void> {
  for (const action of ['validate-all', 'start', 'promote'])
    expect(await run(action), action).toMatchObject({ exitCode, exitReason: expect.stringContaining(reason) });
  expect(await run('monitor')).toMatchObject({ exitCode: OCF_EXIT.notRunning });
  expect(await run('stop')).toMatchObject({ exitCode: OCF_EXIT.success });
}

/** Starts a process outside the resource's cgroup, and writes its PID file. */
function startProcess(cwd: string): number {
  const child = spawn('sleep', ['infinity'], { cwd });
  onTestFinished(() => void child.kill());
  writeFileSync(fixture.path('postmaster.pid'), `${child.pid}\n`);
  return child.pid ?? -1;
}

/** Gives each named parameter a value, and keeps the agents away from this machine's own servers. */
const settings = (names: readonly string[]): Parameters => ({
  ...Object.fromEntries(names.map((name) => [name, fixture.directory])),
  datadir: fixture.directory,
  pid: fixture.path('postmaster.pid'),
  socket: fixture.path('socket'),
});

describe.each(Object.entries(REQUIRED))('ocf:nyx:%s', (type, required) => {
  test('is listed and names its required parameters, even on a host without other agents', async () => {
    const { catalogue } = fixture.agents();
    expect(await catalogue.listResourceAgents()).toContain(`ocf:nyx:${type}`);
    const metadata = await catalogue.metadata(`ocf:nyx:${type}`);
    if (metadata instanceof NyxError) throw metadata;
    expect(metadata.parameters.filter((each) => each.required).map(({ name }) => name)).toEqual(required);
  });

  test.each(required)('without %s, it refuses to start, but a probe and a stop succeed', async (name) => {
    const run = agentWith(type, { ...settings(required), [name]: '' });
    await expectRefusal(run, OCF_EXIT.notConfigured, `parameter ${name} is not set`);
  });

  test('without the agent that it runs, it names the package', async () => {
    await expectRefusal(agentWith(type, settings(required), fixture.ocfRoot), OCF_EXIT.notInstalled, 'resource-agents');
  });

  test.runIf(hasDebianAgent(type))('without a parameter, it still finds and stops a running server', async () => {
    const pid = startProcess(fixture.directory);
    const run = agentWith(type, settings(required.slice(1)));
    expect(await run('monitor')).toMatchObject({ exitCode: OCF_EXIT.genericError });
    expect(await run('stop')).toMatchObject({ exitCode: OCF_EXIT.success });
    expect(isAlive(pid)).toBe(false);
  });
});

describe('a stop', () => {
  /** Starts a process with this name in the data directory. It ignores the signals that request a shutdown. */
  async function startAs(name: string): Promise<number> {
    symlinkSync('/bin/bash', fixture.path(name));
    const child = spawn(fixture.path(name), ['-c', 'trap "" INT TERM; echo; read'], { cwd: fixture.directory });
    onTestFinished(() => void child.kill('SIGKILL'));
    await once(child.stdout, 'data');
    return child.pid ?? -1;
  }

  function stop(type: string) {
    writeFileSync(fixture.path('config'), `dir ${fixture.directory}\n`);
    const parameters = { ...settings(['rundir']), config: fixture.path('config') };
    return agentWith(type, parameters, fixture.ocfRoot)('stop');
  }

  test.each([
    ['pgsqlms', 'postgres'],
    ['mariadb', 'mariadbd'],
    ['redis', 'redis-server'],
  ])('of %s ends a worker that has outlived its server, but no other program there', async (type, server) => {
    const [worker, other] = [await startAs(server), await startAs('editor')];
    expect(await stop(type)).toMatchObject({ exitCode: OCF_EXIT.success });
    expect([isAlive(worker), isAlive(other)]).toEqual([false, true]);
  });

  test('kills a server that refuses to shut down', { timeout: 60_000 }, async () => {
    const pid = await startAs('redis-server');
    writeFileSync(fixture.path('redis-server.pid'), `${pid}\n`);
    expect(await stop('redis')).toMatchObject({ exitCode: OCF_EXIT.success });
    expect(isAlive(pid)).toBe(false);
  });
});

test.runIf(hasDebianAgent('mariadb'))(
  'the rebuild of MariaDB ends a temporary server that never answers, and removes its files',
  { timeout: 60_000 },
  async () => {
    const datadir = fixture.path('data');
    mkdirSync(datadir);
    fixture.program('mariadb', 'echo 0');
    fixture.program('mariadb-install-db', 'true');
    const binary = fixture.program('server', `echo $$ >${fixture.path('started')}; exec sleep infinity`);
    await agentWith('mariadb', { ...settings(REQUIRED.mariadb), datadir, binary })('monitor', 5000);
    const { status, stderr } = spawnSync(join(import.meta.dirname, '../programs/rebuild-replica'), ['res'], {
      env: { PATH: process.env.PATH, HA_RSCTMP: fixture.directory },
      encoding: 'utf8',
      timeout: 50_000,
    });
    expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringMatching(/did not start.*is unchanged/s) });
    expect([isAlive(Number(fixture.read('started'))), existsSync(`${datadir}.nyx-copy`)]).toEqual([false, false]);
  },
);

// Only root can run a program as the database's user.
describe.runIf(process.getuid?.() === 0)('the first start in a cluster', () => {
  /** Runs the start on a cluster without a record of a primary. The peer has described its data as `theirs`. */
  function start(type: string, parameters: Parameters, theirs: string) {
    fixture.program('crm_node', "printf '1 nyx-primary member\\n2 peer member\\n'");
    fixture.program('crm_attribute', `[[ $* == *'res-data --quiet --node peer' ]] && echo '${theirs}'`);
    return agentWith(type, parameters)('start');
  }

  test.runIf(hasDebianAgent('pgsqlms')).each([
    ['leaves an original and its copy to PAF', 'unused copy of system 7: timeline 1', false],
    ['needs a choice between two originals', 'unused original of system 7: no readable WAL', true],
    ['needs a choice if the copy is of another database', 'unused copy of system 8: timeline 1', true],
  ])('of PostgreSQL %s', async (_, theirs, needsChoice) => {
    for (const file of ['pg_ctl', 'postgresql.conf', 'PG_VERSION']) writeFileSync(fixture.path(file), '15\n');
    fixture.program('pg_controldata', 'echo Database cluster state: shut down; echo Database system identifier: 7');
    const { exitCode } = await start('pgsqlms', { ...settings(REQUIRED.pgsqlms), system_user: 'root' }, theirs);
    expect(exitCode === 91).toBe(needsChoice);
  });

  test.runIf(hasDebianAgent('redis') && existsSync('/usr/bin/redis-server'))(
    'of Redis is refused if the server would overwrite the only snapshot',
    async () => {
      const [config, socket] = [fixture.path('config'), fixture.path('socket')];
      writeFileSync(config, `dir ${fixture.directory}\ndbfilename dump.rdb\nappendonly yes\n`);
      const server = spawn('/usr/bin/redis-server', [
        config,
        '--appendonly',
        'no',
        '--port',
        '0',
        '--unixsocket',
        socket,
      ]);
      onTestFinished(() => void server.kill('SIGKILL'));
      await until('Redis listens', () => existsSync(socket));
      execFileSync('/usr/bin/redis-cli', ['-s', socket], { input: 'SET key value\nSHUTDOWN SAVE\n', stdio: 'pipe' });
      await once(server, 'exit');
      const parameters = { config, rundir: fixture.directory, user: 'root', bin: '/nonexistent' };
      expect((await start('redis', parameters, 'unused')).exitReason).toContain('would ignore the keys');
    },
  );
});

describe.runIf(hasDebianAgent('pgsqlms'))('ocf:nyx:pgsqlms with PAF', () => {
  /** The agent on a host with all its files, whose cluster programs print `answers`. */
  function installedAgent(answers: Parameters) {
    for (const file of ['pg_ctl', 'postgresql.conf', 'PG_VERSION']) writeFileSync(fixture.path(file), '15\n');
    fixture.program('pg_controldata', 'echo Database cluster state: shut down');
    for (const name of ['crm_attribute', 'crm_node', 'crm_resource'])
      fixture.program(name, `echo '${answers[name] ?? ''}'`);
    return agentWith('pgsqlms', { ...settings(REQUIRED.pgsqlms), system_user: userInfo().username });
  }

  // The start reads the control file with the groups of the database's user, which only root can take.
  test.runIf(process.getuid?.() === 0)('a setting that PAF rejects fails neither a probe nor a stop', async () => {
    await expectRefusal(installedAgent({ crm_resource: 'false' }), OCF_EXIT.notInstalled, 'notify=true');
  });

  test('a wrong directory fails only the start, and a stale PID file gets no process killed', async () => {
    const pid = startProcess('/');
    await expectRefusal(agentWith('pgsqlms', settings(REQUIRED.pgsqlms)), OCF_EXIT.notInstalled, 'pg_ctl is missing');
    expect(isAlive(pid)).toBe(true);
  });

  test.each([
    ['promote', 'outdated', 'crm_attribute', 'yes'],
    ['start', 'only two nodes', 'crm_node', '1 nyx-primary member\n2 b member\n3 c member'],
  ])('refuses to %s: %s', async (action, reason, program, answer) => {
    expect((await installedAgent({ [program]: answer })(action)).exitReason).toContain(reason);
  });
});
