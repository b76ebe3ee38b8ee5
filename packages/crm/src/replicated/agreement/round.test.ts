import { expect, test } from 'vitest';
import { splitSnapshot, startRound, takePart } from './round.ts';

test('reassembles a snapshot from its parts and ignores parts from another epoch', () => {
  const text = 'ä😀'.repeat(90_000);
  const parts = splitSnapshot('e', text);
  expect(parts.length).toBeGreaterThan(1);
  const round = startRound('e', [1]);
  for (const part of parts) {
    takePart(round, { ...part, epoch: 'other' });
    takePart(round, part);
  }
  expect(round.snapshot).toBe(text);
});
