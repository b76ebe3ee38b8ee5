/**
 * Checks whether a host is alive, using ARP on every local network, TCP and ICMP.
 *
 * The host's kernel sends these replies, so the host is detected even if its cluster software or its heartbeat links
 * are down.
 */
import { execFile } from 'node:child_process';
import { connect, isIPv4 } from 'node:net';
import { t } from '@nyx/foundation';
import type { ArpProber } from './arp-prober.ts';
import { ownInterfaces } from './own-interfaces.ts';
import { UNUSED_ADDRESS } from './service-network.ts';

const LIMIT_MS = 2500;
const ARP_LIMIT_MS = 1000;
/**
 * TCP ports to probe: SSH and the rarely used discard port. A refused connection also proves that the host is alive.
 */
const PORTS = [22, 9];

/**
 * Returns a description of how the host responded, or `null` if it did not respond within 3 s. Skips this host's own
 * addresses. Never rejects.
 */
export async function probeHost(addresses: readonly string[], survey: ArpProber | null): Promise<string | null> {
  const own = ownInterfaces().flatMap((each) => each.addresses.map(({ address }) => address));
  const others = addresses.filter((address) => !own.includes(address));
  const ways = others.flatMap((address) => [
    ...PORTS.map((port) => byTcp(address, port)),
    byPing(address),
    ...(survey && isIPv4(address) ? [byArp(address, survey)] : []),
  ]);
  // Resolve as soon as any probe gets a reply, or with null once every probe has failed.
  return Promise.any(ways.map(async (way) => (await way) ?? Promise.reject(new Error('no answer')))).catch(() => null);
}

async function byArp(address: string, survey: ArpProber): Promise<string | null> {
  const looks = ownInterfaces().map(async (on) => {
    const questions = [address, UNUSED_ADDRESS].map((each) => ({ on, address: each }));
    const answers = await survey.ask(questions, ARP_LIMIT_MS, () => false);
    const answer = answers.find((each) => each.address === address);
    // A host that also replies for an unused address is doing proxy ARP, so its reply proves nothing.
    const isProxy = answers.some((each) => each !== answer && each.hardwareAddress === answer?.hardwareAddress);
    return answer && !isProxy ? t`${address} answers on ${on.name} (ARP, ${answer.hardwareAddress})` : null;
  });
  return (await Promise.all(looks)).find((answer) => answer !== null) ?? null;
}

function byTcp(address: string, port: number): Promise<string | null> {
  return new Promise((resolve) => {
    const socket = connect({ host: address, port, timeout: LIMIT_MS });
    const settle = (answer: string | null): void => {
      socket.destroy();
      resolve(answer);
    };
    socket.on('connect', () => settle(t`${address} accepts connections (TCP, port ${port})`));
    socket.on('timeout', () => settle(null));
    socket.on('error', (error: NodeJS.ErrnoException) =>
      settle(error.code === 'ECONNREFUSED' ? t`${address} is alive: it refuses connections (TCP, port ${port})` : null),
    );
  });
}

function byPing(address: string): Promise<string | null> {
  return new Promise((resolve) => {
    execFile('ping', ['-n', '-q', '-c', '1', '-w', '2', address], { timeout: LIMIT_MS }, (error) =>
      resolve(error === null ? t`${address} answers pings (ICMP)` : null),
    );
  });
}
