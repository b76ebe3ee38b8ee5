/** Debian's own Corosync and Pacemaker on the nodes of a lab, with the lab's service in their care. */
import { machinesOf, SERVICE_ADDRESS } from './topology.ts';

export interface PacemakerOptions {
  readonly nodes: number;
  /** How long the token may be away before it is lost; Corosync's own default unless given. */
  readonly tokenMs?: number;
  /** Whether lost nodes are switched off through the lab's power control. Without it they are believed to be off. */
  readonly fencing: boolean;
}

interface PacemakerFiles {
  /** The text of /etc/corosync/corosync.conf. */
  readonly corosync: string;
  /** The configuration that the cluster is founded with. */
  readonly cib: string;
}

const parametersOf = (id: string, parameters: Readonly<Record<string, string>>): string =>
  Object.entries(parameters)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('\n');

/** With the monitors of the lab's own configuration. */
const primitive = (
  id: string,
  agent: string,
  interval: string,
  parameters: Readonly<Record<string, string>>,
): string => `
  <primitive id="${id}" class="ocf" provider="heartbeat" type="${agent}">
    <instance_attributes id="${id}-parameters">${parametersOf(id, parameters)}</instance_attributes>
    <operations><op id="${id}-monitor" name="monitor" interval="${interval}" timeout="60s"/></operations>
  </primitive>`;

const fenceDevice = (node: string): string => `
  <primitive id="power-${node}" class="stonith" type="fence_nyx_lab">
    <instance_attributes id="power-${node}-parameters">
      ${parametersOf(`power-${node}`, { plug: node, pcmk_host_list: node, pcmk_host_check: 'static-list' })}
    </instance_attributes>
  </primitive>`;

/** A host does not switch itself off, and its device need not be started elsewhere once it is dead. */
const notOnItself = (node: string): string =>
  `<rsc_location id="power-${node}-elsewhere" rsc="power-${node}" node="${node}" score="-INFINITY"/>`;

function cibOf({ nodes, fencing }: PacemakerOptions): string {
  const members = machinesOf(nodes).filter(({ kind }) => kind === 'node');
  const properties = {
    'stonith-enabled': String(fencing),
    'stonith-action': 'off',
    'dc-deadtime': '2s',
  };
  return `<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
<configuration>
<crm_config><cluster_property_set id="properties">${parametersOf('property', properties)}</cluster_property_set></crm_config>
<nodes/>
<resources>${fencing ? members.map(({ name }) => fenceDevice(name)).join('') : ''}<group id="web">
  ${primitive('page', 'Filesystem', '2s', { device: '/srv/nyx-lab/page', directory: '/srv/nyx', fstype: 'none', options: 'bind' })}
  ${primitive('address', 'IPaddr2', '2s', { ip: SERVICE_ADDRESS, cidr_netmask: '24', nic: 'enp2s0' })}
  ${primitive('server', 'nginx', '1s', { configfile: '/etc/nyx-lab/nginx.conf' })}
</group></resources>
<constraints>${fencing ? members.map(({ name }) => notOnItself(name)).join('') : ''}</constraints>
<rsc_defaults><meta_attributes id="defaults">${parametersOf('default', { 'resource-stickiness': '100' })}</meta_attributes></rsc_defaults>
</configuration>
<status/>
</cib>
`;
}

function corosyncConf({ nodes, tokenMs }: PacemakerOptions): string {
  const members = machinesOf(nodes).filter(({ kind }) => kind === 'node');
  const nodeOf = ({ name, id, interfaces }: (typeof members)[number]): string => {
    const links = interfaces.filter(({ network }) => network !== 'service');
    const addresses = links.map(({ address }, link) => `ring${link}_addr: ${address}`);
    return ['node {', `name: ${name}`, `nodeid: ${id}`, ...addresses, '}'].join('\n');
  };
  return [
    'totem {',
    'version: 2',
    'cluster_name: web',
    'transport: knet',
    'crypto_cipher: none',
    'crypto_hash: none',
    ...(tokenMs === undefined ? [] : [`token: ${tokenMs}`]),
    '}',
    'nodelist {',
    ...members.map(nodeOf),
    '}',
    'quorum {',
    'provider: corosync_votequorum',
    `two_node: ${nodes === 2 ? 1 : 0}`,
    '}',
    'logging {',
    'to_stderr: no',
    'to_syslog: no',
    '}',
    '',
  ].join('\n');
}

export const pacemakerFiles = (options: PacemakerOptions): PacemakerFiles => ({
  corosync: corosyncConf(options),
  cib: cibOf(options),
});

/**
 * The shell commands that do on a node what the packages and systemd do on a host, up to a Corosync that runs; `pacemakerd` is
 * what follows. Their arguments are the {@link PacemakerFiles}. Pacemaker looks for fence agents in /usr/sbin alone, so a node
 * gets one of its own, which has the lab's agent beside the host's programs.
 */
export const BEGIN_COROSYNC = `set -eu
for directory in /var/lib/pacemaker /var/lib/pacemaker/cib /var/lib/pacemaker/pengine /var/lib/pacemaker/cores \\
  /var/lib/pacemaker/blackbox /var/log/pacemaker; do
  install -d -o hacluster -g haclient -m 750 "$directory"
done
install -d /var/lib/corosync /var/log/corosync /etc/corosync
if ! [ -e /run/usr ]; then
  mkdir /run/usr /run/sbin
  mount -n --rbind /usr /run/usr
  ln -s /run/usr/sbin/* /run/sbin
  cp --remove-destination /usr/local/sbin/fence_nyx_lab /run/sbin/fence_nyx_lab
  mount -n --bind /run/sbin /usr/sbin
fi
printf %s "$1" >/etc/corosync/corosync.conf
if ! [ -e /var/lib/pacemaker/cib/cib.xml ]; then
  printf %s "$2" >/var/lib/pacemaker/cib/cib.xml
  chown hacluster:haclient /var/lib/pacemaker/cib/cib.xml
fi
corosync
until corosync-quorumtool -s >/dev/null 2>&1; do sleep 0.1; done
`;
