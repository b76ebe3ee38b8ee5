/**
 * Upgrades a running cluster from this source tree to a next release, node by node, and downgrades it again. Both versions
 * are real packages. Each test continues where the one before it ended.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Examination, JournalEntry } from '@nyx/contract';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import {
  installOnHosts,
  skipReasonForHosts,
  statusOn,
  untilBothOnline,
  untilServed,
  untilStatus,
  watchAddresses,
  webServer,
} from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { buildNextRelease, NEXT_KEY } from '../support/next-release.ts';
import { BUILD_DEADLINE_MS, currentPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the tests of the rolling upgrade are skipped: ${reason}\n`);

const INSTALL = { older: 'dpkg --install /mnt/shared/nyx.deb', newer: 'dpkg --install /mnt/shared/newer.deb' };
/** `sed` scripts that add and remove a setting that only the next release can read. */
const NEW_SETTING = { add: `/^${NEXT_KEY}:/d; /^cluster:/a ${NEXT_KEY}: true`, remove: `/^${NEXT_KEY}:/d` };
const ALICE = { name: 'alice', password: 'long enough' };
const CURL = 'curl -fsSk https://127.0.0.1:2224';

const edit = (script: string): string => `nyxctl config show | sed '${script}' | nyxctl config apply --yes -`;
const versionOf = (path: string): string =>
  execFileSync('dpkg-deb', ['--field', path, 'Version'], { encoding: 'utf8' }).trim();
const processesOf = async (host: SystemdHost): Promise<string[]> =>
  (await host.must('systemctl show --value --property=MainPID nyxd nyx-listener')).split(/\s+/);
const eventsOn = async (host: SystemdHost): Promise<JournalEntry[]> =>
  (await host.must('nyxctl events --since 0 --json')).split('\n').map((line) => JSON.parse(line));

describe.skipIf(!canMakeNodes || reason !== null)('a cluster of this release', { timeout: 400_000 }, () => {
  const site = useHosts();
  const versions = { older: '', newer: '' };
  let addresses: AddressWatch;
  /** The host with the service, the other host, and the process of the service. Only {@link failOver} may change them. */
  let holder: SystemdHost;
  let other: SystemdHost;
  let server: string;
  let token: string;
  let stickiness = 100;
  const fenced: string[] = [];
  /** The document of each configuration version that the tests have made. */
  const history = new Map<number, string>();
  let hasFailed = false;

  const get = async (host: SystemdHost, path: string) =>
    JSON.parse(await host.until(`${CURL}/api/v1/${path} --oauth2-bearer ${token}`));

  async function expectUndisturbed(): Promise<void> {
    expect((await untilBothOnline(site()))[0].name).toBe(holder.name);
    expect(await webServer(holder)).toBe(server);
  }

  async function install(host: SystemdHost, which: keyof typeof INSTALL): Promise<void> {
    const before = await processesOf(host);
    await host.must(INSTALL[which]);
    await expectUndisturbed();
    expect((await processesOf(host)).filter((id) => before.includes(id))).toEqual([]);
    expect(await host.must('systemctl show --value --property=NeedDaemonReload nyxd')).toBe('no');
    expect(JSON.parse(await host.until(`${CURL}/openapi.json`)).info.version).toBe(versions[which]);
  }

  async function changeOnBothHosts(): Promise<void> {
    for (const host of site().hosts) {
      await host.must(`nyxctl defaults set stickiness=${++stickiness} --yes`);
      const { version, document } = await get(host, 'configuration');
      expect(document).toContain(`stickiness: ${stickiness}`);
      history.set(version, document);
    }
    // Both releases must also agree on the effect of a command whose state already holds.
    await holder.must(`nyxctl unstandby ${other.name}`);
  }

  async function expectNothingLost(): Promise<void> {
    for (const host of site().hosts) {
      expect((await get(host, 'configuration')).document).toContain(`stickiness: ${stickiness}`);
      for (const [version, document] of history)
        expect(await get(host, `configuration/versions/${version}`)).toMatchObject({ document });
      await host.must(`${CURL}/api/v1/session --json '${JSON.stringify(ALICE)}'`);
    }
    expect((await statusOn(other))?.configuration).toEqual((await statusOn(holder))?.configuration);
  }

  async function failOver(): Promise<void> {
    await untilStatus(other, 'a possible failover', ({ takeoverGaps }) => takeoverGaps?.length === 0);
    // A frozen host keeps the service address until it is fenced.
    await holder.freeze();
    fenced.push(holder.name);
    [holder, other] = [other, holder];
    await untilServed(site(), holder);
    server = await webServer(holder);
    await expectUndisturbed();
  }

  async function expectRefusedDowngrade(because: string): Promise<void> {
    const before = await processesOf(other);
    const { status, stderr } = await other.run(INSTALL.older);
    expect([status, stderr]).toEqual([1, expect.stringContaining(`Cannot downgrade Nyx: ${because}`)]);
    expect(await other.must('dpkg --audit nyx-cluster; dpkg-query --show nyx-cluster')).toBe(
      `nyx-cluster\t${versions.newer}`,
    );
    expect(await processesOf(other)).toEqual(before);
  }

  beforeAll(async () => {
    const [older, newer] = [currentPackage(), join(site().shared, 'newer.deb')];
    buildNextRelease(newer);
    Object.assign(versions, { older: versionOf(older), newer: versionOf(newer) });
    execFileSync('dpkg', ['--compare-versions', versions.older, 'lt', versions.newer]);
    addresses = await watchAddresses(site());
    await installOnHosts(site(), older);
    [holder, other] = await untilBothOnline(site());
    server = await webServer(holder);
    await holder.must(`echo '${ALICE.password}' | nyxctl user add ${ALICE.name} --role operator`);
    token = await holder.must('nyxctl token create automation --role administrator');
    const { version, document } = await get(holder, 'configuration');
    history.set(version, document);
  }, BUILD_DEADLINE_MS);

  beforeEach(({ skip }) => skip(hasFailed, 'an earlier step failed'));
  afterEach(({ task }) => {
    hasFailed ||= task.result?.state === 'fail';
  });

  it("shows the older version while the host's policy keeps nyxd from restarting, even after a manager restart", async () => {
    const manager = 'pgrep -f nyx-[m]anager';
    await holder.must("printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d");
    await holder.must(`${INSTALL.newer} && rm /usr/sbin/policy-rc.d`);
    const former = await holder.must(manager);
    await holder.must(`kill -KILL ${former}`);
    await holder.until(`${manager} | grep -vx ${former}`);
    const { nodes } = await untilStatus(holder, 'the new manager', ({ verdict }) => verdict.state === 'healthy');
    expect(nodes.map(({ version }) => version)).toEqual([versions.older, versions.older]);
    await expectUndisturbed();
  });

  it('keeps the service running while its host is upgraded, and then shows both versions', async () => {
    await install(holder, 'newer');
    const [screen, metrics] = [
      // The line of a node is wrapped if its latencies have many digits.
      (await holder.must('nyxctl status')).replace(/\n {4,}/g, ' '),
      await holder.must(`${CURL}/metrics --oauth2-bearer ${token}`),
    ];
    for (const [name, version] of [
      [holder.name, versions.newer],
      [other.name, versions.older],
    ]) {
      expect((await statusOn(holder))?.nodes).toContainEqual(expect.objectContaining({ name, version }));
      expect(screen.split('\n').find((line) => line.includes(`● ${name} `))).toContain(`Nyx ${version}`);
      expect(metrics).toContain(`nyx_node_info{node="${name}",version="${version}"} 1`);
    }
    expect(await holder.must('nyxctl --version')).toBe(`nyxctl ${versions.newer}`);
    const bill = JSON.parse(await holder.must('cat /usr/share/doc/nyx-cluster/sbom.cdx.json'));
    expect(bill.metadata.component.version).toBe(versions.newer);
    for (const host of site().hosts) {
      const { findings }: Examination = JSON.parse((await host.run('nyxctl doctor --json')).stdout);
      expect(findings.map(({ kind }) => kind)).toContain('version-differs');
    }
  });

  it('accepts changes from both versions, except a setting that the older one cannot read', async () => {
    await changeOnBothHosts();
    expect((await holder.run(`${edit(NEW_SETTING.add)} --json`)).stdout).toContain('NYX_CLUSTER_OLDER_MEMBER');
    await expectNothingLost();
    await expectUndisturbed();
  });

  it('fails over from the newer version to the older one', failOver);

  it('loses nothing when the second host is upgraded, and then accepts the new setting', async () => {
    await install(holder, 'newer');
    await expectNothingLost();
    await holder.must(edit(NEW_SETTING.add));
    await changeOnBothHosts();
  });

  it("refuses a downgrade while the cluster or the host's file has the new setting", async () => {
    // The files follow the cluster's last change. Wait for that, so that Nyx does not overwrite the edits below.
    for (const host of site().hosts) await host.until(`grep -q 'stickiness: ${stickiness}' /etc/nyx/nyx.yaml`);
    await expectRefusedDowngrade('/etc/nyx/nyx.yaml uses settings of feature level');
    for (const host of site().hosts) await host.must(`sed -i '${NEW_SETTING.remove}' /etc/nyx/nyx.yaml`);
    await expectRefusedDowngrade('the cluster uses settings of feature level');
    await other.must(edit(NEW_SETTING.remove));
  });

  it('keeps the service running while its host is downgraded', async () => {
    await install(holder, 'older');
    await changeOnBothHosts();
    await expectUndisturbed();
  });

  it('fails over from the older version to the newer one', failOver);

  it('loses nothing when the second host is downgraded', async () => {
    await install(holder, 'older');
    await expectNothingLost();
  });

  it('fenced only the frozen hosts, never ran the service twice, and understood every message and stored state', async () => {
    expect(await addresses.overlaps()).toEqual([]);
    for (const host of site().hosts) {
      const events = await eventsOn(host);
      expect(events.filter(({ kind }) => kind === 'fencing-succeeded').map(({ node }) => node)).toEqual(fenced);
      const log = (await host.must('journalctl --unit=nyxd --output=cat')).split('\n');
      expect(log.filter((line) => /inconsistent|malformed|unknown message|cannot parse|converted/.test(line))).toEqual(
        [],
      );
    }
  });
});
