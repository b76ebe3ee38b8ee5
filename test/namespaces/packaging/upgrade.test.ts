/**
 * Upgrades a running cluster from this source tree to a next release, node by node, and downgrades it again. Both versions
 * are real packages. Each test continues where the one before it ended.
 */
import { join } from 'node:path';
import type { Examination } from '@nyx/contract';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { skipReasonForHosts, statusOn, untilStatus } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { buildNextRelease, NEXT_KEY } from '../support/next-release.ts';
import { BUILD_DEADLINE_MS, currentPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import { CURL, INSTALL, processesOf, TwoVersions } from '../support/two-versions.ts';

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the tests of the rolling upgrade are skipped: ${reason}\n`);

/** `sed` scripts that add and remove a setting that only the next release can read. */
const NEW_SETTING = { add: `/^${NEXT_KEY}:/d; /^cluster:/a ${NEXT_KEY}: true`, remove: `/^${NEXT_KEY}:/d` };
const edit = (script: string): string => `nyxctl config show | sed '${script}' | nyxctl config apply --yes -`;

describe.skipIf(!canMakeNodes || reason !== null)('a cluster of this release', { timeout: 400_000 }, () => {
  const site = useHosts();
  let cluster: TwoVersions;
  let hasFailed = false;

  async function expectRefusedDowngrade(because: string): Promise<void> {
    const before = await processesOf(cluster.other);
    const { status, stderr } = await cluster.other.run(INSTALL.older);
    expect([status, stderr]).toEqual([1, expect.stringContaining(`Cannot downgrade Nyx: ${because}`)]);
    expect(await cluster.other.must('dpkg --audit nyx-cluster; dpkg-query --show nyx-cluster')).toBe(
      `nyx-cluster\t${cluster.versions.newer}`,
    );
    expect(await processesOf(cluster.other)).toEqual(before);
  }

  beforeAll(async () => {
    buildNextRelease(join(site().shared, 'newer.deb'));
    cluster = await TwoVersions.begin(site(), currentPackage());
  }, BUILD_DEADLINE_MS);

  beforeEach(({ skip }) => skip(hasFailed, 'an earlier step failed'));
  afterEach(({ task }) => {
    hasFailed ||= task.result?.state === 'fail';
  });

  it("shows the older version while the host's policy keeps nyxd from restarting, even after a manager restart", async () => {
    const manager = 'pgrep -f nyx-[m]anager';
    await cluster.holder.must("printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d");
    await cluster.holder.must(`${INSTALL.newer} && rm /usr/sbin/policy-rc.d`);
    const former = await cluster.holder.must(manager);
    await cluster.holder.must(`kill -KILL ${former}`);
    await cluster.holder.until(`${manager} | grep -vx ${former}`);
    const { nodes } = await untilStatus(
      cluster.holder,
      'the new manager',
      ({ verdict }) => verdict.state === 'healthy',
    );
    expect(nodes.map(({ version }) => version)).toEqual([cluster.versions.older, cluster.versions.older]);
    await cluster.expectUndisturbed();
  });

  it('keeps the service running while its host is upgraded, and then shows both versions', async () => {
    await cluster.install(cluster.holder, 'newer');
    const [screen, metrics] = [
      // The line of a node is wrapped if its latencies have many digits.
      (await cluster.holder.must('nyxctl status')).replace(/\n {4,}/g, ' '),
      await cluster.holder.must(`${CURL}/metrics --oauth2-bearer ${cluster.token}`),
    ];
    for (const [name, version] of [
      [cluster.holder.name, cluster.versions.newer],
      [cluster.other.name, cluster.versions.older],
    ]) {
      expect((await statusOn(cluster.holder))?.nodes).toContainEqual(expect.objectContaining({ name, version }));
      expect(screen.split('\n').find((line) => line.includes(`● ${name} `))).toContain(`Nyx ${version}`);
      expect(metrics).toContain(`nyx_node_info{node="${name}",version="${version}"} 1`);
    }
    expect(await cluster.holder.must('nyxctl --version')).toBe(`nyxctl ${cluster.versions.newer}`);
    const bill = JSON.parse(await cluster.holder.must('cat /usr/share/doc/nyx-cluster/sbom.cdx.json'));
    expect(bill.metadata.component.version).toBe(cluster.versions.newer);
    for (const host of site().hosts) {
      const { findings }: Examination = JSON.parse((await host.run('nyxctl doctor --json')).stdout);
      expect(findings.map(({ kind }) => kind)).toContain('version-differs');
    }
  });

  it('accepts changes from both versions, except a setting that the older one cannot read', async () => {
    await cluster.changeOnBothHosts();
    expect((await cluster.holder.run(`${edit(NEW_SETTING.add)} --json`)).stdout).toContain('NYX_CLUSTER_OLDER_MEMBER');
    await cluster.expectNothingLost();
    await cluster.expectUndisturbed();
  });

  it('fails over from the newer version to the older one', () => cluster.failOver());

  it('loses nothing when the second host is upgraded, and then accepts the new setting', async () => {
    await cluster.install(cluster.holder, 'newer');
    await cluster.expectNothingLost();
    await cluster.holder.must(edit(NEW_SETTING.add));
    await cluster.changeOnBothHosts();
  });

  it("refuses a downgrade while the cluster or the host's file has the new setting", async () => {
    // The files follow the cluster's last change. Wait for that, so that Nyx does not overwrite the edits below.
    for (const host of site().hosts) await host.until(`grep -q 'stickiness: ${cluster.stickiness}' /etc/nyx/nyx.yaml`);
    await expectRefusedDowngrade('/etc/nyx/nyx.yaml uses settings of feature level');
    for (const host of site().hosts) await host.must(`sed -i '${NEW_SETTING.remove}' /etc/nyx/nyx.yaml`);
    await expectRefusedDowngrade('the cluster uses settings of feature level');
    await cluster.other.must(edit(NEW_SETTING.remove));
  });

  it('keeps the service running while its host is downgraded', async () => {
    await cluster.install(cluster.holder, 'older');
    await cluster.changeOnBothHosts();
    await cluster.expectUndisturbed();
  });

  it('fails over from the older version to the newer one', () => cluster.failOver());

  it('loses nothing when the second host is downgraded', async () => {
    await cluster.install(cluster.holder, 'older');
    await cluster.expectNothingLost();
  });

  it('fenced only the frozen hosts, never ran the service twice, and understood every message and stored state', () =>
    cluster.expectNoHarm());
});
