/** Parses IP addresses, and determines their family and whether a host can use them. */

export interface IpAddress {
  readonly family: 'IPv4' | 'IPv6';
  /** A normalized form that is equal for all spellings of the address. */
  readonly canonical: string;
  /** False for unspecified, multicast and broadcast addresses. */
  readonly usable: boolean;
}

/** Parses an address, or returns `null`. Zone names (`%eth0`) and prefix lengths are not accepted. */
export function parseAddress(text: string): IpAddress | null {
  const ipv4 = parseIpv4(text);
  if (ipv4) {
    const [first = 0] = ipv4;
    return { family: 'IPv4', canonical: ipv4.join('.'), usable: first > 0 && first < 224 };
  }
  const ipv6 = parseIpv6(text);
  if (!ipv6) return null;
  const unspecified = ipv6.every((group) => group === 0);
  const multicast = ((ipv6[0] ?? 0) & 0xff00) === 0xff00;
  const canonical = ipv6.map((group) => group.toString(16)).join(':');
  return { family: 'IPv6', canonical, usable: !unspecified && !multicast };
}

/** Parses `ADDRESS/PREFIX`, or a host address as a network of one address. Returns `null` for anything else. */
export function parseNetwork(text: string): { readonly address: string; readonly prefix: number } | null {
  const [, address = '', length] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text) ?? [];
  const parsed = parseAddress(address);
  if (parsed === null || (length === undefined && !parsed.usable)) return null;
  const bits = parsed.family === 'IPv4' ? 32 : 128;
  const prefix = Number(length ?? bits);
  return prefix <= bits ? { address, prefix } : null;
}

/** True for a multicast address. IPv6 groups with interface-local or link-local scope need a zone, so they are not. */
export function isMulticastGroup(text: string): boolean {
  const [ipv4 = 0] = parseIpv4(text) ?? [];
  const [ipv6 = 0] = parseIpv6(text) ?? [];
  return (ipv4 >= 224 && ipv4 <= 239) || (ipv6 >= 0xff00 && (ipv6 & 0xf) > 2);
}

const bitsOf = (numbers: readonly number[], width: number): string =>
  numbers.map((number) => number.toString(2).padStart(width, '0')).join('');

/** Returns the prefix length of an IPv4 netmask such as `255.255.255.0`, or `null` if `text` is no netmask. */
function prefixOfNetmask(text: string): number | null {
  return /^(1+)0*$/.exec(bitsOf(parseIpv4(text) ?? [], 8))?.[1]?.length ?? null;
}

/** True if `address` is in the subnet given by `network.address` and `network.prefix`. */
export function isInNetwork(address: string, network: { readonly address: string; readonly prefix: number }): boolean {
  const bits = (text: string): string | null => {
    const [ipv4, ipv6] = [parseIpv4(text), parseIpv6(text)];
    return ipv4 ? bitsOf(ipv4, 8) : ipv6 && bitsOf(ipv6, 16);
  };
  const [one, other] = [bits(address), bits(network.address)];
  if (one === null || other === null || one.length !== other.length) return false;
  return one.slice(0, network.prefix) === other.slice(0, network.prefix);
}

function parseIpv4(text: string): readonly number[] | null {
  const parts = text.split('.');
  if (parts.length !== 4 || !parts.every((part) => /^(0|[1-9]\d{0,2})$/.test(part))) return null;
  const numbers = parts.map(Number);
  return numbers.every((number) => number <= 255) ? numbers : null;
}

const GROUPS = 8;

function parseIpv6(text: string): readonly number[] | null {
  const halves = text.split('::');
  if (halves.length > 2 || !text.includes(':')) return null;
  const groups = halves.map((half, index) => parseGroups(half, index === halves.length - 1));
  const [head, tail] = groups;
  if (!head || tail === null) return null;
  if (tail === undefined) return head.length === GROUPS ? head : null;
  const zeros = GROUPS - head.length - tail.length;
  return zeros >= 1 ? [...head, ...Array.from({ length: zeros }, () => 0), ...tail] : null;
}

/** Parses the groups on one side of `::`. A trailing IPv4 address counts as two groups. */
function parseGroups(text: string, last: boolean): readonly number[] | null {
  if (text === '') return [];
  const parts = text.split(':');
  const groups: number[] = [];
  for (const [index, part] of parts.entries()) {
    const ipv4 = last && index === parts.length - 1 ? parseIpv4(part) : null;
    if (ipv4) {
      const [a = 0, b = 0, c = 0, d = 0] = ipv4;
      groups.push(a * 256 + b, c * 256 + d);
    } else if (/^[0-9A-Fa-f]{1,4}$/.test(part)) groups.push(Number.parseInt(part, 16));
    else return null;
  }
  return groups;
}

/** Converts an agent's `cidr_netmask`, which is a number or an IPv4 netmask. Returns `null` if it is neither. */
export const prefixLengthOf = (text: string): number | null =>
  /^\d{1,3}$/.test(text) ? Number(text) : prefixOfNetmask(text);

/** True for an address that no other host can reach. */
export const isLoopback = (address: string): boolean =>
  /^127\.|^(0:){7}1$/.test(parseAddress(address)?.canonical ?? '');

/** True if `text` could be resolved. A resolver would also accept a malformed address such as `10.1`. */
export const isHostName = (text: string): boolean => /^\w[\w.-]{0,252}$/.test(text) && !/^(0x|[\d.]+$)/i.test(text);
