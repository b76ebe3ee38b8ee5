/** The configuration of a new database: its promotable resource, and the floating address that follows the primary. */
import { BlockList, isIP } from 'node:net';
import type { DocumentEdit } from '@nyx/config';
import type { HostInterface } from '@nyx/config/joining';
import { UsageError } from '../arguments/usage-error.ts';
import type { ResourceParts } from './database-setup.ts';

export interface FloatingAddress {
  readonly address: string;
  readonly prefix: number;
  /** Such as `192.168.2.0/24`. */
  readonly network: string;
}

const OPERATIONS = {
  // A crash recovery, or loading the data into memory, takes longer with more data.
  start: { timeout: '10min' },
  monitor: [
    { interval: '1s', timeout: '20s', role: 'Promoted' },
    { interval: '2s', timeout: '20s', role: 'Unpromoted' },
  ],
};

function isInNetwork(address: string, member: string, prefix: number): boolean {
  const [network, family] = [new BlockList(), isIP(member) === 6 ? 'ipv6' : 'ipv4'] as const;
  network.addSubnet(member, prefix, family);
  return isIP(address) === isIP(member) && network.check(address, family);
}

/** PostgreSQL and MariaDB accept an IPv6 network with any of its addresses, but an IPv4 network only with its first. */
function networkOf(address: string, prefix: number): string {
  if (isIP(address) === 6) return `${address}/${prefix}`;
  const masked = (byte: string, index: number) =>
    Number(byte) & (0xff00 >> Math.min(8, Math.max(0, prefix - 8 * index)));
  return `${address.split('.').map(masked).join('.')}/${prefix}`;
}

/** Parses `ADDRESS` or `ADDRESS/PREFIX`. Throws unless one of this host's interfaces is in the address's network. */
export function floatingAddress(text: string, interfaces: readonly HostInterface[]): FloatingAddress {
  const [, address = '', given] = /^([^/]*)(?:\/([1-9]\d*))?$/.exec(text) ?? [];
  if (isIP(address) === 0 || Number(given) > (isIP(address) === 6 ? 128 : 32))
    throw new UsageError(`"${text}" is not an IP address.`, 'Name an unused address, such as 192.168.2.235.');
  const near = interfaces
    .filter(({ isLoopback }) => !isLoopback)
    .flatMap(({ addresses }) => addresses)
    .find((each) => isInNetwork(address, each.address, each.prefix));
  if (!near)
    throw new UsageError(
      `This host has no interface in the network of ${address}.`,
      'Name an unused address in the network of the clients.',
    );
  const prefix = given === undefined ? near.prefix : Number(given);
  return { address, prefix, network: networkOf(address, prefix) };
}

/** Returns a value as YAML on one line. */
function flow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flow).join(', ')}]`;
  if (typeof value === 'object' && value !== null)
    return `{ ${Object.entries(value)
      .map(([key, each]) => `${key}: ${flow(each)}`)
      .join(', ')} }`;
  const isPlain =
    typeof value === 'string' && /^(?!(true|false|null)$)([a-z/][\w./-]*|\d+[a-z]+|\d+(\.\d+){3})$/i.test(value);
  return isPlain ? value : JSON.stringify(value);
}

export function databaseEntries(
  name: string,
  { address, prefix }: FloatingAddress,
  { agent, port, parameters, operations }: ResourceParts,
): DocumentEdit[] {
  const set = (path: readonly string[], text: string): DocumentEdit => ({
    type: 'set',
    path: ['resources', ...path],
    text,
    isBlock: true,
  });
  return [
    set([name, 'promotable'], '{}'),
    set([name, 'clients'], `tcp://${isIP(address) === 6 ? `[${address}]` : address}:${port}`),
    // No retry promotes a copy that is not current.
    set([name, 'retry'], 'true'),
    // A node that failures have banned runs no replica either.
    set([name, 'failure-timeout'], '1min'),
    set([name, 'primitive', 'agent'], agent),
    ...(Object.keys(parameters).length > 0 ? [set([name, 'primitive', 'parameters'], flow(parameters))] : []),
    ...Object.entries({ ...OPERATIONS, ...operations }).map(([action, settings]) =>
      set([name, 'primitive', 'operations', action], flow(settings)),
    ),
    set([`${name}-ip`], `{ agent: ocf:heartbeat:IPaddr2, parameters: ${flow({ ip: address, cidr_netmask: prefix })} }`),
    { type: 'add', path: ['constraints'], text: `{ colocate: ${name}-ip, with: promoted ${name} }` },
    { type: 'add', path: ['constraints'], text: `{ order: [promote ${name}, ${name}-ip] }` },
  ];
}
