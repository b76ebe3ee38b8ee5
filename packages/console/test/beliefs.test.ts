/** Tests the comparison of the views that partitioned nodes have of the cluster. */
import { expect, it } from 'vitest';
import { differingBeliefs } from '../src/model/beliefs.ts';
import { picture, resource } from './pictures.ts';

const nodesWith = (name: string, state: 'online' | 'lost') =>
  picture().nodes.map((node) => (node.name === name ? { ...node, state } : node));
const viewOf = (status: ReturnType<typeof picture>) => [{ node: status.seenBy, status, reason: null }];

it('say nothing where all agree, or where nobody else answers', () => {
  expect(differingBeliefs(picture(), viewOf(picture({ seenBy: 'alpha' })))).toEqual([]);
  const silent = { node: 'alpha', status: null, reason: 'it does not answer' };
  expect(differingBeliefs(picture({ nodes: nodesWith('alpha', 'lost') }), [silent])).toEqual([]);
});

it('stand side by side: who takes whom for lost, and where each sees the service', () => {
  const here = picture({ nodes: nodesWith('alpha', 'lost'), resources: [resource('web', { state: 'unknown' })] });
  const there = picture({ seenBy: 'alpha', nodes: nodesWith('beta', 'lost'), resources: [resource('web')] });
  expect(differingBeliefs(here, viewOf(there)).map(({ subject, by }) => [subject, Object.fromEntries(by)])).toEqual([
    ['alpha', { beta: 'lost' }],
    ['shop', { beta: 'unknown', alpha: 'alpha' }],
    ['beta', { alpha: 'lost' }],
  ]);
});
