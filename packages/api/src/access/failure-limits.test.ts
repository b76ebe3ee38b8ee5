/** Tests the rate limit for wrong tokens: when it starts, when it ends, and that its memory is bounded. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FailureLimit, PasswordLimit } from './failure-limits.ts';

const limitAt = () => {
  const clock = { ms: 0, nowMs: () => clock.ms };
  return { clock, limit: new FailureLimit(clock, 'tokens') };
};
const fail = (limit: FailureLimit, address: string, count: number) => {
  for (let index = 0; index < count; index++) limit.countFailure(address);
};

describe('the failure limit', () => {
  it('blocks only the offending address, after ten failures and for the rest of the minute', () => {
    const { clock, limit } = limitAt();
    fail(limit, 'a', 9);
    expect(limit.waitMs('a')).toBe(0);
    clock.ms = 20_000;
    fail(limit, 'a', 1);
    expect([limit.waitMs('a'), limit.waitMs('b')]).toEqual([40_000, 0]);
    clock.ms = 60_000;
    expect(limit.waitMs('a')).toBe(0);
    fail(limit, 'a', 1);
    expect(limit.waitMs('a')).toBe(0);
  });

  it('never blocks for longer than a minute', () => {
    fc.assert(
      fc.property(fc.array(fc.record({ waitMs: fc.nat(70_000), address: fc.constantFrom('a', 'b') })), (events) => {
        const { clock, limit } = limitAt();
        for (const { waitMs, address } of events) {
          clock.ms += waitMs;
          limit.countFailure(address);
          expect(limit.waitMs(address)).toBeLessThanOrEqual(60_000);
        }
      }),
    );
  });

  it('tracks a bounded number of addresses', () => {
    const { limit } = limitAt();
    fail(limit, 'first', 10);
    for (let index = 0; index < 2000; index++) limit.countFailure(`10.0.${index >> 8}.${index & 255}`);
    expect(limit.waitMs('first')).toBe(0);
  });
});

describe('the password rate limit', () => {
  function guarded() {
    const { clock } = limitAt();
    const limit = new PasswordLimit(clock);
    const signIn = async (network: number, password: 'right' | 'wrong'): Promise<void> => {
      const address = `2001:db8:${network}::1`;
      if (await limit.check(address, async () => password === 'right')) limit.noteSignIn(address);
    };
    return { clock, signIn };
  }

  it('allows thirty guesses a minute across all networks, without blocking known addresses', async () => {
    const { clock, signIn } = guarded();
    await signIn(100, 'right');
    for (let network = 1; network <= 30; network++) await signIn(network, 'wrong');
    await expect(signIn(31, 'right')).rejects.toThrow('Too many');
    await signIn(100, 'right');
    clock.ms = 60_000;
    await signIn(31, 'right');
  });

  it('allows no extra guesses to a user who first signs in from each network', async () => {
    const { signIn } = guarded();
    for (let network = 1; network <= 31; network++) await signIn(network, 'right');
    for (let network = 1; network <= 30; network++) await signIn(network, 'wrong');
    await expect(signIn(31, 'wrong')).rejects.toThrow('Too many');
  });

  it('starts the minute at the first wrong password, not at a correct one', async () => {
    const { clock, signIn } = guarded();
    await signIn(1, 'right');
    clock.ms = 59_000;
    for (let count = 0; count < 10; count++) await signIn(1, 'wrong');
    clock.ms = 61_000;
    await expect(signIn(1, 'wrong')).rejects.toThrow('Too many');
  });
});
