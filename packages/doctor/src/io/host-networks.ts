/** Inspects this host's network interfaces and probes the peers over each link. */

import { execFile } from 'node:child_process';
import { lookup } from 'node:dns/promises';
import { readdirSync } from 'node:fs';
import { connect, isIPv6 } from 'node:net';
import { parseAddress } from '@nyx/config';
import { within } from '@nyx/foundation';
import type { LinkInterface, PeerAddress } from '../core/facts.ts';

const COMMAND_LIMIT_MS = 10_000;
const CONNECT_LIMIT_MS = 3000;
const LOOKUP_LIMIT_MS = 5000;

/** Packet sizes to try: common MTUs of tunnels, PPPoE and virtual networks, and the minimums for IPv6 and IPv4. */
const PACKET_BYTES = [9000, 4000, 1500, 1492, 1480, 1460, 1450, 1420, 1400, 1380, 1350, 1300, 1280, 1000, 576];
/** Returns the size of the IP and ICMP headers. */
const headerBytes = (address: string): number => (isIPv6(address) ? 48 : 28);

/** Returns a program's stdout, or `null` if the program is missing or fails. */
export const printed = (file: string, ...args: readonly string[]): Promise<string | null> =>
  new Promise((resolve) => {
    execFile(file, args, { timeout: COMMAND_LIMIT_MS, maxBuffer: 1 << 24 }, (error, stdout) =>
      resolve(error === null ? stdout : null),
    );
  });

async function parsed<Value>(file: string, ...args: readonly string[]): Promise<Value | null> {
  const text = await printed(file, ...args);
  return text === null || text.trim() === '' ? null : (JSON.parse(text) as Value);
}

export interface ListedInterface {
  readonly ifname: string;
  readonly flags: readonly string[];
  readonly mtu: number;
  readonly addr_info: readonly { readonly local?: string; readonly prefixlen?: number }[];
}

/** Returns the physical ports under an interface. For a VLAN on a bond, these are the bond's ports. */
function portsOf(name: string): readonly string[] {
  let entries: readonly string[];
  try {
    entries = readdirSync(`/sys/class/net/${name}`);
  } catch {
    return [name];
  }
  const below = entries.flatMap((entry) => (entry.startsWith('lower_') ? [entry.slice('lower_'.length)] : []));
  return below.length === 0 ? [name] : [...new Set(below.flatMap(portsOf))].sort();
}

/** Returns the subnet of an address, such as `10.0.1.0/24` for `10.0.1.7` with a 24-bit prefix. */
export function networkOf(address: string, prefixLength: number): string {
  const canonical = parseAddress(address)?.canonical ?? '';
  const [separator, base, width] = isIPv6(address) ? ([':', 16, 16] as const) : (['.', 10, 8] as const);
  const parts = canonical.split(separator).map((part, index) => {
    const kept = Math.min(Math.max(prefixLength - index * width, 0), width);
    const mask = 2 ** width - 2 ** (width - kept);
    return (Number.parseInt(part, base) & mask).toString(base);
  });
  return `${parts.join(separator)}/${prefixLength}`;
}

/** A local interface whose neighbors have not been probed yet. */
export type OwnAddressInterface = Omit<LinkInterface, 'heard'>;

/** Returns this host's interfaces, or `null` if they cannot be listed. */
export const interfacesHere = (): Promise<readonly ListedInterface[] | null> =>
  parsed('ip', '-json', 'address', 'show');

/** Returns this host's addresses with the interface of each, or `null` if they cannot be listed. */
export async function addressesHere(): Promise<ReadonlyMap<string, OwnAddressInterface> | null> {
  const listed = await interfacesHere();
  return listed && new Map(listed.flatMap(addressesOn));
}

function addressesOn({ ifname: name, flags, mtu, addr_info }: ListedInterface) {
  const addresses = addr_info.flatMap(({ local, prefixlen = 0 }) =>
    local === undefined ? [] : [{ local, prefixlen }],
  );
  const linkLocal = addresses.flatMap(({ local }) => (local.startsWith('fe80:') ? [local] : []));
  const same = { name, isUp: flags.includes('UP'), mtu, ports: [...portsOf(name)], linkLocal };
  return addresses.map(({ local, prefixlen }) => [local, { ...same, network: networkOf(local, prefixlen) }] as const);
}

/**
 * Adds the link-local addresses that reply to an IPv6 all-nodes ping on the interface. Every host with IPv6 enabled
 * replies, whatever its other addresses are.
 */
export async function withNeighbours(own: OwnAddressInterface): Promise<LinkInterface> {
  const answers = await printed('ping', '-6', '-n', '-c', '2', '-i', '0.3', '-W', '1', `ff02::1%${own.name}`);
  const heard = [...(answers ?? '').matchAll(/ from (fe80:[0-9a-f:]+)/g)].flatMap(([, address]) => address ?? []);
  return { ...own, heard: [...new Set(heard)] };
}

/** Resolves a host name with the system resolver. Returns an empty list if resolution fails, and `null` on timeout. */
export const addressesNamed = (name: string): Promise<readonly string[] | null> =>
  within(
    lookup(name, { all: true }).then(
      (found) => [...new Set(found.map(({ address }) => address))],
      () => [],
    ),
    LOOKUP_LIMIT_MS,
  );

/** True if an unfragmented ping of `bytes` bytes gets a reply. `null` if ping cannot be run. */
const arrives = (address: string, bytes: number): Promise<boolean | null> =>
  new Promise((resolve) => {
    const size = String(bytes - headerBytes(address));
    const args = ['-n', '-q', '-c', '2', '-i', '0.2', '-W', '2', '-M', 'do', '-s', size, address];
    execFile('ping', args, { timeout: COMMAND_LIMIT_MS }, (error, _stdout, stderr) => {
      if (error === null) resolve(true);
      // Exit code 1 means no reply. "Message too long" (exit code 2) means that the kernel already knows of a smaller
      // path MTU.
      else resolve(error.code === 1 || /message too long/i.test(stderr) ? false : null);
    });
  });

async function longestPacket(address: string, mtu: number): Promise<number | null> {
  if (await arrives(address, mtu)) return mtu;
  const shorter = PACKET_BYTES.filter((bytes) => bytes < mtu);
  const answers = await Promise.all(shorter.map((bytes) => arrives(address, bytes)));
  const longest = shorter.find((_, index) => answers[index] === true) ?? null;
  // If a smaller ping got through, retry the full MTU, because the first attempt may have timed out only because the
  // host was busy.
  return longest !== null && (await arrives(address, mtu)) ? mtu : longest;
}

const apiAt = (address: string, port: number): Promise<PeerAddress['api']> =>
  new Promise((resolve) => {
    const socket = connect({ host: address, port, timeout: CONNECT_LIMIT_MS });
    const settle = (answer: PeerAddress['api']): void => {
      socket.destroy();
      resolve(answer);
    };
    socket.on('connect', () => settle('open'));
    socket.on('timeout', () => settle('silent'));
    socket.on('error', ({ code }: NodeJS.ErrnoException) => settle(code === 'ECONNREFUSED' ? 'refused' : 'silent'));
  });

/** Probes one of a peer's addresses: ping, path MTU and API port. `own` is the local interface of the same link. */
export async function wayTo(
  peer: Pick<PeerAddress, 'node' | 'link' | 'address'>,
  own: LinkInterface | null,
  apiPort: number,
): Promise<PeerAddress> {
  const { address } = peer;
  // Retry after a timeout, because this process itself may have been stalled for that long.
  const tryApi = async (): Promise<PeerAddress['api']> => {
    const first = await apiAt(address, apiPort);
    return first === 'silent' ? apiAt(address, apiPort) : first;
  };
  const [answers, api] = await Promise.all([arrives(address, headerBytes(address)), tryApi()]);
  const longest = answers === true && own !== null ? await longestPacket(address, own.mtu) : null;
  return { ...peer, answers, api, longestPacket: longest };
}

interface ListedChain {
  readonly chain?: { readonly family: string; readonly table: string; readonly name: string; readonly hook?: string };
}

/** Returns the nftables chains on the input hook. */
export async function inputChains(): Promise<readonly string[]> {
  const listed = await parsed<{ readonly nftables: readonly ListedChain[] }>('nft', '--json', 'list', 'chains');
  return (listed?.nftables ?? []).flatMap(({ chain }) =>
    chain?.hook === 'input' ? [`${chain.family} ${chain.table} ${chain.name}`] : [],
  );
}
