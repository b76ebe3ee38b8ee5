/** Tests the last check before a promotion, for actions that are dispatched together. */
import { assert, expect, it } from 'vitest';
import { cachingEnvironment } from '../../src/environment.ts';
import { isExclusive } from '../../src/replicated/rules/safety.ts';
import { applyRuns, document, settledState } from './two-nodes.ts';

it('counts the promotions that begin at the same time against the limit', () => {
  const data = '  data: { promotable: {}, primitive: { agent: "ocf:pacemaker:Stateful" } }\n';
  const reading = cachingEnvironment().readDocument(document(data), 'test');
  assert(reading.ok);
  const state = settledState();
  for (const node of ['alpha', 'beta']) applyRuns(state, { resource: 'data', node }, [['monitor', 0, 0]]);
  const partition = { state, configuration: reading.configuration, partitionRole: 'primary' } as const;
  const promotionOn = (node: string) =>
    ({ kind: 'promote', recordedAs: 'data', node, migrateSource: null, migrateTarget: null }) as const;
  expect(isExclusive(partition, promotionOn('alpha'))).toBe(true);
  expect(isExclusive(partition, promotionOn('alpha'), [promotionOn('beta')])).toBe(false);
});
