/** Tests the built-in nginx agent against files and processes that a service's user or another local user has prepared. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, linkSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { BuiltinCall } from '../src/builtin/builtin-agent.ts';
import { nginxAgent } from '../src/builtin/nginx-agent.ts';
import { OCF_EXIT } from '../src/index.ts';
import { AgentFixture, isAlive } from './agent-fixture.ts';

const OTHER_USER = 65534;
const asRoot = test.runIf(process.getuid?.() === 0);
let fixture: AgentFixture;
let child: ChildProcess | undefined;
let pidFile: string;

beforeEach(() => {
  fixture = new AgentFixture();
  pidFile = fixture.path('web/pid');
  mkdirSync(fixture.path('web'));
  chmodSync(fixture.directory, 0o755);
  chmodSync(fixture.path('web'), 0o777);
  writeFileSync(fixture.path('conf'), `pid ${pidFile};`);
  symlinkSync('/bin/cat', fixture.path('nginx'));
});
afterEach(() => {
  child?.kill('SIGKILL');
  return fixture.close();
});

/** Starts a process outside the cluster with the name and title of an nginx, as any user can. */
async function startNamedNginx(configuration: string, uid?: number): Promise<number> {
  child = spawn(fixture.path('nginx'), { argv0: `nginx: master process /usr/sbin/nginx -c ${configuration}`, uid });
  child.stdin?.write('\n');
  await once(child.stdout ?? child, 'data');
  return child.pid ?? 0;
}

async function run(action: string): Promise<number> {
  const programs = { groupProcesses: () => [] };
  const call = { action, programs, parameters: { configfile: fixture.path('conf') }, timeoutMs: 40_000 };
  return (await nginxAgent.run({ ...call, signal: new AbortController().signal } as unknown as BuiltinCall)).exitCode;
}

function writeAsOtherUser(pid: number): void {
  writeFileSync(pidFile, `${pid}\n`);
  chownSync(pidFile, OTHER_USER, OTHER_USER);
}

asRoot.each<[string, (pid: number) => unknown]>([
  ['a forged file', writeAsOtherUser],
  ['a symbolic link', () => symlinkSync(fixture.path('other.pid'), pidFile)],
  ['a hard link', () => linkSync(fixture.path('other.pid'), pidFile)],
  ['a FIFO', () => execFileSync('mkfifo', [pidFile])],
  ['an endless device', () => symlinkSync('/dev/zero', pidFile)],
])('%s as the pid file does not make the agent adopt or stop another nginx', async (_, plant) => {
  const pid = await startNamedNginx(fixture.path('other.conf'));
  writeFileSync(fixture.path('other.pid'), `${pid}\n`);
  plant(pid);
  expect([await run('monitor'), await run('stop'), isAlive(pid)]).toEqual([OCF_EXIT.notRunning, 0, true]);
});

asRoot("an nginx that the service's user started is found by its pid file, but a title alone is ignored", async () => {
  const pid = await startNamedNginx(fixture.path('conf'), OTHER_USER);
  expect([await run('stop'), isAlive(pid)]).toEqual([0, true]);
  writeAsOtherUser(pid);
  expect([await run('monitor'), await run('stop'), isAlive(pid)]).toEqual([0, 0, false]);
});

asRoot.each([0, OTHER_USER])(
  "a stale pid file of user %i does not make a third user's process the server",
  async (owner) => {
    const pid = await startNamedNginx(fixture.path('conf'), OTHER_USER - 1);
    writeFileSync(pidFile, `${pid}\n`, { mode: 0o644 });
    chownSync(pidFile, owner, owner);
    expect([await run('monitor'), await run('stop'), isAlive(pid)]).toEqual([OCF_EXIT.notRunning, 0, true]);
  },
);

test.each([
  ['a pattern that backtracks', `include ${'*a'.repeat(30)}b;`],
  ['many patterns that match nothing', Array.from({ length: 300 }, (_, index) => `include ${index}*;`).join('')],
  ['large includes', 'include web/*;'],
])('a configuration with %s is left to the OCF script', async (_, text) => {
  for (const name of 'abc') writeFileSync(fixture.path(`web/${name}`), '#'.repeat(1_000_000));
  writeFileSync(fixture.path('conf'), text);
  await expect(run('monitor')).rejects.toThrow(/include/);
});
