import { placedPrimitives, readConfiguration } from '@nyx/config';
import { expect, test } from 'vitest';
import { operationModels } from './operation-settings.ts';

const timeoutOf = (operation: string, settings: string, defaults = '', interval = 0): number | undefined => {
  const read = readConfiguration(
    `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.0.1.1] }
  beta:  { id: 2, links: [10.0.1.2] }
key-file: /etc/nyx/cluster.key
fencing: unfenced
defaults: { ${defaults} }
resources:
  web: { agent: ocf:heartbeat:nginx${settings} }
`,
    'file',
  );
  if (!read.ok) throw new Error(read.errors.map(({ rendered }) => rendered).join('\n'));
  const [web] = placedPrimitives(read.configuration);
  if (!web) throw new Error('the document has one primitive');
  const advertised = {
    agent: 'ocf:heartbeat:nginx',
    operations: [
      { name: 'stop', timeoutMs: 10_000, intervalMs: 0, depth: 0, role: null },
      { name: 'monitor', timeoutMs: 30_000, intervalMs: 10_000, depth: 0, role: null },
      { name: 'migrate_to', timeoutMs: 120_000, intervalMs: 0, depth: 0, role: null },
      { name: 'migrate_from', timeoutMs: 60_000, intervalMs: 0, depth: 0, role: null },
    ],
  };
  return operationModels(read.configuration, web, advertised).find(
    ({ name, intervalMs }) => name === operation && intervalMs === interval,
  )?.timeoutMs;
};

test('a probe uses the configured monitor timeout, or else the timeout from the agent metadata', () => {
  expect(timeoutOf('monitor', ', operations: { monitor: [{ interval: 10s, timeout: 5min }] }')).toBe(300_000);
  expect(timeoutOf('monitor', ', operations: { monitor: [{ interval: 10s }] }')).toBe(30_000);
  expect(timeoutOf('monitor', '')).toBe(30_000);
});

test.each([
  ['migrate_to', 'migrate-to', 120_000],
  ['migrate_from', 'migrate-from', 60_000],
])('%s uses the configured timeout, or else the timeout from the agent metadata', (operation, key, advisedMs) => {
  expect(timeoutOf(operation, `, live-migration: true, operations: { ${key}: { timeout: 10min } }`)).toBe(600_000);
  expect(timeoutOf(operation, ', live-migration: true')).toBe(advisedMs);
});

test.each([
  ['a recommendation applies without it', 'stop', 0, '', null, 10_000],
  ['20 s apply without both', 'start', 0, '', null, 20_000],
  ['it applies without a recommendation', 'start', 0, '', '5s', 5000],
  ['a recommendation does not shorten it', 'stop', 0, '', '20s', 20_000],
  ['a recommendation lengthens it', 'stop', 0, '', '5s', 10_000],
  ["the operation's own timeout wins", 'stop', 0, 'stop: { timeout: 3s }', '4min', 3000],
  ['it covers a recommended monitor', 'monitor', 10_000, '', '4min', 240_000],
  ['it covers a configured monitor', 'monitor', 5000, 'monitor: { interval: 5s }', '4min', 240_000],
  ['it covers a probe', 'monitor', 0, 'monitor: [{ interval: 5s }, { interval: 9s, timeout: 3s }]', '4min', 240_000],
])('operation-timeout: %s', (_, operation, intervalMs, own, written, expectedMs) => {
  const defaults = written === null ? '' : `operation-timeout: ${written}`;
  expect(timeoutOf(operation, `, operations: { ${own} }`, defaults, intervalMs)).toBe(expectedMs);
});
