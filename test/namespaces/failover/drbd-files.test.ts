/** What real nodes conclude from DRBD's files. DRBD itself needs a separate kernel, so the volume stays stopped. */
import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { clusterConfiguration } from '../../../tools/lab/cluster-files.ts';
import { isServing } from '../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

const [PRIMARY, SECONDARY] = ['nyx-primary', 'nyx-secondary'];
const FILE = '/etc/drbd.d/data.res';
const configuration = clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0 }).replace(
  /^defaults:/m,
  `  data:
    promotable: {}
    target-role: Stopped
    is-managed: false
    primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: data } }
defaults:`,
);

const resource = (settings = ''): string => `resource data {
  device /dev/drbd3; disk /dev/sdb; meta-disk internal; ${settings}
  on ${PRIMARY} { node-id 1; address 10.0.1.1:7801; }
  on ${SECONDARY} { node-id 0; address 10.0.1.2:7802; }
}`;

/** Without the kernel module, a script stands in for `drbdadm` and `sysctl`. */
const REPLICATE = `printf '#!/bin/sh\\necho DRBD_KERNEL_VERSION_CODE=0x090212\\n' | install -D /dev/stdin /tmp/bin/drbdadm
ln -sf drbdadm /tmp/bin/sysctl
truncate --size 1M /tmp/disk
PATH=/tmp/bin:$PATH nyxctl replicate /tmp/disk /srv/data 2>&1`;

describe.skipIf(!canMakeNodes || !existsSync('/usr/sbin/drbdadm'))("DRBD's files", () => {
  const cluster = useCluster({ isWatched: false, configuration }, (session) =>
    session.untilStatus('all resources but the volume running', 2 * DEADLINE_MS, (status) =>
      isServing({ ...status, resources: status.resources.filter(({ id }) => id !== 'data') }),
    ),
  );
  const sh = (node: string, script: string) => outputOf(cluster(), node, 'sh', '-c', script);
  const writeFile = (node: string, text: string) => sh(node, `cat >${FILE} <<EOF\n${text}\nEOF`);

  it('give a new host the values that its peer expects, and none if the peer has no file', async () => {
    await sh(PRIMARY, 'echo example | nyxctl secret set drbd-data');
    expect(await sh(SECONDARY, `${REPLICATE}; test ! -e ${FILE}`)).toContain('are unknown');
    await writeFile(PRIMARY, resource());
    await sh(SECONDARY, REPLICATE);
    const written = await sh(SECONDARY, `cat ${FILE}`);
    for (const setting of ['/dev/drbd3;', 'node-id 1; address 10.0.1.1:7801;', 'node-id 0; address 10.0.1.2:7802;'])
      expect(written).toContain(setting);
  });

  it('are reported on every node while one has a quorum and a third host, and the service stays', async () => {
    const status = () => cluster().lab.api(SECONDARY).status();
    const reported = () =>
      expect.poll(
        async () => (await status()).verdict.problems.filter(({ code }) => code === 'NYX_CLUSTER_DRBD_UNSUPPORTED'),
        { timeout: 2 * DEADLINE_MS, interval: 1000 },
      );
    const started = async () => (await status()).resources.map(({ id, node, since }) => [id, node, since]);
    const before = await started();
    await writeFile(PRIMARY, resource('options { quorum majority; } on third { node-id 2; address 10.0.1.3:7803; }'));
    await reported().toMatchObject([{}, {}]);
    await writeFile(PRIMARY, resource());
    await reported().toEqual([]);
    expect(await started()).toEqual(before);
  });
});
