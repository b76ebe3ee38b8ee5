/** The faults of the lab's system disks, and a manager that cannot exit because it waits for its disk. */
import { describe, expect, it } from 'vitest';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeDisks } from '../support/permission.ts';

const [FIRST, SECOND] = ['nyx-primary', 'nyx-secondary'];

/** Resolves once a thread of the process that matches `pattern` waits for a frozen file system. */
const untilBlocked = ({ lab }: ClusterSession, node: string, pattern: string) =>
  expect
    .poll(async () => (await lab.exec(node, ['ps', '-eLww', '-o', 'state,args'])).stdout)
    .toMatch(new RegExp(`^D .*${pattern}`, 'm'));

describe.skipIf(!canMakeDisks)('a system disk', () => {
  const cluster = useCluster({ systemDisks: {}, service: 'sleep infinity', isWatched: false }, async () => {});
  const write = (node: string) =>
    cluster().lab.exec(node, ['dd', 'if=/dev/zero', 'of=/var/lib/nyx/file', 'bs=4k', 'count=1', 'conv=fsync']);

  it('that is full refuses writes on its node alone, until it works again', async () => {
    await cluster().lab.setDisk(FIRST, 'full');
    expect((await write(FIRST)).stderr).toContain('No space left');
    expect((await write(SECOND)).status).toBe(0);
    await cluster().lab.setDisk(FIRST, 'working');
    expect((await write(FIRST)).status).toBe(0);
  });

  it('that is frozen blocks writes, but not a power cycle', async () => {
    const { lab } = cluster();
    await lab.setDisk(FIRST, 'frozen');
    const written = write(FIRST);
    await untilBlocked(cluster(), FIRST, 'dd if');
    await lab.kill(FIRST);
    await written;
    await lab.start(FIRST);
    expect((await write(FIRST)).status).toBe(0);
  });

  it('that has failed cannot be read', async () => {
    await cluster().lab.setDisk(FIRST, 'failed');
    expect((await cluster().lab.exec(FIRST, ['cat', '/etc/nyx/nyx.yaml'])).stderr).toContain('Input/output error');
  });
});

describe.skipIf(!canMakeDisks)('a killed manager that waits for its disk', () => {
  const cluster = useCluster({ systemDisks: {}, isWatched: false });

  it('is replaced as the DC', async () => {
    const { lab } = cluster();
    const dc = (await cluster().status())?.seenBy ?? '';
    const peer = dc === FIRST ? SECOND : FIRST;
    await lab.setDisk(dc, 'frozen');
    void cluster().nyxctl(peer, 'cleanup');
    await untilBlocked(cluster(), dc, 'nyx-manager');
    await outputOf(cluster(), dc, 'sh', '-c', 'kill -KILL $(pgrep -f "[n]yx-manager")');
    await expect.poll(async () => (await lab.api(peer).status()).manager.state).toBe('dc');
  });
});
