import { readConfiguration } from '@nyx/config';
import { nodeName } from '@nyx/foundation';
import type { LinkView } from '@nyx/membership/client';
import { describe, expect, test } from 'vitest';
import { peersOnOtherLinks } from './ring-problems.ts';

const read = readConfiguration(
  'cluster: a\nnodes: { one: { id: 1, links: [10.0.0.1, "fd00::1"] }, two: { id: 2, links: [10.0.0.2, "fd00::2"] } }\nfencing: unfenced\n',
  'a file',
);
const configuration = read.ok ? read.configuration : null;

const link = (number: number, localAddress: string, peerAddress: string): LinkView => ({
  peer: nodeName('two'),
  link: number,
  localAddress,
  peerAddress,
  state: 'up',
  sinceMs: 0,
  roundTripUs: null,
  flaps: 0,
  heardMsAgo: 0,
});
const [first, second] = [link(0, '10.0.0.1', '10.0.0.2'), link(1, 'fd00:0::1', 'fd00:0:0::2')];

describe('finds the peers whose links differ from the current configuration', () => {
  test.each([
    ['the ring has not reported any links', [], []],
    ['the links match, in any order and notation', [second, first], []],
    ['a link is missing', [first], ['two']],
    ['the peer has a different address', [first, link(1, 'fd00::1', 'fd00::3')], ['two']],
    ['this node has a different address', [link(0, '10.0.0.7', '10.0.0.2'), second], ['two']],
    ['there is an extra link', [first, second, link(2, '10.2.0.1', '10.2.0.2')], ['two']],
  ])('when %s', (_, links, peers) => {
    expect(peersOnOtherLinks({ self: 'one', configuration, links })).toEqual(peers);
  });
});
