/** Reads this host's network interfaces and ARP table from `/sys` and `/proc`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { BlockList, isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { t } from '@nyx/foundation';

/** An interface that is up and has carrier and an IPv4 address. */
export interface OwnInterface {
  readonly name: string;
  readonly index: number;
  readonly hardwareAddress: string;
  /** The interface's IPv4 addresses and their prefix lengths. */
  readonly addresses: readonly { readonly address: string; readonly prefixLength: number }[];
}

const IFF_UP = 1;
/** Flags for a complete entry in `/proc/net/arp` and for a gateway route in `/proc/net/route`. */
const ATF_COM = 2;
const RTF_GATEWAY = 2;

const contents = (path: string): string | null => {
  try {
    return readFileSync(path, 'latin1').trim();
  } catch {
    return null;
  }
};
const device = (name: string, file: string): string => `/sys/class/net/${name}/${file}`;
const table = (path: string): readonly string[][] =>
  (contents(path) ?? '')
    .split('\n')
    .slice(1)
    .map((line) => line.trim().split(/\s+/));

/** Returns the usable interfaces, excluding loopback. */
export function ownInterfaces(): readonly OwnInterface[] {
  return Object.entries(networkInterfaces()).flatMap(([name, entries = []]) => {
    const own = entries.filter(({ family, internal }) => family === 'IPv4' && !internal);
    const index = Number(contents(device(name, 'ifindex')));
    const [first] = own;
    if (!first || !index) return [];
    const addresses = own.map(({ address, cidr }) => ({ address, prefixLength: Number(cidr?.split('/')[1] ?? 32) }));
    return [{ name, index, hardwareAddress: first.mac, addresses }];
  });
}

/** Returns the IPv4 addresses of an interface, including those with a label (`eth0:web`). */
export const addressesOn = (name: string): readonly string[] =>
  Object.entries(networkInterfaces()).flatMap(([label, entries = []]) =>
    label.split(':', 1)[0] === name ? entries.map(({ address }) => address).filter(isIPv4) : [],
  );

/** Returns the MAC addresses of all interfaces, including those without an IP address. */
export const ownHardwareAddresses = (): readonly string[] =>
  readdirSync('/sys/class/net').flatMap((name) => contents(device(name, 'address')) ?? []);

export type InterfaceFault = 'down' | 'no-carrier' | 'gone';

/** Describes the fault as a clause. `subject` names the interface. */
export function describeInterfaceFault(subject: string, fault: InterfaceFault): string {
  if (fault === 'no-carrier') return t`${subject} has no carrier`;
  return fault === 'down' ? t`${subject} is down` : t`${subject} is gone`;
}

/** Returns why the interface cannot carry traffic, or `null` if it is up and has carrier. */
export function interfaceFault(name: string): InterfaceFault | null {
  if (!existsSync(`/sys/class/net/${name}`)) return 'gone';
  if ((Number(contents(device(name, 'flags'))) & IFF_UP) === 0) return 'down';
  return contents(device(name, 'carrier')) === '0' ? 'no-carrier' : null;
}

/** Returns the interface whose subnet contains `address`, preferring the longest prefix. */
export function interfaceFor(address: string, interfaces: readonly OwnInterface[]): OwnInterface | null {
  if (!isIPv4(address)) return null;
  const found = interfaces.flatMap((own) =>
    own.addresses
      .filter((each) => each.address !== address && isInNetwork(address, each))
      .map((each) => ({ own, each })),
  );
  found.sort((left, right) => right.each.prefixLength - left.each.prefixLength);
  return found[0]?.own ?? null;
}

function isInNetwork(address: string, network: OwnInterface['addresses'][number]): boolean {
  const list = new BlockList();
  list.addSubnet(network.address, network.prefixLength);
  return list.check(address);
}

/** Returns the default gateway, if it is on this interface, and the interface's other complete ARP entries. */
export function neighborsOn(name: string): { readonly gateway: string | null; readonly others: readonly string[] } {
  const route = table('/proc/net/route').find(
    ([on, destination, , flags]) =>
      on === name && destination === '00000000' && (Number(`0x${flags}`) & RTF_GATEWAY) !== 0,
  );
  const gateway = route
    ? Buffer.from(route[2] ?? '', 'hex')
        .reverse()
        .join('.')
    : null;
  const others = table('/proc/net/arp').flatMap(([address = '', , flags, , , on]) =>
    on === name && address !== gateway && (Number(flags) & ATF_COM) !== 0 ? [address] : [],
  );
  return { gateway, others };
}
