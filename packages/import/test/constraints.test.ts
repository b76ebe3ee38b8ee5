/** Tests that no constraint disappears in silence. */
import { constraintWords } from '@nyx/config/editing';
import { expect, it } from 'vitest';
import { ban, imported, primitive } from './old-cluster.ts';

const resources =
  ['a', 'b', 'c'].map((id) => primitive(id, 'ocf:heartbeat:Dummy')).join('') +
  primitive('power', 'stonith:fence_apc', { pcmk_host_list: 'alpha beta' });
const colocation = (id: string, dependent: string, primary: string, score = 'INFINITY', more = ''): string =>
  `<rsc_colocation id="${id}" rsc="${dependent}" with-rsc="${primary}" score="${score}" ${more}/>`;
const preference = (id: string, score: number): string =>
  `<rsc_location id="${id}" rsc="a" node="alpha" score="${score}"/>`;
const byAttribute = (id: string): string =>
  `<rsc_location id="${id}" rsc="a"><rule id="${id}-rule" score-attribute="speed">
    <expression id="${id}-test" attribute="speed" operation="defined"/></rule></rsc_location>`;
const order = (id: string): string => `<rsc_order id="${id}" first="a" then="b"/>`;

it.each([
  [
    'colocations in both directions stay',
    colocation('x', 'a', 'b') + colocation('y', 'b', 'a'),
    ['colocate a with b', 'colocate b with a'],
    null,
  ],
  [
    'a separation within a rack stays',
    colocation('x', 'a', 'b', 'INFINITY', 'node-attribute="rack"') + colocation('y', 'a', 'b', '-INFINITY'),
    ['colocate a with b by rack', 'separate a from b'],
    null,
  ],
  [
    'a preference stays beside a ban',
    preference('x', 100) + ban('a', 'alpha'),
    ['locate a prefer alpha score 100', 'locate a avoid alpha score must'],
    null,
  ],
  [
    'equal mandatory colocations are merged',
    colocation('x', 'a', 'b') + colocation('y', 'a', 'b'),
    ['colocate a with b'],
    'merged into x',
  ],
  [
    'equal scores add up',
    colocation('x', 'a', 'b', '-10') + colocation('y', 'a', 'b', '-10'),
    ['separate a from b score 20'],
    'merged into x',
  ],
  [
    'a sum that equals a third score adds up too',
    preference('x', 20) + preference('y', 10) + preference('z', 10),
    ['locate a prefer alpha score 40'],
    'merged into y',
  ],
  [
    'a repeated score attribute is named',
    byAttribute('x') + byAttribute('y'),
    ['locate a prefer defined speed score-attribute speed'],
    'counts only once',
  ],
  ['equal orders are merged', order('x') + order('y'), ['order a then b'], 'merged into x'],
  [
    'a step for a resource that is not imported is named',
    `<rsc_order id="x"><resource_set id="x1" sequential="false" require-all="false">
      <resource_ref id="a"/><resource_ref id="c"/><resource_ref id="power"/></resource_set>
      <resource_set id="x2"><resource_ref id="b"/></resource_set></rsc_order>`,
    ['order { any: [a, c] } then b'],
    'omits its steps',
  ],
])('%s', (_, constraints, expected, change) => {
  const { document, changes, validationErrors } = imported({ resources, constraints });
  expect([constraintWords(document), validationErrors]).toEqual([expected, []]);
  if (change !== null) expect(changes).toContain(change);
});
