/** Reads from the ring's link status how long a peer has been silent. The shell and the simulator use the same rules. */

import type { LinkView } from '@nyx/membership/client';
import type { Silence } from '../effects.ts';

/** Milliseconds since `peer` was last heard on any link, even if it receives nothing. */
export const heardMsAgo = (links: readonly LinkView[], peer: string): number | null =>
  links.find((link) => link.peer === peer)?.heardMsAgo ?? null;

/** Returns the silence of each of the `lost` nodes that has links. The links were read `ageMs` ago. */
export function silencesOf(links: readonly LinkView[], lost: readonly string[], ageMs = 0): Record<string, Silence> {
  const silences: Record<string, Silence> = {};
  for (const peer of lost) {
    const own = links.filter((link) => link.peer === peer);
    if (!own[0]) continue;
    const repliedMsAgo = Math.min(...own.map((link) => link.repliedMsAgo ?? link.unansweredMs ?? link.heardMsAgo));
    silences[peer] = { contactMsAgo: own[0].contactMsAgo + ageMs, repliedMsAgo: repliedMsAgo + ageMs };
  }
  return silences;
}
