/** Tests the status text of a node that is waiting to be fenced. */

import { expect, it } from 'vitest';
import { nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import type { FencingOperation } from '../../src/replicated/state/fencing-operation.ts';
import type { StatusInput } from '../../src/status/view-input.ts';
import { describeNodeWait } from '../../src/status/waits.ts';
import { settledState } from './two-nodes.ts';

const REASON = 'the peer holds the service, so it may go first';

function waitTextFor(change: Partial<FencingOperation>): string | null {
  const state = settledState();
  const operation = { target: 'beta', phase: 'delayed', device: null, delayMs: 8700, lastError: null, reason: REASON };
  nodeRecord(state, 'beta', 2).fencing = { ...operation, ...change } as FencingOperation;
  return describeNodeWait({ state, self: { name: 'alpha', id: 1 } } as unknown as StatusInput, 'beta', undefined);
}

it('shows the progress of fencing, not the reason for its delay', () => {
  expect(waitTextFor({})).toBe('beta will be fenced after a delay of at most 9s');
  expect(waitTextFor({ phase: 'running', device: 'power-beta' })).toBe('beta is being fenced using power-beta');
});

it('shows the error after fencing has failed', () => {
  expect(waitTextFor({ phase: 'retrying', lastError: 'no answer' })).toContain('beta could not be fenced (no answer)');
});
