import { expect, test } from 'vitest';
import { ClientFrame, type RequestBody } from '../protocol/client.ts';
import { decodeRequest } from './request-codec.ts';

const decoded = (body: RequestBody) => decodeRequest(ClientFrame.encode({ request: 1, body })).request;

// Node.js timers fire immediately if the delay exceeds 2^31 ms.
test('limits intervals to what a timer supports', () => {
  expect(decoded({ type: 'watch-status', intervalMs: 2 ** 32 - 1 })).toMatchObject({ intervalMs: 24 * 3600 * 1000 });
  const terms = { name: 'p', processId: 0, byPing: false, recovery: '', whileQuorate: false, expendable: false };
  expect(() => decoded({ type: 'supervise', intervalMs: 2 ** 31, ...terms })).toThrow('must be at most');
});

test('limits status updates to 20 per second', () => {
  expect(decoded({ type: 'watch-status', intervalMs: 1 })).toMatchObject({ intervalMs: 50 });
});
