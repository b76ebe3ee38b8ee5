import type { LinkView } from '@nyx/membership/client';
import { expect, test } from 'vitest';
import { linkStatusOf } from './ring-reading.ts';

const DOWN: LinkView = {
  peer: 'beta' as LinkView['peer'],
  link: 0,
  localAddress: '10.0.1.1',
  peerAddress: '10.0.1.2',
  state: 'down',
  sinceMs: 3000,
  roundTripUs: null,
  flaps: 0,
  heardMsAgo: 0,
  contactMsAgo: 0,
};

test.each([
  ['its last reply, and not from the detection', 37_000, 37_000],
  ['the detection, if it replies now and then', 200, 3000],
])('the downtime of a link counts from %s', (_, repliedMsAgo, changedMsAgo) => {
  expect(linkStatusOf({ ...DOWN, repliedMsAgo })).toMatchObject({ changedMsAgo });
});
