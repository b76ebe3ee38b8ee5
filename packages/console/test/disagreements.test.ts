/** Tests the comparison of the views that partitioned nodes have of the cluster. */
import { expect, it } from 'vitest';
import { disagreementsOf } from '../src/model/disagreements.ts';
import { picture, resource } from './pictures.ts';

const nodesWith = (name: string, state: 'online' | 'lost') =>
  picture().nodes.map((node) => (node.name === name ? { ...node, state } : node));
const viewOf = (status: ReturnType<typeof picture>) => [{ node: status.seenBy, status, reason: null }];

it('reports no disagreement if all nodes agree or no peer responds', () => {
  expect(disagreementsOf(picture(), viewOf(picture({ seenBy: 'alpha' })))).toEqual([]);
  const silent = { node: 'alpha', status: null, reason: 'the node does not respond' };
  expect(disagreementsOf(picture({ nodes: nodesWith('alpha', 'lost') }), [silent])).toEqual([]);
});

it("lists each node's view of lost peers and of the service location", () => {
  const here = picture({ nodes: nodesWith('alpha', 'lost'), resources: [resource('web', { state: 'unknown' })] });
  const there = picture({ seenBy: 'alpha', nodes: nodesWith('beta', 'lost'), resources: [resource('web')] });
  expect(disagreementsOf(here, viewOf(there)).map(({ subject, by }) => [subject, Object.fromEntries(by)])).toEqual([
    ['alpha', { beta: 'lost' }],
    ['shop', { beta: 'unknown', alpha: 'alpha' }],
    ['beta', { alpha: 'lost' }],
  ]);
});
