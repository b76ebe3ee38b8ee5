/** Tests where the clock of an outage starts. */
import { expect, it } from 'vitest';
import { outageStartMs } from '../src/model/outage-start.ts';
import { entry, failover } from './pictures.ts';

const SERVICES = [{ id: 'shop', resources: ['web'], dependencies: ['disk'] }];
const LAST_RESPONSE_MS = Date.parse('2026-12-21T02:59:59.800Z');

it("measures downtime from the lost node's last response, ignoring earlier outages", () => {
  const before = entry(0, -60_000, 'node-lost', { data: { silentMs: 9 } });
  const settled = entry(0, -50_000, 'settled');
  expect(outageStartMs([before, settled, ...failover.slice(0, 4)], SERVICES)).toBe(LAST_RESPONSE_MS);
});

it('keeps counting downtime after the cluster has settled in a blocked state', () => {
  const journal = [
    ...failover.slice(0, 1),
    entry(2, 10, 'settled'),
    entry(3, 9000, 'service-down', { resource: 'shop', cause: 1 }),
  ];
  expect(outageStartMs(journal, SERVICES)).toBe(LAST_RESPONSE_MS);
});
