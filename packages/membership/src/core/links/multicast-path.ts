/**
 * Verifies that multicast reaches one peer on one link, and records which of the peer's probes arrive here.
 *
 * A node sends one numbered probe to the group per heartbeat interval (a round), and each peer reports the highest
 * round in its unicast heartbeats. A round counts as missed only if a heartbeat arrives in it without a higher round.
 * No clock is involved, so a stalled node or a dead link is not mistaken for a multicast failure.
 */
import type { MulticastState } from '../../contract.ts';
import { FLOOD_MEMORY_MS } from './flooded-links.ts';
import type { MulticastReport } from './link-codec.ts';
import { PathProbe } from './path-probe.ts';

/** Multicast has failed after this many consecutive missed rounds. */
const MISSES_FOR_FAILURE = 4;
/** The limit before the first confirmation. It is higher because a switch needs time to learn a new group member. */
const MISSES_FOR_FIRST_FAILURE = 20;
/** Consecutive confirmed rounds after which a failed path is used again. */
const CONFIRMATIONS_FOR_RECOVERY = 10;

export class MulticastPath {
  /** Datagram sizes are probed separately from unicast, because multicast may take another route. */
  readonly sizes: PathProbe;
  #state: MulticastState = 'unverified';
  #receivedRound = 0;
  #floodedUntilMs = Number.NEGATIVE_INFINITY;
  /** The highest round that the peer has reported, or `null` before its first report. */
  #confirmedRound: number | null = null;
  #countedRound = 0;
  #misses = 0;
  #confirmations = 0;

  constructor(heartbeatIntervalMs: number) {
    this.sizes = new PathProbe(heartbeatIntervalMs);
  }

  get state(): MulticastState {
    return this.#state;
  }

  /** Ignores probes during a flood. The few that arrive would make the peer switch back and forth, and log each time. */
  noteFlood(nowMs: number): void {
    this.#floodedUntilMs = nowMs + FLOOD_MEMORY_MS;
  }

  /** Records a probe from the peer. */
  onProbe(round: number, datagramBytes: number, nowMs: number): void {
    if (nowMs < this.#floodedUntilMs) return;
    this.#receivedRound = Math.max(this.#receivedRound, round);
    this.sizes.onProbe(datagramBytes, nowMs);
  }

  /** Returns the report for the next heartbeat to the peer. */
  report(nowMs: number): MulticastReport {
    return { round: this.#receivedRound, longestArrived: this.sizes.longestArrived(nowMs) };
  }

  /** Processes the report in a heartbeat from the peer. `round` is this node's current round. */
  onReport(report: MulticastReport | null, round: number): void {
    if (report === null) {
      this.#state = 'disabled-on-peer';
      this.#misses = 0;
      return;
    }
    if (this.#state === 'disabled-on-peer') this.#state = 'unverified';
    this.sizes.onReport(report.longestArrived);
    // The first report confirms nothing: its round may date from before a link failure or a change of the group.
    this.#confirmedRound ??= report.round;
    if (report.round > this.#confirmedRound) this.#confirm(report.round);
    else if (round > this.#countedRound) this.#miss();
    this.#countedRound = round;
  }

  #confirm(round: number): void {
    this.#confirmedRound = round;
    this.#misses = 0;
    this.#confirmations += 1;
    if (this.#state !== 'failed' || this.#confirmations >= CONFIRMATIONS_FOR_RECOVERY) this.#state = 'active';
  }

  #miss(): void {
    this.#misses += 1;
    // A single miss is normal: the peer's heartbeat and this round's probe may cross on the network.
    if (this.#misses > 1) this.#confirmations = 0;
    const missesMax = this.#state === 'unverified' ? MISSES_FOR_FIRST_FAILURE : MISSES_FOR_FAILURE;
    if (this.#misses >= missesMax) this.#state = 'failed';
  }
}
