/** Finds the floating IP addresses that the IPaddr2 and IPaddr resources manage. */
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { placedPrimitives } from './effective-meta.ts';
import { prefixLengthOf } from './ip-address.ts';

const ADDRESS_AGENTS: readonly string[] = ['ocf:heartbeat:IPaddr2', 'ocf:heartbeat:IPaddr'];
export const IPV6_AGENT = 'ocf:heartbeat:IPv6addr';

export const isAddressAgent = (agent: string): boolean => ADDRESS_AGENTS.includes(agent) || agent === IPV6_AGENT;

/** A floating IP address, and the interface and prefix length configured for it, if any. */
export interface FloatingAddress {
  readonly address: string;
  readonly interfaceName: string | null;
  readonly prefixLength: number | null;
  /** True if the resource belongs to a clone, so that several nodes may have the address. */
  readonly isCloned: boolean;
}

/** Returns the addresses in configuration order. A label (`eth0:web`) is stripped from the interface name. */
export const floatingAddresses = (
  configuration: ClusterConfiguration,
  resources: readonly string[] | 'all' = 'all',
): readonly (FloatingAddress & { readonly resource: string })[] =>
  placedPrimitives(configuration).flatMap(({ primitive: { id, agent, parameters }, clone }) => {
    const { ip, nic, cidr_netmask: netmask } = parameters;
    if (resources !== 'all' && !resources.includes(id)) return [];
    if (!ADDRESS_AGENTS.includes(agent) || typeof ip !== 'string') return [];
    const [interfaceName = ''] = typeof nic === 'string' ? nic.split(':', 1) : [];
    const prefixLength = typeof netmask === 'string' ? prefixLengthOf(netmask) : null;
    return [
      { resource: id, address: ip, interfaceName: interfaceName || null, prefixLength, isCloned: clone !== null },
    ];
  });
