/**
 * This node's UDP sockets. All sockets of a link share the node's address and the link's port:
 *
 * - One peer socket per peer only receives. It is connected to the peer and bound to the link's interface, so the
 *   kernel keeps the peer's datagrams in a queue that other senders cannot fill.
 * - The link socket sends, and receives all other datagrams, such as those of a removed node. It also receives a peer's
 *   datagrams if they do not match the peer socket, so an unexpected route never takes a link down.
 *
 * If an address is missing, for example because its interface is not up yet, that is reported and binding is retried
 * while the other links keep working. Send errors are counted, but never treated as a peer failure.
 */
import { networkInterfaces } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import type { Log } from '@nyx/foundation';
import type { LinkedNode } from '../core/links/links-io.ts';
import { interfaceBetween, isLocalAddress } from './addresses.ts';
import { type BudgetedSocket, BudgetedSockets, checkPortIsFree } from './budgeted-sockets.ts';
import { GroupSockets, type LinkGroup } from './group-sockets.ts';
import type { RingOptions } from './ring-options.ts';

const RETRY_MS = 500;

export interface LinkSocketsOptions {
  /** The port of link 0. Link `n` uses this port plus `n`. */
  readonly port: number;
  readonly log: Log;
  readonly bindToInterface: RingOptions['bindToInterface'];
  /** Processes a datagram, and returns true if it was authenticated. */
  readonly onDatagram: (link: number, sourceAddress: string, bytes: Uint8Array, isMulticast: boolean) => boolean;
  /** Called when a link's local address becomes unusable, or usable again (`problem` is `null`). */
  readonly onLocalAddress: (link: number, problem: string | null) => void;
  /** Called repeatedly while a peer socket is over its budget. */
  readonly onFlooded: (link: number, peerAddress: string) => void;
}

interface Link {
  readonly number: number;
  readonly address: string;
  readonly port: number;
  peerAddresses: readonly string[];
  socket: BudgetedSocket | null;
  /** The peer sockets, by the peer's address. */
  readonly peerSockets: Map<string, BudgetedSocket>;
  multicast: GroupSockets | null;
  problem: string | null;
  /** The timer for the next update of this link's sockets. */
  update: NodeJS.Timeout | null;
}

export class LinkSockets {
  readonly #options: LinkSocketsOptions;
  readonly #sockets: BudgetedSockets;
  #links: readonly Link[] = [];
  readonly #sendErrors = new Map<string, number>();

  constructor(options: LinkSocketsOptions) {
    this.#options = options;
    this.#sockets = new BudgetedSockets(options.log);
  }

  /** Opens and closes sockets to match the node list, and keeps those whose addresses are unchanged. Never throws. */
  configure(self: LinkedNode, nodes: readonly LinkedNode[], groups: readonly LinkGroup[] = []): void {
    const former = this.#links;
    this.#links = self.addresses.map((address, number) => {
      const present = former[number];
      return present?.address === address ? present : newLink(number, address, this.#options.port + number);
    });
    for (const link of former) {
      if (this.#links.includes(link)) continue;
      closeSockets(link);
      this.#setProblem(link, null);
    }
    const peers = nodes.filter(({ id }) => id !== self.id);
    for (const link of this.#links) {
      link.peerAddresses = peers.flatMap(({ addresses }) => addresses[link.number] ?? []);
      this.#setGroup(link, groups[link.number]);
      this.#update(link);
    }
  }

  /** Sends a datagram immediately, with no delivery guarantee. */
  send(linkNumber: number, address: string, bytes: Uint8Array): void {
    const link = this.#links[linkNumber];
    const group = link?.multicast?.group;
    link?.socket?.udp.send(
      bytes,
      0,
      bytes.length,
      group?.address === address ? group.port : link.port,
      address,
      (error) => {
        if (error) this.#onSendError(link, error);
      },
    );
  }

  get usesMulticast(): boolean {
    return this.#links.some(({ multicast }) => multicast !== null);
  }

  /** Number of failed sends, by errno name. */
  get sendErrors(): ReadonlyMap<string, number> {
    return this.#sendErrors;
  }

  close(): void {
    for (const link of this.#links) closeSockets(link);
    this.#links = [];
  }

  #setGroup(link: Link, group: LinkGroup | undefined): void {
    if (isDeepStrictEqual(group, link.multicast?.group)) return;
    link.multicast?.close();
    const { log, bindToInterface } = this.#options;
    const onDatagram = (sourceAddress: string, bytes: Uint8Array): boolean =>
      this.#options.onDatagram(link.number, sourceAddress, bytes, true);
    link.multicast = group
      ? new GroupSockets({ group, link, sockets: this.#sockets, bindToInterface, onDatagram, log })
      : null;
  }

  #update(link: Link): void {
    if (!link.socket) this.#setProblem(link, this.#openLinkSocket(link));
    if (link.socket) this.#updatePeerSockets(link);
    if (!link.socket || link.multicast?.update(link.socket.udp, link.peerAddresses) === false) this.#updateSoon(link);
  }

  #updateSoon(link: Link): void {
    if (link.update || !this.#links.includes(link)) return;
    link.update = setTimeout(() => {
      link.update = null;
      this.#update(link);
    }, RETRY_MS);
  }

  /** Returns why the socket cannot be opened, or `null` on success. */
  #openLinkSocket(link: Link): string | null {
    // With `ip_nonlocal_bind`, binding succeeds even for a missing address and only sending fails. So check the address
    // before retrying.
    if (link.problem !== null && !isLocalAddress(link.address)) return bindingProblem('EADDRNOTAVAIL', link);
    try {
      checkPortIsFree(link.address, link.port);
      link.socket = this.#open(link, null);
      return null;
    } catch (error) {
      return bindingProblem((error as NodeJS.ErrnoException).code ?? String(error), link);
    }
  }

  #updatePeerSockets(link: Link): void {
    for (const [peerAddress, socket] of link.peerSockets) {
      if (link.peerAddresses.includes(peerAddress)) continue;
      socket.close();
      link.peerSockets.delete(peerAddress);
    }
    const { bindToInterface, log } = this.#options;
    let interfaces: ReturnType<typeof networkInterfaces> | undefined;
    for (const peerAddress of link.peerAddresses) {
      try {
        const socket = link.peerSockets.get(peerAddress) ?? this.#open(link, peerAddress);
        link.peerSockets.set(peerAddress, socket);
        interfaces ??= networkInterfaces();
        // Bind again even if the name is unchanged: an interface that was deleted and created again has a new index.
        bindToInterface?.(socket.fd, interfaceBetween(link.address, peerAddress, interfaces));
      } catch (error) {
        // Usually there is no route to the peer yet. The peer's first datagram on the link socket causes a retry.
        log.log('debug', 'cannot set up the socket for a peer', { link: link.number, peerAddress, error });
      }
    }
  }

  #open(link: Link, peerAddress: string | null): BudgetedSocket {
    return this.#sockets.open({
      address: link.address,
      port: link.port,
      ...(peerAddress !== null && { peerAddress, onFlooded: () => this.#options.onFlooded(link.number, peerAddress) }),
      onDatagram: (sourceAddress, bytes) => {
        const isAuthenticated = this.#options.onDatagram(link.number, sourceAddress, bytes, false);
        // A healthy link has only authenticated datagrams on peer sockets. Any other datagram may mean that interfaces
        // or routes have changed, so an idle ring does not need to poll them.
        if (!isAuthenticated || peerAddress === null) this.#updateSoon(link);
        return isAuthenticated;
      },
    });
  }

  #setProblem(link: Link, problem: string | null): void {
    if (link.problem === problem) return;
    link.problem = problem;
    this.#options.onLocalAddress(link.number, problem);
  }

  #onSendError(link: Link, error: NodeJS.ErrnoException): void {
    const code = error.code ?? 'unknown';
    this.#sendErrors.set(code, (this.#sendErrors.get(code) ?? 0) + 1);
    // Sending to the group fails if the link's interface was created again, because it has a new index.
    if (link.multicast) this.#updateSoon(link);
    if (!link.socket || isLocalAddress(link.address)) return;
    closeSockets(link);
    this.#setProblem(link, bindingProblem('EADDRNOTAVAIL', link));
    this.#updateSoon(link);
  }
}

function newLink(number: number, address: string, port: number): Link {
  return {
    number,
    address,
    port,
    peerAddresses: [],
    socket: null,
    peerSockets: new Map(),
    multicast: null,
    problem: null,
    update: null,
  };
}

function closeSockets(link: Link): void {
  if (link.update) clearTimeout(link.update);
  link.update = null;
  for (const socket of link.peerSockets.values()) socket.close();
  link.peerSockets.clear();
  link.multicast?.close();
  link.socket?.close();
  link.socket = null;
}

function bindingProblem(code: string, { address, port }: Link): string {
  switch (code) {
    case 'EADDRNOTAVAIL':
      return `no interface of this host has the address ${address}`;
    case 'EADDRINUSE':
      return `port ${port} on ${address} is in use by another process`;
    default:
      return `cannot bind to port ${port} on ${address} (${code})`;
  }
}
