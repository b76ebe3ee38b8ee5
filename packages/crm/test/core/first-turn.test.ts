/** The node that wins the tie-break must still have its first turn when it detects the loss of its peer. */

import { assert } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { firstAttempt } from '../../src/dc/fencing/delay.ts';
import { cachingEnvironment } from '../../src/environment.ts';
import { nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import { document, settledState, TWO_NODES } from './two-nodes.ts';

it.each([
  ['timing: default', 350],
  ['timing: { profile: wide-area, suspicion-timeout: 15s, token-timeout: 15s, consensus-timeout: 18s }', 15_000],
  ['timing: { suspicion-timeout: 6s, token-timeout: 6s, consensus-timeout: 8s }', 6000],
  ['timing: wide-area\noptions: { fencing-grace-period: 0s }', 3100],
])('the winner of the tie-break fences first with %j', (settings, silentMs) => {
  const reading = cachingEnvironment().readDocument(document(settings), 'nyx.yaml');
  assert(reading.ok, 'the configuration is valid');
  type Node = (typeof TWO_NODES)[number];
  const delayMs = (self: Node, peer: Node): number => {
    const state = settledState();
    Object.assign(nodeRecord(state, peer.name, peer.id), { condition: 'lost' });
    const view = {
      state,
      configuration: reading.configuration,
      self,
      nowMs: 100_000,
      detectionSkewMs: 200,
      silentMs: () => silentMs,
      contactAtMs: () => 100_000 - silentMs,
      agreedHolder: 'alpha',
      together: null,
      ownImpairment: null,
      isGivingUp: () => false,
    };
    return firstAttempt(view, peer.name, 0).ms;
  };
  const [alpha, beta] = TWO_NODES;
  expect(delayMs(alpha, beta)).toBeLessThan(delayMs(beta, alpha));
});
