/** Sets up two hosts with Nyx installed as documented, using the package's example configuration. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import { DEADLINE_MS, waitFor } from '../../../tools/lab/deadline.ts';
import { findProgram } from '../../../tools/lab/packages.ts';
import { WEBHOOK_URL } from '../../../tools/lab/topology.ts';
import { BMC_USER, type HostSite } from '../host-site.ts';
import { LOOK_EVERY_MS, type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';
import { skipReasonForPackage, unpackCommand } from './nyx-package.ts';

/** Configures Debian's nginx to serve the mounted directory and to name its host in the page and in a header. */
const PREPARE = `mkdir -p /srv/page /srv/nyx
echo "served by $(hostname)" >/srv/page/index.html
echo 'server { listen 80 default_server; root /srv/nyx; }' >/etc/nginx/sites-available/default
echo 'server { listen 127.0.0.1:8079; return 200 ok; }' >/etc/nginx/conf.d/monitor.conf
echo 'add_header X-Nyx-Node $hostname;' >/etc/nginx/conf.d/node.conf`;

/** On a busy test machine, a restart of nyxd can take longer than the 15 s that peers wait by default. */
export const EXTEND_RESTART_TIMEOUT = `mkdir -p /etc/systemd/system/nyxd.service.d
printf '[Service]\\nEnvironment=NYX_RESTART_WITHIN=1min\\n' >/etc/systemd/system/nyxd.service.d/restart-timeout.conf
systemctl daemon-reload`;

/** The fence agent for the site's switched outlets, whose socket is /mnt/shared/power. */
const OUTLET_AGENT = join(import.meta.dirname, '..', '..', '..', 'tools', 'lab', 'agents', 'fence_nyx_lab');

/**
 * Boots the hosts and copies Nyx's files to them, without a package or a configuration. Also adds a unit `web.service`
 * for the cluster to manage.
 */
export async function installUnconfigured({ hosts }: Pick<HostSite, 'hosts'>): Promise<void> {
  const unpack = unpackCommand();
  for (const host of hosts) host.powerOn();
  for (const host of hosts) {
    await host.until('systemctl is-system-running');
    await host.must(`rm -rf /etc/nyx /var/lib/nyx
        printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >/etc/systemd/system/web.service
        ${unpack}
        systemctl daemon-reload`);
  }
}

/**
 * Boots both hosts and installs the package. `disk` is the device that the cluster mounts. Resolves when the client
 * gets a page.
 */
export async function installOnHosts(site: HostSite, built: string, disk = '/srv/page'): Promise<void> {
  copyFileSync(built, join(site.shared, 'nyx.deb'));
  copyFileSync(OUTLET_AGENT, join(site.shared, 'fence_nyx_lab'));
  writeFileSync(join(site.shared, 'bmc'), BMC_USER.password, { mode: 0o600 });
  writeFileSync(join(site.shared, 'mattermost'), WEBHOOK_URL, { mode: 0o600 });
  await Promise.all(site.hosts.map((host) => install(host, disk)));
  await site.first.must('nyxctl key generate && cp -p /etc/nyx/cluster.key /mnt/shared');
  await site.second.must('cp -p /mnt/shared/cluster.key /etc/nyx');
  await Promise.all(site.hosts.map((host) => host.must('systemctl start nyxd')));
  await untilServed(site);
}

async function install(host: SystemdHost, disk: string): Promise<void> {
  host.powerOn();
  await host.until('systemctl is-system-running');
  await host.must(`dpkg --install /mnt/shared/nyx.deb
    ${EXTEND_RESTART_TIMEOUT}
    ${PREPARE}
    cp /mnt/shared/fence_nyx_lab /usr/sbin
    install -d -m 700 /etc/nyx/secrets
    cp -p /mnt/shared/bmc /mnt/shared/mattermost /etc/nyx/secrets
    sed 's|device: /srv/page|device: ${disk}|' /usr/share/doc/nyx-cluster/examples/nyx.yaml >/etc/nyx/nyx.yaml`);
}

/** Returns the host's cluster status, or `null` if `nyxctl status` fails. */
export async function statusOn(host: SystemdHost): Promise<StatusView | null> {
  const { status, stdout } = await host.run('nyxctl status --json');
  return status === 0 ? (JSON.parse(stdout) as StatusView) : null;
}

/** Waits until the host's cluster status satisfies the predicate. */
export function untilStatus(
  host: SystemdHost,
  what: string,
  holds: (status: StatusView) => boolean,
): Promise<StatusView> {
  let last: StatusView | null = null;
  return waitFor(
    `${what}, in the status on ${host.name}`,
    DEADLINE_MS,
    async () => {
      last = await statusOn(host);
      return last !== null && holds(last) ? last : null;
    },
    async () => (await host.run('nyxctl status; journalctl -b -u nyxd -n 40 --no-pager')).stdout,
    LOOK_EVERY_MS,
  );
}

/**
 * True if both nodes are online and all resources run on `holder`. Ignores fence device warnings, because a failed
 * device is checked again only after a minute.
 */
const isWell =
  (holder: SystemdHost) =>
  ({ nodes, resources, settled }: StatusView): boolean =>
    settled &&
    nodes.every(({ state }) => state === 'online') &&
    resources.every(({ state, node }) => state === 'started' && node === holder.name);

/**
 * Powers on both hosts and waits until both report a healthy cluster. Returns the host with the service, then the other
 * host.
 */
export async function untilBothOnline(site: HostSite): Promise<readonly [SystemdHost, SystemdHost]> {
  for (const host of site.hosts) host.powerOn();
  await Promise.all(site.hosts.map((host) => host.until('systemctl is-system-running && systemctl start nyxd')));
  const holder = await untilServed(site);
  for (const host of site.hosts)
    await untilStatus(host, `both nodes online, and all resources on ${holder.name}`, isWell(holder));
  return [holder, holder === site.first ? site.second : site.first];
}

/** Waits until the client gets a page, from `from` if given, and returns the host that served it. */
export async function untilServed(site: HostSite, from?: SystemdHost): Promise<SystemdHost> {
  return waitFor(
    from ? `the page of ${from.name}` : 'a page',
    DEADLINE_MS,
    async () => {
      const page = await site.page();
      return site.hosts.find((host) => page === `served by ${host.name}` && (from ?? host) === host);
    },
    async () => (await (from ?? site.first).run('nyxctl status; journalctl -b -u nyxd -n 40 --no-pager')).stdout,
  );
}

/** Waits until `holder` runs all resources and reports its peer in the given state. */
export const untilRunsAlone = async (
  site: HostSite,
  holder: SystemdHost,
  peer: SystemdHost,
  state: string,
): Promise<void> => {
  await untilServed(site, holder);
  await untilStatus(
    holder,
    `${peer.name} ${state}, and all resources on ${holder.name}`,
    ({ nodes, resources, settled }) =>
      settled &&
      nodes.some((node) => node.name === peer.name && node.state === state) &&
      resources.every((resource) => resource.state === 'started' && resource.node === holder.name),
  );
};

/** Returns the PID of nginx, which changes only if the service is restarted. */
export const webServer = (host: SystemdHost): Promise<string> => host.must('cat /run/nginx.pid');

export const watchAddresses = (site: HostSite): Promise<AddressWatch> =>
  AddressWatch.on({
    nodes: site.hosts.map(({ name }) => name),
    spawnIn: (node, command, options) => site.spawnIn(node, command, options),
    // The address watcher need not know when a host lost power, because the test site removes a host's addresses once
    // its last process has exited.
    offAtMs: async () => null,
  });

/** Returns why installed hosts cannot be created on this machine, or `null` if they can. */
export const skipReasonForHosts = (): string | null =>
  skipReasonForSystemd() ??
  skipReasonForPackage() ??
  (findProgram('ipmi_sim') === null ? 'openipmi is not installed (pnpm lab packages --install --software)' : null);
