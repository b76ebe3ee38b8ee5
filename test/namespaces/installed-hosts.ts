/** Two hosts on which Nyx was installed as the documentation says, with the example of the package as their configuration. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StatusView } from '@nyx/crm/contract';
import { AddressWatch } from '../../tools/lab/address-watch.ts';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { findProgram } from '../../tools/lab/packages.ts';
import { WEBHOOK_URL } from '../../tools/lab/topology.ts';
import { BOARD_USER, type HostSite } from './host-site.ts';
import { reasonAgainstPackage } from './nyx-package.ts';
import { LOOK_EVERY_MS, reasonAgainstSystemd, type SystemdHost } from './systemd-host.ts';

/** Debian's web server serves the page of its host, which the example mounts, and names the host. */
const PREPARE = `mkdir -p /srv/page /srv/nyx
echo "served by $(hostname)" >/srv/page/index.html
echo 'server { listen 80 default_server; root /srv/nyx; }' >/etc/nginx/sites-available/default
echo 'add_header X-Nyx-Node $hostname;' >/etc/nginx/conf.d/node.conf`;

/** On a busy machine a restart may take longer than on a host, whose peers wait for 15 s. */
const BE_PATIENT = `mkdir -p /etc/systemd/system/nyxd.service.d
printf '[Service]\\nEnvironment=NYX_RESTART_WITHIN=1min\\n' >/etc/systemd/system/nyxd.service.d/patience.conf
systemctl daemon-reload`;

/** What `fence_ipmilan` is told besides: the simulated boards do not answer the question for their ciphers, and `ipmitool` asks for long. */
const ADAPT = `sed 's/lanplus: "1"/lanplus: "1", cipher: "3"/' /usr/share/doc/nyx/examples/nyx.yaml`;

/** Switches the outlets of the site, at /mnt/shared/power. */
const OUTLET_AGENT = join(import.meta.dirname, '..', '..', 'tools', 'lab', 'agents', 'fence_nyx_lab');

const INSTALL = join(import.meta.dirname, '..', '..', 'deploy', 'install');

/** Boots the hosts and gives them Nyx's files without a package or a configuration, and a unit `web.service` for a cluster to run. */
export async function installUnconfigured({ hosts, shared }: HostSite): Promise<void> {
  execFileSync(INSTALL, [shared]);
  for (const host of hosts) host.powerOn();
  for (const host of hosts) {
    await host.until('systemctl is-system-running');
    await host.must(`rm -rf /etc/nyx /var/lib/nyx
        printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >/etc/systemd/system/web.service
        cp -a /mnt/shared/usr/. /usr/
        cp -a /mnt/shared/lib/systemd/system/. /lib/systemd/system/
        systemctl daemon-reload`);
  }
}

/** Boots both hosts and installs the package on them; `disk` is what the cluster mounts. Settles once the client gets its page. */
export async function installOnHosts(site: HostSite, built: string, disk = '/srv/page'): Promise<void> {
  copyFileSync(built, join(site.shared, 'nyx.deb'));
  copyFileSync(OUTLET_AGENT, join(site.shared, 'fence_nyx_lab'));
  writeFileSync(join(site.shared, 'bmc'), BOARD_USER.password, { mode: 0o600 });
  writeFileSync(join(site.shared, 'mattermost'), WEBHOOK_URL, { mode: 0o600 });
  await Promise.all(site.hosts.map((host) => install(host, disk)));
  await site.first.must('nyxctl keygen && cp -p /etc/nyx/cluster.key /mnt/shared');
  await site.second.must('cp -p /mnt/shared/cluster.key /etc/nyx');
  await Promise.all(site.hosts.map((host) => host.must('systemctl start nyxd')));
  await untilServed(site);
}

async function install(host: SystemdHost, disk: string): Promise<void> {
  host.powerOn();
  await host.until('systemctl is-system-running');
  await host.must(`dpkg --install /mnt/shared/nyx.deb
    ${BE_PATIENT}
    ${PREPARE}
    cp /mnt/shared/fence_nyx_lab /usr/sbin
    install -d -m 700 /etc/nyx/secrets
    cp -p /mnt/shared/bmc /mnt/shared/mattermost /etc/nyx/secrets
    ${ADAPT} | sed 's|device: /srv/page|device: ${disk}|' >/etc/nyx/nyx.yaml`);
}

/** The status as the host shows it; `null` where it shows none. */
export async function statusOn(host: SystemdHost): Promise<StatusView | null> {
  const { status, stdout } = await host.run('nyxctl status --json');
  return status === 0 ? (JSON.parse(stdout) as StatusView) : null;
}

/** Waits until the status on the host is as it should be. */
export function untilStatus(
  host: SystemdHost,
  what: string,
  holds: (status: StatusView) => boolean,
): Promise<StatusView> {
  let last: StatusView | null = null;
  return waitFor(
    `${what}, by the word of ${host.name}`,
    DEADLINE_MS,
    async () => {
      last = await statusOn(host);
      return last !== null && holds(last) ? last : null;
    },
    async () => (await host.run('nyxctl status; journalctl -b -u nyxd -n 40 --no-pager')).stdout,
    LOOK_EVERY_MS,
  );
}

/** Both nodes are there, and everything runs on `holder`. A fence device that has failed is only asked again after a minute. */
const isWell =
  (holder: SystemdHost) =>
  ({ nodes, resources, settled }: StatusView): boolean =>
    settled &&
    nodes.every(({ state }) => state === 'online') &&
    resources.every(({ state, node }) => state === 'started' && node === holder.name);

/** Switches on what is off, and waits until both hosts say that they are there and where everything runs. Returns the one with the service, and the other. */
export async function bothThere(site: HostSite): Promise<readonly [SystemdHost, SystemdHost]> {
  for (const host of site.hosts) host.powerOn();
  await Promise.all(site.hosts.map((host) => host.until('systemctl is-system-running && systemctl start nyxd')));
  const holder = await untilServed(site);
  for (const host of site.hosts)
    await untilStatus(host, `both there, and everything on ${holder.name}`, isWell(holder));
  return [holder, holder === site.first ? site.second : site.first];
}

/** The host whose page the client gets, once it gets one; with `from`, once it is that one's. */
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

/** Waits until `holder` serves, and says so and that its peer is in that state. */
export const goesOnAlone = async (
  site: HostSite,
  holder: SystemdHost,
  peer: SystemdHost,
  state: string,
): Promise<void> => {
  await untilServed(site, holder);
  await untilStatus(
    holder,
    `${peer.name} ${state}, and everything here`,
    ({ nodes, resources, settled }) =>
      settled &&
      nodes.some((node) => node.name === peer.name && node.state === state) &&
      resources.every((resource) => resource.state === 'started' && resource.node === holder.name),
  );
};

/** Its process, which stays the same while nothing disturbs the service. */
export const webServer = (host: SystemdHost): Promise<string> => host.must('cat /run/nginx.pid');

export const watchAddresses = (site: HostSite): Promise<AddressWatch> =>
  AddressWatch.on({
    nodes: site.hosts.map(({ name }) => name),
    spawnIn: (node, command, options) => site.spawnIn(node, command, options),
    // The site takes the addresses of a host away once nothing of it runs any more.
    offAtMs: async () => null,
  });

/** Why no such hosts can be made here, or `null`. */
export const reasonAgainstHosts = (): string | null =>
  reasonAgainstSystemd() ??
  reasonAgainstPackage() ??
  (findProgram('ipmi_sim') === null ? 'openipmi is not installed (pnpm lab packages --install --software)' : null);
