/**
 * Failure detector for one link to one peer.
 *
 * A "proof" is a heartbeat from the peer that echoes a newer local heartbeat than any before, which shows that the link
 * works in both directions. A one-way link is therefore down on both sides. An echo of a heartbeat older than the
 * suspicion timeout is not a proof. Stalls of the local event loop do not count against the peer, up to a limit: see
 * {@link LinkDetector.limitSilence}.
 */
import type { Heartbeat } from './link-codec.ts';

/**
 * Consecutive heartbeat replies needed to bring a failed link back up. The first link-up in a session needs only one.
 */
export const REPLIES_FOR_LINK_UP = 3;
const SENT_REMEMBERED = 256;
const ROUND_TRIP_WEIGHT = 1 / 8;

export type LinkState = 'up' | 'down';

export class LinkDetector {
  #seq = 0;
  readonly #sentAtMs = new Float64Array(SENT_REMEMBERED);
  #heardSeq = 0;
  #heardAtMs = 0;
  #echoedSeq = 0;
  /** How long the peer had received nothing on this link when it sent its newest heartbeat. */
  #peerWaitedMs = 0;
  /** Arrival time of the last valid heartbeat reply. */
  #provenAtMs: number;
  /** Send time of the newest local heartbeat that the peer has echoed. */
  #answeredSentAtMs = Number.NEGATIVE_INFINITY;
  /** Start of the suspicion timer: the last valid reply, moved forward by the duration of local stalls. */
  #silentSinceMs: number;
  #proofsInRow = 0;
  #hasBeenUp = false;
  #state: LinkState = 'down';
  #changedAtMs: number;
  #roundTripUs: number | null = null;
  #flaps = 0;
  readonly #answerWithinMs: number;

  /**
   * Only replies within `answerWithinMs` count. If this detector replaces another one, `formerSeq` is the sequence
   * number of the last heartbeat sent.
   */
  constructor(nowMs: number, answerWithinMs: number, formerSeq = 0) {
    this.#answerWithinMs = answerWithinMs;
    this.#seq = formerSeq;
    this.#echoedSeq = formerSeq;
    this.#provenAtMs = nowMs;
    this.#silentSinceMs = nowMs;
    this.#changedAtMs = nowMs;
  }

  /** Sequence number of the last heartbeat that this node sent on the link. */
  get seq(): number {
    return this.#seq;
  }
  /**
   * Send time of the newest heartbeat that the peer has answered. The peer was alive after that time, however late the
   * reply was read.
   */
  get answeredSentAtMs(): number {
    return this.#answeredSentAtMs;
  }

  /** The end of the period in which the peer says that it received nothing on this link. Delays only make it earlier. */
  get deafUntilMs(): number {
    return Math.min(this.#answeredSentAtMs + this.#peerWaitedMs, this.#heardAtMs);
  }

  /** Up to `untilMs`, the peer had no answer on this link to any heartbeat that it sent after the returned time. */
  unansweredSinceMs(untilMs: number): number {
    if (untilMs > this.deafUntilMs) return this.#heardAtMs;
    return Math.max(this.#heardAtMs - this.#peerWaitedMs, this.#answeredSentAtMs);
  }

  /** The consecutive replies since the link went down. */
  get repliesInRow(): number {
    return this.#proofsInRow;
  }

  get state(): LinkState {
    return this.#state;
  }
  get changedAtMs(): number {
    return this.#changedAtMs;
  }
  get roundTripUs(): number | null {
    return this.#roundTripUs === null ? null : Math.round(this.#roundTripUs);
  }
  /** How often the link has failed and returned within a session of the peer. A restart of the peer is not the link's fault. */
  get flaps(): number {
    return this.#flaps;
  }

  /**
   * Resets the detector for a new peer session, whose heartbeats start at 1 and which has received none from this node.
   */
  restart(nowMs: number): void {
    this.#heardSeq = 0;
    this.#echoedSeq = this.#seq;
    this.#provenAtMs = nowMs;
    this.#silentSinceMs = nowMs;
    this.#proofsInRow = 0;
    this.#hasBeenUp = false;
    this.#roundTripUs = null;
    this.#answeredSentAtMs = Number.NEGATIVE_INFINITY;
    if (this.#state === 'up') this.#fall(nowMs);
  }

  /** Returns the sequence and echo fields of the next heartbeat. The caller must send it immediately. */
  nextHeartbeat(nowMs: number): Pick<Heartbeat, 'seq' | 'echoSeq' | 'echoHeldUs'> {
    this.#seq += 1;
    this.#sentAtMs[this.#seq % SENT_REMEMBERED] = nowMs;
    const heldMs = this.#heardSeq === 0 ? 0 : nowMs - this.#heardAtMs;
    return { seq: this.#seq, echoSeq: this.#heardSeq, echoHeldUs: Math.round(heldMs * 1000) };
  }

  /**
   * Processes a heartbeat from the peer's accepted session. `echoesUs` is true if its echo refers to this node's
   * current session.
   */
  onHeartbeat(heartbeat: Heartbeat, echoesUs: boolean, nowMs: number): 'proof' | 'rise' | 'nothing' {
    if (heartbeat.seq > this.#heardSeq) {
      this.#heardSeq = heartbeat.seq;
      this.#heardAtMs = nowMs;
      this.#peerWaitedMs = echoesUs && heartbeat.echoSeq === this.#echoedSeq ? heartbeat.echoHeldUs / 1000 : 0;
    }
    const echo = heartbeat.echoSeq;
    if (!echoesUs || echo <= this.#echoedSeq || echo > this.#seq) return 'nothing';
    this.#echoedSeq = echo;
    if (this.#seq - echo >= SENT_REMEMBERED) return 'nothing';
    this.#answeredSentAtMs = this.#sentAtMs[echo % SENT_REMEMBERED] ?? this.#answeredSentAtMs;
    // Do not count a heartbeat reply that took longer than the suspicion timeout: it does not show that the link works
    // now.
    if (nowMs - this.#answeredSentAtMs > this.#answerWithinMs) return 'nothing';
    this.#measure(echo, heartbeat.echoHeldUs, nowMs);
    this.#provenAtMs = nowMs;
    this.#silentSinceMs = nowMs;
    if (this.#state === 'up') return 'proof';
    this.#proofsInRow += 1;
    if (this.#hasBeenUp && this.#proofsInRow < REPLIES_FOR_LINK_UP) return 'proof';
    if (this.#hasBeenUp) this.#flaps += 1;
    this.#state = 'up';
    this.#hasBeenUp = true;
    this.#changedAtMs = nowMs;
    return 'rise';
  }

  /** Returns the time since the last valid reply, excluding local stalls. */
  silentMs(nowMs: number): number {
    return nowMs - this.#silentSinceMs;
  }

  /** Returns the time since the last valid reply, including local stalls. */
  unprovenMs(nowMs: number): number {
    return nowMs - this.#provenAtMs;
  }

  /** Returns the time at which the link will have had no reply for `timeoutMs`. */
  silentAtMs(timeoutMs: number): number {
    return this.#silentSinceMs + timeoutMs;
  }

  /** Sets the suspicion timer back to at most `silentMs`, because this node could not listen for a while. */
  limitSilence(silentMs: number, nowMs: number): void {
    this.#silentSinceMs = Math.max(this.#silentSinceMs, nowMs - Math.max(0, silentMs));
  }

  /** Marks the link as down. The caller decides when it has timed out. */
  fail(nowMs: number): void {
    if (this.#state === 'up') this.#fall(nowMs);
  }

  /**
   * Resets the count of consecutive heartbeat replies, so that a failed link that replies only intermittently is not
   * marked as up.
   */
  breakRow(): void {
    this.#proofsInRow = 0;
  }

  #fall(nowMs: number): void {
    this.#state = 'down';
    this.#changedAtMs = nowMs;
    this.#proofsInRow = 0;
  }

  #measure(echo: number, heldUs: number, nowMs: number): void {
    const sampleUs = Math.max(0, (nowMs - (this.#sentAtMs[echo % SENT_REMEMBERED] ?? nowMs)) * 1000 - heldUs);
    this.#roundTripUs =
      this.#roundTripUs === null ? sampleUs : this.#roundTripUs + (sampleUs - this.#roundTripUs) * ROUND_TRIP_WEIGHT;
  }
}
