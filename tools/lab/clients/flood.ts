/** Floods a node's ring ports from the lab's switch, as a host without the cluster key can. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RingReading } from '@nyx/contract';
import { assert } from '@nyx/foundation';
import { DEFAULT_RING_PORT } from '@nyx/membership';
import type { ClusterSession } from '../cluster-session.ts';
import { bridgeOf, type Machine, machinesOf, type NetworkName } from '../topology.ts';

export interface Flood {
  readonly node: string;
  /** The network that the sender is on. The kernel accepts a link's address on any interface of the node. */
  readonly network: NetworkName;
  readonly links: readonly number[];
  readonly seconds: number;
  /** Datagrams per second, for all links together. */
  readonly rate: number;
  /** The number of source addresses, or `peer` for the address and port of another node. */
  readonly sources: number | 'peer';
  readonly payload: Uint8Array;
  /** The destination instead of the node's address on the link, such as a multicast group. */
  readonly target?: string;
  /** If true, the sender has a higher priority than the ring, as if it had its own host. This slows other programs. */
  readonly isRealtime?: boolean;
}

/** The most source addresses that fit between the addresses of the lab's machines. */
export const SOURCES_MAX = 100;
const FIRST_SOURCE = 20;

function interfaceOn(machine: Machine | undefined, network: string): Machine['interfaces'][number] {
  const found = machine?.interfaces.find((each) => each.network === network);
  assert(found, `the node must have an interface on ${network}`);
  return found;
}

/** Sends the flood. Resolves to the number of datagrams per second that the sender achieved. */
export async function sendFlood({ lab, nodes }: ClusterSession, flood: Flood): Promise<number> {
  const machines = machinesOf(nodes.length);
  const victim = machines.find(({ name }) => name === flood.node);
  const peer = machines.find(({ name }) => name !== flood.node);
  const entrance = interfaceOn(victim, flood.network);
  const bridge = bridgeOf(flood.network);
  const flows: string[] = [];
  for (const link of flood.links) {
    const { address } = interfaceOn(victim, `link-${link}`);
    const port = DEFAULT_RING_PORT + link;
    // An ARP request with the peer's address would redirect the node's datagrams, which is a different attack.
    await lab.execOnSwitch(['ip', 'neigh', 'replace', address, 'lladdr', entrance.mac, 'dev', bridge]);
    const sources =
      flood.sources === 'peer'
        ? [interfaceOn(peer, `link-${link}`).address]
        : Array.from({ length: flood.sources }, (_, index) =>
            entrance.address.replace(/\d+$/, `${FIRST_SOURCE + index}`),
          );
    flows.push(...sources.map((source) => `${source}:${port}:${flood.target ?? address}:${port}`));
  }
  const sender = [...(flood.isRealtime ? ['chrt', '--fifo', '3'] : []), 'perl', '-'];
  const settings = [bridge, `${flood.seconds}`, `${flood.rate}`, Buffer.from(flood.payload).toString('hex')];
  const program = readFileSync(join(import.meta.dirname, 'flood-sender.pl'), 'utf8');
  return Number(await lab.execOnSwitch([...sender, ...settings, ...flows], program));
}

/** Returns the status of a node's ring, or `null` if the node is off or its ring does not respond. */
export async function ringOf(session: ClusterSession, node: string): Promise<RingReading | null> {
  const result = await session.nyxctl(node, 'ring', '--json').catch(() => null);
  return result?.status === 0 ? (JSON.parse(result.stdout) as RingReading) : null;
}

/** Returns the lines that a node has logged since the lab started. */
export const logLinesOf = ({ lab }: ClusterSession, node: string): readonly string[] =>
  readFileSync(lab.directory.logOf(node), 'utf8').split('\n').slice(0, -1);

/**
 * Returns a node's sockets on the ring ports. `local` is the address, the bound interface after `%`, and the port.
 * `drops` counts the datagrams that did not fit into the receive buffer.
 */
export async function udpSocketsOf({ lab }: ClusterSession, node: string) {
  const { stdout } = await lab.exec(node, ['ss', '--udp', '--all', '--numeric', '--memory', '--oneline']);
  const ports = `${DEFAULT_RING_PORT}|${DEFAULT_RING_PORT + 1}`;
  const line = new RegExp(String.raw`^(\w+) +\d+ +\d+ +(\S+:(?:${ports})) .*,d(\d+)\)`, 'gm');
  return [...stdout.matchAll(line)].map(([, state, local, drops]) => ({
    isConnected: state === 'ESTAB',
    local,
    drops: Number(drops),
  }));
}
