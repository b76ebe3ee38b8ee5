/**
 * Converts what the ring reports on its socket to the JSON conventions of the API (docs/reference/api.md). It has no imports
 * at run time, because `nyxctl` also reads that socket.
 */
import type { LinkView, RingStatus } from '@nyx/membership/client';
import type { LinkStatus } from './status-view.ts';

export const linkStatusOf = ({ sinceMs, contactMsAgo: _contact, isHeard: _heard, ...link }: LinkView): LinkStatus => ({
  ...link,
  // With a slow timing profile, a link has been dead for half a minute when it is declared down.
  changedMsAgo: Math.max(sinceMs, link.repliedMsAgo ?? 0),
  repliedMsAgo: link.repliedMsAgo ?? null,
  unansweredMs: link.unansweredMs ?? null,
  localProblem: link.localProblem ?? null,
  multicast: link.multicast ?? null,
});

export const ringReading = ({ hostClockMs: _clock, ...ring }: RingStatus) => ({
  ...ring,
  manager: { state: ring.manager.state, restarts: ring.manager.restarts, reason: ring.manager.reason },
  links: ring.links.map(linkStatusOf),
  stalls: ring.stalls.map(({ agoMs, stallMs }) => ({ endedMsAgo: agoMs, stallMs })),
  supervised: ring.supervised.map(({ sinceMs, ...rest }) => ({ ...rest, changedMsAgo: sinceMs })),
  refusedPeers: ring.refusedPeers.map(({ peer, reason, cause = null }) => ({ peer, reason, cause })),
  conflictingPeers: ring.conflictingPeers.map(({ isListed, ...rest }) => ({ ...rest, listed: isListed })),
});
export type RingReading = ReturnType<typeof ringReading>;
