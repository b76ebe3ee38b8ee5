import { describe, expect, it } from 'vitest';
import { checkTiming, ringTimingOf, TIMING_PROFILES } from './timing-profiles.ts';

describe('the timing', () => {
  it.each(Object.values(TIMING_PROFILES))('of each profile is valid: $profile', (timing) => {
    expect(() => checkTiming(timing, timing.profile === 'vm' ? 120_000 : 20_000)).not.toThrow();
    const ring = ringTimingOf(timing);
    expect(ring.tokenHoldMs + 2 * ring.tokenRetransmitMs).toBeLessThan(ring.tokenTimeoutMs);
    expect(ring.tokenHoldMs).toBeLessThan(ring.tokenTimeoutMs / 3);
  });

  it.each([
    ['a heartbeat interval of 0', { heartbeatIntervalMs: 0 }, /heartbeatIntervalMs is 0; it must be from 5 to 600000/],
    [
      'a suspicion timeout below three heartbeats',
      { suspicionTimeoutMs: 80 },
      /must be at least 3 heartbeat intervals of 100/,
    ],
    [
      'a retransmit interval close to the token timeout',
      { tokenRetransmitMs: 900 },
      /must be at most a third of tokenTimeoutMs, 1000/,
    ],
    [
      'a join timeout equal to the consensus timeout',
      { joinTimeoutMs: 1200 },
      /must be below consensusTimeoutMs, 1200/,
    ],
    ['NaN', { mergeIntervalMs: Number.NaN }, /mergeIntervalMs is NaN/],
  ])('with %s is rejected, naming the setting', (_, change, words) => {
    expect(() => checkTiming({ ...TIMING_PROFILES.default, ...change })).toThrow(
      expect.objectContaining({ code: 'NYX_RING_TIMING_INVALID', message: expect.stringMatching(words) }),
    );
  });

  it('is rejected if the watchdog could fire while a new ring is forming', () => {
    expect(() => checkTiming(TIMING_PROFILES['wide-area'], 10_000)).toThrow(/it must be at least 18900 ms/);
  });
});
