/** The cluster that all troubleshooting situations share. */
import type { StatusView } from '@nyx/contract';
import { isServing } from '../../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../../../../tools/lab/deadline.ts';
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import { BMC_USER, type HostSite } from '../../host-site.ts';
import { installUnconfigured, untilServed } from '../../support/installed-hosts.ts';
import type { SystemdHost } from '../../systemd-host.ts';

const device = (node: string, id: number): string => `  power-${id}:
    agent: fence_ipmilan
    targets: [${node}]
    parameters: { ip: 10.0.9.${id}, username: nyx, password: { secret: bmc }, lanplus: "1", cipher: "3" }`;

export const FENCING = `fencing:\n${device('nyx-primary', 1)}\n${device('nyx-secondary', 2)}`;

/** Ends in the list of resources, so that a situation can append to it. */
export const CONFIGURATION = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2, 10.77.1.2] }
key-file: /etc/nyx/cluster.key
timing: wide-area
quorum: { two-node: true }
${FENCING}
defaults: { stickiness: 100 }
resources:
  web:
    clients: http://${SERVICE_ADDRESS}/
    group:
      app: { agent: ocf:faulty:Dummy }
      address: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: ${SERVICE_ADDRESS}, cidr_netmask: 24, nic: enp2s0 } }
      nginx: { agent: systemd:nginx, operations: { monitor: [{ interval: 5s }] } }
`;

/** While a file `AGENT.OPERATION` exists here, that operation of an `ocf:faulty` agent fails. */
export const FAULTS = '/srv/faults';

/** While this file exists, the manager finds its state inconsistent after each message. */
export const BUG = `${FAULTS}/bug`;

export const REPAIR_LAUNCHES = 'umount --lazy /run/nyx/operations';

const PREPARE = `set -e
mkdir -p ${FAULTS} /usr/lib/ocf/resource.d/faulty
cd /usr/lib/ocf/resource.d/faulty
install /dev/stdin Dummy <<'END'
#!/bin/sh
[ ! -e "${FAULTS}/\${0##*/}.$1" ] || exit 1
exec "/usr/lib/ocf/resource.d/heartbeat/\${0##*/}" "$@"
END
cp Dummy Stateful
echo "server { listen 80 default_server; return 200 'served by $(hostname)'; }" >/etc/nginx/sites-available/default
sed -i '/^function invariantViolation(/a if (require("fs").existsSync("${BUG}")) return "a bug";' /usr/lib/nyx/lib/*.js
install -d -m 700 /etc/nyx/secrets
echo ${BMC_USER.password} | install -m 600 /dev/stdin /etc/nyx/secrets/bmc
echo '${CONFIGURATION}' >/etc/nyx/nyx.yaml
sed -i '1a export NODE_COMPILE_CACHE=/mnt/shared/compile-cache' /usr/sbin/nyxctl
systemd-sysusers nyx.conf
systemctl enable nyxd`;

export const onBoth = ({ hosts }: HostSite, script: string): Promise<unknown> =>
  Promise.all(hosts.map((host) => host.must(script)));

export async function install(site: HostSite): Promise<void> {
  await installUnconfigured(site);
  await onBoth(site, PREPARE);
  await site.first.must('nyxctl key generate && cp -p /etc/nyx/cluster.key /mnt/shared');
  await site.second.must('cp -p /mnt/shared/cluster.key /etc/nyx');
}

/** A direct request takes a fraction of the CPU time of `nyxctl`. */
const API = 'curl -sf --unix-socket /run/nyx/api.sock http://nyx/api/v1';

export const untilReported = (host: SystemdHost, what: string, holds: (status: StatusView) => boolean) =>
  waitFor(
    `${what} on ${host.name}`,
    DEADLINE_MS,
    async () => {
      const { status, stdout } = await host.run(`${API}/status`);
      const view = status === 0 && (JSON.parse(stdout) as StatusView);
      return view && holds(view) && view;
    },
    async () => (await host.run('nyxctl status; journalctl -b -u nyxd -n 15 --no-pager')).stdout,
    500,
  );

export const untilBothJoined = (host: SystemdHost) =>
  untilReported(host, 'both nodes', ({ nodes, settled }) => settled && nodes.every(({ state }) => state === 'online'));

/** Brings both hosts online with this configuration and no failures. Returns the active host, then the idle one. */
export async function restore(
  site: HostSite,
  configuration = CONFIGURATION,
): Promise<readonly [SystemdHost, SystemdHost]> {
  const { hosts, first, second } = site;
  await site.plugBmcs(true);
  for (const host of hosts) host.powerOn();
  await Promise.all(
    hosts.map((host) =>
      host.until(`rm -f ${FAULTS}/*; ${REPAIR_LAUNCHES}; nft delete table ip fault; systemctl start nyxd`),
    ),
  );
  const { failures } = await untilBothJoined(first);
  const { document } = JSON.parse(await first.until(`${API}/configuration`)) as { document: string };
  if (document.trim() !== configuration.trim())
    await first.until(`echo '${configuration}' >/tmp/nyx.yaml && nyxctl config apply --yes /tmp/nyx.yaml`);
  if (failures.length > 0) await first.until('nyxctl cleanup');
  for (const host of hosts)
    await untilReported(host, 'the service', (status) => isServing(status) && status.verdict.state !== 'down');
  return (await untilServed(site)) === first ? [first, second] : [second, first];
}
