/** Decides on which of a host's addresses the listener accepts connections. */

import type { ClusterConfiguration } from './cluster-configuration.ts';
import { floatingAddresses } from './floating-addresses.ts';
import { isInNetwork, isLoopback, parseNetwork } from './ip-address.ts';

function isMatch(address: string, entry: string): boolean {
  const network = parseNetwork(entry);
  return network !== null && isInNetwork(address, network);
}

const isFloating = (configuration: ClusterConfiguration, address: string): boolean =>
  floatingAddresses(configuration).some((floating) => isMatch(address, floating.address));

/** True if the node that has `address` should listen on it. */
export function isListenAddress(configuration: ClusterConfiguration, address: string): boolean {
  const { addresses = 'all', excludesFloating = false } = configuration.listener ?? {};
  if (addresses === 'none' || (excludesFloating && isFloating(configuration, address))) return false;
  return addresses === 'all' || addresses.some((entry) => isMatch(address, entry));
}

/**
 * Returns the `hosts` to bind, with loopback addresses last; `::` stands for all addresses.
 *
 * The configured list is shared by all nodes, so an entry without a match is normal. `missing` names the entries only
 * if the host matches none of them, apart from loopback and floating addresses.
 */
export function listenAddresses(
  configuration: ClusterConfiguration,
  ownAddresses: () => readonly string[],
): { readonly hosts: readonly string[]; readonly missing: readonly string[] } {
  const { addresses = 'all', excludesFloating = false } = configuration.listener ?? {};
  if (addresses === 'none') return { hosts: [], missing: [] };
  if (addresses === 'all' && !excludesFloating) return { hosts: ['::'], missing: [] };
  const hosts = [...new Set(ownAddresses())]
    .filter((address) => isListenAddress(configuration, address))
    .toSorted((one, other) => Number(isLoopback(one)) - Number(isLoopback(other)));
  const expected = (addresses === 'all' ? [] : addresses).filter(
    (entry) => !isLoopback(parseNetwork(entry)?.address ?? '') && !isFloating(configuration, entry),
  );
  const hasMatch = expected.some((entry) => hosts.some((host) => isMatch(host, entry)));
  return { hosts, missing: hasMatch ? [] : expected };
}

/** Returns the URL of a node's console, or `null` if it has none. A floating address would be gone when it is needed. */
export function consoleUrlOf(
  configuration: ClusterConfiguration,
  { node, port }: { readonly node: string; readonly port: number },
  ownAddresses: () => readonly string[],
): string | null {
  const { hosts } = listenAddresses(configuration, ownAddresses);
  const isOnAll = (configuration.listener?.addresses ?? 'all') === 'all';
  const host = isOnAll ? node : hosts.find((each) => !isLoopback(each) && !isFloating(configuration, each));
  return host === undefined ? null : `https://${host.includes(':') ? `[${host}]` : host}:${port}/`;
}
