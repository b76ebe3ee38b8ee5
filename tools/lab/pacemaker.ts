/** Configures Debian's Corosync and Pacemaker to run the lab's service on the lab's nodes. */
import { ipmiParametersOf, type Machine, machinesOf, SERVICE_ADDRESS } from './topology.ts';

export interface PacemakerOptions {
  readonly nodes: number;
  /** The token timeout. If omitted, Corosync's default applies. */
  readonly tokenMs?: number;
  /**
   * If true, lost nodes are fenced through the lab's power controller. Otherwise Pacemaker assumes that they are off.
   */
  readonly fencing: boolean;
  /** If true, the fence agent is `fence_ipmilan`. It needs the BMCs of `startLabBmcs`. */
  readonly ipmi?: boolean;
  /** Runs these `ocf:heartbeat:Dummy` resources on the first node instead of the lab's service. */
  readonly dummies?: readonly string[];
  /** Runs a group of these {@link primitive}s instead of the lab's service. */
  readonly group?: readonly string[];
  /** Runs these elements of the CIB instead of the lab's service. */
  readonly xml?: { readonly resources: readonly string[]; readonly constraints: readonly string[] };
}

export interface PacemakerFiles {
  /** The contents of /etc/corosync/corosync.conf. */
  readonly corosync: string;
  /** The cluster's initial CIB. */
  readonly cib: string;
}

/** Returns the `nvpair` elements of the attribute set `id`. */
export const parametersOf = (id: string, parameters: Readonly<Record<string, string | number | boolean>>): string =>
  Object.entries(parameters)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('\n');

const checkLevelOf = (id: string, level: number): string =>
  level === 0
    ? ''
    : `<instance_attributes id="${id}-check">${parametersOf(`${id}-check`, { OCF_CHECK_LEVEL: level })}</instance_attributes>`;

/** Returns the XML of a primitive with one monitor operation, like those in the lab's Nyx configuration. */
export const primitive = (
  id: string,
  agent: string,
  interval: string,
  parameters: Readonly<Record<string, string>>,
  { timeout = '60s', checkLevel = 0 } = {},
): string => `
  <primitive id="${id}" class="ocf" provider="heartbeat" type="${agent}">
    <instance_attributes id="${id}-parameters">${parametersOf(id, parameters)}</instance_attributes>
    <operations><op id="${id}-monitor" name="monitor" interval="${interval}" timeout="${timeout}">${checkLevelOf(id, checkLevel)}</op></operations>
  </primitive>`;

/** Returns the XML of the fence device of `node`. */
export const fenceDevice = (node: string, agent: string, parameters: Readonly<Record<string, string>>): string => `
  <primitive id="power-${node}" class="stonith" type="${agent}">
    <instance_attributes id="power-${node}-parameters">
      ${parametersOf(`power-${node}`, { ...parameters, pcmk_host_list: node, pcmk_host_check: 'static-list' })}
    </instance_attributes>
  </primitive>`;

/** Bans a fence device from its target node, so that the device need not be moved when that node fails. */
export const notOnItself = (node: string): string =>
  `<rsc_location id="power-${node}-elsewhere" rsc="power-${node}" node="${node}" score="-INFINITY"/>`;

const SERVICE_GROUP = `<group id="web">
  ${primitive('page', 'Filesystem', '2s', { device: '/srv/nyx-lab/page', directory: '/srv/nyx', fstype: 'none', options: 'bind' })}
  ${primitive('address', 'IPaddr2', '2s', { ip: SERVICE_ADDRESS, cidr_netmask: '24', nic: 'enp2s0' })}
  ${primitive('server', 'nginx', '1s', { configfile: '/etc/nyx-lab/nginx.conf' })}
</group>`;

function cibOf({ nodes, fencing, ipmi, dummies, group, xml }: PacemakerOptions): string {
  const deviceOf = ({ name, id }: Machine): string =>
    ipmi
      ? fenceDevice(name, 'fence_ipmilan', ipmiParametersOf(id))
      : fenceDevice(name, 'fence_nyx_lab', { plug: name });
  const members = machinesOf(nodes).filter(({ kind }) => kind === 'node');
  const service = group ? `<group id="web">${group.join('')}</group>` : SERVICE_GROUP;
  const resources = (xml?.resources ?? dummies?.map((id) => primitive(id, 'Dummy', '60s', {})))?.join('') ?? service;
  const locations = (dummies ?? []).map(
    (id) => `<rsc_location id="${id}-place" rsc="${id}" node="${members[0]?.name}" score="1000"/>`,
  );
  return cibWith(
    fencing,
    `${fencing ? members.map(deviceOf).join('') : ''}${resources}`,
    `${fencing ? members.map(({ name }) => notOnItself(name)).join('') : ''}${(xml?.constraints ?? locations).join('')}`,
  );
}

/** Returns an initial CIB with this XML in its sections `resources` and `constraints`. */
export function cibWith(fencing: boolean, resources: string, constraints: string): string {
  const properties = {
    'stonith-enabled': String(fencing),
    'stonith-action': 'off',
    'dc-deadtime': '2s',
    // All nodes see the load of the whole machine, and would throttle themselves to one operation at a time.
    // Only the adoption test runs without fencing, and it imports this CIB.
    ...(fencing && { 'load-threshold': '10000%' }),
  };
  return `<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
<configuration>
<crm_config><cluster_property_set id="properties">${parametersOf('property', properties)}</cluster_property_set></crm_config>
<nodes/>
<resources>${resources}</resources>
<constraints>${constraints}</constraints>
<rsc_defaults><meta_attributes id="defaults">${parametersOf('default', { 'resource-stickiness': '100' })}</meta_attributes></rsc_defaults>
</configuration>
<status/>
</cib>
`;
}

interface CorosyncNode {
  readonly name: string;
  readonly id: number;
  /** The node's address on each link. */
  readonly links: readonly string[];
}

const labNodes = (nodes: number): readonly CorosyncNode[] =>
  machinesOf(nodes)
    .filter(({ kind }) => kind === 'node')
    .map(({ name, id, interfaces }) => ({
      name,
      id,
      links: interfaces.filter(({ network }) => network !== 'service').map(({ address }) => address),
    }));

/** Returns the contents of /etc/corosync/corosync.conf. Without `tokenMs`, Corosync's default applies. */
export function corosyncConf(members: readonly CorosyncNode[], tokenMs?: number): string {
  const nodeOf = ({ name, id, links }: CorosyncNode): string => {
    const addresses = links.map((address, link) => `ring${link}_addr: ${address}`);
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
    `two_node: ${members.length === 2 ? 1 : 0}`,
    '}',
    'logging {',
    'to_stderr: no',
    'to_syslog: no',
    '}',
    '',
  ].join('\n');
}

export const pacemakerFiles = (options: PacemakerOptions): PacemakerFiles => ({
  corosync: corosyncConf(labNodes(options.nodes), options.tokenMs),
  cib: cibOf(options),
});

/**
 * A shell script that sets up a node as the packages and systemd would, and starts Corosync. Append the command that
 * starts `pacemakerd`. The script's arguments are the two {@link PacemakerFiles}. Pacemaker looks for fence agents only
 * in /usr/sbin, so the script mounts a private /usr/sbin that also contains the lab's agent.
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
