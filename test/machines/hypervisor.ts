/**
 * Tests fencing through a hypervisor as described in `docs/guides/fencing.md`, with the real `fence_virsh`, ssh and
 * `libvirtd`. Prints one line per check, and exits with status 1 if any fails.
 *
 * Usage: `pnpm e2e hypervisor`
 *
 * Needs root and takes several minutes. Lists any packages that are missing.
 */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { findProgram } from '../../tools/lab/packages.ts';
import { WEBHOOK_URL } from '../../tools/lab/topology.ts';
import { BMC_USER, HostSite } from '../namespaces/host-site.ts';
import { skipReasonForHosts, untilServed, untilStatus, watchAddresses } from '../namespaces/support/installed-hosts.ts';
import { currentPackage } from '../namespaces/support/nyx-package.ts';
import type { SystemdHost } from '../namespaces/systemd-host.ts';
import { guideLines, runGuideBlock } from './documented-setup.ts';
import { failureCount, report } from './findings.ts';
import { startHypervisor } from './libvirt-host.ts';

const TOOLS = {
  libvirtd: 'libvirt-daemon',
  virsh: 'libvirt-clients',
  sshd: 'openssh-server',
  'qemu-system-x86_64': 'qemu-system-x86',
  nginx: 'nginx',
  curl: 'curl',
};
const SECRETS = { bmc: BMC_USER.password, mattermost: WEBHOOK_URL };

/**
 * Adapts the documented install command: the package is at another path, and upgrades of installed packages
 * would only cost time.
 */
const adaptCommand = (line: string): string =>
  line
    .replace('./nyx-cluster_*.deb nginx drbd-utils', '/mnt/shared/nyx.deb nginx')
    .replace('apt install', 'apt install --no-upgrade');

const type = (host: SystemdHost, title: string): Promise<string> => runGuideBlock(host, title, SECRETS, adaptCommand);

async function formCluster({ first, second }: HostSite): Promise<void> {
  for (const host of [first, second]) {
    await host.until('systemctl is-system-running');
    await type(host, 'on both hosts');
    await host.must('echo "served by $(hostname)" >/var/www/html/index.html');
  }
  const [invitation] = /^\S{20,}$/m.exec(await type(first, 'on nyx-primary')) ?? [];
  await second.must(`echo '${invitation}' | ${guideLines('on nyx-secondary').join()}`);
  await type(first, 'on either host, secrets');
}

async function addFenceDevice({ first, second }: HostSite, hypervisor: SystemdHost): Promise<void> {
  for (const host of [first, second]) {
    const [key] = /^ssh-ed25519 .*$/m.exec(await type(host, 'on both virtual machines')) ?? [];
    await hypervisor.must(`mkdir -p /root/.ssh && echo '${key}' >>/root/.ssh/authorized_keys`);
  }
  const [add = '', doctor = ''] = guideLines('on either virtual machine');
  await first.must(add);
  await first.until(doctor);
  report('the hypervisor is the fence device, and nyxctl doctor passes', true);
}

const untilRedundant = (host: SystemdHost): Promise<unknown> =>
  untilStatus(host, 'failover is possible', ({ settled, takeoverGaps }) => settled && takeoverGaps?.length === 0);

async function scenario(site: HostSite): Promise<void> {
  const { first, second } = site;
  const hypervisor = site.hosts[2] as SystemdHost;
  const guests = new Map([
    [first, 'web1'],
    [second, 'web2'],
  ]);
  const virsh = (command: string, host: SystemdHost): Promise<string> =>
    hypervisor.must(`virsh ${command} ${guests.get(host)}`);
  await startHypervisor(hypervisor, guests);
  for (const host of guests.keys()) await virsh('start --paused', host);
  await formCluster(site);
  await addFenceDevice(site, hypervisor);
  await type(second, 'on either host, the service');
  const holder = await untilServed(site);
  const other = holder === first ? second : first;
  await untilRedundant(other);

  const addresses = await watchAddresses(site);
  await holder.freeze();
  await untilServed(site, other);
  report('the hung host is powered off by the time the other host serves', !holder.isRunning);
  report('libvirt reports the guest as destroyed', (await virsh('domstate --reason', holder)).includes('destroyed'));
  // If fencing failed, the host is still frozen and the remaining steps would hang.
  if (holder.isRunning) return;

  await virsh('start --paused', holder);
  await untilRedundant(holder);
  report('the restarted host rejoins, and the service does not fail back', (await untilServed(site)) === other);
  report('the address was never on both hosts', (await addresses.overlaps()).length === 0);
}

async function main(): Promise<number> {
  const missing = Object.entries(TOOLS).flatMap(([program, name]) => (findProgram(program) === null ? [name] : []));
  const reason =
    missing.length > 0
      ? `Packages are missing. Run: apt-get install --no-install-recommends ${missing.join(' ')}`
      : skipReasonForHosts();
  if (reason !== null) {
    process.stderr.write(`${reason}\n`);
    return 3;
  }
  const built = currentPackage();
  const site = await HostSite.begin(3);
  try {
    copyFileSync(built, join(site.shared, 'nyx.deb'));
    await scenario(site);
  } catch (error) {
    const journal = await site.hosts[2]?.must('journalctl --no-pager --lines 60').catch(String);
    report('the test completed', false, `${error}\nThe journal of the hypervisor:\n${journal}`);
  }
  await site.end();
  return failureCount() > 0 ? 1 : 0;
}

process.exit(await main());
