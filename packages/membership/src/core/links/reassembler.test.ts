import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fragmentsOf, OPEN_BYTES_MAX, OPEN_FRAMES_MAX, Reassembler } from './reassembler.ts';

describe('fragments', () => {
  it('are reassembled despite reordering and duplicates', () => {
    const cases = fc.record({
      frame: fc.uint8Array({ maxLength: 5000 }),
      bytesMax: fc.integer({ min: 1, max: 2000 }),
      order: fc.array(fc.nat(), { minLength: 50, maxLength: 50 }),
    });
    fc.assert(
      fc.property(cases, ({ frame, bytesMax, order }) => {
        const fragments = fragmentsOf(frame, 1, bytesMax);
        if (fragments === null) return;
        const shuffled = fragments
          .flatMap((fragment, index) => [
            { fragment, key: order[index % 50] ?? 0 },
            { fragment, key: (order[(index + 7) % 50] ?? 0) + 1 },
          ])
          .sort((a, b) => a.key - b.key);
        const reassembler = new Reassembler();
        const whole = shuffled.flatMap(({ fragment }) => reassembler.add(fragment, 0) ?? []);
        expect(whole.length).toBeGreaterThanOrEqual(1);
        expect(Buffer.compare(whole[0] ?? new Uint8Array(0), frame)).toBe(0);
      }),
    );
  });

  it('are still reassembled after heavy traffic with many incomplete frames', () => {
    const reassembler = new Reassembler();
    const frame = new Uint8Array(60_000);
    for (let frameSeq = 1; frameSeq * frame.length < 3 * OPEN_BYTES_MAX; frameSeq += 1) {
      const fragments = fragmentsOf(frame, frameSeq, 20_000) ?? [];
      // Every tenth frame loses a fragment.
      const arrived = frameSeq % 10 === 0 ? fragments.slice(1) : fragments;
      const whole = arrived.map((fragment) => reassembler.add(fragment, 0)).filter((each) => each !== null);
      expect(whole).toHaveLength(frameSeq % 10 === 0 ? 0 : 1);
    }
  });

  it('are not mixed across links with different fragment sizes', () => {
    const frame = Uint8Array.from({ length: 100 }, (_, index) => index);
    const [firstShort, lastShort] = fragmentsOf(frame, 1, 60) ?? [];
    const [firstLong, lastLong] = fragmentsOf(frame, 1, 80) ?? [];
    if (!firstShort || !lastShort || !firstLong || !lastLong) throw new Error('each frame should have two fragments');
    const reassembler = new Reassembler();
    expect(reassembler.add(firstShort, 0)).toBeNull();
    expect(reassembler.add(lastLong, 1)).toBeNull();
    expect(reassembler.add(firstLong, 1)).toEqual(frame);
    expect(reassembler.openFrames).toBe(0);
  });

  it('are not created if a frame would need too many', () => {
    expect(fragmentsOf(new Uint8Array(10_000), 1, 1)).toBeNull();
  });

  it('of incomplete frames are evicted oldest first to stay within the limits', () => {
    const reassembler = new Reassembler();
    for (let frameSeq = 1; frameSeq <= 3 * OPEN_FRAMES_MAX; frameSeq += 1) {
      reassembler.add({ type: 'fragment', frameSeq, index: 0, count: 2, bytes: new Uint8Array(10) }, 0);
    }
    expect(reassembler.openFrames).toBe(OPEN_FRAMES_MAX);
    for (let frameSeq = 1; frameSeq <= 20; frameSeq += 1) {
      reassembler.add(
        {
          type: 'fragment',
          frameSeq: 10_000 + frameSeq,
          index: 0,
          count: 2,
          bytes: new Uint8Array(OPEN_BYTES_MAX / 8),
        },
        0,
      );
    }
    expect(reassembler.openFrames).toBeLessThanOrEqual(8);
  });
});
