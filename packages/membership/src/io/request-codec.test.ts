import { expect, test } from 'vitest';
import { ClientFrame, type RequestBody } from '../protocol/client.ts';
import { decodeRequest } from './request-codec.ts';

const decoded = (body: RequestBody) => decodeRequest(ClientFrame.encode({ request: 1, body })).request;

// Node.js timers fire immediately if the delay exceeds 2^31 ms.
test('limits intervals to what a timer supports', () => {
  const terms = { name: 'p', processId: 0, byPing: false, recovery: '', whileQuorate: false, vital: false };
  expect(() => decoded({ type: 'supervise', intervalMs: 2 ** 31, pidNamespace: '', ...terms })).toThrow(
    'must be at most',
  );
});

test('accepts the largest valid registry request, and rejects an oversized one', () => {
  const set = (text: string) =>
    decoded({ type: 'registry', operation: { type: 'set', key: 'k'.repeat(255), value: { typeName: 'str', text } } });
  expect(set('€'.repeat(4096)).type).toBe('registry');
  expect(() => set('x'.repeat(20_000))).toThrow('must be at most');
});
