/** Tests the rate limit for wrong tokens: when it starts, when it ends, and that its memory is bounded. */
import type { IncomingMessage } from 'node:http';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FailureLimit, TokenGuard } from './token-guard.ts';

const limitAt = () => {
  const clock = { ms: 0, nowMs: () => clock.ms };
  return { clock, limit: new FailureLimit(clock) };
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
  const PASSWORD = '{"name":"alice","password":"a guess"}';

  function guarded() {
    const { clock } = limitAt();
    const guard = new TokenGuard([], clock, { epochMs: () => 0 });
    /**
     * Simulates a sign-in attempt from test network number `network`, to which the manager responds with the HTTP
     * `status`.
     */
    const signIn = (network: number, status: number, body = PASSWORD): void => {
      const request = { method: 'POST', url: '/api/v1/session', socket: { remoteAddress: `2001:db8:${network}::1` } };
      guard.limitPasswordAttempt(request as IncomingMessage, Buffer.from(body))(status);
    };
    return { clock, signIn };
  }

  it('allows thirty guesses a minute across all networks, without blocking sign-in codes or known addresses', () => {
    const { clock, signIn } = guarded();
    signIn(100, 201);
    for (let network = 1; network <= 30; network++) signIn(network, 401);
    signIn(31, 401, '{"code":"made-up"}');
    for (const body of [PASSWORD, PASSWORD.replace('{', '{"code":"x",')])
      expect(() => signIn(31, 201, body)).toThrow('Too many');
    signIn(100, 201);
    signIn(32, 201, '{"code":"of-a-link"}');
    clock.ms = 60_000;
    signIn(31, 201);
  });

  it('allows no extra guesses to a user who first signs in from each network', () => {
    const { signIn } = guarded();
    for (let network = 1; network <= 31; network++) signIn(network, 201);
    for (let network = 1; network <= 30; network++) signIn(network, 401);
    expect(() => signIn(31, 401)).toThrow('Too many');
  });

  it('starts the minute at the first wrong password, not at a correct one', () => {
    const { clock, signIn } = guarded();
    signIn(1, 201);
    clock.ms = 59_000;
    for (let count = 0; count < 10; count++) signIn(1, 401);
    clock.ms = 61_000;
    expect(() => signIn(1, 401)).toThrow('Too many');
  });
});
