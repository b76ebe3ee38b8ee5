/** A call that Nyx refuses reaches the operator, whatever the agent does with the program's message. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Agents } from '../src/index.ts';
import { AgentFixture } from './agent-fixture.ts';

const REFUSAL = 'crm_resource: Nyx does not support --fail';
let fixture: AgentFixture;
let agents: Agents;
let lines: string[];
beforeEach(() => {
  fixture = new AgentFixture();
  lines = [];
  agents = fixture.agents({ onAgentLog: ({ level, message }) => lines.push(`${level} ${message}`) });
  fixture.ocfAgent('Caller', 'echo "ocf-exit-reason:$OCF_RESKEY_reason" >&2; exit "$OCF_RESKEY_code"');
});
afterEach(() => fixture.close());

const request = (action: 'start' | 'monitor', code: number) =>
  fixture.request('Caller', action, {
    parameters: { code: String(code), reason: 'set notify', password: 'opensesame' },
  });
const reasonOf = async (action: 'start' | 'monitor', code: number): Promise<string> =>
  (await agents.executor.execute(request(action, code))).exitReason;

test('a refusal is logged, and explains each failure until the next start', async () => {
  expect(await reasonOf('start', 0)).toBe('');
  agents.reportRefusedCall(request('start', 0).resource, REFUSAL);
  expect(lines).toContain(`warn ${REFUSAL}`);
  expect(await reasonOf('monitor', 0)).toBe('');
  expect(await reasonOf('monitor', 7)).toBe('set notify');
  expect(await reasonOf('monitor', 5)).toBe(
    `a call of the agent was refused (${REFUSAL}), and the operation failed: set notify`,
  );
  expect(await reasonOf('start', 1)).toBe('set notify');
});

test('a refusal shows no secret, and does not explain the failure of another resource', async () => {
  await reasonOf('start', 0);
  agents.reportRefusedCall('other', REFUSAL);
  expect(await reasonOf('monitor', 1)).toBe('set notify');
  agents.reportRefusedCall(request('start', 0).resource, 'crm_mon: Nyx does not support opensesame');
  expect(await reasonOf('monitor', 1)).toContain('does not support ********');
  expect(lines.join()).not.toContain('opensesame');
});
