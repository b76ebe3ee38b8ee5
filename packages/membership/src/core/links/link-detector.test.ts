/** Tests when a link counts as up. */
import { expect, test } from 'vitest';
import type { Heartbeat } from './link-codec.ts';
import { LinkDetector, REPLIES_FOR_LINK_UP } from './link-detector.ts';

const ANSWER_WITHIN_MS = 320;

const answer = (seq: number, echoSeq: number): Heartbeat => ({
  type: 'heartbeat',
  seq,
  echoSeq,
  echoHeldUs: 0,
  contactAgeMs: 0,
  echoSession: 1,
  paddingBytes: 0,
  longestArrived: 0,
  asks: false,
  multicast: null,
  flooded: false,
});

test('ignores a reply to a heartbeat that is older than the suspicion timeout', () => {
  const detector = new LinkDetector(0, ANSWER_WITHIN_MS);
  detector.nextHeartbeat(10);
  expect(detector.onHeartbeat(answer(1, 1), true, 10 + ANSWER_WITHIN_MS + 1)).toBe('nothing');
  expect(detector.state).toBe('down');
  // The late reply still proves that the peer was alive after the heartbeat was sent.
  expect(detector.answeredSentAtMs).toBe(10);
});

test('brings the link up on a reply that arrives exactly at the timeout', () => {
  const detector = new LinkDetector(0, ANSWER_WITHIN_MS);
  detector.nextHeartbeat(10);
  expect(detector.onHeartbeat(answer(1, 1), true, 10 + ANSWER_WITHIN_MS)).toBe('rise');
  expect(detector.state).toBe('up');
});

test('counts a flap if the link returns, but not if the peer has restarted', () => {
  const detector = new LinkDetector(0, ANSWER_WITHIN_MS);
  const bringUp = () => {
    for (let replies = 0; replies < REPLIES_FOR_LINK_UP; replies++) {
      const { seq } = detector.nextHeartbeat(0);
      detector.onHeartbeat(answer(seq, seq), true, 0);
    }
    expect(detector.state).toBe('up');
  };
  bringUp();
  detector.fail(0);
  detector.restart(0);
  bringUp();
  expect(detector.flaps).toBe(0);
  detector.fail(0);
  bringUp();
  expect(detector.flaps).toBe(1);
});
