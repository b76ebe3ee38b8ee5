/**
 * Opens the ring's UDP sockets, and stops reading a socket while it is over its {@link ReceiveBudget}. The kernel then
 * drops the excess, so a flood cannot delay the other sockets or the timers, or reach the real-time CPU limit.
 */
import { createSocket, type Socket } from 'node:dgram';
import { isIPv6 } from 'node:net';
import { performance } from 'node:perf_hooks';
import { assert, type Log } from '@nyx/foundation';
import { REPEAT_MS } from '../core/links/drop-ledger.ts';
import { BUDGET_PERIOD_MS, ReceiveBudget } from '../core/links/receive-budget.ts';
import type { SocketOptions } from './ring-options.ts';

const BUFFER_BYTES = 8 * 1024 * 1024;
/**
 * The receive buffer of a flooded socket. A full buffer of the normal size would delay the peer's
 * datagrams by seconds, also after the flood has ended.
 */
const FLOODED_BUFFER_BYTES = 128 * 1024;
/**
 * A socket counts as flooded after this many unauthenticated datagrams in periods that all exceed the budget. The few
 * datagrams of a handshake can exceed it too, when many sockets share it, but they only wait in the buffer.
 */
const FLOOD_DATAGRAMS = 64;
/** A flood is logged after this many periods in a row. A peer can cause a shorter burst when this node restarts. */
const FLOOD_PERIODS = 10;

export interface SocketRequest {
  readonly address: string;
  readonly port: number;
  /** If set, the socket is connected: it receives only datagrams from the same port at this address. */
  readonly peerAddress?: string;
  /** The peer's port, if it is not the same. */
  readonly peerPort?: number;
  /** Processes a datagram. Returns true if it was authenticated, and so does not count against the budget. */
  readonly onDatagram: (sourceAddress: string, bytes: Uint8Array) => boolean;
  /** Called in each period in which the socket is flooded, and so may lose authentic datagrams. */
  readonly onFlooded?: () => void;
}

export interface BudgetedSocket {
  /** For sending and for socket options. Use {@link close} to close it. */
  readonly udp: Socket;
  /** See {@link SocketOptions.bindToInterface}. */
  bindToInterface(name: string | null): void;
  close(): void;
}

/** The libuv handle of a socket. */
interface UdpHandle {
  readonly fd: number;
  recvStart(): number;
  recvStop(): number;
}

interface Receiver {
  readonly request: SocketRequest;
  readonly udp: Socket;
  readonly handle: UdpHandle;
  isClosed: boolean;
  isPaused: boolean;
}

export class BudgetedSockets {
  readonly #log: Log;
  readonly #options: SocketOptions | undefined;
  readonly #budget = new ReceiveBudget<Receiver>();
  /** Each socket's unauthenticated datagrams and pauses since it last ended a period within its budget. */
  readonly #bursts = new Map<Receiver, { datagrams: number; periods: number }>();
  /** Ends the current period. It runs only while unauthenticated datagrams arrive. */
  #period: NodeJS.Timeout | null = null;
  #loggedMs = Number.NEGATIVE_INFINITY;
  #hasOptionFailed = false;

  constructor(log: Log, options: SocketOptions | undefined) {
    this.#log = log;
    this.#options = options;
  }

  /**
   * Opens a socket. Other sockets of the same user can share its address and port (SO_REUSEPORT). With SO_REUSEADDR,
   * any local user could bind them and take the ring's datagrams. Throws the system error of `bind`, or
   * `ERR_SOCKET_DGRAM_NOT_CONNECTED` if it cannot connect.
   */
  open(request: SocketRequest): BudgetedSocket {
    const udp = bindSocket(request, true);
    const receiver: Receiver = { request, udp, handle: handleOf(udp), isClosed: false, isPaused: false };
    udp.setRecvBufferSize(BUFFER_BYTES);
    udp.setSendBufferSize(BUFFER_BYTES);
    const { fd } = receiver.handle;
    try {
      this.#options?.verifyChecksumsOnArrival(fd);
      if (request.peerAddress !== undefined) this.#options?.ignoreIcmpErrors(fd);
    } catch (error) {
      const fields = { address: request.address, port: request.port, reason: String(error) };
      if (!this.#hasOptionFailed) this.#log.log('warn', 'a ring port has less protection against floods', fields);
      this.#hasOptionFailed = true;
    }
    udp.on('message', (bytes, source) => {
      const startMs = performance.now();
      if (!request.onDatagram(source.address, bytes)) this.#charge(receiver, performance.now() - startMs);
    });
    // Any ICMP errors that still arrive can be forged, so they say nothing about the peer. Node.js has built an
    // exception for each, so they get the highest charge.
    udp.on('error', () => this.#charge(receiver, Number.POSITIVE_INFINITY));
    const close = (): void => {
      receiver.isClosed = true;
      this.#bursts.delete(receiver);
      udp.close();
    };
    return { udp, bindToInterface: (name) => this.#options?.bindToInterface(fd, name), close };
  }

  #charge(receiver: Receiver, elapsedMs: number): void {
    if (receiver.isClosed) return;
    this.#startPeriod();
    const burst = this.#bursts.get(receiver) ?? { datagrams: 0, periods: 0 };
    this.#bursts.set(receiver, burst);
    burst.datagrams += 1;
    if (!this.#budget.charge(receiver, elapsedMs)) return;
    receiver.isPaused = true;
    receiver.handle.recvStop();
    burst.periods += 1;
    if (burst.datagrams < FLOOD_DATAGRAMS) return;
    receiver.udp.setRecvBufferSize(FLOODED_BUFFER_BYTES);
    if (burst.periods >= FLOOD_PERIODS) this.#logFlood(receiver.request);
    receiver.request.onFlooded?.();
  }

  #startPeriod(): void {
    this.#period ??= setTimeout(() => this.#endPeriod(), BUDGET_PERIOD_MS).unref();
  }

  #endPeriod(): void {
    this.#period = null;
    this.#budget.renew();
    for (const [receiver, { datagrams }] of this.#bursts) {
      if (receiver.isPaused) {
        receiver.isPaused = false;
        receiver.handle.recvStart();
        this.#startPeriod();
      } else {
        if (datagrams >= FLOOD_DATAGRAMS) receiver.udp.setRecvBufferSize(BUFFER_BYTES);
        this.#bursts.delete(receiver);
      }
    }
  }

  #logFlood({ address, port, peerAddress }: SocketRequest): void {
    const nowMs = performance.now();
    if (nowMs - this.#loggedMs < REPEAT_MS) return;
    this.#loggedMs = nowMs;
    const fields = { address, port, ...(peerAddress && { claimedSource: peerAddress }) };
    this.#log.log('warn', 'a ring port is flooded with unauthenticated datagrams; the excess is dropped', fields);
  }
}

/** Throws `EADDRINUSE` if any socket is bound to the port, including one that would share it, such as another ring's. */
export function checkPortIsFree(address: string, port: number): void {
  bindSocket({ address, port }, false).close();
}

function bindSocket(
  { address, port, peerAddress, peerPort = port }: Omit<SocketRequest, 'onDatagram'>,
  reusePort: boolean,
): Socket {
  const family = isIPv6(address) ? 6 : 4;
  const udp = createSocket({
    type: `udp${family}`,
    reusePort,
    // Bypass the resolver. The addresses are numeric, and Node.js would delay every datagram by one tick.
    lookup: (hostname, _options, callback) => callback(null, hostname, family),
  });
  try {
    udp.bindSync({ address, port });
    if (peerAddress !== undefined) udp.connectSync(peerPort, peerAddress);
    return udp;
  } catch (error) {
    udp.close();
    throw error;
  }
}

/** Node.js has no public API to pause a UDP socket or to get its descriptor. Nyx ships the release that it tests. */
function handleOf(udp: Socket): UdpHandle {
  const handle = Object.getOwnPropertySymbols(udp)
    .map((key): UdpHandle | undefined => Reflect.get(udp, key)?.handle)
    .find((each) => typeof each?.recvStop === 'function');
  assert(handle, 'this release of Node.js must expose the handle of a UDP socket');
  return handle;
}
