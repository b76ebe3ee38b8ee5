/** Identifies a client that has not authenticated. */

/**
 * Returns the unit by which clients are counted: an IPv4 address, or the /64 network of an IPv6 address, since one
 * client can use all addresses in it.
 */
export function clientNetworkOf(address: string): string {
  if (!address.includes(':') || address.includes('.')) return address;
  const [beforeZeros = ''] = address.split('::', 1);
  return `${beforeZeros
    .split(':')
    .slice(0, 4)
    .join(':')
    .replace(/(:0)+$/, '')}::/64`;
}
