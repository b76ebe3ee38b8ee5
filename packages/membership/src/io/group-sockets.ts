/**
 * Chooses the multicast group of each link, and receives from it.
 *
 * As for unicast, each peer has its own connected socket. The kernel therefore discards the datagrams of other
 * clusters and programs that use the group, and they cost this process nothing.
 */
import { createHash } from 'node:crypto';
import type { Socket } from 'node:dgram';
import { isIPv6 } from 'node:net';
import type { networkInterfaces } from 'node:os';
import { canonicalAddress } from './addresses.ts';
import type { BudgetedSocket, BudgetedSockets, SocketRequest } from './budgeted-sockets.ts';
import type { RingOptions } from './ring-options.ts';

/** The multicast group of one link. */
export interface LinkGroup {
  readonly address: string;
  readonly port: number;
  readonly ttl: number;
}

/**
 * Returns the group for each of this node's link `addresses`, or none with the unicast transport. The default groups
 * have organization-local (RFC 2365) and site-local (RFC 4291) scope. Their derivation is part of the protocol.
 */
export function linkGroups(
  { cluster, multicast }: Pick<RingOptions, 'cluster' | 'multicast'>,
  addresses: readonly string[],
  ringPort: number,
): readonly LinkGroup[] {
  if (!multicast) return [];
  const { group, port, ttl } = multicast;
  const hash = createHash('sha256').update(`nyx multicast ${cluster}`).digest();
  return addresses.map((own, link) => {
    const derived = isIPv6(own) ? `ff15::4e59:${hash.readUInt16BE().toString(16)}` : `239.192.${hash[0]}.${hash[1]}`;
    const address = group !== null && isIPv6(group) === isIPv6(own) ? group : derived;
    return { address, port: (port ?? ringPort) + link, ttl };
  });
}

interface GroupSocketsOptions {
  readonly group: LinkGroup;
  /** This node's address on the link, and the port from which every node sends. */
  readonly link: { readonly address: string; readonly port: number };
  readonly sockets: BudgetedSockets;
  readonly onDatagram: SocketRequest['onDatagram'];
  readonly onFlooded: (peerAddress: string) => void;
  readonly log: RingOptions['log'];
}

export class GroupSockets {
  readonly group: LinkGroup;
  readonly #options: GroupSocketsOptions;
  /** The receiving sockets, by the peer's address. */
  readonly #receivers = new Map<string, BudgetedSocket>();
  #hasFailed = false;

  constructor(options: GroupSocketsOptions) {
    this.group = options.group;
    this.#options = options;
  }

  /**
   * Joins the group on the interface that now has the link's address, and makes `sender` send there. Call it again when
   * the interface may have been created again. `peerInterfaces` has the interface to bind to for each peer's address.
   * Returns false if the caller must retry. Never throws.
   */
  update(sender: Socket, peerInterfaces: ReadonlyMap<string, string | null>, interfaces: Interfaces): boolean {
    for (const known of this.#receivers.keys()) if (!peerInterfaces.has(known)) this.#closeReceiver(known);
    const errors: unknown[] = [];
    try {
      const joinOn = multicastInterface(this.#options.link.address, interfaces);
      sender.setMulticastInterface(joinOn);
      sender.setMulticastTTL(this.group.ttl);
      sender.setMulticastLoopback(false);
      for (const [peerAddress, bindTo] of peerInterfaces) {
        try {
          this.#join(peerAddress, joinOn, bindTo);
        } catch (error) {
          // Start over with a new socket: memberships on deleted interfaces count toward a socket's limit.
          this.#closeReceiver(peerAddress);
          errors.push(error);
        }
      }
    } catch (error) {
      errors.push(error);
    }
    if (errors.length > 0 && !this.#hasFailed) {
      const fields = { ...this.group, reason: String(errors[0]) };
      this.#options.log.log('warn', 'cannot join the multicast group of a link; will retry', fields);
    }
    this.#hasFailed = errors.length > 0;
    return !this.#hasFailed;
  }

  /** Leaves the group until the next {@link update}. */
  close(): void {
    for (const peerAddress of this.#receivers.keys()) this.#closeReceiver(peerAddress);
  }

  #join(peerAddress: string, joinOn: string, bindTo: string | null): void {
    const { link, sockets, onDatagram } = this.#options;
    const { address, port } = this.group;
    const onFlooded = (): void => this.#options.onFlooded(peerAddress);
    const socket =
      this.#receivers.get(peerAddress) ??
      sockets.open({ address, port, peerAddress, peerPort: link.port, onDatagram, onFlooded });
    this.#receivers.set(peerAddress, socket);
    socket.bindToInterface(bindTo);
    try {
      socket.udp.addMembership(address, joinOn);
    } catch (error) {
      const isMember = (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
      if (!isMember) throw error;
    }
  }

  #closeReceiver(peerAddress: string): void {
    this.#receivers.get(peerAddress)?.close();
    this.#receivers.delete(peerAddress);
  }
}

type Interfaces = ReturnType<typeof networkInterfaces>;

/** Names the interface with `address` as `node:dgram` expects it: by address for IPv4, and by zone for IPv6. */
function multicastInterface(address: string, interfaces: Interfaces): string {
  if (!isIPv6(address)) return address;
  const name = Object.keys(interfaces).find((each) =>
    interfaces[each]?.some((entry) => canonicalAddress(entry.address) === address),
  );
  if (name === undefined) throw new Error(`no running interface has the address ${address}`);
  return `::%${name}`;
}
