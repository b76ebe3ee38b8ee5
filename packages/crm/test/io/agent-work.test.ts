import type { FenceRequest, FenceResult } from '@nyx/agents/contract';
import { silentLog } from '@nyx/foundation';
import { expect, test } from 'vitest';
import type { AgentWork, InputBody } from '../../src/effects.ts';
import { AgentRunner } from '../../src/io/agent-work.ts';
import type { KernelAnswer, OperationExecutorPort } from '../../src/ports.ts';

const check = (ip: string, secrets = {}): AgentWork => ({
  type: 'check-device',
  device: 'power',
  agent: 'fence_test',
  parameters: { ip },
  secrets,
  timeoutMs: 1000,
});

/**
 * Creates an agent runner with fake fence agents that finish only when the test says so. The peer was last heard 1 s
 * ago, and probing its kernel returns `kernel`.
 */
function slowDevices(kernel: KernelAnswer = 'silent') {
  const asked: {
    readonly request: FenceRequest;
    readonly end: (exitReason: string, power?: FenceResult['power'], stdoutTail?: string) => void;
  }[] = [];
  const fed: InputBody[] = [];
  const cancelled: string[] = [];
  const secrets = new Map<string, string>();
  const runner = new AgentRunner(
    {
      executor: { onRecurringReport: () => () => {} } as unknown as OperationExecutorPort,
      fencing: {
        execute: (request) =>
          new Promise<FenceResult>((resolve) => {
            const { operationId, device, action } = request;
            const end = (exitReason: string, power: FenceResult['power'] = 'unknown', stdoutTail = ''): void =>
              resolve({
                operationId,
                device,
                action,
                target: null,
                status: 'done',
                power,
                stdoutTail,
                stderrTail: '',
                succeeded: exitReason === '',
                exitCode: exitReason === '' ? 0 : 1,
                exitReason,
                durationMs: 7000,
              });
            asked.push({ request, end });
          }),
        cancel: (operationId) => cancelled.push(operationId) > 0,
        prepare: () => Promise.resolve(null),
      },
      describeAgent: () => Promise.resolve(null),
      resolveSecret: (name) => (name === 'on-hung-disk' ? new Promise<string>(() => {}) : (secrets.get(name) ?? '')),
      network: { kernelAnswer: () => Promise.resolve(kernel) },
      heardMsAgo: () => Promise.resolve(1000),
    },
    { name: 'alpha', id: 1 },
    (input) => fed.push(input),
    silentLog,
  );
  return { runner, asked, fed, cancelled, secrets };
}

test('skips a device check while the previous one is running, and runs the next one', async () => {
  const { runner, asked, fed } = slowDevices();
  runner.carryOut(check('10.0.0.1'));
  runner.carryOut(check('10.0.0.1'));
  await expect.poll(() => asked).toHaveLength(1);
  asked[0]?.end('');
  await expect.poll(() => fed).toMatchObject([{ type: 'device-checked', working: true, reason: '' }]);
  runner.carryOut(check('10.0.0.1'));
  await expect.poll(() => asked).toHaveLength(2);
  asked[1]?.end('no answer');
  await expect.poll(() => fed).toHaveLength(2);
  expect(fed[1]).toMatchObject({ working: false, reason: 'no answer (on alpha)' });
});

test('checks a device again after its parameters change, and uses only the new result', async () => {
  const { runner, asked, fed } = slowDevices();
  runner.carryOut(check('10.0.0.1'));
  runner.carryOut(check('10.0.0.2'));
  await expect.poll(() => asked).toHaveLength(2);
  expect(new Set(asked.map(({ request }) => request.operationId)).size).toBe(2);
  for (const { request, end } of asked) end(request.parameters.ip === '10.0.0.1' ? 'no such host' : '');
  await expect.poll(() => fed).toHaveLength(1);
  expect(fed).toMatchObject([{ working: true }]);
});

test('reports a changed secret of a checked device once, and no other secret', async () => {
  const { runner, asked, fed, secrets } = slowDevices();
  runner.carryOut(check('10.0.0.1', { password: 'bmc' }));
  await expect.poll(() => asked).toHaveLength(1);
  secrets.set('webhook', 'new');
  await runner.refreshSecrets();
  expect(fed).toEqual([]);
  secrets.set('bmc', 'new');
  await Promise.all([runner.refreshSecrets(), runner.refreshSecrets()]);
  expect(fed).toEqual([{ type: 'device-secret-changed' }]);
});

const use = (device: string) => ({
  device,
  agent: 'fence_test',
  plug: null,
  targetId: 1,
  unfence: false,
  parameters: {},
  secrets: {},
  timeoutMs: 1000,
});

const askPower = (...devices: readonly string[]): AgentWork => ({
  type: 'ask-power',
  question: 7,
  target: 'beta',
  addresses: ['10.0.0.2'],
  uses: devices.map(use),
});
const known = { type: 'power-known', question: 7, target: 'beta' } as const;

test.each([
  ['off', 'off', 'off'],
  ['off', 'on', 'on'],
  ['off', 'unknown', null],
] as const)('with two power supplies that are %s and %s, the level reports %s', async (left, right, powerStatus) => {
  const { runner, asked, fed } = slowDevices();
  runner.carryOut(askPower('left', 'right'));
  await expect.poll(() => asked.map(({ request }) => request.action)).toEqual(['status', 'status']);
  asked[0]?.end('', left);
  asked[1]?.end(right === 'unknown' ? 'no answer' : '', right);
  await expect.poll(() => fed).toEqual([{ ...known, powerStatus, aliveMsAgo: 1000 }]);
});

test('treats a node whose kernel answers as alive, whatever its fence device reports', async () => {
  const { runner, asked, fed } = slowDevices('answers');
  runner.carryOut(askPower('bmc'));
  await expect.poll(() => asked).toHaveLength(1);
  asked[0]?.end('', 'off');
  await expect.poll(() => fed).toEqual([{ ...known, powerStatus: 'off', aliveMsAgo: 0 }]);
});

test('switches two power supplies in parallel, and reports the time of the slower one', async () => {
  const { runner, asked, fed } = slowDevices();
  runner.carryOut({ type: 'fence', run: 1, target: 'beta', action: 'off', devices: [use('left'), use('right')] });
  await expect.poll(() => asked.map(({ request }) => request.device)).toEqual(['left', 'right']);
  for (const { end } of asked) end('');
  await expect.poll(() => fed[0]).toMatchObject({ succeeded: true, durationMs: 7000 });
});

test('cuts no power if a heuristic before the power devices fails', async () => {
  const { runner, asked, fed } = slowDevices();
  const devices = [{ ...use('ping'), agent: 'fence_heuristics_ping' }, use('left'), use('right')];
  runner.carryOut({ type: 'fence', run: 1, target: 'beta', action: 'off', devices });
  await expect.poll(() => asked).toHaveLength(1);
  asked[0]?.end('the gateway does not respond');
  await expect.poll(() => fed).toMatchObject([{ succeeded: false }]);
  expect(asked).toHaveLength(1);
});

test.each([
  ['sends no order if the device responds too late', 6000, '', 'unknown', { succeeded: false, query: 'late' }],
  ['sends no order if the device fails too late', 6000, 'no route', 'unknown', { succeeded: false, query: 'failed' }],
  ['sends the order if the status query fails promptly', 8000, 'no such action', 'unknown', { succeeded: true }],
  ['reports that the host was on', null, '', 'on', { succeeded: true, query: 'on' }],
  ['reports that the host was already off', null, '', 'off', { succeeded: true, query: 'off' }],
] as const)('a fencing run %s', async (_, respondWithinMs, failure, power, ending) => {
  const { runner, asked, fed } = slowDevices();
  const devices = [use('left')];
  runner.carryOut({
    type: 'fence',
    run: 1,
    target: 'beta',
    action: 'off',
    devices,
    query: { action: 'status', respondWithinMs },
  });
  await expect.poll(() => asked).toMatchObject([{ request: { action: 'status', target: 'beta' } }]);
  asked[0]?.end(failure, power);
  await expect.poll(() => asked.length + fed.length).toBe(2);
  asked[1]?.end('');
  await expect.poll(() => fed).toMatchObject([ending]);
});

test('a fencing run can query the device with monitor, and reports the time of the query separately', async () => {
  const { runner, asked, fed } = slowDevices();
  const query = { action: 'monitor', respondWithinMs: 8000 } as const;
  runner.carryOut({ type: 'fence', run: 1, target: 'beta', action: 'off', devices: [use('left')], query });
  await expect.poll(() => asked).toMatchObject([{ request: { action: 'monitor' } }]);
  asked[0]?.end('');
  await expect.poll(() => asked.length).toBe(2);
  asked[1]?.end('');
  await expect.poll(() => fed).toMatchObject([{ succeeded: true, durationMs: 14_000, queryMs: 7000 }]);
});

test('starts no agent for a fencing run that is canceled while its secrets are being read', async () => {
  const { runner, asked, fed } = slowDevices();
  runner.carryOut({ type: 'fence', run: 7, target: 'beta', action: 'off', devices: [use('left')] });
  runner.carryOut({ type: 'cancel-fence', run: 7 });
  await expect.poll(() => fed).toMatchObject([{ type: 'fence-ended', succeeded: false }]);
  expect(asked).toEqual([]);
});

test('does not treat a node as fenced if only one of two power supplies is off', async () => {
  const { runner, asked, fed } = slowDevices();
  const devices = ['left', 'right'].map(use);
  runner.carryOut({ type: 'fence', run: 1, target: 'beta', action: 'off', devices });
  await expect.poll(() => asked).toHaveLength(2);
  asked[0]?.end('');
  asked[1]?.end('no such outlet');
  await expect
    .poll(() => fed[0])
    .toMatchObject({ succeeded: false, reason: expect.stringContaining('no such outlet') });
});

test('cancels a fencing run in progress, and ignores the cancellation of a finished run', async () => {
  const { runner, asked, fed, cancelled } = slowDevices();
  runner.carryOut({ type: 'fence', run: 7, target: 'beta', action: 'off', devices: [use('left')] });
  await expect.poll(() => asked).toHaveLength(1);
  runner.carryOut({ type: 'cancel-fence', run: 7 });
  expect(cancelled).toEqual([asked[0]?.request.operationId]);
  asked[0]?.end('it was canceled');
  await expect.poll(() => fed).toMatchObject([{ type: 'fence-ended', run: 7, succeeded: false }]);
  runner.carryOut({ type: 'cancel-fence', run: 7 });
  expect(cancelled).toHaveLength(1);
});

test.each([
  ['Status: OFF', '', false],
  ['Status: ON', '', true],
  ['nothing', 'no such disk', true],
])('fences the peer unless this node is fabric-fenced itself (own status: %s)', async (said, failure, succeeded) => {
  const { runner, asked, fed } = slowDevices();
  runner.carryOut({
    type: 'fence',
    run: 1,
    target: 'beta',
    action: 'off',
    devices: [use('left')],
    ownAccess: [use('disk')],
  });
  await expect.poll(() => asked).toMatchObject([{ request: { action: 'status', target: 'alpha' } }]);
  asked[0]?.end(failure, 'unknown', said);
  await expect.poll(() => asked.length + fed.length).toBe(2);
  asked[1]?.end('');
  await expect.poll(() => fed).toMatchObject([{ type: 'fence-ended', succeeded }]);
});

const checkPower = (...devices: readonly string[]): AgentWork => ({
  type: 'check-power',
  target: 'beta',
  uses: devices.map(use),
});

test.each([
  ['off', 'off', 'off'],
  ['off', 'on', 'on'],
  ['unknown', 'unknown', 'on'],
  ['off', 'silent', null],
] as const)('if two devices report %s and %s for a member, the level reports %s', async (left, right, powerStatus) => {
  const { runner, asked, fed } = slowDevices();
  runner.carryOut(checkPower('left', 'right'));
  await expect.poll(() => asked.map(({ request }) => request.action)).toEqual(['status', 'status']);
  asked[0]?.end('', left);
  if (right === 'silent') asked[1]?.end('no answer');
  else asked[1]?.end('', right);
  await expect.poll(() => fed).toEqual([{ type: 'power-checked', powerStatus }]);
});

const URGENT: readonly AgentWork[] = [
  askPower('bmc'),
  { type: 'fence', run: 1, target: 'beta', action: 'off', devices: [use('bmc')] },
];

test.each(URGENT)('cancels a routine power check for $type without waiting for it', async (work) => {
  const { runner, asked, cancelled } = slowDevices();
  runner.carryOut(checkPower('bmc'));
  await expect.poll(() => asked).toHaveLength(1);
  runner.carryOut(work);
  expect(cancelled).toEqual([asked[0]?.request.operationId]);
  await expect.poll(() => asked).toHaveLength(2);
});

test.each(URGENT)('does not send a routine power check just before or during $type', async (work) => {
  const { runner, asked, fed } = slowDevices();
  runner.carryOut(checkPower('bmc'));
  runner.carryOut(work);
  await expect.poll(() => fed).toHaveLength(1);
  runner.carryOut(checkPower('bmc'));
  await expect.poll(() => fed).toMatchObject([{ powerStatus: null }, { powerStatus: null }]);
  await expect.poll(() => asked).toHaveLength(1);
});

test('a fencing attempt fails if the read of its secret hangs', async () => {
  const { runner, asked, fed } = slowDevices();
  const devices = [{ ...use('power'), secrets: { password: 'on-hung-disk' }, timeoutMs: 10 }];
  runner.carryOut({ type: 'fence', run: 1, target: 'beta', action: 'off', devices });
  await expect.poll(() => fed).toMatchObject([{ type: 'fence-ended', succeeded: false }]);
  expect(asked).toEqual([]);
});
