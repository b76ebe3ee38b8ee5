/**
 * Finds the network that an address belongs to in the kernel's tables of routes, as `/proc/net/route` and `/proc/net/ipv6_route` print them
 * (proc(5)): a route without a gateway leads to a network that an interface is on.
 */

export interface InterfaceNetwork {
  readonly interfaceName: string;
  readonly prefixLength: number;
}

const RTF_LOCAL = 0x80000000;
const NOWHERE = '0'.repeat(32);

/** The bytes of an address in hexadecimal digits: 8 of IPv4, 32 of IPv6. `address` must be one. */
export function addressDigits(address: string): string {
  const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0');
  if (!address.includes(':')) {
    return address
      .split('.')
      .map((byte) => hex(Number(byte), 2))
      .join('');
  }
  // The host of a URL is written in one way alone, without dots.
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

/** IPv4 numbers stand there in the order of a little-endian machine. */
const reversed = (digits: string): string => (digits.match(/../g) ?? []).toReversed().join('');

const rows = (table: string): readonly string[][] => table.split('\n').map((line) => line.trim().split(/\s+/));

/** The networks of interfaces, as the kernel lists them: those with more addresses in them first. */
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

/** The smallest network with the address, on the interface where one is given; of equal ones the last. */
export function networkWith(table: string, address: string, interfaceName: string | null): InterfaceNetwork | null {
  const digits = addressDigits(address);
  const found = networksIn(table, address.includes(':')).filter(
    (each) =>
      each.prefixLength > 0 &&
      (interfaceName === null || each.interfaceName === interfaceName) &&
      bitsOf(each.digits, each.prefixLength) === bitsOf(digits, each.prefixLength),
  );
  return found.reduce<InterfaceNetwork | null>(
    (best, each) => (best === null || each.prefixLength >= best.prefixLength ? each : best),
    null,
  );
}

/** The default gateway on the interface, in dotted form; of IPv4 alone. */
export function gatewayOn(table: string, interfaceName: string): string | null {
  const row = rows(table).find(
    ([on, destination, gateway]) => on === interfaceName && destination === '00000000' && gateway !== '00000000',
  );
  return row?.[2] ? (reversed(row[2]).match(/../g) ?? []).map((byte) => Number.parseInt(byte, 16)).join('.') : null;
}
