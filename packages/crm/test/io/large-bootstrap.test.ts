import { incarnation, nodeId } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { noEffects } from '../../src/effects.ts';
import { decodeMessage, encodeManagerMessage } from '../../src/io/codec.ts';
import { Bootstrapper } from '../../src/member/bootstrapper.ts';
import { epochOf } from '../../src/replicated/replica.ts';
import { emptyState } from '../../src/replicated/state/cluster-state.ts';

test.each([2, 16])('the DC of %i nodes sends one valid bootstrap message in each epoch', (count) => {
  const members = Array.from({ length: count }, (_, index) => ({
    node: nodeId(index + 1),
    incarnation: incarnation(2 ** 47 - 1),
    client: 2,
  }));
  const [bootstrapper, effects] = [new Bootstrapper(), noEffects()];
  for (const change of [1, 1, 2]) {
    const epoch = epochOf({ ring: { seq: 1_800_000_000_000, representative: nodeId(1) }, change, members });
    bootstrapper.propose(
      { state: emptyState(), epoch },
      { file: { path: 'nyx.yaml', document: 'cluster: a', digest: 'd' } },
      effects,
    );
  }
  expect(
    effects.send.map((message) => decodeMessage(encodeManagerMessage(message, { epochMs: 1, clusterMs: 1 }))),
  ).toMatchObject([{ ok: true }, { ok: true }]);
});
