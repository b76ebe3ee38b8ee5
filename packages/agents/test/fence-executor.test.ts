import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { FenceResult } from '../src/index.ts';
import { AgentFixture, isAlive, until } from './agent-fixture.ts';

let fixture: AgentFixture;
beforeEach(() => {
  fixture = new AgentFixture();
});
afterEach(() => fixture.close());

const METADATA = `<resource-agent name="fence_test"><parameters>
  <parameter name="plug" required="1" obsoletes="port"/><parameter name="port" deprecated="1"/>
  <parameter name="ip" required="1"/></parameters>
  <actions><action name="on"/><action name="off"/><action name="reboot"/><action name="status"/></actions></resource-agent>`;

/** Returns a fence agent script that answers `metadata` and, for other actions, saves its input and runs `body`. */
const script = (body: string, metadata = METADATA): string => `
  input=$(cat /dev/stdin)
  action=$(sed -n 's/^action=//p' <<<"$input")
  if [ "$action" = metadata ]; then cat <<'XML'
${metadata}
XML
    exit 0; fi
  printf '%s\\n' "$action" >> ${fixture.path('actions')}
  printf '%s\\n' "$input" > ${fixture.path('input')}; printf '%s\\n' "$*" > ${fixture.path('arguments')}; env > ${fixture.path('environment')}
  ${body}`;

test('passes all parameters on stdin, and no secrets in arguments or the environment', async () => {
  fixture.fenceAgent('fence_test', script('exit 0'));
  const { fencing } = fixture.agents();
  const result = await fencing.execute(
    fixture.fenceRequest('fence_test', 'off', {
      plug: 'outlet-2',
      parameters: { ip: '10.0.9.2', password: 'opensesame', action: 'on', port: '9' },
      secretParameters: ['password'],
    }),
  );
  expect(result).toMatchObject({ status: 'done', succeeded: true, exitReason: '', target: 'nyx-secondary' });
  expect(fixture.read('input').trim().split('\n')).toEqual([
    'action=off',
    'plug=outlet-2',
    'ip=10.0.9.2',
    'password=opensesame',
  ]);
  expect(fixture.read('arguments')).toBe('\n');
  expect(fixture.read('environment')).not.toContain('opensesame');
});

test.each([
  ['raises both to fit the timeout', 60_000, {}, ['login_timeout=54', 'shell_timeout=54']],
  ['keeps a value that the device sets', 60_000, { 'login-timeout': '2' }, ['login-timeout=2', 'shell_timeout=54']],
  ['lowers neither', 5000, {}, ['shell_timeout=4']],
])('for the login and shell timeouts of an agent, %s', async (_, timeoutMs, parameters, expected) => {
  const timeouts = Object.entries({ login_timeout: 5, shell_timeout: 3, power_timeout: 20 })
    .map(([name, seconds]) => `<parameter name="${name}"><content type="second" default="${seconds}"/></parameter>`)
    .join('');
  fixture.fenceAgent('fence_test', script('exit 0', METADATA.replace('</parameters>', `${timeouts}</parameters>`)));
  await fixture.agents().fencing.execute(fixture.fenceRequest('fence_test', 'off', { parameters, timeoutMs }));
  expect(fixture.read('input').match(/.*timeout=.*/g)).toEqual(expected);
});

test('passes the target as port if the agent has no plug parameter, unless the device has a fixed port', async () => {
  const oldMetadata = METADATA.replace('<parameter name="plug" required="1" obsoletes="port"/>', '');
  fixture.fenceAgent('fence_test', script('exit 0', oldMetadata));
  const { fencing } = fixture.agents();
  await fencing.execute(fixture.fenceRequest('fence_test', 'off'));
  expect(fixture.read('input')).toContain('\nport=nyx-secondary\n');
  await fencing.execute(fixture.fenceRequest('fence_test', 'off', { parameters: { port: '7' } }));
  expect(fixture.read('input').trim().split('\n')).toEqual(['action=off', 'port=7']);
});

const withParameters = (...names: readonly string[]): string =>
  METADATA.replace(
    /<parameters>.*<\/parameters>/s,
    `<parameters>${names.map((name) => `<parameter name="${name}"/>`).join('')}</parameters>`,
  );

test.each<[string, readonly string[], { plug?: string }, readonly string[]]>([
  ['only plug to an agent with only that', ['plug'], {}, ['plug=nyx-secondary']],
  ['only nodename to an agent with only that', ['nodename'], {}, ['nodename=nyx-secondary']],
  ['both to an agent with both', ['nodename', 'port'], {}, ['nodename=nyx-secondary', 'port=nyx-secondary']],
  ['nodename to an agent with neither', ['ip'], {}, ['nodename=nyx-secondary']],
  ['a configured plug to any agent', ['ip'], { plug: '4' }, ['nodename=nyx-secondary', 'plug=4']],
  ['both to an agent that lists no parameters', [], {}, ['nodename=nyx-secondary', 'plug=nyx-secondary']],
])('to select the target, passes %s', async (_, names, request, expected) => {
  fixture.fenceAgent('fence_test', script('exit 0', withParameters(...names)));
  await fixture.agents().fencing.execute(fixture.fenceRequest('fence_test', 'off', { parameters: {}, ...request }));
  expect(fixture.read('input').trim().split('\n')).toEqual(['action=off', ...expected]);
});

test.each([
  ['exit 0', true],
  ['echo "Status: OFF"; exit 2', false],
])('an agent without status answers by monitor, which never reports the power: %s', async (body, succeeded) => {
  const metadata = METADATA.replace('name="status"', 'name="monitor"');
  fixture.fenceAgent('fence_test', script(body, metadata));
  const result = await fixture.agents().fencing.execute(fixture.fenceRequest('fence_test', 'status'));
  expect(result).toMatchObject({ succeeded, power: 'unknown', lacksStatus: true });
  expect(fixture.read('actions')).toBe('monitor\n');
});

test("passes a key to an agent that needs one: the device's name for the node, or else the node ID", async () => {
  fixture.fenceAgent(
    'fence_test',
    script('exit 0', METADATA.replace('<parameters>', '<parameters><parameter name="key"/>')),
  );
  const { fencing } = fixture.agents();
  const keyOf = async (request: Parameters<typeof fixture.fenceRequest>[2]): Promise<string | undefined> => {
    await fencing.execute(fixture.fenceRequest('fence_test', 'on', request));
    return /^key=(.*)$/m.exec(fixture.read('input'))?.[1];
  };
  expect(await keyOf({ targetId: 26 })).toBe('1a');
  expect(await keyOf({ targetId: 26, plug: 'b2' })).toBe('b2');
  expect(await keyOf({ targetId: 26, parameters: { key: 'c3' } })).toBe('c3');
});

test.each<[string, string, Partial<FenceResult>]>([
  ['exit code 0 is success', 'exit 0', { status: 'done', succeeded: true }],
  [
    'any other code is failure',
    'echo "Unable to connect" >&2; exit 1',
    { succeeded: false, exitReason: '“Unable to connect”' },
  ],
  ['exit code 2 is failure, because it means off only for status', 'exit 2', { succeeded: false, exitCode: 2 }],
  ['a crash is failure', 'kill -SEGV $$', { status: 'error', succeeded: false }],
])('for the off action, %s', async (_, body, expected) => {
  fixture.fenceAgent('fence_test', script(body));
  const { fencing } = fixture.agents();
  expect(await fencing.execute(fixture.fenceRequest('fence_test', 'off'))).toMatchObject({
    power: 'unknown',
    ...expected,
  });
});

test.each<[string, string, boolean, FenceResult['power']]>([
  ['the agent reports on', 'echo "Status: ON"; exit 0', true, 'on'],
  ['the agent reports off', 'echo "Status: OFF"; exit 2', true, 'off'],
  ['the agent exits with 2 on a usage error', 'echo "usage: on, off" >&2; exit 2', true, 'unknown'],
  ['the agent fails', 'echo "Status: OFF"; exit 1', false, 'unknown'],
])('interprets the status action when %s', async (_, body, succeeded, power) => {
  fixture.fenceAgent('fence_test', script(body));
  const { fencing } = fixture.agents();
  expect(await fencing.execute(fixture.fenceRequest('fence_test', 'status'))).toMatchObject({ succeeded, power });
});

test.each([
  ['cannot reboot nodes', 'fence_port', METADATA.replace('<action name="reboot"/>', '')],
  ['unfences nodes automatically', 'fence_port', METADATA.replace('name="on"', 'name="on" automatic="1"')],
])('the power state is unknown with a fabric fencing agent that %s', async (_, agent, metadata) => {
  fixture.fenceAgent(agent, script('echo "Status: OFF"; exit 2', metadata));
  const { fencing } = fixture.agents();
  expect(await fencing.execute(fixture.fenceRequest(agent, 'status'))).toMatchObject({ power: 'unknown' });
});

test('a timeout is a failure even if the agent exits with 0 on SIGTERM', async () => {
  fixture.fenceAgent('fence_test', script(`trap 'exit 0' TERM; echo $$ > ${fixture.path('pid')}; sleep 600 & wait`));
  const { fencing } = fixture.agents();
  await fencing.prepare('fence_test');
  const result = await fencing.execute(fixture.fenceRequest('fence_test', 'off', { timeoutMs: 1000 }));
  expect(result).toMatchObject({ status: 'timed-out', succeeded: false });
  await until('the agent is gone', () => !isAlive(Number(fixture.read('pid'))));
});

test('fences by reboot if the agent has no off action', async () => {
  fixture.fenceAgent('fence_test', script('exit 0', METADATA.replace('<action name="off"/>', '')));
  const { fencing } = fixture.agents();
  const result = await fencing.execute(fixture.fenceRequest('fence_test', 'off'));
  expect(result).toMatchObject({ action: 'off', status: 'done', succeeded: true });
  expect(fixture.read('actions')).toBe('reboot\n');
});

test('runs an agent even if its metadata is unreadable', async () => {
  fixture.fenceAgent('fence_test', script('exit 0', 'no xml at all'));
  const { fencing } = fixture.agents();
  expect(await fencing.execute(fixture.fenceRequest('fence_test', 'off'))).toMatchObject({ succeeded: true });
  expect(fixture.read('actions')).toBe('off\n');
});

test('a hung metadata action uses up only part of the timeout', async () => {
  // The metadata action outlasts the test, so it ends when the fixture removes the agent.
  const hang = 'while [ -e "$0" ]; do sleep 0.1; done';
  fixture.fenceAgent('fence_test', `input=$(cat); case "$input" in *action=metadata*) ${hang};; esac; exit 0`);
  const { fencing } = fixture.agents();
  expect(await fencing.execute(fixture.fenceRequest('fence_test', 'off', { timeoutMs: 2000 }))).toMatchObject({
    succeeded: true,
  });
});

test('returns error results for a missing agent, a path as agent name, and a value with a line break', async () => {
  fixture.fenceAgent('fence_test', script('exit 0'));
  const { fencing } = fixture.agents();
  const run = (agent: string, parameters = {}): Promise<FenceResult> =>
    fencing.execute(fixture.fenceRequest(agent, 'off', { parameters }));
  expect(await run('fence_none')).toMatchObject({ status: 'not-installed' });
  expect(await run('../fence_test')).toMatchObject({ status: 'not-installed' });
  const refused = await run('fence_test', { comment: 'two\nlines' });
  expect(refused).toMatchObject({
    status: 'error',
    succeeded: false,
    exitReason: expect.stringContaining('line break'),
  });
});

test('a canceled action is not a success', async () => {
  fixture.fenceAgent('fence_test', script(`echo $$ > ${fixture.path('pid')}; sleep 600 & wait`));
  const { fencing } = fixture.agents();
  const request = fixture.fenceRequest('fence_test', 'off');
  const running = fencing.execute(request);
  await until('it runs', () => fixture.read('pid') !== '');
  expect(fencing.cancel(request.operationId)).toBe(true);
  expect(await running).toMatchObject({ status: 'cancelled', succeeded: false });
});

test('an action that is canceled by already queued input never runs its agent', async () => {
  fixture.fenceAgent('fence_test', script(`echo $$ > ${fixture.path('pid')}`));
  const { fencing } = fixture.agents();
  const request = fixture.fenceRequest('fence_test', 'off');
  const running = fencing.execute(request);
  fencing.cancel(request.operationId);
  expect(await running).toMatchObject({ status: 'cancelled', succeeded: false });
  expect(fixture.read('pid')).toBe('');
});

test('finds agents in the directories of NYX_FENCE_AGENT_PATH', async () => {
  fixture.fenceAgent('fence_test', script('exit 0'));
  process.env.NYX_FENCE_AGENT_PATH = `relative:${fixture.fenceDirectory}`;
  const { fencing, catalogue } = fixture.agents({ fenceDirectories: [] });
  delete process.env.NYX_FENCE_AGENT_PATH;
  expect(await catalogue.listFenceAgents()).toContain('fence_test');
  expect(await fencing.execute(fixture.fenceRequest('fence_test', 'off'))).toMatchObject({ succeeded: true });
});

test.each([
  ['kills a power agent', 'off', false, 'killed'],
  ['kills a status query of a fabric agent', 'status', true, 'killed'],
  ['lets a fabric agent finish', 'off', true, 'finished'],
] as const)('a restarted manager %s of its predecessor', async (_, action, isFabric, outcome) => {
  const waits = `echo $$ > ${fixture.path('pid')}; while [ ! -e ${fixture.path('go')} ]; do sleep 0.02; done`;
  fixture.fenceAgent('fence_test', script(`${waits}; printf finished > ${fixture.path('end')}`));
  const request = fixture.fenceRequest('fence_test', action, { isFabric, timeoutMs: 600_000 });
  const program = fileURLToPath(new URL('crashing-manager.ts', import.meta.url));
  const manager = spawn(process.execPath, [
    program,
    fixture.runDirectory,
    fixture.fenceDirectory,
    fixture.controlGroup,
    JSON.stringify(request),
  ]);
  await until('the agent runs', () => fixture.read('pid').trim() !== '');
  manager.kill('SIGKILL');
  await once(manager, 'exit');
  const { executor } = fixture.agents();
  fixture.ocfAgent('Go', `touch ${fixture.path('go')}`);
  await Promise.all([executor.sweepLeftovers([]), executor.execute(fixture.request('Go', 'start'))]);
  expect(fixture.read('end') || 'killed').toBe(outcome);
  expect(isAlive(Number(fixture.read('pid')))).toBe(false);
});

test('times out if the launch of the agent hangs', async () => {
  fixture.fenceAgent('fence_test', script('exit 0'));
  const launch = Promise.withResolvers<number>();
  const fifo = fixture.path('pipe');
  await once(spawn('mkfifo', [fifo]), 'exit');
  const openPipe = () => ({ readFd: openSync(fifo, 'r+'), writeFd: openSync(fifo, 'w') });
  const { fencing } = fixture.agents({ processes: { start: () => launch.promise, openPipe } });
  const result = await fencing.execute(fixture.fenceRequest('fence_test', 'off', { timeoutMs: 500 }));
  expect(result).toMatchObject({ status: 'timed-out', succeeded: false });
  launch.promise.catch(() => {});
  launch.reject(new Error('the disk has failed'));
});

// The resolver rejects a label of this length without asking a name server.
const UNRESOLVABLE = `${'x'.repeat(70)}.invalid`;

test.each([
  ['names a failed lookup', { parameters: { ip: UNRESOLVABLE } }, true],
  ['names no lookup that has succeeded', { parameters: { ip: 'localhost' } }, false],
  ['names no secret', { parameters: { ip: UNRESOLVABLE }, secretParameters: ['ip'] }, false],
])('the reason for a failure %s', async (_, request, isNamed) => {
  fixture.fenceAgent('fence_test', script('echo "Connection timed out" >&2; exit 1'));
  const { exitReason } = await fixture.agents().fencing.execute(fixture.fenceRequest('fence_test', 'off', request));
  expect(exitReason).toContain('Connection timed out');
  expect(exitReason.includes(`the DNS lookup of ${UNRESOLVABLE} failed`)).toBe(isNamed);
});
