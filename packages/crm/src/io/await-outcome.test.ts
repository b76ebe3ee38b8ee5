import type { CommandOutcome } from '@nyx/contract';
import { assert, expect, it } from 'vitest';
import { awaitOutcome } from './await-outcome.ts';

it('passes an exception in its timer to the caller, so that the process continues', async () => {
  const manager = { onEvent: () => () => {}, status: () => assert.fail(), ended: new Promise(() => {}) };
  const outcomes = [{ settled: false } as CommandOutcome];
  const now = () => outcomes.pop() ?? assert.fail('the event log is damaged');
  await expect(awaitOutcome(manager, true, now, 0)).rejects.toThrow('the event log is damaged');
});
