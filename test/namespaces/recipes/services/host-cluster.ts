/** Starts a cluster on two hosts with systemd and IPMI fencing, with or without a disk that both share. */
import { execFileSync } from 'node:child_process';
import { inject, onTestFinished } from 'vitest';
import { DEADLINE_MS } from '../../../../tools/lab/deadline.ts';
import { BMC_USER, type HostSite } from '../../host-site.ts';
import type { Recipe } from '../../support/recipes.ts';
import type { SystemdHost } from '../../systemd-host.ts';
import { type Cluster, writeCommand } from './service.ts';

const LOGIN = `username: ${BMC_USER.user}, password: { secret: bmc }, lanplus: 1, cipher: 3`;

const NODES = `cluster: site
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
`;

/** With this timing, a busy machine does not make a host look dead. */
const BUSY_TIMING = 'timing: vm\n';

export const FENCE_DEVICES = `fencing:
  power-primary: { agent: fence_ipmilan, targets: [nyx-primary], parameters: { ip: 10.0.9.1, ${LOGIN} } }
  power-secondary: { agent: fence_ipmilan, targets: [nyx-secondary], parameters: { ip: 10.0.9.2, ${LOGIN} } }
`;

const DATA_FILES = `resources:
  data-files:
    agent: ocf:heartbeat:Filesystem
    parameters: { device: /var/disk, directory: /srv/nyx, fstype: ext4 }
`;

/** Keeps a rebooted host out of the cluster, so that the test can tell the effects of its return from those of the reboot. */
export const HOLD = '/etc/hold-boot';
const HOLD_DROP_IN = `[Unit]\nConditionPathExists=!${HOLD}\n`;

export const HAS_BOOTED = "systemctl is-system-running | grep -qE 'running|degraded'";

/** Lets a recipe's `apt` commands run unattended, and resolves the names of the nodes, as the recipes require. */
const PREPARE_HOST = `echo 'APT::Get::Assume-Yes "true"; APT::Get::Upgrade "false"; Dpkg::Use-Pty "false";' >/etc/apt/apt.conf.d/unattended
  printf '127.0.0.1 localhost\\n192.168.2.121 nyx-primary\\n192.168.2.122 nyx-secondary\\n' >/etc/hosts`;

/** Runs the commands with which a recipe installs its software, on all hosts. */
export async function installSoftware({ hosts }: HostSite, { installation }: Recipe): Promise<void> {
  const script = `set -e; export DEBIAN_FRONTEND=noninteractive\n${installation}`;
  await Promise.all(hosts.map((host) => host.must(script)));
}

/** Returns the major and minor number of a loop device that lasts for the current test. */
export function createDisk(directory: string, mebibytes = 64): string {
  const run = (script: string): string =>
    execFileSync('sh', ['-ec', script], { cwd: directory, encoding: 'utf8' }).trim();
  const device = run(
    `disk=$(mktemp -p .); truncate -s ${mebibytes}M $disk; mkfs.ext4 -q $disk; losetup --find --show $disk`,
  );
  onTestFinished(() => void run(`losetup --detach ${device}`));
  return run(`stat -c '%Hr %Lr' ${device}`);
}

/** The cluster mounts an ext4 file system from a disk that lasts for the current test. */
export function startOnSharedDisk(site: HostSite): Promise<Cluster<SystemdHost>> {
  return startOnHosts(site, DATA_FILES, `mknod /var/disk b ${createDisk(site.shared)}`);
}

/** The bundles of this test run save the build of a package. Their launchers name the directory that they were built in. */
export const copyBundles = (installed = inject('installed')): string => `set -e; cd '${installed}/../..'
  cp -r usr/lib usr/sbin /usr; cp -r lib/systemd /lib/; sed -i "s#'$PWD'##g" /usr/sbin/nyxd /usr/sbin/nyxctl`;

async function request<Answer>(host: SystemdHost, method: string, path: string): Promise<Answer | null> {
  const { status, stdout } = await host.run(
    `curl -sf -X ${method} --unix-socket /run/nyx/api.sock 'http://nyx/api/v1/${path}'`,
  );
  return status === 0 ? JSON.parse(stdout) : null;
}

/**
 * `resources` is appended to the configuration. Each host runs the commands `prepare` before Nyx starts. `protect` runs on
 * the booted hosts, and returns the sections that take the place of the fence devices.
 */
export async function startOnHosts(
  site: HostSite,
  resources: string,
  prepare: string,
  protect = async () => BUSY_TIMING + FENCE_DEVICES,
  installNyx = copyBundles(),
): Promise<Cluster<SystemdHost>> {
  for (const host of site.hosts) host.powerOn();
  for (const host of site.hosts) {
    await host.until(HAS_BOOTED);
    await host.must(installNyx);
  }
  await site.first.must('nyxctl key generate --out /mnt/shared/cluster.key');
  const install = `set -e; systemd-sysusers; ${PREPARE_HOST}
    ${prepare}
    install -d -m 700 /etc/nyx/secrets; cp -p /mnt/shared/cluster.key /etc/nyx
    ${writeCommand('/etc/nyx/secrets/bmc', BMC_USER.password, '600')}
    ${writeCommand('/etc/nyx/nyx.yaml', NODES + (await protect()) + resources)}
    ${writeCommand('/etc/systemd/system/nyxd.service.d/hold.conf', HOLD_DROP_IN)}
    systemctl enable --now nyxd`;
  await Promise.all(site.hosts.map((host) => host.must(install)));
  return {
    hosts: [site.first, site.second],
    deadlineMs: DEADLINE_MS,
    get: (host, path) => request(host, 'GET', path),
    post: (host, path) => request(host, 'POST', path),
    async reboot(host) {
      await host.run(`touch ${HOLD} /run/old-boot; systemctl reboot`);
      await host.until('test ! -e /run/old-boot');
    },
    async boot(host) {
      host.powerOn();
      await host.until(`rm -f ${HOLD}; ${HAS_BOOTED} && systemctl start nyxd`);
    },
    report: (passed) => process.stdout.write(`${passed}\n`),
  };
}
