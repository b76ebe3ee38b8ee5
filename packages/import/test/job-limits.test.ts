/** Tests the conversion of Pacemaker's limits on parallel actions. */
import { expect, it } from 'vitest';
import { imported, pairs, primitive } from './old-cluster.ts';

it.each([
  [{ 'node-action-limit': '40' }, 40],
  [{ 'node-action-limit': '40', 'batch-limit': '30' }, 30],
  [{ 'batch-limit': '30' }, 16],
  [{ 'node-action-limit': '4', 'migration-limit': '2' }, 4],
  [{ 'node-action-limit': '0', 'batch-limit': '0', 'migration-limit': '-1' }, 16],
  [{ 'node-action-limit': '1000' }, 256],
])('the job limits %o allow %i concurrent starts', (options, limit) => {
  const { configuration, changes } = imported({ options: { 'stonith-enabled': 'false', ...options } });
  expect(configuration.defaults.concurrentStarts).toBe(limit);
  expect(changes).toContain('becomes `concurrent-starts`');
});

it('limits the starts by migration-limit only if a resource can migrate', () => {
  const resources = primitive(
    'guest',
    'ocf:heartbeat:Dummy',
    {},
    pairs('meta_attributes', 'm', { 'allow-migrate': 'true' }),
  );
  const { configuration } = imported({ options: { 'stonith-enabled': 'false', 'migration-limit': '2' }, resources });
  expect(configuration.defaults.concurrentStarts).toBe(2);
});
