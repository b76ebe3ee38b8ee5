/**
 * A table of the programs that each agent needs and the systemd units that would conflict with it, using Debian's
 * names.
 *
 * Agent metadata does not contain this information. For example, `ocf:heartbeat:nginx` needs the nginx package, and
 * installing that package enables a unit that starts nginx outside the cluster.
 */
import { NyxError, parseAgentName, systemdUnit } from '@nyx/foundation';
import { IPMI_AGENTS } from './ipmi-password.ts';

/** A program that an agent needs, and the Debian package that provides it. */
export interface NeededProgram {
  readonly program: string;
  /** `null` if the package's name on this distribution is unknown. */
  readonly package: string | null;
}

export interface HostNeeds {
  /** The systemd units that would start the same service outside the cluster. */
  readonly units: readonly string[];
  readonly programs: readonly NeededProgram[];
}

const needs = (units: readonly string[], ...programs: readonly (readonly [string, string])[]): HostNeeds => ({
  units: units.map((unit) => `${unit}.service`),
  programs: programs.map(([program, name]) => ({ program, package: name })),
});

const RESOURCE_AGENTS: Readonly<Record<string, HostNeeds>> = {
  'heartbeat:apache': needs(['apache2'], ['apache2', 'apache2']),
  'heartbeat:asterisk': needs(['asterisk'], ['asterisk', 'asterisk']),
  'heartbeat:conntrackd': needs(['conntrackd'], ['conntrackd', 'conntrackd']),
  'heartbeat:dhcpd': needs(['isc-dhcp-server'], ['dhcpd', 'isc-dhcp-server']),
  'heartbeat:docker': needs([], ['docker', 'docker.io']),
  'heartbeat:dovecot': needs(['dovecot'], ['dovecot', 'dovecot-core']),
  'heartbeat:exportfs': needs([], ['exportfs', 'nfs-kernel-server']),
  'heartbeat:galera': needs(['mariadb'], ['mariadbd', 'mariadb-server']),
  'heartbeat:kamailio': needs(['kamailio'], ['kamailio', 'kamailio']),
  'heartbeat:ldirectord': needs(['ldirectord'], ['ldirectord', 'ldirectord']),
  'heartbeat:mariadb': needs(['mariadb'], ['mariadbd', 'mariadb-server']),
  'heartbeat:mysql': needs(['mariadb', 'mysql'], ['mariadbd', 'mariadb-server']),
  'heartbeat:named': needs(['named'], ['named', 'bind9']),
  'heartbeat:nfsserver': needs(['nfs-server'], ['exportfs', 'nfs-kernel-server']),
  'heartbeat:nginx': needs(['nginx'], ['nginx', 'nginx']),
  // No required programs are listed for PostgreSQL, which installs them in a version-specific directory.
  'heartbeat:pgsql': needs(['postgresql']),
  'heartbeat:pgsqlms': needs(['postgresql']),
  'heartbeat:podman': needs([], ['podman', 'podman']),
  'heartbeat:postfix': needs(['postfix'], ['postfix', 'postfix']),
  'heartbeat:proftpd': needs(['proftpd'], ['proftpd', 'proftpd-core']),
  'heartbeat:rabbitmq-cluster': needs(['rabbitmq-server'], ['rabbitmqctl', 'rabbitmq-server']),
  'heartbeat:redis': needs(['redis-server'], ['redis-server', 'redis-server']),
  'heartbeat:rsyncd': needs(['rsync'], ['rsync', 'rsync']),
  'heartbeat:slapd': needs(['slapd'], ['slapd', 'slapd']),
  'heartbeat:Squid': needs(['squid'], ['squid', 'squid']),
  'heartbeat:varnish': needs(['varnish'], ['varnishd', 'varnish']),
  'heartbeat:VirtualDomain': needs(['libvirt-guests'], ['virsh', 'libvirt-clients']),
  'heartbeat:vsftpd': needs(['vsftpd'], ['vsftpd', 'vsftpd']),
  'linbit:drbd': needs(['drbd'], ['drbdadm', 'drbd-utils']),
  'nyx:mariadb': needs(['mariadb'], ['mariadbd', 'mariadb-server']),
  'nyx:pgsqlms': needs(['postgresql']),
  'nyx:redis': needs(['redis-server'], ['redis-server', 'redis-server']),
};

const FENCE_AGENTS: readonly (readonly [agents: RegExp, needs: HostNeeds])[] = [
  [IPMI_AGENTS, needs([], ['ipmitool', 'ipmitool'])],
  [/_snmp$|^fence_(cisco_mds|emerson|ibmblade|ifmib|intelmodular|ipdu|lindypdu)$/, needs([], ['snmpget', 'snmp'])],
  [/_ssh$|^fence_(virsh|vbox)$/, needs([], ['ssh', 'openssh-client'])],
  [/^fence_scsi$/, needs([], ['sg_persist', 'sg3-utils'])],
  [/^fence_mpath$/, needs([], ['mpathpersist', 'multipath-tools'])],
];

const NOTHING: HostNeeds = { units: [], programs: [] };

/**
 * Returns the agent's required programs and conflicting units; both are empty for an agent that is not in the table.
 */
export function hostNeeds(agent: string): HostNeeds {
  const name = parseAgentName(agent);
  if (name instanceof NyxError) return NOTHING;
  if (name.class === 'ocf') return RESOURCE_AGENTS[`${name.provider}:${name.type}`] ?? NOTHING;
  if (name.class !== 'fence') return NOTHING;
  return FENCE_AGENTS.find(([agents]) => agents.test(name.type))?.[1] ?? NOTHING;
}

/** Returns the systemd units that are known to run the agent's service. */
export function serviceUnits(agent: string): readonly string[] {
  const name = parseAgentName(agent);
  if (name instanceof NyxError) return [];
  return name.class === 'ocf' || name.class === 'fence' ? hostNeeds(agent).units : [systemdUnit(name.type)];
}
