/**
 * Says which of a host's IP addresses an `IPaddr2`, `IPaddr` or `IPv6addr` resource manages. Follows the agents' manuals,
 * and parses the output of `ip -json address show`.
 */
import type { OperationRequest } from '../contract.ts';
import { isSameNetwork } from './route-tables.ts';

export interface ManagedAddress {
  readonly address: string;
  /** `null` if the agent chooses by the host's routes. A label (`eth0:web`) is stripped. */
  readonly interfaceName: string | null;
  /** `null` if the agent chooses by the host's routes. */
  readonly prefixLength: number | null;
  /** The network namespace of the interface, or `null` for the host's. */
  readonly namespace: string | null;
  /** Several instances of a clone can use the address on one node, and only the agent knows which is the last. */
  readonly isShared: boolean;
}

export interface HostAddress {
  readonly address: string;
  readonly prefixLength: number;
  readonly interfaceName: string;
  /** The kernel removes the secondary IPv4 addresses of a subnet together with its primary one, unless it promotes them. */
  readonly isPrimary: boolean;
}

export interface HostInterface {
  readonly name: string;
  /** The administrative state. An interface without a carrier is up. */
  readonly isUp: boolean;
  /** False for a loopback or dummy interface. */
  readonly hasNeighbors: boolean;
  readonly addresses: readonly HostAddress[];
}

const ADDRESS_PARAMETERS: Readonly<Record<string, string>> = {
  'ocf:heartbeat:IPaddr2': 'ip',
  'ocf:heartbeat:IPaddr': 'ip',
  'ocf:heartbeat:IPv6addr': 'ipv6addr',
};

const isAddress = (text: string): boolean =>
  /^(?:\d{1,3}\.){3}\d{1,3}$/.test(text) || (/^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]/`));

/** Accepts a number or a dotted netmask. */
function prefixLengthOf(text: string): number | null {
  if (/^\d+$/.test(text)) return Number(text);
  if (!isAddress(text)) return null;
  return text.split('.').reduce((length, byte) => length + Number(byte).toString(2).replaceAll('0', '').length, 0);
}

/** Returns the address that the resource manages, or `null` if it has another agent or no valid address. */
export function managedAddress({
  agent,
  resource,
  parameters,
  clone,
}: Pick<OperationRequest, 'agent' | 'resource' | 'parameters' | 'clone'>): ManagedAddress | null {
  const parameter = ADDRESS_PARAMETERS[agent];
  const [written = '', suffix = ''] = (parameter === undefined ? '' : (parameters[parameter] ?? '')).split('/');
  if (!isAddress(written)) return null;
  const isNumbered = /^(?:true|yes|on|1)$/i.test(parameters.unique_clone_address ?? '');
  // An instance of a clone that was removed from the configuration is recognizable only by its `:N` suffix.
  const instance = clone?.instance ?? Number(/:(\d+)$/.exec(resource)?.[1] ?? 0);
  return {
    address: isNumbered ? written.replace(/(?<=\.)\d+$/, (last) => String(Number(last) + instance)) : written,
    interfaceName: parameters.nic?.split(':', 1)[0] || null,
    prefixLength: prefixLengthOf(parameters.cidr_netmask || parameters.netmask || suffix),
    namespace: parameters.network_namespace || null,
    isShared: !isNumbered && (clone?.nodeMax ?? 1) > 1,
  };
}

interface ListedInterface {
  readonly ifname?: string;
  readonly flags?: readonly string[];
  readonly addr_info?: readonly { readonly local?: string; readonly prefixlen?: number; readonly secondary?: true }[];
}

/** Throws unless `listing` is JSON. `ip` prints an empty object for each entry that its filter has dropped. */
export const readInterfaces = (listing: string): readonly HostInterface[] =>
  (JSON.parse(listing) as readonly ListedInterface[]).flatMap(({ ifname: name, flags = [], addr_info = [] }) => {
    if (name === undefined) return [];
    const addresses = addr_info.flatMap(({ local: address, prefixlen: prefixLength = 0, secondary }) => {
      if (address === undefined) return [];
      const isPrimary = !address.includes(':') && prefixLength < 32 && !secondary;
      return { address, prefixLength, interfaceName: name, isPrimary };
    });
    const hasNeighbors = !flags.includes('LOOPBACK') && !flags.includes('NOARP');
    return { name, isUp: flags.includes('UP'), hasNeighbors, addresses };
  });

/** Returns the interfaces that have an address in the network of `address`. */
export const interfacesFor = (address: string, interfaces: readonly HostInterface[]): readonly HostInterface[] =>
  interfaces.filter(({ addresses }) =>
    addresses.some((each) => isSameNetwork(each.address, address, each.prefixLength)),
  );

/**
 * Returns the host's addresses that belong to the resource. The same address with another interface or prefix length than
 * the configured one does not. Neither does the copy that a load-balanced server keeps on a loopback or dummy interface.
 */
export const ownAddresses = (
  { address, interfaceName, prefixLength }: ManagedAddress,
  interfaces: readonly HostInterface[],
): readonly HostAddress[] =>
  interfaces
    .filter(({ name, hasNeighbors }) => (interfaceName === null ? hasNeighbors : name === interfaceName))
    .flatMap(({ addresses }) => addresses)
    .filter((each) => isSameNetwork(each.address, address, 128))
    .filter((each) => prefixLength === null || each.prefixLength === prefixLength);
