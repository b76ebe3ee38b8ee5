import { expect, test } from 'vitest';
import { isExpectedStatus } from './client-probes.ts';

test.each([
  [{}, [200, 302, 401]],
  [{ status: 403 }, [403]],
])('a probe with %j expects %j', (settings, expected) => {
  const probe = { service: 'site', address: 'http://a/', ...settings };
  expect([200, 302, 401, 403, 404, 502].filter((status) => isExpectedStatus(probe, status))).toEqual(expected);
});
