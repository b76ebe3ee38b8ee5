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
  takeToken(overrides: Partial<TokenFrame> = {}): readonly string[] {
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
      ...overrides,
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

describe('the token in a two-node ring', () => {
  let member = new Member(2, 2);
  beforeEach(() => {
    member = new Member(2, 2);
  });

  test('is held briefly after a short message, so that the reply can be sent immediately', () => {
    member.hear(100);
    expect(member.takeToken()).toEqual([]);
    member.queue.push(content(10));
    member.ring.wake();
    expect(member.sent()).toEqual(['message', 'token']);
  });

  test('is forwarded when the hold expires or the peer requests it', () => {
    member.hear(100);
    member.takeToken();
    member.ring.onHoldFired();
    expect(member.sent()).toEqual(['token']);
    member.hear(100);
    member.takeToken();
    member.ring.onRelease();
    expect(member.sent()).toEqual(['token']);
  });

  test('is not held after a long message, after no message, or while a safe message is pending', () => {
    expect(member.takeToken()).toEqual(['token']);
    member.hear(5000);
    expect(member.takeToken()).toEqual(['token']);
    member.hear(100, true);
    expect(member.takeToken()).toEqual(['token']);
  });

  test('is requested by a member that last sent a short message, but not a long one', () => {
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

  test('is not held in larger rings, where any member may reply', () => {
    const ofThree = new Member(2, 3);
    ofThree.hear(100);
    expect(ofThree.takeToken()).toEqual(['token']);
  });
});

describe('a member that is missing a message', () => {
  const takeTokens = (member: Member, count: number, aru: number): void => {
    for (let turn = 0; turn < count; turn++) member.takeToken({ seq: aru + 1, aru, aruMember: nodeId(3) });
  };

  test('is marked as failed to receive after too many rotations without progress', () => {
    const member = new Member(2, 3);
    takeTokens(member, ROTATIONS, 1);
    expect(member.ring.memberFailedToReceive).toBeNull();
    takeTokens(member, 1, 1);
    expect(member.ring.memberFailedToReceive).toBe(3);
    takeTokens(member, 1, 2);
    expect(member.ring.memberFailedToReceive).toBeNull();
  });

  test('is not marked as failed if it always catches up in time', () => {
    const member = new Member(2, 3);
    for (let aru = 1; aru < 4; aru++) {
      takeTokens(member, ROTATIONS, aru);
      expect(member.ring.memberFailedToReceive).toBeNull();
    }
  });
});

describe('invalid token fields from a faulty member are cleared:', () => {
  test('a retransmission request for a message that all members have', () => {
    const member = new Member(2, 3);
    member.hear(100);
    member.takeToken();
    member.takeToken();
    member.instance.discardSettled();
    expect(member.instance.store.size).toBe(0);
    member.takeToken({ retransmit: [1] });
    expect(member.passedOn?.retransmit).toEqual([]);
  });

  test('a nonzero frame count after an idle rotation', () => {
    const member = new Member(1, 3);
    member.takeToken({ framesInRotation: 80 });
    member.takeToken({ framesInRotation: 80 });
    expect(member.passedOn).toMatchObject({ framesInRotation: 80, idleRotations: 1 });
    member.takeToken({ framesInRotation: 80, idleRotations: 1 });
    expect(member.passedOn).toMatchObject({ framesInRotation: 0, idleRotations: 2 });
  });
});
