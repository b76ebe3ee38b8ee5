import { getEventListeners } from 'node:events';
import type { CommandOutcome } from '@nyx/contract';
import { assert, expect, it } from 'vitest';
import { awaitOutcome } from './await-outcome.ts';

const NEVER_MS = 3_600_000;
const outcome = (settled: boolean) => ({ settled }) as CommandOutcome;
const managerWith = (endSignal: AbortSignal) => ({ onEvent: () => () => {}, status: () => assert.fail(), endSignal });

it('passes an exception in its timer to the caller, so that the process continues', async () => {
  const manager = managerWith(new AbortController().signal);
  const outcomes = [outcome(false)];
  const now = () => outcomes.pop() ?? assert.fail('the event log is damaged');
  await expect(awaitOutcome(manager, true, now, 0)).rejects.toThrow('the event log is damaged');
});

it.each(['before', 'during'])('returns the unsettled outcome if the manager ends %s the wait', async (when) => {
  const ending = new AbortController();
  if (when === 'before') ending.abort();
  const waiting = awaitOutcome(managerWith(ending.signal), false, () => outcome(false), NEVER_MS);
  ending.abort();
  await expect(waiting).resolves.toEqual(outcome(false));
});

it('leaves nothing behind in a manager that keeps running', async () => {
  const { signal } = new AbortController();
  await awaitOutcome(managerWith(signal), true, () => outcome(true), NEVER_MS);
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});
