/** Tests that the import's short report fits a screen, and keeps what needs a decision. */
import { withoutCommandMarks } from '@nyx/foundation';
import { importCluster } from '@nyx/import';
import { expect, it } from 'vitest';
import { filesOf, NOW_MS, primitive } from '../../import/test/old-cluster.ts';
import { shortImportLines } from '../src/screens/import-lines.ts';
import { foldMessage } from '../src/screens/text.ts';
import { plainStyles } from '../src/terminal/terminal.ts';

const RESOURCES = `<master id="all">${primitive('disk', 'ocf:linbit:drbd', { drbd_resource: 'r0' })}</master>
  <group id="site">${primitive('nfs', 'ocf:heartbeat:nfsserver', { nfs_shared_infodir: '/srv/nfs' })}
  ${primitive('address', 'ocf:heartbeat:IPaddr2', { ip: '192.168.2.235' })}</group>`;

function screenOf(resources: string, acceptsDataLoss: boolean): string {
  const { cib, corosync } = filesOf({
    options: { 'stonith-enabled': 'false', 'dc-version': '2.1.5' },
    resources,
    constraints: '<rsc_location id="cli-prefer-site" rsc="site" node="beta" score="INFINITY"/>',
  });
  const withLoopback = corosync.replaceAll(/10\.0\.0\.(\d)/g, '$&\nring1_addr: 127.0.0.$1');
  const imported = importCluster({ cib, corosync: withLoopback, acceptsDataLoss, beside: true, nowMs: NOW_MS });
  const failures = { count: 3, differences: [], problem: null };
  const screen = foldMessage(shortImportLines({ imported, failures, directory: null }, plainStyles).join('\n'), 80);
  expect(screen.split('\n').length).toBeLessThan(24);
  return `${withoutCommandMarks(screen)}\n`;
}

it('names the retries and each risk, and suggests a client probe', async () => {
  await expect(screenOf(RESOURCES, true)).toMatchFileSnapshot('golden/import-short.txt');
});

it('keeps the remedy without which the import stays incomplete', () => {
  expect(screenOf(RESOURCES, false)).toContain('--accept-data-loss');
});

it('counts what it has no room for', () => {
  const unknown = Array.from({ length: 40 }, (_, index) => primitive(`r${index}`, 'lsb:web', {}, `<unknown${index}/>`));
  expect(screenOf(RESOURCES + unknown.join(''), true)).toMatch(
    /\nBlocking\n.*\nThe full report has \d+ more to decide\.\n$/s,
  );
});
