/** Tests the conversion of Pacemaker's limits on parallel actions. */
import { expect, it } from 'vitest';
import { imported } from './old-cluster.ts';

it.each([
  [{ 'node-action-limit': '40' }, 40],
  [{ 'node-action-limit': '40', 'batch-limit': '30' }, 30],
  [{ 'batch-limit': '30' }, 16],
  [{ 'node-action-limit': '4', 'migration-limit': '2' }, 2],
  [{ 'node-action-limit': '0', 'batch-limit': '0', 'migration-limit': '-1' }, 16],
  [{ 'node-action-limit': '1000' }, 256],
])('the job limits %o allow %i concurrent starts', (options, limit) => {
  const { configuration, changes } = imported({ options: { 'stonith-enabled': 'false', ...options } });
  expect(configuration.defaults.concurrentStarts).toBe(limit);
  expect(changes).toContain('becomes `concurrent-starts`');
});
