/**
 * The files that the lab puts on its nodes: the cluster configuration, /etc/hosts, and the boot script that sets up the
 * web server.
 */
import type { TimingProfile } from '@nyx/membership';
import { ipmiParametersOf, machinesOf, SERVICE_ADDRESS } from './topology.ts';

export interface ClusterOptions {
  readonly nodes: number;
  /** Extra time that the fence agent waits after a power action, in whole seconds. */
  readonly fencingTakesSeconds: number;
  /** The ring's timing profile. Default: `default`. */
  readonly timing?: TimingProfile;
  /** If true, the resources use the OCF scripts even where Nyx has a built-in agent. */
  readonly scripts?: boolean;
  /** If true, the service has a client probe, and the monitor of nginx requests a page. */
  readonly probes?: boolean;
  /** The number of PDUs that form a second fencing level. */
  readonly pdus?: 0 | 1 | 2;
  /** If true, the fence agent is `fence_ipmilan`. It needs the BMCs of `startLabBmcs`. */
  readonly ipmi?: boolean;
}

/** Returns a configuration with the lab's nodes and a fence device for each, but no resources. */
export function nodesConfiguration({
  nodes,
  fencingTakesSeconds,
  timing = 'default',
  pdus = 0,
  ipmi = false,
}: ClusterOptions): string {
  const members = machinesOf(nodes).filter(({ kind }) => kind === 'node');
  const linksOf = (member: (typeof members)[number]) =>
    member.interfaces.filter(({ network }) => network !== 'service').map(({ address }) => address);
  const wait = fencingTakesSeconds > 0 ? `, power_wait: ${fencingTakesSeconds}` : '';
  const pdu = (id: string, more = ''): string =>
    `  pdu-${id}: { agent: fence_nyx_lab, targets: [${members.map(({ name }) => name).join(', ')}], parameters: { pdu: ${id} }${more} }`;
  return [
    'cluster: nyx-lab',
    'nodes:',
    ...members.map((member) => `  ${member.name}: { id: ${member.id}, links: [${linksOf(member).join(', ')}] }`),
    'key-file: /etc/nyx/cluster.key',
    `timing: ${timing}`,
    ...(nodes === 2 ? ['quorum: { two-node: true }'] : []),
    'fencing:',
    ...members.map(({ name, id }) =>
      ipmi
        ? `  power-${name}: { agent: fence_ipmilan, targets: [${name}], parameters: ${JSON.stringify(ipmiParametersOf(id))} }`
        : `  power-${name}: { agent: fence_nyx_lab, targets: [${name}], parameters: { ip: /run/nyx-lab/power/socket${wait} } }`,
    ),
    ...(pdus === 1 ? [pdu('a')] : []),
    ...(pdus === 2 ? [pdu('a', ', with: [pdu-b]'), pdu('b')] : []),
    '',
  ].join('\n');
}

/**
 * Returns the lab's default configuration: the nodes, and the resource group of the reference deployment without DRBD.
 */
export function clusterConfiguration(options: ClusterOptions): string {
  const scripts = options.scripts ? ['        built-in: false'] : [];
  return [
    `${nodesConfiguration(options)}resources:`,
    '  nyx-service:',
    '    group:',
    '      res_filesystem:',
    '        agent: ocf:heartbeat:Filesystem',
    ...scripts,
    '        parameters: { device: /srv/nyx-lab/page, directory: /srv/nyx, fstype: none, options: bind }',
    '        operations: { monitor: [{ interval: 2s }] }',
    '      res_ip:',
    '        agent: ocf:heartbeat:IPaddr2',
    ...scripts,
    `        parameters: { ip: ${SERVICE_ADDRESS}, cidr_netmask: 24, nic: enp2s0 }`,
    '        operations: { monitor: [{ interval: 2s }] }',
    '      res_nginx:',
    '        agent: ocf:heartbeat:nginx',
    ...scripts,
    ...(options.probes
      ? [
          '        parameters: { configfile: /etc/nyx-lab/nginx.conf, status10url: "http://127.0.0.1/", status10regex: . }',
          '        operations: { monitor: [{ interval: 1s, timeout: 10s, check-level: 10 }] }',
        ]
      : [
          '        parameters: { configfile: /etc/nyx-lab/nginx.conf }',
          '        operations: { monitor: [{ interval: 1s }] }',
        ]),
    '      res_mattermost:',
    '        agent: ocf:nyx:Mattermost',
    '        parameters: { webhook: { secret: mattermost } }',
    ...(options.probes ? [`    clients: http://${SERVICE_ADDRESS}/`] : []),
    'defaults: { stickiness: 100, migration-threshold: 3 }',
    '',
  ].join('\n');
}

/**
 * The script that a node runs at each boot before its service starts. It writes a web page and an nginx configuration
 * that identify the node.
 */
export const NODE_READY_SCRIPT = `#!/bin/sh
set -eu
node=$(hostname)
mkdir -p /srv/nyx-lab/page /srv/nyx /etc/nyx-lab
echo "Nyx: served by $node" >/srv/nyx-lab/page/index.html
cat >/etc/nyx-lab/nginx.conf <<END
user root;
worker_processes 1;
pid /run/nginx.pid;
error_log /var/log/nginx/error.log;
events { worker_connections 1024; }
http {
  access_log off;
  default_type text/plain;
  server {
    listen 80;
    root /srv/nyx;
    add_header X-Nyx-Node $node;
  }
}
END
`;

/** Returns the contents of /etc/hosts for all machines. */
export function hostsFile(nodes: number): string {
  const lines = machinesOf(nodes).map((machine) => `${machine.interfaces[0]?.address ?? ''} ${machine.name}`);
  return ['127.0.0.1 localhost', '::1 localhost', ...lines, ''].join('\n');
}
