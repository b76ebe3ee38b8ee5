/** Tests how the agent runner prepares resource operations and reports their results. */
import type { OperationRequest, OperationResult } from '@nyx/agents/contract';
import { silentLog } from '@nyx/foundation';
import { expect, test } from 'vitest';
import type { AgentWork, InputBody } from '../../src/effects.ts';
import { AgentRunner, type AgentRunnerPorts } from '../../src/io/agent-work.ts';
import type { AgentRecommendations } from '../../src/replicated/messages/agent-messages.ts';
import type { OperationInFlight } from '../../src/replicated/state/instance.ts';

const AGENT = 'ocf:site:Web';

const PROBE: OperationInFlight = {
  operationId: 'probe-1',
  kind: 'probe',
  resource: 'web',
  node: 'alpha',
  agent: AGENT,
  operation: 'monitor',
  intervalMs: 0,
  timeoutMs: 1000,
  expectedExitCode: 7,
  parameters: {},
  secrets: {},
  meta: {},
  checkLevel: null,
  digest: null,
  asStarted: false,
  migration: null,
  clone: null,
  notify: null,
};

/** Creates an agent runner whose operations all end with `status` and the exit code for "not running". */
function runnerWith(ports: Partial<AgentRunnerPorts>, status: OperationResult['status'] = 'done') {
  const fed: InputBody[] = [];
  const requests: OperationRequest[] = [];
  const execute = async (request: OperationRequest): Promise<Partial<OperationResult>> => {
    requests.push(request);
    return { status, exitCode: 7, exitReason: '', durationMs: 1 };
  };
  const record = (request: OperationRequest) => void requests.push(request);
  const executor = { onRecurringReport: () => () => {}, execute, scheduleRecurring: record, updateRecurring: record };
  const all = { executor, describeAgent: async () => null, ...ports } as unknown as ConstructorParameters<
    typeof AgentRunner
  >[0];
  const runner = new AgentRunner(all, { name: 'alpha', id: 1 }, (input) => fed.push(input), silentLog);
  return { runner, fed, requests };
}

test('reads the metadata with every probe, and reports it before the result', async () => {
  const reads: ((metadata: AgentRecommendations) => void)[] = [];
  const { runner, fed, requests } = runnerWith({ describeAgent: () => new Promise((resolve) => reads.push(resolve)) });
  for (const count of [1, 2]) {
    runner.carryOut({ type: 'execute', operation: PROBE });
    await expect.poll(() => requests).toHaveLength(count);
    reads.pop()?.({ agent: AGENT, operations: [] });
    await expect.poll(() => fed).toHaveLength(2);
    expect(fed.splice(0).map(({ type }) => type)).toEqual(['described', 'operation-ended']);
  }
});

const STOP: OperationInFlight = { ...PROBE, kind: 'stop', operation: 'stop', secrets: { token: 'team' } };

test('launches nothing while a secret is unreadable, and checks with a probe whether that has ended', async () => {
  let isReadable = false;
  const { runner, fed, requests } = runnerWith({
    resolveSecret: () => (isReadable ? 'value' : Promise.reject(new Error('mode 0666'))),
  });
  const answerTo = async (work: AgentWork): Promise<InputBody | undefined> => {
    runner.carryOut(work);
    await expect.poll(() => fed).toHaveLength(1);
    return fed.pop();
  };
  const checkSecrets: AgentWork = {
    type: 'check-secrets',
    commandId: 'c',
    secrets: [{ resource: 'web', secret: 'team' }],
  };
  for (const type of ['execute', 'schedule'] as const) {
    expect(await answerTo({ type, operation: STOP })).toMatchObject({
      status: 'not-launched',
      exitReason: 'mode 0666',
    });
  }
  expect(await answerTo({ type: 'check-launch', operation: STOP })).toMatchObject({ status: 'not-launched' });
  expect(await answerTo(checkSecrets)).toMatchObject({ unreadable: { secret: 'team', reason: 'mode 0666' } });
  expect(requests).toEqual([]);
  isReadable = true;
  expect(await answerTo({ type: 'check-launch', operation: STOP })).toMatchObject({ status: 'done' });
  expect(await answerTo(checkSecrets)).toMatchObject({ unreadable: null });
  expect(requests).toMatchObject([{ action: 'monitor', isLaunchCheck: true }]);
});

test('gives a monitor the new value of its secret, and keeps the last one if that is unreadable', async () => {
  const values = ['old', 'new'];
  const { runner, requests } = runnerWith({ resolveSecret: () => values.shift() ?? Promise.reject(new Error('gone')) });
  runner.carryOut({ type: 'schedule', operation: { ...STOP, kind: 'monitor', operation: 'monitor', intervalMs: 10 } });
  await expect.poll(() => requests).toHaveLength(1);
  await runner.refreshSecrets();
  await runner.refreshSecrets();
  expect(requests.map(({ parameters }) => parameters.token)).toEqual(['old', 'new']);
});

test('reports a missing agent to the core, which decides what that proves', async () => {
  const { runner, fed } = runnerWith({ resolveSecret: () => '' }, 'not-installed');
  runner.carryOut({ type: 'execute', operation: STOP });
  await expect.poll(() => fed.at(-1)).toMatchObject({ status: 'not-installed' });
});
