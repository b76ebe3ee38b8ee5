import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { describeDuration } from '@nyx/foundation';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { OperationRequest, OperationResult, RecurringReport } from '../src/index.ts';
import { type HostProcesses, type StartProcess, startByNode } from '../src/io/start-process.ts';
import { AgentFixture, isAlive, until } from './agent-fixture.ts';

/** A timeout long enough for a test agent to reach its last line, even on a busy machine. */
const TIME_TO_BEGIN_MS = 3000;

let fixture: AgentFixture;
beforeEach(() => {
  fixture = new AgentFixture();
});
afterEach(() => fixture.close());

test('passes the action as the only argument and everything else in the environment', async () => {
  fixture.ocfAgent('Env', `echo "args=$*" > ${fixture.path('seen')}; env >> ${fixture.path('seen')}; exit 0`);
  const { executor } = fixture.agents();
  process.env.NOTIFY_SOCKET = '/run/elsewhere';
  const result = await executor.execute(
    fixture.request('Env', 'monitor', {
      resource: 'res_ip',
      parameters: { ip: '192.168.2.235', secret: 'opensesame' },
      secretParameters: ['secret'],
      meta: { 'target-role': 'Started' },
      checkLevel: 10,
      timeoutMs: 20_000,
    }),
  );
  delete process.env.NOTIFY_SOCKET;
  const seen = fixture.read('seen').split('\n');
  expect(result).toMatchObject({ status: 'done', exitCode: 0, exitReason: '' });
  expect(seen[0]).toBe('args=monitor');
  expect(seen).toEqual(
    expect.arrayContaining([
      `OCF_ROOT=${fixture.ocfRoot}`,
      'OCF_RESOURCE_INSTANCE=res_ip',
      'OCF_RESOURCE_TYPE=Env',
      'OCF_RESOURCE_PROVIDER=test',
      'OCF_RESKEY_ip=192.168.2.235',
      'OCF_RESKEY_secret=opensesame',
      'OCF_RESKEY_crm_feature_set=3.20.5',
      'OCF_RESKEY_CRM_meta_timeout=20000',
      'OCF_RESKEY_CRM_meta_interval=0',
      'OCF_RESKEY_CRM_meta_name=monitor',
      'OCF_RESKEY_CRM_meta_on_node=nyx-primary',
      'OCF_RESKEY_CRM_meta_on_node_uuid=1',
      'OCF_RESKEY_CRM_meta_target_role=Started',
      'OCF_CHECK_LEVEL=10',
    ]),
  );
  expect(seen.some((line) => line.startsWith('NOTIFY_SOCKET='))).toBe(false);
});

test("no agent inherits the manager's OOM score", async () => {
  // Only a privileged process may lower its score, so the test raises it.
  const own = readFileSync('/proc/self/oom_score_adj');
  writeFileSync('/proc/self/oom_score_adj', '700');
  onTestFinished(() => writeFileSync('/proc/self/oom_score_adj', own));
  const script = `cat /proc/self/oom_score_adj >> ${fixture.path('seen')}`;
  fixture.ocfAgent('Score', script);
  fixture.fenceAgent('fence_score', `[ "$*" = '-o metadata' ] || ! grep -q '^action=off' || ${script}`);
  const { executor, fencing } = fixture.agents();
  for (const action of ['start', 'monitor'] as const) await executor.execute(fixture.request('Score', action));
  await fencing.execute(fixture.fenceRequest('fence_score', 'off'));
  expect(fixture.read('seen')).toBe('0\n0\n0\n');
});

test('a burst of hung agents is spread out, and holds back neither a stop nor its own last operation', async () => {
  const launched: string[] = [];
  const start: StartProcess = (command, onEnd) => {
    launched.push(command.environment.OCF_RESOURCE_INSTANCE ?? '');
    return startByNode(command, onEnd);
  };
  fixture.ocfAgent('Hangs', '[ "$1" = stop ] || exec sleep 600');
  const { executor } = fixture.agents({ processes: { start } as HostProcesses });
  const probes = Array.from({ length: 40 }, (_, index) => `probed-${index}`);
  for (const resource of probes)
    void executor.execute(fixture.request('Hangs', 'monitor', { resource, timeoutMs: 600_000 }));
  const stop = await executor.execute(fixture.request('Hangs', 'stop', { resource: 'stopped' }));
  expect(stop).toMatchObject({ status: 'done', exitCode: 0 });
  await until('all probes have begun', () => probes.every((resource) => launched.includes(resource)));
  expect(launched.indexOf('stopped')).toBeLessThan(launched.indexOf('probed-39'));
});

test("an agent finds Nyx's programs before the host's, through both PATH and HA_SBIN_DIR", async () => {
  fixture.ocfAgent('Calls', `{ crm_node -n; "$HA_SBIN_DIR/crm_node" -n; which true; } > ${fixture.path('seen')}`);
  writeFileSync(fixture.path('crm_node'), '#!/bin/sh\necho "$NYX_PROGRAM_SOCKET $1"\n', { mode: 0o755 });
  const { executor } = fixture.agents({ programs: { directory: fixture.directory, socket: '/run/nyx/programs.sock' } });
  expect(await executor.execute(fixture.request('Calls', 'monitor'))).toMatchObject({ exitCode: 0 });
  const asked = '/run/nyx/programs.sock -n';
  expect(fixture.read('seen')).toMatch(new RegExp(`^${asked}\n${asked}\n/(usr/)?bin/true\n$`));
});

test("uses the agent's last exit reason and redacts secrets from all output", async () => {
  fixture.ocfAgent(
    'Reason',
    `echo "ocf-exit-reason:first" >&2
     echo "ocf-exit-reason:cannot log in with $OCF_RESKEY_password" >/dev/stderr
     echo "and more"; echo "password is $OCF_RESKEY_password" >&2; exit 6`,
  );
  const { executor } = fixture.agents();
  const parameters = { password: 'opensesame' };
  const result = await executor.execute(
    fixture.request('Reason', 'start', { parameters, secretParameters: ['password'] }),
  );
  expect(result).toMatchObject({
    status: 'done',
    exitCode: 6,
    exitReason: 'cannot log in with ********',
    stdoutTail: 'and more',
  });
  expect(JSON.stringify(result)).not.toContain('opensesame');
});

test.each([
  [
    'the meaning of its exit code and its error line',
    'echo "Dec 18 18:42:44 ERROR: no such directive" >&2; exit 5',
    'not installed: no such directive',
  ],
  ['only its error line for a generic error', 'echo "port 80 is taken" >&2; exit 1', 'port 80 is taken'],
  ['only the meaning of its exit code if it is silent', 'exit 6', 'not configured'],
  ['no reason on success', 'echo "ocf-exit-reason:it was not there" >&2; exit 0', ''],
])('an agent without an exit reason reports %s', async (_, script, exitReason) => {
  fixture.ocfAgent('Terse', script);
  const { executor } = fixture.agents();
  expect(await executor.execute(fixture.request('Terse', 'start'))).toMatchObject({ exitReason });
});

test("includes the agent's error output in the reason for a timeout", async () => {
  fixture.ocfAgent('Terse', 'echo "ERROR: no answer yet" >&2; sleep 600');
  const { executor } = fixture.agents();
  const { exitReason } = await executor.execute(fixture.request('Terse', 'start', { timeoutMs: TIME_TO_BEGIN_MS }));
  expect(exitReason).toBe(`timed out after ${describeDuration(TIME_TO_BEGIN_MS)}: no answer yet`);
});

test('truncates and sanitizes large binary output without blocking the agent', async () => {
  fixture.ocfAgent(
    'Garbage',
    `head -c 3000000 /dev/urandom; printf '\\033[31mred\\033[0m\\033]0;title\\007' >&2; exit 1`,
  );
  const { executor } = fixture.agents();
  const result = await executor.execute(fixture.request('Garbage', 'start'));
  expect(result).toMatchObject({ status: 'done', exitCode: 1, stderrTail: 'red' });
  expect(result.stdoutTail.length).toBeLessThanOrEqual(4096);
  expect(result.stdoutTail).not.toMatch(/[\p{Cc}--[\n\t]]/v);
});

test('kills the whole process group of a hung agent that ignores SIGTERM', async () => {
  fixture.ocfAgent('Hang', `trap '' TERM; sleep 600 & echo "$! $$" > ${fixture.path('pids')}; while :; do wait; done`);
  const { executor } = fixture.agents();
  const result = await executor.execute(fixture.request('Hang', 'start', { timeoutMs: TIME_TO_BEGIN_MS }));
  expect(result).toMatchObject({
    status: 'timed-out',
    exitCode: 1,
    exitReason: `timed out after ${describeDuration(TIME_TO_BEGIN_MS)}`,
  });
  const pids = fixture.read('pids').trim().split(' ').map(Number);
  expect(pids).toHaveLength(2);
  await until('the whole group is gone', () => pids.every((pid) => !isAlive(pid)));
});

test("sends SIGTERM at the agent's timeout and gives it time to clean up", async () => {
  fixture.ocfAgent('Polite', `trap 'echo cleaned > ${fixture.path('cleaned')}; exit 1' TERM; sleep 600 & wait`);
  const { executor } = fixture.agents();
  const timers = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  // The grace period for cleanup is a tenth of the timeout.
  const result = await executor.execute(fixture.request('Polite', 'start', { timeoutMs: 8000 }));
  expect(result.status).toBe('timed-out');
  expect(timers.mock.calls.map(([, delayMs]) => delayMs)).toEqual(expect.arrayContaining([8000, 800]));
  expect(fixture.read('cleaned')).toBe('cleaned\n');
});

test("a daemon that keeps the agent's pipes open does not delay the result and keeps running", async () => {
  fixture.ocfAgent('Daemon', `setsid sleep 600 & echo $! > ${fixture.path('pid')}; echo up; exit 0`);
  const { executor } = fixture.agents();
  const result = await executor.execute(fixture.request('Daemon', 'start'));
  const pid = Number(fixture.read('pid'));
  expect(result).toMatchObject({ status: 'done', exitCode: 0, stdoutTail: 'up' });
  expect(isAlive(pid)).toBe(true);
  process.kill(pid, 'SIGKILL');
});

test('waits for an agent that closes its output streams early', async () => {
  fixture.ocfAgent('Closer', `exec >&- 2>&-; while [ ! -e ${fixture.path('go')} ]; do sleep 0.02; done; exit 7`);
  const { executor } = fixture.agents();
  const running = executor.execute(fixture.request('Closer', 'monitor'));
  fixture.ocfAgent('Opener', `touch ${fixture.path('go')}`);
  await executor.execute(fixture.request('Opener', 'monitor', { resource: 'other' }));
  expect(await running).toMatchObject({ status: 'done', exitCode: 7 });
});

test.each([
  ['missing', 'ocf:test:Nothing', 'not-installed', 5, /no agent Nothing/],
  ['a missing init script', 'lsb:nothing', 'not-installed', 5, /no init script/],
  ['a fence agent', 'fence_ipmilan', 'error', 1, /fence agent/],
  ['an invalid name', 'ocf:../../bin/sh', 'error', 1, /is not a valid agent name/],
  ['not among those of Nyx', 'ocf:nyx:Slack', 'not-installed', 5, /Nyx has no agent Slack/],
])('returns an error result with a reason if the agent is %s', async (_, agent, status, exitCode, reason) => {
  const { executor } = fixture.agents();
  const result = await executor.execute({ ...fixture.request('x', 'start'), agent });
  expect(result).toMatchObject({ status, exitCode, exitReason: expect.stringMatching(reason) });
});

test('returns an error result if the agent lacks its interpreter, is not executable, or is killed by a signal', async () => {
  fixture.ocfAgent('NoInterpreter', '#!/nonexistent/interpreter\n');
  fixture.ocfAgent('NotExecutable', 'exit 0', 0o644);
  fixture.ocfAgent('Crash', 'kill -SEGV $$');
  fixture.ocfAgent('Fine', 'exit 0');
  const { executor } = fixture.agents();
  const run = (agent: string, parameters = {}): Promise<OperationResult> =>
    executor.execute(fixture.request(agent, 'start', { parameters }));
  expect(await run('NoInterpreter')).toMatchObject({ status: 'not-launched' });
  const notExecutable = await run('NotExecutable');
  expect(notExecutable).toMatchObject({
    status: 'not-installed',
    exitReason: expect.stringContaining('not executable'),
  });
  expect(await run('Crash')).toMatchObject({
    status: 'error',
    exitReason: 'the agent was killed by SIGSEGV',
  });
  expect(await run('Fine', { zero: 'a\0b' })).toMatchObject({ status: 'not-launched' });
  expect(readdirSync(fixture.path('run/operations'))).toEqual([]);
});

test('runs the actions of one resource serially in call order, and those of different resources concurrently', async () => {
  fixture.ocfAgent(
    'Order',
    `echo "begin $1" >> ${fixture.path('order')}; sleep 0.05; echo "end $1" >> ${fixture.path('order')}`,
  );
  fixture.ocfAgent(
    'Wait',
    `touch ${fixture.path('waiting')}; while [ ! -e ${fixture.path('go')} ]; do sleep 0.02; done`,
  );
  fixture.ocfAgent('Go', `touch ${fixture.path('go')}`);
  const { executor } = fixture.agents();
  const actions = ['start', 'promote', 'monitor', 'demote', 'stop'];
  await Promise.all(actions.map((action) => executor.execute(fixture.request('Order', action))));
  expect(fixture.read('order').trim().split('\n')).toEqual(
    actions.flatMap((action) => [`begin ${action}`, `end ${action}`]),
  );
  const waiting = executor.execute(fixture.request('Wait', 'start', { resource: 'first' }));
  await until(
    'the first resource starts',
    () => fixture.read('waiting') === '' && readdirSync(fixture.directory).includes('waiting'),
  );
  expect(await executor.execute(fixture.request('Go', 'start', { resource: 'second' }))).toMatchObject({ exitCode: 0 });
  expect(await waiting).toMatchObject({ exitCode: 0 });
});

test('canceling drops a queued operation and kills a running one', async () => {
  fixture.ocfAgent('Sleep', `echo $$ >> ${fixture.path('ran')}; sleep 600 & wait`);
  const { executor } = fixture.agents();
  const first = fixture.request('Sleep', 'start');
  const second = fixture.request('Sleep', 'stop');
  const [running, waiting] = [executor.execute(first), executor.execute(second)];
  await until('the first runs', () => fixture.read('ran') !== '');
  expect(executor.cancel(second.operationId)).toBe(true);
  expect(await waiting).toMatchObject({
    status: 'cancelled',
    exitReason: 'the operation was canceled before it started',
  });
  expect(executor.cancel(first.operationId)).toBe(true);
  expect(await running).toMatchObject({ status: 'cancelled' });
  expect(executor.cancel(first.operationId)).toBe(false);
  expect(fixture.read('ran').trim().split('\n')).toHaveLength(1);
});

test('rejects an operation whose ID is already in progress', async () => {
  fixture.ocfAgent('Sleep', 'sleep 600 & wait');
  const { executor } = fixture.agents();
  const request = fixture.request('Sleep', 'start');
  const running = executor.execute(request);
  expect(await executor.execute(request)).toMatchObject({
    status: 'error',
    exitReason: expect.stringMatching(/is already in progress/),
  });
  executor.cancel(request.operationId);
  await running;
});

function recurringFixture(script: string) {
  fixture.ocfAgent('Watched', script);
  const { executor } = fixture.agents();
  const reports: RecurringReport[] = [];
  executor.onRecurringReport((report) => reports.push(report));
  const codes = (): (number | string)[] => reports.map(({ cause, result }) => `${cause} ${result.exitCode}`);
  return { executor, reports, codes };
}

test('a recurring monitor reports only its first result, changes and failures', async () => {
  const { executor, codes } = recurringFixture(
    `echo run >> ${fixture.path('runs')}; n=$(wc -l < ${fixture.path('runs')})
     case $n in 1|2|3) exit 0;; 4|5) exit 1;; 6) exit 7;; *) exit 0;; esac`,
  );
  executor.scheduleRecurring(fixture.request('Watched', 'monitor', { intervalMs: 5 }));
  await until('it has run ten times', () => fixture.read('runs').split('\n').length > 10);
  expect(codes()).toEqual(['first 0', 'changed 1', 'failed 1', 'changed 7', 'changed 0']);
  expect(executor.recurring()).toHaveLength(1);
  expect(executor.cancelRecurring('res', 'monitor', 5)).toBe(true);
  expect(executor.cancelRecurring('res', 'monitor', 5)).toBe(false);
  expect(executor.recurring()).toHaveLength(0);
});

test('an updated monitor runs with its new parameters, and is not reported again', async () => {
  const { executor, codes } = recurringFixture(`echo "$OCF_RESKEY_password" >> ${fixture.path('runs')}`);
  const request = fixture.request('Watched', 'monitor', { intervalMs: 5, parameters: { password: 'old' } });
  executor.scheduleRecurring(request);
  await until('it has been reported', () => codes().length > 0);
  executor.updateRecurring({ ...request, parameters: { password: 'new' } });
  executor.updateRecurring({ ...request, operationId: 'ended', parameters: { password: 'stale' } });
  await until('it has run twice with the new value', () => fixture.read('runs').includes('new\nnew'));
  expect(codes()).toEqual(['first 0']);
});

test('a delayed monitor confirms only a state that the agent has reported, and runs after its delay', async () => {
  const { executor, codes } = recurringFixture('[ $1 = start ] || exit 7');
  executor.scheduleRecurring(fixture.request('Watched', 'monitor', { intervalMs: 600_000, startDelayMs: 600_000 }));
  await until('the monitor has run at once', () => codes().length === 1);
  await executor.execute(fixture.request('Watched', 'start', { startDelayMs: 5 }));
  executor.scheduleRecurring(fixture.request('Watched', 'monitor', { intervalMs: 600_000, startDelayMs: 5 }));
  await until('the delayed monitor has run', () => codes().length === 3);
  expect(codes()).toEqual(['first 7', 'first 0', 'changed 7']);
});

test('a start can be canceled during its delay', async () => {
  const { executor } = recurringFixture('exit 0');
  const request = fixture.request('Watched', 'start', { startDelayMs: 600_000 });
  const result = executor.execute(request);
  await executor.execute(fixture.request('Watched', 'start', { resource: 'other' }));
  executor.cancel(request.operationId);
  expect(await result).toMatchObject({ status: 'cancelled', durationMs: 0 });
});

test('exit code 8 is healthy and 0 is a failure for a promoted instance', async () => {
  const { executor, codes } = recurringFixture(`[ -e ${fixture.path('demoted')} ] && exit 0; exit 8`);
  executor.scheduleRecurring(fixture.request('Watched', 'monitor', { intervalMs: 5, expectedExitCodes: [8] }));
  await until('the first report', () => codes().length === 1);
  fixture.ocfAgent('Demote', `touch ${fixture.path('demoted')}`);
  await executor.execute(fixture.request('Demote', 'demote-behind-its-back', { resource: 'other' }));
  await until('more failures', () => codes().length > 3);
  expect(codes().slice(0, 4)).toEqual(['first 8', 'changed 0', 'failed 0', 'failed 0']);
});

test("a stop cancels the resource's recurring monitors and kills a hung one", async () => {
  const { executor, reports } = recurringFixture(
    `[ $1 = stop ] && exit 0; echo $$ >> ${fixture.path('monitors')}; sleep 600 & wait`,
  );
  executor.scheduleRecurring(fixture.request('Watched', 'monitor', { intervalMs: 5, timeoutMs: 600_000 }));
  await until('the monitor hangs', () => fixture.read('monitors') !== '');
  expect(await executor.execute(fixture.request('Watched', 'stop'))).toMatchObject({ status: 'done', exitCode: 0 });
  expect(executor.recurring()).toEqual([]);
  expect(reports).toEqual([]);
  await until('the monitor is gone', () => !isAlive(Number(fixture.read('monitors').trim())));
});

test('reports every timeout of a recurring monitor as a failure', async () => {
  const { executor, reports } = recurringFixture('sleep 600 & wait');
  executor.scheduleRecurring(fixture.request('Watched', 'monitor', { intervalMs: 5, timeoutMs: 100 }));
  await until('two reports', () => reports.length >= 2);
  expect(reports[0]).toMatchObject({ cause: 'first', result: { status: 'timed-out' } });
  expect(reports[1]).toMatchObject({ cause: 'failed', result: { status: 'timed-out' } });
});

test('recurring monitors wait while another action on the resource is running', async () => {
  const { executor } = recurringFixture(
    `echo $1 >> ${fixture.path('order')}; [ $1 = notify ] && while [ ! -e ${fixture.path('go')} ]; do sleep 0.02; done; exit 0`,
  );
  executor.scheduleRecurring(fixture.request('Watched', 'monitor', { intervalMs: 1 }));
  executor.scheduleRecurring(fixture.request('Watched', 'monitor', { intervalMs: 2 }));
  await until('they run', () => fixture.read('order').split('\n').length > 4);
  const notified = executor.execute(fixture.request('Watched', 'notify'));
  await until('the notification runs', () => fixture.read('order').trim().endsWith('notify'));
  fixture.ocfAgent('Go', `touch ${fixture.path('go')}`);
  await executor.execute(fixture.request('Go', 'start', { resource: 'other' }));
  await notified;
  const countAtEnd = fixture.read('order').split('\n').length;
  await until('the monitors resume', () => fixture.read('order').split('\n').length > countAtEnd + 3);
});

test('closing cancels running operations and leaves no records or pipes', async () => {
  // The agent has no children: the record would be kept for a killed child that has not been scheduled to exit yet.
  fixture.ocfAgent('Sleep', `echo $$ > ${fixture.path('pid')}; exec sleep 600`);
  const agents = fixture.agents();
  const running = agents.executor.execute(fixture.request('Sleep', 'start'));
  await until('it runs', () => fixture.read('pid') !== '');
  await agents.close();
  expect(await running).toMatchObject({ status: 'cancelled' });
  expect(await agents.executor.execute(fixture.request('Sleep', 'start'))).toMatchObject({ status: 'not-launched' });
  expect(readdirSync(fixture.runDirectory, { recursive: true }).toSorted()).toEqual(['migrations', 'operations']);
});

const CRASHING_MANAGER = new URL('./crashing-manager.ts', import.meta.url).pathname;

/**
 * Starts an agent under a separate manager process, and kills that manager while the agent runs. Resolves once the
 * manager has exited.
 */
async function crashWhileRunning(
  agent: string,
  timeoutMs: number,
  action = 'start',
  more: Partial<OperationRequest> = {},
): Promise<void> {
  const request = JSON.stringify(fixture.request(agent, action, { timeoutMs, operationId: 'inherited', ...more }));
  const child = spawn(process.execPath, [
    CRASHING_MANAGER,
    fixture.runDirectory,
    fixture.ocfRoot,
    fixture.controlGroup,
    request,
  ]);
  await until('the agent runs', () => fixture.read('pid').trim() !== '');
  const gone = new Promise((resolve) => child.on('exit', resolve));
  child.kill('SIGKILL');
  await gone;
}

/** Starts a new manager, which follows the operation of {@link crashWhileRunning}. */
async function inherit(agent: string, action = 'start', more: Partial<OperationRequest> = {}) {
  const { executor } = fixture.agents();
  expect(await executor.sweepLeftovers(['inherited', 'never launched'])).toEqual(['inherited']);
  const request = fixture.request(agent, action, {
    operationId: 'inherited',
    isInherited: true,
    timeoutMs: 600_000,
    ...more,
  });
  return { result: executor.execute(request) };
}

const awaitingGo = (): string =>
  `echo $$ > ${fixture.path('pid')}; while [ ! -e ${fixture.path('go')} ]; do sleep 0.02; done`;

test.each([
  ['head -c 200000 /dev/zero', {}, { status: 'done', exitCode: 0 }],
  ['echo ocf-exit-reason:corrupt >&2; exit 6', {}, { status: 'done', exitCode: 6, exitReason: 'corrupt' }],
  ['echo opensesame >&2; exit 1', { secretParameters: ['word'] }, { exitCode: 1, exitReason: '', stderrTail: '' }],
])('after two restarts, a manager reports the result of an agent that ends with: %s', async (end, more, expected) => {
  fixture.ocfAgent('Slow', `${awaitingGo()}; ${end}`);
  await crashWhileRunning('Slow', 600_000);
  await fixture.agents().executor.sweepLeftovers(['inherited']);
  const { result } = await inherit('Slow', 'start', more);
  writeFileSync(fixture.path('go'), '');
  expect(await result).toMatchObject(expected);
  expect(readdirSync(fixture.path('run/operations'))).toEqual([]);
});

test.each([
  ['echo ready; echo ready >&2', { status: 'done', exitCode: 0 }],
  ['exit 1', { status: 'done', exitCode: 1 }],
  ['kill -KILL $$', { status: 'error', exitReason: 'the agent was killed by SIGKILL' }],
  ['kill -KILL 0', { status: 'cancelled' }],
])('a manager reports the result of an agent that ended without a manager, with: %s', async (end, expected) => {
  fixture.ocfAgent('Slow', `${awaitingGo()}; ${end}`);
  await crashWhileRunning('Slow', 600_000);
  writeFileSync(fixture.path('go'), '');
  await until('the agent has ended', () => !isAlive(Number(fixture.read('pid'))));
  expect(await (await inherit('Slow')).result).toMatchObject(expected);
});

test('a restarted manager kills an agent at its original timeout, and reports that even if it exits with 0', async () => {
  fixture.ocfAgent('Slow', `trap 'exit 0' TERM; ${awaitingGo()}`);
  await crashWhileRunning('Slow', 2000);
  expect(await (await inherit('Slow')).result).toMatchObject({ status: 'timed-out' });
  await until('the agent has ended', () => !isAlive(Number(fixture.read('pid'))));
});

test('a restarted manager kills a leftover probe', async () => {
  fixture.ocfAgent('Slow', awaitingGo());
  await crashWhileRunning('Slow', 600_000, 'monitor');
  expect(await fixture.agents().executor.sweepLeftovers([])).toEqual([]);
  expect(isAlive(Number(fixture.read('pid')))).toBe(false);
});

/** Each step is an action with its agent's exit code, or `missing` if the agent is not installed. */
test.each<[string, 'fails' | 'is trusted']>([
  ['migrate_to=0', 'is trusted'],
  ['migrate_to=1', 'fails'],
  ['migrate_to=7', 'fails'],
  ['migrate_to=missing', 'is trusted'],
  ['migrate_to=1 migrate_to=missing', 'fails'],
  ['migrate_to=1 migrate_to=0', 'is trusted'],
  ['migrate_to=1 stop=0', 'is trusted'],
  ['migrate_to=1 stop=1', 'fails'],
  ['migrate_to=1 stop=missing', 'fails'],
  ['migrate_to=1 monitor=7', 'is trusted'],
  ['migrate_to=1 monitor=0', 'fails'],
  ['migrate_to=1 monitor=1', 'fails'],
  ['migrate_to=1 start=1', 'fails'],
  ['migrate_to=1 stop=1 start=0', 'is trusted'],
  ['migrate_to=1 migrate_from=0', 'is trusted'],
])('after %s, each in a new manager, a monitor that reports "running" %s', async (steps, verdict) => {
  fixture.ocfAgent('Guest', 'exit $OCF_RESKEY_code');
  const run = (action: string, code: string, resource = 'res') =>
    fixture
      .agents()
      .executor.execute(
        fixture.request(code === 'missing' ? 'Missing' : 'Guest', action, { resource, parameters: { code } }),
      );
  for (const [action = '', code = ''] of steps.split(' ').map((step) => step.split('='))) await run(action, code);
  const failure = { exitCode: 1, exitReason: 'its live migration from this node did not complete' };
  for (const exitCode of [0, 190])
    expect(await run('monitor', String(exitCode))).toMatchObject(verdict === 'fails' ? failure : { exitCode });
  expect(await run('monitor', '0', 'other')).toMatchObject({ exitCode: 0 });
});

test.each([0, 1])('a monitor follows the exit code %i of a migration whose manager crashed', async (exitCode) => {
  fixture.ocfAgent('Guest', `[ $1 != migrate_to ] || { ${awaitingGo()}; exit ${exitCode}; }`);
  await crashWhileRunning('Guest', 600_000, 'migrate_to');
  const { result } = await inherit('Guest', 'migrate_to');
  writeFileSync(fixture.path('go'), '');
  await result;
  expect(await fixture.agents().executor.execute(fixture.request('Guest', 'monitor'))).toMatchObject({ exitCode });
});

test('does not launch a migration that it cannot record', async () => {
  fixture.ocfAgent('Marks', `touch ${fixture.path('ran')}`);
  const { executor } = fixture.agents();
  rmSync(fixture.path('run/migrations'), { recursive: true });
  expect(await executor.execute(fixture.request('Marks', 'migrate_to'))).toMatchObject({ status: 'not-launched' });
  expect(existsSync(fixture.path('ran'))).toBe(false);
});

test('reports an operation as not launched, and runs nothing, while its record cannot be written', async () => {
  fixture.ocfAgent('Marks', `touch ${fixture.path('ran')}`);
  const { executor } = fixture.agents();
  const chat = { agent: 'ocf:nyx:Mattermost', parameters: { webhook: 'http://127.0.0.1:9/' } };
  const requests = () => [
    fixture.request('Marks', 'stop'),
    fixture.request('', 'start', chat),
    fixture.request('', 'monitor', { ...chat, isLaunchCheck: true }),
  ];
  rmSync(fixture.path('run/operations'), { recursive: true });
  for (const request of requests()) expect(await executor.execute(request)).toMatchObject({ status: 'not-launched' });
  expect(existsSync(fixture.path('ran'))).toBe(false);
  expect(await executor.testLaunch()).toMatch(/cannot write to .*operations/);
  mkdirSync(fixture.path('run/operations'));
  expect(await executor.testLaunch()).toBeNull();
  for (const request of requests()) expect(await executor.execute(request)).toMatchObject({ status: 'done' });
});

test('a monitor that fails on a host that has run out of room counts as not launched', async () => {
  fixture.ocfAgent('Fails', 'exit 2');
  fixture.ocfAgent('Starved', `rm -r ${fixture.path('run/operations')}; exit 2`);
  const { executor } = fixture.agents();
  expect(await executor.execute(fixture.request('Fails', 'monitor'))).toMatchObject({ status: 'done', exitCode: 2 });
  expect(await executor.execute(fixture.request('Starved', 'monitor'))).toMatchObject({ status: 'not-launched' });
});

test('a launch check fails if a built-in agent cannot start the program that its stop needs', async ({ skip }) => {
  const start: StartProcess = (command, onEnd) =>
    startByNode(command.args.includes('-V') ? { ...command, file: '/nonexistent' } : command, onEnd);
  const { executor } = fixture.agents({ ocfRoots: ['/usr/lib/ocf'], processes: { start } as HostProcesses });
  const address = { agent: 'ocf:heartbeat:IPaddr2', parameters: { ip: '192.0.2.1', nic: 'lo', cidr_netmask: '32' } };
  const monitor = await executor.execute(fixture.request('', 'monitor', address));
  skip(monitor.implementation?.kind !== 'built-in', 'this host has no known version of IPaddr2');
  expect(monitor.status).toBe('done');
  const check = fixture.request('', 'monitor', { ...address, isLaunchCheck: true });
  expect(await executor.execute(check)).toMatchObject({ status: 'not-launched' });
});

test('does not report an agent as not launched if its record becomes unwritable after the launch', async () => {
  fixture.ocfAgent('Fine', 'exit 0');
  const start: StartProcess = (command, onEnd) => {
    rmSync(fixture.path('run/operations'), { recursive: true });
    return startByNode(command, onEnd);
  };
  const { executor } = fixture.agents({ processes: { start } as HostProcesses });
  expect(await executor.execute(fixture.request('Fine', 'start'))).toMatchObject({ status: 'done', exitCode: 0 });
});

test('redacts a password that is written in the configuration', async () => {
  fixture.ocfAgent('Inline', 'echo "$OCF_RESKEY_user $OCF_RESKEY_db_passwd $OCF_RESKEY_use_passwd"');
  const parameters = { user: 'alice', db_passwd: 'opensesame', use_passwd: 'true' };
  const result = await fixture.agents().executor.execute(fixture.request('Inline', 'start', { parameters }));
  expect(result.stdoutTail).toBe('alice ******** true');
});

/** Installs `script` as the Filesystem agent, and returns the fields of a request for it. */
function filesystemWith(script: string, parameters: OperationRequest['parameters'] = {}): Partial<OperationRequest> {
  fixture.program('ocf/resource.d/heartbeat/Filesystem', script);
  return {
    agent: 'ocf:heartbeat:Filesystem',
    parameters: { device: 'none', directory: fixture.path('mount'), fstype: 'tmpfs', ...parameters },
  };
}

test.each([
  ['is tried fast, and then as configured', { force_unmount: 'safe' }, ['true/safe', '/safe']],
  ['follows a configured fast_stop', { fast_stop: 'no' }, ['no/']],
  ['follows a configured signal_delay', { signal_delay: '10' }, ['/']],
  ['is not hurried on a network file system', { fstype: 'nfs' }, ['/']],
])('the stop of a busy mount %s', async (_, parameters, runs) => {
  const script = `echo $OCF_RESKEY_fast_stop/$OCF_RESKEY_force_unmount >>${fixture.path('runs')}; [ "$OCF_RESKEY_fast_stop" != true ]`;
  const request = fixture.request('Filesystem', 'stop', filesystemWith(script, parameters));
  expect(await fixture.agents().executor.execute(request)).toMatchObject({ status: 'done', exitCode: 0 });
  expect(fixture.read('runs').trim().split('\n')).toEqual(runs);
});

test('a new manager does not take a failed fast attempt for a failed stop', async () => {
  const filesystem = filesystemWith(`${awaitingGo()}; exit 1`);
  await crashWhileRunning('Filesystem', 600_000, 'stop', filesystem);
  const { result } = await inherit('Filesystem', 'stop', filesystem);
  writeFileSync(fixture.path('go'), '');
  expect(await result).toMatchObject({ status: 'cancelled' });
});
