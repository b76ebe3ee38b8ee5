/** Normalizes IP addresses, so that they can be compared as strings, and finds their network interfaces. */
import { BlockList, isIPv4, isIPv6, SocketAddress } from 'node:net';
import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os';
import { NyxError } from '@nyx/foundation';
import { LINKS_MAX, type LinkedNode } from '../core/links/links-io.ts';

/** Returns the canonical form of `address`, or `null` if it is not an IP address. */
export function canonicalAddress(address: string): string | null {
  if (isIPv4(address)) return address;
  if (!isIPv6(address)) return null;
  return new SocketAddress({ address, family: 'ipv6' }).address;
}

const refusal = (message: string, node: LinkedNode): NyxError =>
  new NyxError('NYX_RING_ADDRESS_INVALID', message, { data: { node: node.name } });

/**
 * Returns the nodes with canonical addresses. Throws `NYX_RING_ADDRESS_INVALID` for an invalid or duplicate address or
 * a wrong number of links.
 */
export function withCanonicalAddresses(nodes: readonly LinkedNode[]): readonly LinkedNode[] {
  const users = new Map<string, string>();
  const linkCount = nodes[0]?.addresses.length ?? 0;
  return nodes.map((node) => {
    const count = node.addresses.length;
    if (count < 1 || count > LINKS_MAX) {
      throw refusal(`Node ${node.name} has ${count} links. A node must have 1 to ${LINKS_MAX}.`, node);
    }
    if (count !== linkCount) {
      throw refusal(`Node ${node.name} has ${count} links, but ${nodes[0]?.name} has ${linkCount}.`, node);
    }
    const addresses = node.addresses.map((address) => {
      const canonical = canonicalAddress(address);
      if (canonical === null)
        throw refusal(`The address ${address} of node ${node.name} is not a valid IP address.`, node);
      const user = users.get(canonical);
      if (user !== undefined)
        throw refusal(`The address ${address} of node ${node.name} is also used by ${user}.`, node);
      users.set(canonical, `node ${node.name}`);
      return canonical;
    });
    return { ...node, addresses };
  });
}

/** True if an interface of this host has `address`. Loopback addresses always count as local. */
export function isLocalAddress(address: string): boolean {
  if (address.startsWith('127.')) return true;
  return Object.values(networkInterfaces()).some((entries) =>
    entries?.some((entry) => canonicalAddress(entry.address) === address),
  );
}

/**
 * Returns a function that names the interface on which a peer's datagrams to `localAddress` arrive: the only interface
 * in the peer's subnet, if it has `localAddress`. It returns `null` if they may arrive on another, as on a routed link.
 */
export function arrivalInterfaces(
  localAddress: string,
  interfaces: NodeJS.Dict<readonly Pick<NetworkInterfaceInfo, 'address' | 'cidr'>[]>,
): (peerAddress: string) => string | null {
  const familyOf = (address: string) => (address.includes(':') ? 'ipv6' : 'ipv4');
  const family = familyOf(localAddress);
  const subnets = Object.entries(interfaces).flatMap(([label, entries = []]) =>
    entries.flatMap(({ address, cidr }) => {
      if (cidr === null || familyOf(address) !== family) return [];
      const subnet = new BlockList();
      subnet.addSubnet(address, Number(cidr.split('/')[1]), family);
      // An address with a label is listed under that label, such as `eth0:1`.
      return [{ name: label.replace(/:.*/, ''), subnet, isOwn: canonicalAddress(address) === localAddress }];
    }),
  );
  return (address) => {
    const peer = new SocketAddress({ address, family: familyOf(address) });
    const attached = subnets.filter(({ subnet }) => subnet.check(peer));
    const own = attached.find(({ isOwn }) => isOwn);
    return own && attached.every(({ name }) => name === own.name) ? own.name : null;
  };
}
