/**
 * Replaces the fencing plugins of Linux-HA (cluster-glue) with the fence agents for the same hardware. Sources: the
 * metadata of each plugin, and the manual page of each agent.
 */
import type { PrimitiveModel } from '@nyx/scheduler';

type Parameters = Readonly<Record<string, string>>;
type Converted = Readonly<Record<string, string | undefined>>;

/** `convert` returns the agent's parameters, or what the operator must supply because the CIB does not have it. */
type Replacement = readonly [agent: string, convert: (parameters: Parameters) => Converted | string];

const privilege = (level = ''): string => level.toLowerCase().replace(/^admin$/, 'administrator');

function libvirt({ hypervisor_uri: uri = '', hostlist = '' }: Parameters): Converted | string {
  const url = URL.parse(uri);
  if (!url?.protocol.endsWith('+ssh:')) return 'an SSH login on the hypervisor';
  const guests = hostlist.split(/[,\s]+/).filter(Boolean);
  return {
    ip: url.hostname.replaceAll(/[[\]]/g, ''),
    ipport: url.port,
    username: url.username || 'root',
    identity_file: url.searchParams.get('keyfile') ?? '/root/.ssh/id_rsa',
    pcmk_host_map: guests.map((guest) => (guest.includes(':') ? guest : `${guest}:${guest}`)).join(';'),
  };
}

const REPLACEMENTS: ReadonlyMap<string, Replacement> = new Map<string, Replacement>([
  [
    'external/ipmi',
    [
      'fence_ipmilan',
      ({ hostname, ipaddr, userid, passwd = '', passwd_method, priv, ipmitool, interface: protocol }) => ({
        pcmk_host_list: hostname,
        ip: ipaddr,
        username: userid,
        ...(passwd_method === 'file'
          ? { password_script: `cat '${passwd.replaceAll("'", "'\\''")}'` }
          : { password: passwd }),
        lanplus: protocol === 'lanplus' ? '1' : '',
        privlvl: privilege(priv),
        ipmitool_path: ipmitool,
      }),
    ],
  ],
  [
    'ipmilan',
    [
      'fence_ipmilan',
      ({ hostname, ipaddr, port, auth, priv, login, password }) => ({
        pcmk_host_list: hostname,
        ip: ipaddr,
        ipport: port,
        auth: auth === 'straight' ? 'password' : auth,
        privlvl: privilege(priv),
        username: login,
        password,
      }),
    ],
  ],
  ['external/libvirt', ['fence_virsh', libvirt]],
  [
    'external/riloe',
    [
      'fence_ilo',
      ({ hostlist, ilo_hostname, ilo_user = 'Administrator', ilo_password }) => ({
        pcmk_host_list: hostlist,
        ip: ilo_hostname,
        username: ilo_user,
        password: ilo_password,
      }),
    ],
  ],
  [
    'external/ibmrsa-telnet',
    [
      'fence_rsa',
      ({ nodename, ip_address, username, password }) => ({
        pcmk_host_list: nodename,
        ip: ip_address,
        username,
        password,
      }),
    ],
  ],
  ['apcmastersnmp', ['fence_apc_snmp', ({ ipaddr, port, community }) => ({ ip: ipaddr, ipport: port, community })]],
  [
    'external/rackpdu',
    [
      'fence_apc_snmp',
      ({ hostlist, pduip, community = 'private', outlet_config }) =>
        outlet_config
          ? 'the outlet of each node'
          : { pcmk_host_list: hostlist === 'AUTO' ? '' : hostlist, ip: pduip, community },
    ],
  ],
  ['apcmaster', ['fence_apc', () => 'the outlet of each node']],
  ['wti_nps', ['fence_wti', () => 'the outlet of each node']],
  ['external/drac5', ['fence_drac5', () => 'a password or an SSH key']],
  ['external/vcenter', ['fence_vmware_rest', () => 'the user name and the password from the credential store']],
  ['external/ec2', ['fence_aws', () => 'the instance ID of each node']],
]);

/** Returns the device with a fence agent, or the reason why there is none. A device that has one is returned as it is. */
export function withFenceAgent(device: PrimitiveModel): PrimitiveModel | string {
  const { agent, parameters } = device;
  if (agent.type.startsWith('fence_')) return device;
  if (agent.type === 'external/sbd')
    return 'external/sbd needs the sbd daemon, which does not run without Corosync. Use a witness, a watchdog or another fence device';
  const replacement = REPLACEMENTS.get(agent.type);
  if (!replacement) return `Nyx supports only fence_* agents, and knows none that replaces ${agent.type}`;
  const [type, convert] = replacement;
  const converted = convert(parameters);
  if (typeof converted === 'string')
    return `${type} replaces ${agent.type}, but needs ${converted}. Configure that device in its place`;
  // The plugin's host list is the more reliable one, because the plugin refuses every other target.
  const entries = [
    ...Object.entries(parameters).filter(([name]) => name.startsWith('pcmk_')),
    ...Object.entries(converted),
  ];
  const given = entries.flatMap(([name, value]) => (value ? [[name, value] as const] : []));
  return { ...device, agent: { ...agent, type }, parameters: Object.fromEntries(given) };
}
