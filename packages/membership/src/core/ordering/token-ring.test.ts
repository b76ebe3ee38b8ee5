/** Tests token handling with a single member and its outbox, including token holding in a two-node ring. */
import { incarnation, nodeId } from '@nyx/foundation';
import { beforeEach, describe, expect, test } from 'vitest';
import type { RingEffects } from '../ring/effects.ts';
import { decodeFrame, encodeMessage } from '../ring/frame-codec.ts';
import type { TokenFrame } from '../ring/frames.ts';
import { DEFAULT_RING_LIMITS, type RingTiming } from '../ring/options.ts';
import { Outbox } from '../ring/outbox.ts';
import { RingInstance } from './ring-instance.ts';
import type { FrameContent } from './submission-queue.ts';
import { TokenRing } from './token-ring.ts';

const RING = { seq: 4, representative: nodeId(1) };
const TIMING: RingTiming = {
  tokenTimeoutMs: 1000,
  tokenCoefficientMs: 200,
  tokenRetransmitMs: 240,
  tokenHoldMs: 330,
  tokenLingerMs: 2,
  joinTimeoutMs: 50,
  consensusTimeoutMs: 1200,
  mergeIntervalMs: 200,
};
/** Token rotations after which a member counts as having failed to receive. */
const ROTATIONS = 50;
const PARTS = { safe: false, continues: false, continued: false };
const content = (length: number): FrameContent => ({ ...PARTS, entries: [new Uint8Array(length)] });

/** A ring member that the test feeds tokens and messages directly. */
class Member {
  readonly queue: FrameContent[] = [];
  readonly instance: RingInstance;
  readonly ring: TokenRing;
  readonly #outbox = new Outbox();
  readonly #other: number;
  /** The last token that this member forwarded. */
  passedOn: TokenFrame | null = null;
  #tokenSeq = 0;
  #seq = 0;

  constructor(self: number, size: number) {
    const members = Array.from({ length: size }, (_, index) => ({
      node: nodeId(index + 1),
      incarnation: incarnation(index + 1),
    }));
    this.#other = self === 1 ? 2 : 1;
    this.instance = new RingInstance(RING, members);
    this.ring = new TokenRing({
      self: nodeId(self),
      instance: this.instance,
      timing: TIMING,
      limits: { ...DEFAULT_RING_LIMITS, stuckRotationsMax: ROTATIONS },
      outbox: this.#outbox,
      source: () => this.queue.shift() ?? null,
      onVisit: () => {},
    });
  }

  /** Receives a message from the other member, and delivers it immediately if possible. */
  hear(length: number, safe = false): void {
    this.#seq += 1;
    const place = { ring: RING, seq: this.#seq, sender: nodeId(this.#other), recovered: null };
    this.ring.onMessage(encodeMessage({ ...place, ...content(length), safe }));
    while (this.instance.nextDeliverable() !== null);
  }

  /** Receives a token with the given field overrides. Returns the types of the frames sent in response. */
  takeToken(news: Partial<TokenFrame> = {}): readonly string[] {
    this.#tokenSeq += 10;
    const token: TokenFrame = {
      type: 'token',
      ring: RING,
      tokenSeq: this.#tokenSeq,
      seq: this.#seq,
      aru: this.#seq,
      aruMember: null,
      retransmit: [],
      framesInRotation: 1,
      idleRotations: 0,
      ...news,
    };
    expect(this.ring.onToken(token)).toBe(null);
    return this.sent();
  }

  /** Returns the types of the frames sent since the last call. */
  sent(): readonly string[] {
    const { send }: RingEffects = this.#outbox.take();
    return send.map(({ frame }) => {
      const decoded = decodeFrame(frame);
      if (typeof decoded === 'string') return decoded;
      if (decoded.type === 'message') this.#seq = decoded.seq;
      if (decoded.type === 'token') this.passedOn = decoded;
      return decoded.type;
    });
  }
}

describe('the token of a ring of two', () => {
  let member = new Member(2, 2);
  beforeEach(() => {
    member = new Member(2, 2);
  });

  test('stays for a moment with who was given a short message, and takes the answer along', () => {
    member.hear(100);
    expect(member.takeToken()).toEqual([]);
    member.queue.push(content(10));
    member.ring.wake();
    expect(member.sent()).toEqual(['message', 'token']);
  });

  test('goes on when the moment has passed, and when it is asked for', () => {
    member.hear(100);
    member.takeToken();
    member.ring.onHoldFired();
    expect(member.sent()).toEqual(['token']);
    member.hear(100);
    member.takeToken();
    member.ring.onRelease();
    expect(member.sent()).toEqual(['token']);
  });

  test('goes on at once behind long messages, behind none, and while a safe one waits', () => {
    expect(member.takeToken()).toEqual(['token']);
    member.hear(5000);
    expect(member.takeToken()).toEqual(['token']);
    member.hear(100, true);
    expect(member.takeToken()).toEqual(['token']);
  });

  test('is asked for by who has sent a short message and has another, and not behind a long one', () => {
    member.queue.push(content(100));
    expect(member.takeToken()).toEqual(['message', 'token']);
    member.ring.wake();
    expect(member.sent()).toEqual(['release-token']);
    member.ring.wake();
    expect(member.sent()).toEqual([]);
    member.queue.push(content(5000));
    expect(member.takeToken()).toEqual(['message', 'token']);
    member.ring.wake();
    expect(member.sent()).toEqual([]);
  });

  test('goes on at once in larger rings, where the answer may come from anyone', () => {
    const ofThree = new Member(2, 3);
    ofThree.hear(100);
    expect(ofThree.takeToken()).toEqual(['token']);
  });
});

describe('a member that lacks a message', () => {
  const takeTokens = (member: Member, count: number, aru: number): void => {
    for (let turn = 0; turn < count; turn++) member.takeToken({ seq: aru + 1, aru, aruMember: nodeId(3) });
  };

  test('is given up once the ring has waited for it for long, without a break', () => {
    const member = new Member(2, 3);
    takeTokens(member, ROTATIONS, 1);
    expect(member.ring.memberFailedToReceive).toBeNull();
    takeTokens(member, 1, 1);
    expect(member.ring.memberFailedToReceive).toBe(3);
    takeTokens(member, 1, 2);
    expect(member.ring.memberFailedToReceive).toBeNull();
  });

  test('is not given up for what was made good, however often that happens', () => {
    const member = new Member(2, 3);
    for (let aru = 1; aru < 4; aru++) {
      takeTokens(member, ROTATIONS, aru);
      expect(member.ring.memberFailedToReceive).toBeNull();
    }
  });
});

describe('what a member at fault has put on the token does not stay there:', () => {
  test('a request for what all hold', () => {
    const member = new Member(2, 3);
    member.hear(100);
    member.takeToken();
    member.takeToken();
    member.instance.discardSettled();
    expect(member.instance.store.size).toBe(0);
    member.takeToken({ retransmit: [1] });
    expect(member.passedOn?.retransmit).toEqual([]);
  });

  test('frames of a rotation in which nobody has sent any', () => {
    const member = new Member(1, 3);
    member.takeToken({ framesInRotation: 80 });
    member.takeToken({ framesInRotation: 80 });
    expect(member.passedOn).toMatchObject({ framesInRotation: 80, idleRotations: 1 });
    member.takeToken({ framesInRotation: 80, idleRotations: 1 });
    expect(member.passedOn).toMatchObject({ framesInRotation: 0, idleRotations: 2 });
  });
});
