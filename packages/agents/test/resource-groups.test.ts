import { chmodSync, copyFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Agents, RecurringReport } from '../src/index.ts';
import { withoutRun } from '../src/io/agent-class.ts';
import { verifyWithCgroup } from '../src/io/cgroup-verification.ts';
import { controlGroupMount, makeControlGroupRoot, ownControlGroup } from '../src/io/control-group-root.ts';
import { ResourceGroups } from '../src/io/resource-groups.ts';
import { AgentFixture, clocks, isAlive, until } from './agent-fixture.ts';

// An interval so long that only a kernel event can trigger a second monitor run during a test.
const NEVER_MS = 3_600_000;

const probe = new AgentFixture();
const root = makeControlGroupRoot(probe.controlGroup);
await probe.close();
const hasGroups = 'directory' in root;
if (!hasGroups) console.log(`tests of control groups are skipped: ${root.missing}`);

let fixture: AgentFixture;
beforeEach(() => {
  fixture = new AgentFixture();
  // The monitor checks /proc/PID/exe and does not send a signal, because a signal also succeeds for a zombie.
  fixture.ocfAgent(
    'Daemon',
    `pid=${fixture.path('pid')}
     case $1 in
       start) setsid sh -c 'sleep 600 & echo "$$ $!" > "$0"; wait' "$pid" & while [ ! -s "$pid" ]; do sleep 0.01; done;;
       stop) kill -9 $(cat "$pid");;
       monitor) read -r parent child < "$pid"; [ -e /proc/$parent/exe ] || [ -e /proc/$child/exe ] || exit 7;;
     esac
     exit 0`,
  );
});
afterEach(() => fixture.close());

function watchReports({ executor }: Agents): RecurringReport[] {
  const reports: RecurringReport[] = [];
  executor.onRecurringReport((report) => reports.push(report));
  return reports;
}

const pids = (): number[] => fixture.read('pid').trim().split(' ').map(Number);

test.runIf(hasGroups)("runs the monitor immediately when the resource's last process exits", async () => {
  const agents = fixture.agents();
  const reports = watchReports(agents);
  const { executor } = agents;
  expect(await executor.execute(fixture.request('Daemon', 'start'))).toMatchObject({ status: 'done', exitCode: 0 });
  executor.scheduleRecurring(fixture.request('Daemon', 'monitor', { intervalMs: NEVER_MS }));
  await until('the first report', () => reports.length === 1);
  expect(executor.deathDetection('res')).toEqual({ by: 'kernel event' });
  const [parent = 0, child = 0] = pids();
  process.kill(parent, 'SIGKILL');
  await until('the parent is gone', () => !isAlive(parent));
  expect(executor.deathDetection('res')).toEqual({ by: 'kernel event' });
  expect(executor.hasExited('res')).toBe(false);
  process.kill(child, 'SIGKILL');
  await until('the second report', () => reports.length === 2);
  expect(reports[1]).toMatchObject({ trigger: 'kernel event', cause: 'changed', result: { exitCode: 7 } });
  expect(executor.hasExited('res')).toBe(true);
  await executor.execute(fixture.request('Daemon', 'stop'));
  expect(executor.hasExited('res')).toBe(false);
});

test.runIf(hasGroups)('a resource survives a manager restart, and the new manager detects its failure', async () => {
  const first = fixture.agents();
  await first.executor.execute(fixture.request('Daemon', 'start'));
  await first.close();
  expect(pids().every(isAlive)).toBe(true);
  const second = fixture.agents();
  const reports = watchReports(second);
  second.executor.scheduleRecurring(fixture.request('Daemon', 'monitor', { intervalMs: NEVER_MS }));
  await until('the first report', () => reports.length === 1);
  for (const pid of pids()) process.kill(pid, 'SIGKILL');
  await until('the second report', () => reports.length === 2);
  expect(reports.map(({ trigger, result }) => [trigger, result.exitCode])).toEqual([
    ['interval', 0],
    ['kernel event', 7],
  ]);
});

test.runIf(hasGroups)(
  'does not report a stop as a failure, and relies on monitors for a resource without processes',
  async () => {
    const agents = fixture.agents();
    const reports = watchReports(agents);
    const { executor } = agents;
    await executor.execute(fixture.request('Daemon', 'start'));
    executor.scheduleRecurring(fixture.request('Daemon', 'monitor', { intervalMs: NEVER_MS }));
    await until('the first report', () => reports.length === 1);
    expect(await executor.execute(fixture.request('Daemon', 'stop'))).toMatchObject({ exitCode: 0 });
    fixture.ocfAgent('Address', 'exit 0');
    await executor.execute(fixture.request('Address', 'start', { resource: 'address' }));
    executor.scheduleRecurring(fixture.request('Address', 'monitor', { resource: 'address', intervalMs: NEVER_MS }));
    await until('the address is monitored', () => reports.length === 2);
    expect(executor.deathDetection('address')).toMatchObject({ by: 'monitor interval' });
    expect(reports.map(({ request }) => request.resource)).toEqual(['res', 'address']);
  },
);

/**
 * Installs an agent that tracks only its main process. `worker` is the command of a second process, which is running
 * when the start returns.
 */
function carelessAgent(worker: string): void {
  fixture.ocfAgent(
    'Careless',
    `pid=${fixture.path('pid')}
     case $1 in
       start) setsid sh -c '${worker} & echo "$$ $!" > "$0"; wait' "$pid" & while [ ! -s "$pid" ]; do sleep 0.01; done
              read -r main worker < "$pid"; while [ "$(cat /proc/$worker/comm)" = sh ]; do sleep 0.01; done;;
       stop) read -r main rest < "$pid"; kill -9 $main 2>/dev/null;;
       monitor) read -r main rest < "$pid"; readlink /proc/$main/exe || exit 7;;
     esac
     exit 0`,
  );
}

test.runIf(hasGroups).each([
  ['a worker', 'sleep 600'],
  ['a worker that ignores SIGTERM', `bash -c "trap : TERM; while :; do sleep 600; done"`],
])('kills and reports %s that a stop left behind', async (_, worker) => {
  carelessAgent(worker);
  const { executor } = fixture.agents();
  await executor.execute(fixture.request('Careless', 'start'));
  const result = await executor.execute(fixture.request('Careless', 'stop', { timeoutMs: 4000 }));
  const [, left = 0] = pids();
  expect(result).toMatchObject({ status: 'done', exitCode: 0 });
  expect(result.exitReason).toMatch(new RegExp(`killed processes that the agent left running: .*\\(${left}\\)`));
  expect(isAlive(left)).toBe(false);
});

test.runIf(hasGroups)('a monitor fails if processes remain although the agent reports "not running"', async () => {
  carelessAgent('sleep 600');
  const { executor } = fixture.agents();
  await executor.execute(fixture.request('Careless', 'start'));
  const [main = 0, left = 0] = pids();
  process.kill(main, 'SIGKILL');
  await until('the main process is gone', () => !isAlive(main));
  const probe = () => executor.execute(fixture.request('Careless', 'monitor'));
  expect(await probe()).toMatchObject({ exitCode: 1, exitReason: expect.stringContaining(`sleep (${left})`) });
  await executor.execute(fixture.request('Careless', 'stop'));
  expect(await probe()).toMatchObject({ exitCode: 7, exitReason: '' });
});

test.runIf(hasGroups)('a stop does not kill shared daemons', async () => {
  copyFileSync('/bin/sleep', fixture.path('rpc.statd'));
  chmodSync(fixture.path('rpc.statd'), 0o755);
  carelessAgent(`${fixture.path('rpc.statd')} 600`);
  const { executor } = fixture.agents();
  await executor.execute(fixture.request('Careless', 'start'));
  expect(await executor.execute(fixture.request('Careless', 'stop'))).toMatchObject({ exitCode: 0, exitReason: '' });
  expect(isAlive(pids()[1] ?? 0)).toBe(true);
  expect(await executor.execute(fixture.request('Careless', 'monitor'))).toMatchObject({ exitCode: 7 });
});

test('a stop fails if leftover processes cannot be killed', async () => {
  const request = fixture.request('Careless', 'stop', { timeoutMs: 100 });
  const outcome = { ...withoutRun('done', ''), exitCode: 0 };
  const groups = { processesOf: () => [{ pid: 2 ** 22 + 1, name: 'asleep' }] };
  expect(await verifyWithCgroup(request, outcome, groups, clocks.clock)).toMatchObject({
    status: 'done',
    exitCode: 1,
    exitReason: expect.stringContaining('cannot be killed: asleep'),
  });
});

test('works on a host without cgroups and reports the missing feature', () => {
  const groups = new ResourceGroups({ missing: 'this host has no cgroup2 hierarchy mounted' });
  expect(groups.groupFor(fixture.request('Daemon', 'start'))).toBeNull();
  groups.watch('res', () => {});
  groups.unwatch('res');
  expect(groups.detection('res')).toEqual({
    by: 'monitor interval',
    reason: 'this host has no cgroup2 hierarchy mounted',
  });
});

test('finds the cgroup2 hierarchy in a hybrid setup and with escaped names, or reports it as missing', () => {
  const hybrid = 'cgroup /sys/fs/cgroup/systemd cgroup rw 0 0\ncgroup2 /sys/fs/cgroup/my\\040own cgroup2 rw 0 0\n';
  expect(controlGroupMount(hybrid)).toBe('/sys/fs/cgroup/my own');
  expect(controlGroupMount('proc /proc proc rw 0 0\n')).toBeNull();
  expect(ownControlGroup('1:name=systemd:/a\n0::/system.slice/nyxd.service\n')).toBe('/system.slice/nyxd.service');
  expect(ownControlGroup('1:name=systemd:/a\n')).toBeNull();
});
