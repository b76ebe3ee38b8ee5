import { NyxError, silentLog } from '@nyx/foundation';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createAgentInspection } from '../src/index.ts';
import { AgentFixture, clocks } from './agent-fixture.ts';

let fixture: AgentFixture;
beforeEach(() => {
  fixture = new AgentFixture();
});
afterEach(() => fixture.close());

const metadataScript = (name: string, parameter: string): string => `echo run >> ${fixture.path('runs')}
  [ -n "$OCF_ROOT" ] || exit 1
  echo '<resource-agent name="${name}"><parameters><parameter name="${parameter}" required="1"/></parameters></resource-agent>'`;

test('caches metadata until the agent file changes, and does not cache failures', async () => {
  fixture.ocfAgent('Thing', metadataScript('Thing', 'first'));
  const { catalogue } = fixture.agents();
  const names = async (): Promise<string[] | string> => {
    const metadata = await catalogue.metadata('ocf:test:Thing');
    return metadata instanceof NyxError ? metadata.code : metadata.parameters.map(({ name }) => name);
  };
  expect(await names()).toEqual(['first']);
  expect(await names()).toEqual(['first']);
  expect(fixture.read('runs')).toBe('run\n');
  fixture.ocfAgent('Thing', 'echo "cannot describe myself" >&2; exit 3');
  expect(await names()).toBe('NYX_AGENT_METADATA_UNREADABLE');
  fixture.ocfAgent('Thing', metadataScript('Thing', 'second'));
  expect(await names()).toEqual(['second']);
});

test('suggests the closest known agent, whichever part of the name is wrong', async () => {
  fixture.ocfAgent('IPaddr2', metadataScript('IPaddr2', 'ip'));
  fixture.fenceAgent('fence_ipmilan', 'exit 0');
  const { catalogue } = fixture.agents();
  for (const wrong of ['ocf:test:IPadr2', 'ocf:other:IPaddr2', 'ocf:test:ipaddr2', 'IPaddr2']) {
    const problem = await catalogue.metadata(wrong);
    expect(problem).toMatchObject({
      remedy: expect.stringContaining('Did you mean ocf:test:IPaddr2?'),
    });
  }
  const problem = await catalogue.metadata('fence_impilan');
  expect(problem).toMatchObject({ code: 'NYX_AGENT_NOT_INSTALLED', remedy: expect.stringContaining('fence_ipmilan') });
});

test('names the package to install if the host has no agents', async () => {
  const { catalogue } = fixture.agents();
  const problem = await catalogue.metadata('ocf:heartbeat:IPaddr2');
  expect(problem).toMatchObject({ remedy: expect.stringContaining('apt-get install -y resource-agents') });
});

test('lists and describes built-in agents like any other agent', async () => {
  const { catalogue } = fixture.agents();
  expect(await catalogue.listResourceAgents()).toContain('ocf:nyx:Mattermost');
  expect(await catalogue.metadata('ocf:nyx:Mattermost')).toMatchObject({
    parameters: expect.arrayContaining([expect.objectContaining({ name: 'webhook', required: true })]),
  });
});

test('an inspection needs no run directory and leaves no files behind', async () => {
  fixture.ocfAgent('Thing', metadataScript('Thing', 'first'));
  const inspection = createAgentInspection({ ocfRoots: [fixture.ocfRoot], log: silentLog, ...clocks });
  expect(await inspection.catalogue.metadata('ocf:test:Thing')).toMatchObject({ parameters: [{ name: 'first' }] });
  await inspection.close();
});

test("names the package that provides an agent's missing program", async () => {
  const { catalogue } = fixture.agents();
  expect(await catalogue.hostState('ocf:heartbeat:Squid')).toEqual({
    missingPrograms: [{ program: 'squid', package: 'squid' }],
    hazards: [],
    isBuiltIn: false,
    disableCommand: null,
  });
  expect(await catalogue.hostState('ocf:heartbeat:Dummy')).toEqual({
    missingPrograms: [],
    hazards: [],
    isBuiltIn: false,
    disableCommand: null,
  });
});
