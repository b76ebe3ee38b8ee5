/**
 * Finds the local network that contains an IP address, using the routing tables in `/proc/net/route` and
 * `/proc/net/ipv6_route` (proc(5)). A route without a gateway is a directly connected network.
 */

export interface InterfaceNetwork {
  readonly interfaceName: string;
  readonly prefixLength: number;
}

const RTF_LOCAL = 0x80000000;
const NOWHERE = '0'.repeat(32);

/** Returns an IP address as hexadecimal digits: 8 for IPv4, 32 for IPv6. `address` must be valid. */
export function addressDigits(address: string): string {
  const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0');
  if (!address.includes(':')) {
    return address
      .split('.')
      .map((byte) => hex(Number(byte), 2))
      .join('');
  }
  // The URL parser normalizes the IPv6 address and converts an embedded dotted IPv4 part to hexadecimal.
  const plain = new URL(`http://[${address}]/`).hostname.slice(1, -1);
  const [before = '', after = ''] = plain.split('::');
  const groups = (text: string): string[] => (text === '' ? [] : text.split(':').map((each) => each.padStart(4, '0')));
  const [first, last] = [groups(before), groups(after)];
  return [...first, ...Array.from({ length: 8 - first.length - last.length }, () => '0000'), ...last].join('');
}

const bitsOf = (digits: string, length: number): string =>
  [...digits]
    .map((digit) => Number.parseInt(digit, 16).toString(2).padStart(4, '0'))
    .join('')
    .slice(0, length);

/** True if the two valid addresses have the same family, and the same first `prefixLength` bits. */
export const isSameNetwork = (one: string, other: string, prefixLength: number): boolean =>
  one.includes(':') === other.includes(':') &&
  bitsOf(addressDigits(one), prefixLength) === bitsOf(addressDigits(other), prefixLength);

/** Reverses the byte order: `/proc/net/route` prints IPv4 addresses in little-endian order. */
const reversed = (digits: string): string => (digits.match(/../g) ?? []).toReversed().join('');

const rows = (table: string): readonly string[][] => table.split('\n').map((line) => line.trim().split(/\s+/));

/** Returns the directly connected networks in the kernel's order, larger networks first. */
function networksIn(table: string, isIpv6: boolean): readonly (InterfaceNetwork & { readonly digits: string })[] {
  return rows(table).flatMap((row) => {
    if (!isIpv6) {
      const [interfaceName = '', destination = '', gateway, , , , , mask = ''] = row;
      if (gateway !== '00000000') return [];
      return [
        { interfaceName, digits: reversed(destination), prefixLength: bitsOf(mask, 32).replaceAll('0', '').length },
      ];
    }
    const [digits = '', length = '', , , gateway, , , , flags = '', interfaceName = ''] = row;
    const isOther = gateway !== NOWHERE || interfaceName === 'lo' || /^f[ef]/.test(digits);
    if (isOther || (Number.parseInt(flags, 16) & RTF_LOCAL) !== 0) return [];
    return [{ interfaceName, digits, prefixLength: Number.parseInt(length, 16) }];
  });
}

/** Returns the networks that contain the address, limited to `interfaceName` if given. */
export function networksWith(
  table: string,
  address: string,
  interfaceName: string | null,
): readonly InterfaceNetwork[] {
  const digits = addressDigits(address);
  return networksIn(table, address.includes(':')).filter(
    (each) =>
      each.prefixLength > 0 &&
      (interfaceName === null || each.interfaceName === interfaceName) &&
      bitsOf(each.digits, each.prefixLength) === bitsOf(digits, each.prefixLength),
  );
}

/** Returns the interface's default IPv4 gateway in dotted notation, or `null`. */
export function gatewayOn(table: string, interfaceName: string): string | null {
  const row = rows(table).find(
    ([on, destination, gateway]) => on === interfaceName && destination === '00000000' && gateway !== '00000000',
  );
  return row?.[2] ? (reversed(row[2]).match(/../g) ?? []).map((byte) => Number.parseInt(byte, 16)).join('.') : null;
}
