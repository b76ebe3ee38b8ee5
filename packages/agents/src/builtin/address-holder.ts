/**
 * Finds out, before an address is taken, whether another host of the network has it: the kernel is made to look for its owner, by a datagram to
 * the address, and its table of neighbours tells who has answered. Kernels answer within a millisecond, also on busy hosts.
 */
import { createSocket } from 'node:dgram';
import { gatewayOn } from '../core/route-tables.ts';
import { readKernelFile } from '../io/kernel-files.ts';
import { type BuiltinCall, becomes } from './builtin-agent.ts';
import { type AddressPlace, routes } from './network-place.ts';

/** How long the owner may take to answer. */
const ANSWER_MS = 30;
/** The same where the address is taken whoever has it: every takeover waits so long, for the sake of a warning. */
const ANSWER_FOR_WARNING_MS = 7;
/** The port "discard": whoever has the address does nothing with what comes there. */
const DISCARD_PORT = 9;

/** Makes the kernel look for the hardware address. Where it has no way there, nobody answers. */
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

/** The hardware address that the kernel has of a neighbour of IPv4, or `null`. */
function neighbour(address: string, interfaceName: string): string | null {
  const entry = readKernelFile('/proc/net/arp')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find(([own, , , , , on]) => own === address && on === interfaceName);
  // Bit 1 of the flags: the entry is complete.
  return entry?.[3] !== undefined && (Number(entry[2]) & 2) !== 0 ? entry[3] : null;
}

async function ipv4Holder(
  { address, interfaceName }: AddressPlace,
  { programs, signal }: BuiltinCall,
  answerMs: number,
): Promise<string | null> {
  // What the kernel remembers is who had it, and that may have been the host that has just died.
  if (neighbour(address, interfaceName) !== null) {
    await programs.run('ip', 'neighbour', 'delete', address, 'dev', interfaceName);
  }
  const gateway = gatewayOn(routes(false), interfaceName);
  await Promise.all([lookFor(address), gateway === null ? null : lookFor(gateway)]);
  if (!(await becomes(() => neighbour(address, interfaceName) !== null, answerMs, signal))) return null;
  const holder = neighbour(address, interfaceName);
  // A router that answers for every address of its networks has none of them.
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
  await becomes(() => false, ANSWER_MS, signal);
  const [, holder = null] = /lladdr (\S+)/.exec((await neighbours('show')).stdout) ?? [];
  return holder;
}

/** The hardware address of another host that has the address now, or `null`. `isDecisive`: whether the start fails if there is one. */
export const holderOf = (place: AddressPlace, call: BuiltinCall, isDecisive: boolean): Promise<string | null> =>
  place.address.includes(':')
    ? ipv6Holder(place, call)
    : ipv4Holder(place, call, isDecisive ? ANSWER_MS : ANSWER_FOR_WARNING_MS);
