/** Tests how long the DC waits for the result of an operation. */
import { expect, test } from 'vitest';
import { noEffects } from '../../effects.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { OperationWatch } from './operation-watch.ts';

test.each([
  ['monitor', 'systemd:db', 380_000],
  ['monitor', 'ocf:heartbeat:pgsql', 80_000],
  ['start', 'systemd:db', 80_000],
])('allows for a restart by the host only in the monitor of a unit: %s of %s', (operation, agent, delayMs) => {
  const operations = [
    { name: 'start', timeoutMs: 200_000 },
    { name: 'stop', timeoutMs: 100_000 },
    { name: 'monitor', timeoutMs: 20_000 },
  ];
  const state = {
    agents: { [agent]: { agent, operations } },
    instances: [{ pending: [{ operationId: '1', operation, agent, timeoutMs: 20_000 }] }],
  };
  const effects = noEffects();
  new OperationWatch().reconcile(state as unknown as ClusterState, effects);
  expect(effects.timers).toMatchObject([{ type: 'arm', delayMs }]);
});
