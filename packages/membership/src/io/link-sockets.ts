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
import { performance } from 'node:perf_hooks';
import { isDeepStrictEqual } from 'node:util';
import { type Log, t } from '@nyx/foundation';
import type { LinkedNode } from '../core/links/links-io.ts';
import { arrivalInterfaces, isLocalAddress } from './addresses.ts';
import { type BudgetedSocket, BudgetedSockets, checkPortIsFree } from './budgeted-sockets.ts';
import { GroupSockets, type LinkGroup } from './group-sockets.ts';
import { findPortHolders } from './port-holders.ts';
import type { SocketOptions } from './ring-options.ts';

const RETRY_MS = 500;
/** Listing the interfaces is slow on a host with many addresses. The next update waits this many times its CPU time. */
const BACKOFF_FACTOR = 100;
const BACKOFF_MAX_MS = 5000;
/** Linux can list an interface as running a second after it carries datagrams, so binding is retried for this long. */
const BINDING_RETRY_MS = 2000;
const NEVER = Number.NEGATIVE_INFINITY;

export interface LinkSocketsOptions {
  /** The port of link 0. Link `n` uses this port plus `n`. */
  readonly port: number;
  readonly log: Log;
  readonly socketOptions: SocketOptions | undefined;
  /** The longest gap between a peer's datagrams on a working link. */
  readonly silenceMs: number;
  /** Processes a datagram, and returns true if it was authenticated. */
  readonly onDatagram: (link: number, sourceAddress: string, bytes: Uint8Array, isMulticast: boolean) => boolean;
  /** Called when a link's local address becomes unusable, or usable again (`problem` is `null`). */
  readonly onLocalAddress: (link: number, problem: string | null) => void;
  /** Called repeatedly while a peer socket or a multicast socket is flooded. */
  readonly onFlooded: (link: number, peerAddress: string, isMulticast: boolean) => void;
}

interface Link {
  readonly number: number;
  readonly address: string;
  readonly port: number;
  /** For each peer's address, when its peer socket last received an authenticated datagram. */
  heardAtMs: Map<string, number>;
  socket: BudgetedSocket | null;
  /** The peer sockets, by the peer's address. */
  readonly peerSockets: Map<string, BudgetedSocket>;
  multicast: GroupSockets | null;
  problem: string | null;
  /** The timer for the next update of this link's sockets. */
  update: NodeJS.Timeout | null;
  backoffUntilMs: number;
  retriesBindingUntilMs: number;
  /** When a send error last caused a check that the host still has the address. */
  addressCheckedAtMs: number;
}

export class LinkSockets {
  readonly #options: LinkSocketsOptions;
  readonly #sockets: BudgetedSockets;
  #links: readonly Link[] = [];
  readonly #sendErrors = new Map<string, number>();

  constructor(options: LinkSocketsOptions) {
    this.#options = options;
    this.#sockets = new BudgetedSockets(options.log, options.socketOptions);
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
      const peerAddresses = peers.flatMap(({ addresses }) => addresses[link.number] ?? []);
      link.heardAtMs = new Map(peerAddresses.map((address) => [address, link.heardAtMs.get(address) ?? NEVER]));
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
    const { log } = this.#options;
    const onDatagram = (sourceAddress: string, bytes: Uint8Array): boolean =>
      this.#options.onDatagram(link.number, sourceAddress, bytes, true);
    const onFlooded = (peerAddress: string): void => this.#options.onFlooded(link.number, peerAddress, true);
    link.multicast = group
      ? new GroupSockets({ group, link, sockets: this.#sockets, onDatagram, onFlooded, log })
      : null;
  }

  #update(link: Link): void {
    if (!link.socket) this.#setProblem(link, this.#openLinkSocket(link));
    if (!link.socket || !this.#updateReceivers(link, link.socket)) this.#updateSoon(link);
  }

  #updateSoon(link: Link): void {
    if (link.update || !this.#links.includes(link)) return;
    const delayMs = link.socket ? Math.max(RETRY_MS, link.backoffUntilMs - performance.now()) : RETRY_MS;
    link.update = setTimeout(() => {
      link.update = null;
      this.#update(link);
    }, delayMs);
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
      const code = (error as NodeJS.ErrnoException).code ?? String(error);
      const problem = bindingProblem(code, link);
      if (code === 'EADDRINUSE' && problem !== link.problem) void this.#logHolders(link.port);
      return problem;
    }
  }

  /** Any local user can bind the port while the ring restarts. The node may be fenced before an operator can look. */
  async #logHolders(port: number): Promise<void> {
    for (const { pid, command, uid } of await findPortHolders(port)) {
      const holder = pid === undefined ? 'an unknown process' : `the process ${pid} (${command})`;
      this.#options.log.log(
        'error',
        `${holder} of the user ${uid} holds the ring's UDP port ${port}; stop that process`,
      );
    }
  }

  /** Matches the peer and multicast sockets to the host's interfaces. Returns false if the caller must retry. */
  #updateReceivers(link: Link, sender: BudgetedSocket): boolean {
    const startMs = performance.now();
    const cpuAtStart = process.threadCpuUsage();
    const interfaces = listInterfaces();
    const interfaceOf = arrivalInterfaces(link.address, interfaces);
    const peerInterfaces = new Map([...link.heardAtMs.keys()].map((address) => [address, interfaceOf(address)]));
    const { user, system } = process.threadCpuUsage(cpuAtStart);
    link.backoffUntilMs = startMs + Math.min(BACKOFF_MAX_MS, (BACKOFF_FACTOR * (user + system)) / 1000);
    this.#updatePeerSockets(link, peerInterfaces);
    if (link.multicast?.update(sender.udp, peerInterfaces, interfaces) === false) return false;
    return startMs >= link.retriesBindingUntilMs || ![...peerInterfaces.values()].includes(null);
  }

  #updatePeerSockets(link: Link, peerInterfaces: ReadonlyMap<string, string | null>): void {
    for (const [peerAddress, socket] of link.peerSockets) {
      if (peerInterfaces.has(peerAddress)) continue;
      socket.close();
      link.peerSockets.delete(peerAddress);
    }
    const { log } = this.#options;
    for (const [peerAddress, name] of peerInterfaces) {
      try {
        const socket = link.peerSockets.get(peerAddress) ?? this.#open(link, peerAddress);
        link.peerSockets.set(peerAddress, socket);
        // Bind again even if the name is unchanged: an interface that was deleted and created again has a new index.
        socket.bindToInterface(name);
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
      ...(peerAddress !== null && {
        peerAddress,
        onFlooded: () => this.#options.onFlooded(link.number, peerAddress, false),
      }),
      onDatagram: (sourceAddress, bytes) => {
        const isAuthenticated = this.#options.onDatagram(link.number, sourceAddress, bytes, false);
        this.#noteArrival(link, sourceAddress, isAuthenticated && peerAddress !== null);
        return isAuthenticated;
      },
    });
  }

  /**
   * Interfaces or routes may have changed if a datagram arrives from a peer whose socket has been silent. So an idle
   * ring does not need to poll them, and no datagram can make the ring list them while the peer sockets work.
   */
  #noteArrival(link: Link, sourceAddress: string, provesPeerSocket: boolean): void {
    const heardAtMs = link.heardAtMs.get(sourceAddress);
    if (heardAtMs === undefined) return;
    const nowMs = performance.now();
    if (provesPeerSocket) link.heardAtMs.set(sourceAddress, nowMs);
    if (nowMs - heardAtMs <= this.#options.silenceMs) return;
    link.retriesBindingUntilMs = nowMs + BINDING_RETRY_MS;
    this.#updateSoon(link);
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
    if (!link.socket || performance.now() - link.addressCheckedAtMs < RETRY_MS) return;
    link.addressCheckedAtMs = performance.now();
    if (isLocalAddress(link.address)) return;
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
    heardAtMs: new Map(),
    socket: null,
    peerSockets: new Map(),
    multicast: null,
    problem: null,
    update: null,
    backoffUntilMs: NEVER,
    retriesBindingUntilMs: NEVER,
    addressCheckedAtMs: NEVER,
  };
}

/** Returns no interfaces if they cannot be listed, as in a sandbox without netlink. The sockets then stay unbound. */
function listInterfaces(): ReturnType<typeof networkInterfaces> {
  try {
    return networkInterfaces();
  } catch {
    return {};
  }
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
      return t`no interface of this host has the address ${address}`;
    case 'EADDRINUSE':
      return t`port ${port} on ${address} is in use by another process`;
    case 'EACCES':
      return t`nyxd needs the capability CAP_NET_BIND_SERVICE for port ${port} on ${address}`;
    default:
      return t`cannot bind to port ${port} on ${address} (${code})`;
  }
}
