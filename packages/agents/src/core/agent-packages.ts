/** Names the package that contains an agent. Each distribution divides the agents differently. */
import { IPMI_AGENTS } from './ipmi-password.ts';

/** A scheme of package names. Earlier and later releases, and derivatives, count as the nearest one. */
export type Distribution = 'debian-12' | 'debian-13' | 'ubuntu' | 'other';

/** Identifies the distribution from the text of os-release(5). */
export function distributionOf(osRelease: string): Distribution {
  const field = (name: string): string => new RegExp(`^${name}=["']?([^"'\\n]*)`, 'm').exec(osRelease)?.[1] ?? '';
  const family = `${field('ID')} ${field('ID_LIKE')}`.split(' ');
  if (family.includes('ubuntu')) return 'ubuntu';
  if (!family.includes('debian')) return 'other';
  return /\b(bullseye|bookworm)\b/.test(osRelease) ? 'debian-12' : 'debian-13';
}

/** The agents that fence-agents 4.16 has and 4.12 lacks. */
const NEWER_AGENTS = ['eaton_ssh', 'epsr2', 'nutanix_ahv', 'ovm'];

/** The agents whose package in Debian 13 is named after them. The list tells a missing agent from a misspelled one. */
const NAMESAKES =
  `ack_manual aliyun alom amt apc apc_snmp aws azure_arm bladecenter brocade cdu cisco_mds cisco_ucs compute
  crosslink cyberpower_ssh docker drac drac5 dummy eaton_snmp eaton_ssh ecloud emerson eps gce hds_cb heuristics_ping hpblade
  ibm_powervs ibm_vpc ibmblade ibmz ifmib ilo2 ilo_moonshot ilo_mp ilo_ssh intelmodular ipdu ironic kdump kubevirt ldom lpar
  mpath netio nutanix_ahv openstack ovh ovm powerman pve raritan raritan_px3 rcd_serial redfish rhevm rsa rsb sanbox2 sbd scsi
  skalar vbox virsh vmware vmware_rest vmware_soap vmware_vcloud wti xenapi`.split(/\s+/);

/** Maps the NAME of `fence_NAME` to the SUFFIX of Debian 13's package `fence-agents-SUFFIX`. */
const SUFFIXES: ReadonlyMap<string, string> = new Map([
  ...NAMESAKES.map((name) => [name, name.replaceAll('_', '-')] as const),
  ...['ilo3_ssh', 'ilo4_ssh', 'ilo5_ssh'].map((name) => [name, 'ilo-ssh'] as const),
  ['epsr2', 'eps'],
  ['evacuate', 'compute'],
  ['ilo', 'ilo2'],
  ['lindypdu', 'lindy-pdu'],
  ['tripplite_snmp', 'apc-snmp'],
  ['zvmip', 'zvm'],
]);

/** Source: Ubuntu Server documentation, "Pacemaker fence agents". */
const UBUNTU_BASE = ['ipmilan', 'mpath', 'sbd', 'scsi', 'virsh'];

function fencePackage(agent: string, distribution: Distribution): string | null {
  const name = agent.slice('fence_'.length);
  if (name === 'virt' || name === 'xvm') return 'fence-virt';
  const suffix = IPMI_AGENTS.test(agent) ? 'ipmilan' : SUFFIXES.get(name);
  if (suffix === undefined) return null;
  if (distribution === 'debian-13') return `fence-agents-${suffix}`;
  if (NEWER_AGENTS.includes(name)) return null;
  if (distribution === 'debian-12') return 'fence-agents';
  return UBUNTU_BASE.includes(suffix) ? 'fence-agents-base' : 'fence-agents-extra';
}

function providerPackages(agent: string, distribution: Distribution, installed: readonly string[]): string | null {
  const provider = /^ocf:([^:]+):/.exec(agent)?.[1];
  // A provider's agents are installed together, so with some of them present, the name is wrong.
  if (installed.some((name) => name.startsWith(`ocf:${provider}:`))) return null;
  if (provider === 'linbit') return 'drbd-utils';
  // This package recommends Pacemaker itself.
  if (provider === 'pacemaker') return '--no-install-recommends pacemaker-resource-agents';
  if (provider !== 'heartbeat') return null;
  return distribution === 'ubuntu' ? 'resource-agents-base resource-agents-extra' : 'resource-agents';
}

/** Returns the command that installs an agent that is not among the `installed` ones, or `null` if no package is known. */
export function agentInstallCommand(
  agent: string,
  distribution: Distribution,
  installed: readonly string[],
): string | null {
  if (distribution === 'other') return null;
  const packages = agent.startsWith('fence_')
    ? fencePackage(agent, distribution)
    : providerPackages(agent, distribution, installed);
  return packages === null ? null : `apt-get install -y ${packages}`;
}
