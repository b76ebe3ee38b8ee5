/**
 * Tests that the effects of orderings propagate through chains of any length, and that propagation always terminates.
 */
import { isNyxError } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { did, planOf, STARTED, smallCib } from '../../test/small-cib.ts';
import { readCib } from '../cib/read-cib.ts';
import { buildCluster } from '../replay/build-cluster.ts';
import { operationKey, orderActions } from '../state/action.ts';
import { ORDER } from '../state/action-flags.ts';
import type { Resource } from '../state/cluster.ts';
import { obtainAction } from '../state/obtain-action.ts';
import { propagateOrders } from './propagate.ts';

const dummy = (id: string, inner = ''): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy">${inner}</primitive>`;
const STOPPED = '<meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>';

it.each(['forwards', 'backwards'])(
  'propagates a stop through a chain of 700 orderings when the resources are listed %s',
  (direction) => {
    const ids = Array.from({ length: 700 }, (_, index) => `r${index}`);
    const orders = ids.slice(1).map((id, index) => `<rsc_order id="o${index}" first="r${index}" then="${id}"/>`);
    const resources = ids.map((id, index) => dummy(id, index === 0 ? STOPPED : ''));
    if (direction === 'backwards') resources.reverse();
    const plan = planOf(
      smallCib({
        nodes: ['n1'],
        resources: resources.join(''),
        constraints: orders.join(''),
        history: { n1: ids.map((id) => did(id, [STARTED])).join('') },
      }),
    );
    expect(plan.summary.map(({ verb }) => verb)).toEqual(ids.map(() => 'Stop'));
  },
);

it('reports conflicting orderings with an error that names an affected action', () => {
  const model = readCib(smallCib({ nodes: ['n1'], resources: dummy('a') + dummy('b') }), { nowMs: 0 });
  const cluster = buildCluster(model);
  const node = cluster.nodes[0] ?? null;
  const stopOf = (id: string, optional: boolean) =>
    obtainAction(cluster, cluster.byId.get(id) as Resource, operationKey(id, 'stop'), 'stop', node, optional);
  const first = stopOf('a', true);
  const then = stopOf('b', false);
  orderActions(first, then, ORDER.thenCancelsFirst);
  orderActions(first, then, ORDER.intermediateStop);
  try {
    propagateOrders(cluster);
    expect.unreachable();
  } catch (error) {
    expect(isNyxError(error) && error.code).toBe('NYX_SCHEDULER_UNSETTLED');
    expect(String(error)).toMatch(/[ab]_stop_0/);
  }
});
