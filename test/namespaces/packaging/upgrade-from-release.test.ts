/**
 * Upgrades a running cluster from the package of the latest release to this source tree, downgrades it, and upgrades it
 * again after a full stop. Each test continues where the one before it ended.
 */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { skipReasonForHosts, statusOn } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS, currentPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import { RELEASE, releasedPackage, skipReasonForRelease } from '../support/released-package.ts';
import { INSTALL, TwoVersions } from '../support/two-versions.ts';

const reason = skipReasonForRelease() ?? skipReasonForHosts();
if (reason !== null) process.stderr.write(`the tests of the upgrade from ${RELEASE.version} are skipped: ${reason}\n`);

describe.skipIf(!canMakeNodes || reason !== null)(`a cluster of ${RELEASE.version}`, { timeout: 400_000 }, () => {
  const site = useHosts();
  let cluster: TwoVersions;
  let hasFailed = false;

  beforeAll(async () => {
    copyFileSync(currentPackage(), join(site().shared, 'newer.deb'));
    cluster = await TwoVersions.begin(site(), releasedPackage());
  }, 2 * BUILD_DEADLINE_MS);

  beforeEach(({ skip }) => skip(hasFailed, 'an earlier step failed'));
  afterEach(({ task }) => {
    hasFailed ||= task.result?.state === 'fail';
  });

  it('keeps the service running while its host is upgraded, and accepts changes from both versions', async () => {
    await cluster.install(cluster.holder, 'newer');
    await cluster.changeOnBothHosts();
    await cluster.expectNothingLost();
    await cluster.expectUndisturbed();
  });

  it('fails over from this version to the release', () => cluster.failOver());

  it('fails over from the release to this version', () => cluster.failOver());

  it('loses nothing when the second host is upgraded', async () => {
    await cluster.install(cluster.other, 'newer');
    await cluster.changeOnBothHosts();
    await cluster.expectNothingLost();
  });

  it('returns to the release while it stores nothing of the new feature level', async () => {
    expect((await statusOn(cluster.holder))?.requiredFeatureLevel).toBe(RELEASE.featureLevel);
    for (const host of [cluster.other, cluster.holder]) await cluster.install(host, 'older');
    await cluster.changeOnBothHosts();
    await cluster.expectNothingLost();
  });

  it('starts again and loses nothing when both hosts are upgraded after a full stop', async () => {
    await cluster.holder.must('nyxctl cluster stop --all --yes');
    await Promise.all(site().hosts.map((host) => host.must('systemctl stop nyxd')));
    for (const host of site().hosts) await host.must(INSTALL.newer);
    await Promise.all(site().hosts.map((host) => host.must('systemctl start nyxd')));
    await cluster.holder.until('nyxctl cluster start --all');
    await cluster.findService();
    const { newer } = cluster.versions;
    expect((await statusOn(cluster.holder))?.nodes.map(({ version }) => version)).toEqual([newer, newer]);
    await cluster.expectNothingLost();
  });

  it('fenced only the frozen hosts, never ran the service twice, and understood every message and stored state', () =>
    cluster.expectNoHarm());
});
