/** Runs `validate-all` with the real executor and agent scripts. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createAgents } from '@nyx/agents';
import { readConfiguration } from '@nyx/config';
import { changedPrimitives } from '@nyx/config/editing';
import { silentLog } from '@nyx/foundation';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { agentVerdicts } from '../../src/io/agent-validation.ts';

const directory = mkdtempSync(join(tmpdir(), 'nyx-validation-'));
const calls = join(directory, 'calls');
const AGENT = `#!/bin/sh
echo "$* $OCF_RESKEY_mode $OCF_RESKEY_CRM_meta_promotable" >>${calls}
case $OCF_RESKEY_mode in
  good) exit 0 ;;
  unimplemented) exit 3 ;;
  hang) exec sleep 600 ;;
  *) echo "ocf-exit-reason:bad mode $OCF_RESKEY_mode" >&2; exit 6 ;;
esac`;
mkdirSync(join(directory, 'resource.d/test'), { recursive: true });
for (const name of ['App', 'Silent']) writeFileSync(join(directory, 'resource.d/test', name), AGENT, { mode: 0o755 });
const { executor, close } = createAgents({
  runDirectory: join(directory, 'run'),
  ocfRoots: [directory],
  controlGroup: `nyx-validation-${process.pid}`,
  log: silentLog,
  clock: { nowMs: () => performance.now() },
  wallClock: { epochMs: () => Date.now() },
});
beforeEach(() => writeFileSync(calls, ''));
afterAll(async () => {
  await close();
  rmSync(directory, { recursive: true, force: true });
});

const descriptions = new Map([
  ['ocf:test:App', { parameters: [], actions: [{ name: 'validate-all' }] }],
  ['ocf:test:Silent', { parameters: [], actions: [{ name: 'start' }] }],
]);

function resolveSecret(name: string): string {
  if (name === 'stored') return 'hunter2-hunter2';
  throw new Error('no such secret');
}

function configurationWith(resources: readonly string[]) {
  const read = readConfiguration(
    `cluster: nyx
nodes: { a: { id: 1, links: [10.0.0.1] }, b: { id: 2, links: [10.0.0.2] } }
fencing: unfenced
resources: { banned: { agent: ocf:test:App, parameters: { mode: m${resources.length} } }, ${resources.join(', ')} }
constraints: [{ locate: banned, avoid: a, score: must }]`,
    '',
  );
  if (!read.ok) throw new Error(read.errors[0]?.rendered);
  return read.configuration;
}

function verdictsOf(before: readonly string[], after: readonly string[], limitMs = 60_000) {
  const primitives = changedPrimitives(configurationWith(before), configurationWith(after), 'a');
  const work = { node: { name: 'a', id: 1 }, nodeCount: 2, primitives };
  return agentVerdicts({ executor, resolveSecret }, { descriptions }, work, limitMs);
}

const rejectionsOf = async (...given: Parameters<typeof verdictsOf>) =>
  Object.fromEntries((await verdictsOf(...given)).rejections);

const app = (id: string, mode: string, more = ''): string =>
  `${id}: { agent: ocf:test:App, parameters: { mode: ${mode} }${more} }`;
const called = (): readonly string[] => readFileSync(calls, 'utf8').split('\n').filter(Boolean);

test('only new and changed resources that may run on this node are validated, with the parameters of this node', async () => {
  const before = [app('same', 'old'), app('changed', 'good'), app('here', 'good'), app('there', 'old')];
  const after = [
    app('same', 'old', ', stickiness: 5'),
    app('changed', 'typo'),
    app('here', 'good', ', parameters-on: { a: { mode: local } }'),
    app('there', 'old', ', parameters-on: { b: { mode: remote } }'),
    app('added', 'good'),
  ];
  expect(await rejectionsOf(before, after)).toEqual({ changed: 'bad mode typo', here: 'bad mode local' });
  expect(called()).toHaveLength(3);
});

test('an agent without the action, and a resource whose secret is missing, give no verdict', async () => {
  const after = [app('one', 'unimplemented'), app('two', '{ secret: absent }'), 'three: { agent: ocf:test:Silent }'];
  expect(await verdictsOf([], after)).toEqual({
    rejections: new Map(),
    validated: [],
    unvalidated: ['one', 'two', 'three'],
  });
  expect(called()).toEqual(['validate-all unimplemented ']);
});

test('a secret reaches the agent, and is not in its reason', async () => {
  const { one } = await rejectionsOf([], [app('one', '{ secret: stored }')]);
  expect(called()).toEqual(['validate-all hunter2-hunter2 ']);
  expect(one).toMatch(/^bad mode (?!.*hunter2)/);
});

test('the agent of a promotable clone is told that it is one', async () => {
  await rejectionsOf([], [`data: { promotable: {}, ${app('primitive', 'good')} }`]);
  expect(called()).toEqual(['validate-all good true']);
});

const many = (mode: string): readonly string[] => Array.from({ length: 25 }, (_, index) => app(`r${index}`, mode));

test('at most 20 resources are validated', async () => {
  expect(Object.keys(await rejectionsOf([], many('typo')))).toHaveLength(20);
});

test('agents that hang cause no warning, and are ended before the next request', async () => {
  expect(await rejectionsOf([], many('hang'), 300)).toEqual({});
  expect(await rejectionsOf([], [app('one', 'typo')])).toEqual({ one: 'bad mode typo' });
  expect(called().length).toBeLessThanOrEqual(3);
});
