/**
 * Challenge-response handshake that decides which session of a peer to accept.
 *
 * An authentic datagram may be a replay, so it does not prove that its sender is alive. Each side therefore sends a
 * random challenge and accepts a session only once that session echoes it. A challenge is valid for one acceptance and
 * a few seconds. The previous challenge is also accepted, because its reply may be in flight. No synchronized clock or
 * persistent state is needed.
 *
 * The formats and settings in a hello are checked too, because a live peer with the right key may still be configured
 * differently.
 */
import type { Incarnation, Random } from '@nyx/foundation';
import { type Hello, KEYS_MAX, type StatedTiming } from '../links/link-codec.ts';
import { DATAGRAM_FORMAT, hexadecimal } from './datagram-header.ts';
import type { SessionKey } from './keyring.ts';
import { ReplayWindow } from './replay-window.ts';

export const CHALLENGE_LIFETIME_MS = 2000;
const CHALLENGE_LENGTH = 16;
const NOTHING = new Uint8Array(0);

/** A peer session that has passed the challenge. */
export interface AcceptedSession {
  readonly name: string;
  readonly session: Uint8Array;
  readonly incarnation: Incarnation;
  readonly timing: StatedTiming | null;
  readonly keys: Map<string, SessionKey>;
  /** Replay windows for datagrams, indexed by link. */
  readonly windows: ReplayWindow[];
  /** Replay window for frames across all links, because a frame may be sent on several. */
  readonly frames: ReplayWindow;
}

export type HelloOutcome =
  /** No change. `wantsAnswer` is true if replying with a hello would advance the handshake. */
  | { readonly type: 'known'; readonly wantsAnswer: boolean }
  /** The session has just been accepted and replaces any earlier one. */
  | { readonly type: 'accepted'; readonly session: AcceptedSession }
  | { readonly type: 'format-refused'; readonly formats: readonly number[] }
  | { readonly type: 'settings-differ' };

export interface HandshakeOptions {
  readonly random: Random;
  readonly linkCount: number;
  /** The session ID of this process. */
  readonly ownSession: Uint8Array;
  readonly settingsDigest: Uint8Array;
  readonly timing: StatedTiming | null;
}

const isSame = (a: Uint8Array, b: Uint8Array): boolean =>
  a.length === b.length && a.every((byte, index) => byte === b[index]);

export class Handshake {
  #options: HandshakeOptions;
  #accepted: AcceptedSession | null = null;
  #challenge: Uint8Array;
  #formerChallenge: Uint8Array = NOTHING;
  #challengeSinceMs: number;
  #peerChallenge: Uint8Array = NOTHING;
  #peerKeyIds: readonly string[] = [];
  #isAcceptedByPeer = false;

  constructor(options: HandshakeOptions, nowMs: number) {
    this.#options = options;
    this.#challenge = options.random.bytes(CHALLENGE_LENGTH);
    this.#challengeSinceMs = nowMs;
  }

  get accepted(): AcceptedSession | null {
    return this.#accepted;
  }

  get peerKeyIds(): readonly string[] {
    return this.#peerKeyIds;
  }

  /** True if both sides have accepted each other's session, so no more hellos are needed. */
  get isComplete(): boolean {
    return this.#accepted !== null && this.#isAcceptedByPeer;
  }

  /**
   * Applies a new link count and settings digest. The accepted session is kept. On a new link, all earlier datagrams of
   * that session count as replays.
   */
  reconfigure(linkCount: number, settingsDigest: Uint8Array): void {
    this.#options = { ...this.#options, linkCount, settingsDigest };
    const windows = this.#accepted?.windows;
    if (!windows) return;
    const newest = Math.max(0, ...windows.map((window) => window.highest));
    while (windows.length < linkCount) windows.push(new ReplayWindow(newest));
  }

  /** Records that the peer has accepted this node's session. */
  confirmAcceptance(): void {
    this.#isAcceptedByPeer = true;
  }

  /** Returns the next hello for the peer, with a new challenge if the current one has expired. */
  hello(incarnation: Incarnation, keyIds: readonly string[], nowMs: number): Hello {
    if (nowMs - this.#challengeSinceMs >= CHALLENGE_LIFETIME_MS) this.#renewChallenge(nowMs);
    return {
      type: 'hello',
      incarnation,
      challenge: this.#challenge,
      echo: this.#peerChallenge,
      acceptedSession: this.#accepted?.session ?? NOTHING,
      formats: [DATAGRAM_FORMAT],
      settingsDigest: this.#options.settingsDigest,
      // The peer would drop a hello with more key IDs, and this node could not join.
      keyIds: keyIds.slice(0, KEYS_MAX),
      timing: this.#options.timing,
    };
  }

  /** The peer's latest challenge, which this node must echo. Empty if there is none. */
  get peerChallenge(): Uint8Array {
    return this.#peerChallenge;
  }

  /** True if `echo` matches a challenge from this node that is still valid. */
  isFresh(echo: Uint8Array, nowMs: number): boolean {
    if (echo.length !== CHALLENGE_LENGTH) return false;
    const ageMs = nowMs - this.#challengeSinceMs;
    if (isSame(echo, this.#challenge)) return ageMs < 2 * CHALLENGE_LIFETIME_MS;
    return isSame(echo, this.#formerChallenge) && ageMs < CHALLENGE_LIFETIME_MS;
  }

  /** Processes an authenticated hello from `session`. */
  onHello(hello: Hello, session: Uint8Array, nowMs: number): HelloOutcome {
    this.#peerChallenge = hello.challenge;
    this.#peerKeyIds = hello.keyIds;
    const name = hexadecimal(session);
    const isPresent = this.#accepted?.name === name;
    if (!isPresent) {
      if (!this.isFresh(hello.echo, nowMs)) return { type: 'known', wantsAnswer: true };
      if (!hello.formats.includes(DATAGRAM_FORMAT)) return { type: 'format-refused', formats: hello.formats };
      if (!isSame(hello.settingsDigest, this.#options.settingsDigest)) return { type: 'settings-differ' };
    }
    const acceptsUs = isSame(hello.acceptedSession, this.#options.ownSession);
    if (isPresent) {
      this.#isAcceptedByPeer = this.#isAcceptedByPeer || acceptsUs;
      return { type: 'known', wantsAnswer: !acceptsUs };
    }
    this.#renewChallenge(nowMs);
    this.#formerChallenge = NOTHING;
    this.#isAcceptedByPeer = acceptsUs;
    this.#accepted = {
      name,
      session: Uint8Array.from(session),
      incarnation: hello.incarnation,
      timing: hello.timing,
      keys: new Map(),
      windows: Array.from({ length: this.#options.linkCount }, () => new ReplayWindow()),
      frames: new ReplayWindow(),
    };
    return { type: 'accepted', session: this.#accepted };
  }

  #renewChallenge(nowMs: number): void {
    this.#formerChallenge = this.#challenge;
    this.#challenge = this.#options.random.bytes(CHALLENGE_LENGTH);
    this.#challengeSinceMs = nowMs;
  }
}
