/** Tests the order in which clone instances are assigned. */
import { expect, it } from 'vitest';
import { did, NOW_SECONDS, STARTED, smallCib } from '../../test/small-cib.ts';
import { readCib } from '../cib/read-cib.ts';
import { applyCriteria } from '../constraints/criteria.ts';
import { buildCluster } from '../replay/build-cluster.ts';
import { sortInstances } from './instance-order.ts';

it('sorts instances that are active on allowed nodes by instance number, regardless of node scores', () => {
  const cib = smallCib({
    nodes: ['n1', 'n2'],
    resources: '<clone id="c"><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/></clone>',
    constraints: '<rsc_location id="l" rsc="c" node="n2" score="100"/>',
    history: { n1: did('a', [STARTED]), n2: did('a', [STARTED]) },
  });
  const cluster = buildCluster(readCib(cib, { nowMs: NOW_SECONDS * 1000 }));
  applyCriteria(cluster);
  const sorted = sortInstances(cluster, cluster.byId.get('c')?.children ?? []);
  expect(sorted.map(({ id }) => id)).toEqual(['a:0', 'a:1']);
});
