/**
 * Duplicate address detection: checks whether another host has an IP address before this node adds it. A datagram to
 * the address triggers neighbor discovery, and the kernel's neighbor table then shows which host replied. Hosts reply
 * within a millisecond, even under load.
 */
import { createSocket } from 'node:dgram';
import { gatewayOn } from '../core/route-tables.ts';
import { readKernelFile } from '../host/kernel-files.ts';
import { type BuiltinCall, pollUntil } from './builtin-agent.ts';
import { type AddressPlace, routes } from './network-place.ts';

/** How long to wait for a reply from a host that has the address. */
const ANSWER_MS = 30;
/**
 * How long to wait for another host to answer for the IP address if a duplicate would cause only a warning. Kept short,
 * because every failover is delayed by this time.
 */
const ANSWER_FOR_WARNING_MS = 7;
/** The "discard" port. The probe datagram goes there, so that a host that already has the IP address ignores it. */
const DISCARD_PORT = 9;

/** Makes the kernel resolve the MAC address of `address`. Send errors, such as a missing route, are ignored. */
function lookFor(address: string): Promise<void> {
  const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
  return new Promise((resolve) => {
    const end = (): void => {
      socket.close();
      resolve();
    };
    socket.once('error', end);
    socket.send('', DISCARD_PORT, address, end);
  });
}

/** Returns the MAC address of an IPv4 neighbor from the kernel's ARP table, or `null`. */
function neighbour(address: string, interfaceName: string): string | null {
  const entry = readKernelFile('/proc/net/arp')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find(([own, , , , , on]) => own === address && on === interfaceName);
  // Flag 0x2 (ATF_COM) marks a complete ARP entry.
  return entry?.[3] !== undefined && (Number(entry[2]) & 2) !== 0 ? entry[3] : null;
}

async function ipv4Holder(
  { address, interfaceName }: AddressPlace,
  { programs, signal }: BuiltinCall,
  answerMs: number,
): Promise<string | null> {
  // Delete the cached ARP entry: it may point to the host that has just failed.
  if (neighbour(address, interfaceName) !== null) {
    await programs.run('ip', 'neighbour', 'delete', address, 'dev', interfaceName);
  }
  const gateway = gatewayOn(routes(false), interfaceName);
  await Promise.all([lookFor(address), gateway === null ? null : lookFor(gateway)]);
  if (!(await pollUntil(() => neighbour(address, interfaceName) !== null, answerMs, signal))) return null;
  const holder = neighbour(address, interfaceName);
  // A reply from the gateway's MAC address is proxy ARP, not a duplicate address.
  return gateway !== null && neighbour(gateway, interfaceName) === holder ? null : holder;
}

async function ipv6Holder(
  { address, interfaceName }: AddressPlace,
  { programs, signal }: BuiltinCall,
): Promise<string | null> {
  const neighbours = (action: string): ReturnType<typeof programs.run> =>
    programs.run('ip', '-6', 'neighbour', action, 'to', address, 'dev', interfaceName);
  await neighbours('flush');
  await lookFor(address);
  await pollUntil(() => false, ANSWER_MS, signal);
  const [, holder = null] = /lladdr (\S+)/.exec((await neighbours('show')).stdout) ?? [];
  return holder;
}

/**
 * Returns the MAC address of another host that currently has the IP address, or `null`. `isDecisive` is true if a
 * duplicate address fails the start.
 */
export const holderOf = (place: AddressPlace, call: BuiltinCall, isDecisive: boolean): Promise<string | null> =>
  place.address.includes(':')
    ? ipv6Holder(place, call)
    : ipv4Holder(place, call, isDecisive ? ANSWER_MS : ANSWER_FOR_WARNING_MS);
