/**
 * Discovers the largest usable datagram size on one link to one peer.
 *
 * A datagram larger than the path MTU is sent as IP fragments, which most paths carry but some drop. While large frames
 * are being sent, heartbeats are padded to each size in {@link DATAGRAM_LENGTHS}, and the peer's heartbeats report the
 * largest size received recently. Only a reported size is used. The fallback, {@link SAFE_DATAGRAM_BYTES}, fits any
 * path that carries IP.
 */
import { ENVELOPE_BYTES } from '../protection/datagram-header.ts';

/** A datagram size that fits the 576 bytes that every IPv4 host must accept (RFC 791), with room for headers. */
export const SAFE_DATAGRAM_BYTES = 512;
/** A frame of more bytes starts the discovery. A shorter one needs at most three fragments, which cost less than probes. */
const DEMANDING_FRAME_BYTES = 1100;
/** Sizes to probe: a standard Ethernet frame, a jumbo frame, and close to the UDP maximum. */
export const DATAGRAM_LENGTHS: readonly number[] = [1452, 8900, 61_440];
/** Encoding overhead of a fragment message. */
const FRAGMENT_OVERHEAD_BYTES = 32;
/**
 * The maximum encoding overhead of a heartbeat. Frames leave as much unused, because a probe proves only that its own
 * size arrives, and most heartbeats have less overhead.
 */
const HEARTBEAT_OVERHEAD_BYTES = 48;
/** The padding that makes a heartbeat as long as the datagrams that are sent without discovery. It is not a probe. */
export const SAFE_PADDING_BYTES = SAFE_DATAGRAM_BYTES - ENVELOPE_BYTES - HEARTBEAT_OVERHEAD_BYTES;
export const PROBE_INTERVAL_MS = 500;
/**
 * How long this node keeps telling a peer that the peer's MTU probe arrived. Long enough to tolerate two consecutive
 * lost probes of each size.
 */
const ARRIVAL_LIFETIME_MS = 1500;
const ARRIVAL_LIFETIME_INTERVALS = 12;
const DEMAND_LIFETIME_MS = 5000;

export class PathProbe {
  readonly #arrivalLifetimeMs: number;
  #demandedAtMs = Number.NEGATIVE_INFINITY;
  #probedAtMs = Number.NEGATIVE_INFINITY;
  #turn = 0;
  #reported = 0;
  /** For each size in {@link DATAGRAM_LENGTHS}, when a probe of at least that size last arrived from the peer. */
  readonly #arrivedAtMs: number[] = DATAGRAM_LENGTHS.map(() => Number.NEGATIVE_INFINITY);

  constructor(heartbeatIntervalMs: number) {
    this.#arrivalLifetimeMs = Math.max(ARRIVAL_LIFETIME_MS, heartbeatIntervalMs * ARRIVAL_LIFETIME_INTERVALS);
  }

  /** Restarts the discovery of the largest usable datagram size, after a link failure or a new peer session. */
  restart(): void {
    this.#reported = 0;
    this.#arrivedAtMs.fill(Number.NEGATIVE_INFINITY);
    this.#probedAtMs = Number.NEGATIVE_INFINITY;
  }

  /** Returns the maximum plaintext size of one datagram. A large `frameBytes` also starts probing for larger sizes. */
  textBytes(frameBytes: number, nowMs: number): number {
    if (frameBytes > DEMANDING_FRAME_BYTES) this.#demandedAtMs = nowMs;
    return this.fragmentBytes + FRAGMENT_OVERHEAD_BYTES;
  }

  /** Maximum number of frame bytes per fragment. */
  get fragmentBytes(): number {
    return this.longestDatagram - ENVELOPE_BYTES - HEARTBEAT_OVERHEAD_BYTES - FRAGMENT_OVERHEAD_BYTES;
  }

  /** The largest datagram size that is known to get through. */
  get longestDatagram(): number {
    return Math.max(SAFE_DATAGRAM_BYTES, this.#reported);
  }

  /**
   * Returns the padding for the next message: 0, or enough to make it a probe. The probe sizes are used in rotation.
   * `overheadBytes` is the size of the message without padding.
   */
  padding(nowMs: number, overheadBytes = HEARTBEAT_OVERHEAD_BYTES): number {
    if (nowMs - this.#demandedAtMs > DEMAND_LIFETIME_MS) return 0;
    if (this.#turn === 0) {
      if (nowMs - this.#probedAtMs < PROBE_INTERVAL_MS) return 0;
      this.#probedAtMs = nowMs;
    }
    const length = DATAGRAM_LENGTHS[DATAGRAM_LENGTHS.length - 1 - this.#turn] ?? 0;
    this.#turn = (this.#turn + 1) % DATAGRAM_LENGTHS.length;
    return length - ENVELOPE_BYTES - overheadBytes;
  }

  /** Processes a peer's heartbeat: its padding, and the largest probe that the peer reports receiving. */
  onHeartbeat(paddingBytes: number, longestArrived: number, nowMs: number): void {
    this.onReport(longestArrived);
    if (paddingBytes > 0) this.onProbe(paddingBytes + ENVELOPE_BYTES + HEARTBEAT_OVERHEAD_BYTES, nowMs);
  }

  /** Records the largest probe that the other side reports receiving. */
  onReport(longestArrived: number): void {
    this.#reported = DATAGRAM_LENGTHS.includes(longestArrived) ? longestArrived : 0;
  }

  /** Records that a probe of `arrived` bytes came from the peer. */
  onProbe(arrived: number, nowMs: number): void {
    DATAGRAM_LENGTHS.forEach((length, index) => {
      if (arrived >= length) this.#arrivedAtMs[index] = nowMs;
    });
  }

  /** Returns the size of the largest probe recently received from the peer, or 0. This is reported back to the peer. */
  longestArrived(nowMs: number): number {
    for (let index = DATAGRAM_LENGTHS.length - 1; index >= 0; index -= 1) {
      const arrivedAtMs = this.#arrivedAtMs[index] ?? Number.NEGATIVE_INFINITY;
      if (nowMs - arrivedAtMs < this.#arrivalLifetimeMs) return DATAGRAM_LENGTHS[index] ?? 0;
    }
    return 0;
  }
}
