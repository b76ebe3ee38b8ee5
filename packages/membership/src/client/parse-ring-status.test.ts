import { expect, it } from 'vitest';
import { parseRingStatus } from './parse-ring-status.ts';

it.each(['estrangedPeers', 'conflictingPeers'])('reads conflicting peers from the field %s', (field) => {
  const peers = [{ node: 3, address: '10.0.0.3', isListed: false }];
  expect(parseRingStatus(JSON.stringify({ [field]: peers }))).toEqual({
    conflictingPeers: peers,
    differingTimings: [],
  });
});
