import { placedPrimitives, readConfiguration } from '@nyx/config';
import { expect, test } from 'vitest';
import { operationModels } from './operation-settings.ts';

const timeoutOf = (operation: string, settings: string): number | undefined => {
  const read = readConfiguration(
    `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.0.1.1] }
  beta:  { id: 2, links: [10.0.1.2] }
key-file: /etc/nyx/cluster.key
fencing: unfenced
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
      { name: 'monitor', timeoutMs: 30_000, intervalMs: 10_000, depth: 0, role: null },
      { name: 'migrate_to', timeoutMs: 120_000, intervalMs: 0, depth: 0, role: null },
      { name: 'migrate_from', timeoutMs: 60_000, intervalMs: 0, depth: 0, role: null },
    ],
  };
  return operationModels(read.configuration, web, advertised).find(
    ({ name, intervalMs }) => name === operation && intervalMs === 0,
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
