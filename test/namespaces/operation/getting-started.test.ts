/**
 * Runs the commands of `docs/getting-started.md` on two fresh Debian 13 hosts. The DRBD step needs a separate kernel and runs in
 * `pnpm e2e drbd`.
 */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { DEADLINE_MS, waitFor } from '../../../tools/lab/deadline.ts';
import { WEBHOOK_URL } from '../../../tools/lab/topology.ts';
import { Share } from '../../documentation/shares.ts';
import { guideLines, runGuideBlock } from '../../machines/documented-setup.ts';
import { BMC_USER } from '../host-site.ts';
import { untilServed, untilStatus, webServer } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS, currentPackage, skipReasonForPackage, unpackCommand } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';

const reason = skipReasonForSystemd() ?? skipReasonForPackage();
if (reason !== null) process.stderr.write(`the test of the getting-started guide is skipped: ${reason}\n`);

const SECRETS: Readonly<Record<string, string>> = { bmc: BMC_USER.password, mattermost: WEBHOOK_URL };

/**
 * Adapts a documented command to the test hosts: the package is in another directory. Leaving out the recommended
 * packages saves time, and shows that Nyx does not need them.
 */
const asHere = (line: string): string =>
  line.replace('./nyx-cluster_*.deb nginx drbd-utils', '--no-install-recommends /mnt/shared/nyx.deb nginx');

const RECORD_IPMITOOL = `mv /usr/bin/ipmitool /opt
printf '#!/bin/sh\necho "$*" >>/mnt/shared/ipmitool-calls\nexec /opt/ipmitool "$@"\n' | install /dev/stdin /usr/bin/ipmitool`;

const pages = new Share('getting-started');

const type = (host: SystemdHost, title: string): Promise<string> =>
  runGuideBlock(host, title, SECRETS, (line) => asHere(pages.takeBlock(line)));

const linesOf = (title: string): readonly string[] => guideLines(title).map((line) => pages.takeBlock(line));

const NEW_PASSWORD = 'changed-Pw-4711';

/** Changes the password of both BMCs while `absent` is off. The later failover test makes `absent` fence with it. */
async function changeBmcPassword(running: SystemdHost, absent: SystemdHost): Promise<void> {
  await absent.must('systemctl stop nyxd');
  for (const address of ['10.0.9.1', '10.0.9.2']) {
    const ipmitool = `/opt/ipmitool -I lanplus -C 3 -N 1 -R 1 -H ${address} -U ${BMC_USER.user} -P ${BMC_USER.password}`;
    await running.until(
      `${ipmitool} user set password 2 ${NEW_PASSWORD} 20; ${ipmitool.replace(BMC_USER.password, NEW_PASSWORD)} power status`,
    );
    await running.must(`! ${ipmitool} power status`);
  }
  const output = await running.must(`echo ${NEW_PASSWORD} | nyxctl secret set bmc 2>&1`);
  expect(output).toMatch(new RegExp(`fence-device test power-primary[^]*Not yet stored on ${absent.name}`));
  expect((await running.run('nyxctl secret remove bmc')).stderr).toContain('in use by power-primary');
  await absent.must('systemctl start nyxd');
  await untilStatus(
    absent,
    'both hosts online',
    ({ nodes, settled }) => settled && nodes.every(({ state }) => state === 'online'),
  );
  for (const host of [running, absent]) {
    expect(await host.must(`grep -rlF ${NEW_PASSWORD} /etc/nyx /var/lib/nyx /run/nyx; true`)).toBe(
      '/etc/nyx/secrets/bmc',
    );
    expect(await host.must('journalctl -u nyxd')).not.toContain(NEW_PASSWORD);
  }
}

describe.skipIf(!canMakeNodes || reason !== null)('the getting-started guide', () => {
  const site = useHosts(2, { release: 'trixie' });

  beforeAll(async () => {
    copyFileSync(currentPackage(), join(site().shared, 'nyx.deb'));
    for (const host of site().hosts) host.powerOn();
    for (const host of site().hosts) await host.until('systemctl is-system-running');
  }, BUILD_DEADLINE_MS);

  it('installs fewer than 150 packages with Nyx, including the recommended ones', async () => {
    const plan = await site().first.must('apt-get --simulate install /mnt/shared/nyx.deb');
    expect(plan).toContain('Inst resource-agents ');
    expect(plan.match(/^Inst /gm)?.length).toBeLessThan(150);
  });

  it(
    'leads from two fresh hosts to a service that survives a failover',
    async () => {
      const { first, second, hosts } = site();
      for (const host of hosts) {
        await type(host, 'on both hosts');
        await host.must(RECORD_IPMITOOL);
        await host.must('echo "served by $(hostname)" >/var/www/html/index.html');
      }
      const invitation = /^\S{20,}$/m.exec(await type(first, 'on nyx-primary'))?.[0];
      const joined = await second.must(`echo '${invitation}' | ${linesOf('on nyx-secondary')[0]}`);
      expect(joined).toMatch(/nyx-primary and nyx-secondary are connected over \d links/);
      expect(joined).toMatch(/link 0 on \w+: 10\.0\.1\.2$/m);
      await type(second, 'on either host, secrets');
      const added = await type(first, 'on either host, fence devices');
      expect(added.match(/^works .*: on\b/gm), added).toHaveLength(2);
      // The simulated BMCs have only the older cipher suite.
      const refused = await first.run(pages.take('nyxctl fence-device set power-primary cipher=17'));
      expect(refused).toMatchObject({ status: 1, stdout: expect.stringMatching(/^FAILS .* cipher suite 17/m) });
      expect(await first.must(pages.take('nyxctl fence-device set power-primary cipher=3'))).toMatch(/^works /m);
      await first.must(pages.take('nyxctl fence-device set power-primary ipmitool_timeout=10'));
      await type(second, 'on either host, the service');
      const holder = await untilServed(site());
      const server = await webServer(holder);
      const other = hosts.find((host) => host !== holder) as SystemdHost;
      await other.must(`echo 'add_header X-Reloaded yes;' >/etc/nginx/conf.d/reloaded.conf`);
      await other.must(`${pages.take('nyxctl files push')} --yes && ${pages.take('nyxctl resource reload page')}`);
      await holder.until('curl -sI http://127.0.0.1/ | grep -q X-Reloaded');
      expect(await webServer(holder)).toBe(server);
      await untilStatus(holder, 'both BMCs working', ({ fencing: { devices } }) =>
        devices.every(({ state }) => state === 'working'),
      );
      await changeBmcPassword(holder, other);
      await untilStatus(other, 'the other host could take over', ({ takeoverGaps }) => takeoverGaps?.length === 0);
      for (const line of linesOf('on either host, at the end')) await other.until(line);
      const report = await other.must(`${linesOf('on the host that does not run the service')[0]} --yes`);
      expect(report).toContain(holder.name);
      expect(await untilServed(site())).toBe(other);
      await waitFor('the recovery alert', DEADLINE_MS, () =>
        site().chat.some((text) => text.includes(`site is running again on ${other.name}`)),
      );
      expect(pages.left).toEqual([]);
    },
    BUILD_DEADLINE_MS,
  );

  it('fenced without the BMC password in a command line', () => {
    const calls = readFileSync(join(site().shared, 'ipmitool-calls'), 'utf8');
    expect(calls).toMatch(/^-E .* chassis power off$/m);
    for (const password of [BMC_USER.password, NEW_PASSWORD]) expect(calls).not.toContain(password);
  });

  it("runs the listener and the witness in the sandboxes of this release's systemd", async () => {
    const host = await untilServed(site());
    await host.must(`${unpackCommand('nyx-witness')} && systemctl start nyx-witness`);
    await host.until('curl -fsSk https://127.0.0.1:2224/ && curl -sSk https://127.0.0.1:2225/');
  });

  it('names the package of a fence agent that is not installed', async ({ skip }) => {
    const host = await untilServed(site());
    skip((await host.run('command -v fence_pve')).status === 0, 'this release has one package for all fence agents');
    const { stdout, stderr } = await host.run(`nyxctl fence-device add pve fence_pve targets=[${host.name}]`);
    const [command] = /apt-get install[\w\s-]+/.exec(stdout + stderr) ?? [];
    expect(command, stdout + stderr).toBeDefined();
    await host.must(`${command?.replace(/\s+/g, ' ')} && command -v fence_pve`);
  });
});
