/**
 * The heartbeat links that are down, according to the replicated event log.
 *
 * The last event of a link is its recorded state. Nodes compare that state with their ring at every poll, so a report
 * that was lost in a membership change, or in a partition whose log was discarded, is sent again.
 */

import type { LinkView } from '@nyx/membership/client';
import type { StoredEntry } from '../../reporting/catalog.ts';
import type { Observed } from '../messages/messages.ts';
import { type ClusterState, type ConfiguredState, isNodeOnline } from '../state/cluster-state.ts';
import { JOURNAL_MAX } from '../state/reporting-data.ts';
import { reportingOf } from './journal.ts';

export interface LinkOutage {
  readonly link: number;
  /** The two ends, sorted by name. */
  readonly nodes: readonly [string, string];
  /** When the link last replied, in ISO 8601. It does not change while the link stays down. */
  readonly since: string;
}

/** An outage is logged again after this many other events, before the log drops its entry. */
const REPEAT_AFTER_ENTRIES = 0.75 * JOURNAL_MAX;

const endsOf = (one: string, other: string): LinkOutage['nodes'] => (one < other ? [one, other] : [other, one]);
const keyOf = (link: unknown, one: string, other: string): string => `${link} ${endsOf(one, other).join(' ')}`;

/** Returns when the link of a `link-down` event last replied. Only an event that is logged again has `since`. */
export const linkDownStart = ({ at, data }: StoredEntry): string => String(data.since ?? data.repliedAt ?? at);

/** Returns the last `link-down` event of each link that has not come up since. */
function downEvents(state: ClusterState): ReadonlyMap<string, StoredEntry> {
  const down = new Map<string, StoredEntry>();
  for (const entry of reportingOf(state).journal) {
    if (entry.kind === 'link-down') down.set(keyOf(entry.data.link, entry.by, entry.node ?? ''), entry);
    else if (entry.kind === 'link-up') down.delete(keyOf(entry.data.link, entry.by, entry.node ?? ''));
  }
  return down;
}

/** Returns when a link that is recorded as down went down, or `null` if it is not recorded as down. */
export function linkDownSince(state: ClusterState, link: number, one: string, other: string): string | null {
  const entry = downEvents(state).get(keyOf(link, one, other));
  return entry ? linkDownStart(entry) : null;
}

/** Returns the configured links that are down between two online nodes. Equal on all members that are in sync. */
export function linkOutages({ state, configuration }: ConfiguredState): LinkOutage[] {
  const uses = (name: string, link: number): boolean =>
    isNodeOnline(state, name) && configuration.nodes.some((node) => node.name === name && link < node.links.length);
  return [...downEvents(state).values()]
    .map((entry) => ({
      link: Number(entry.data.link),
      nodes: endsOf(entry.by, entry.node ?? ''),
      since: linkDownStart(entry),
    }))
    .filter(({ link, nodes }) => nodes.every((name) => uses(name, link)));
}

/**
 * Returns the links of `self` whose state in the ring differs from the recorded one. Of two online nodes, the one with
 * the lower name reports. Silence on all links is the loss of a node, which has its own event. `isDated` allows
 * the field that needs feature level 2.
 */
export function unrecordedLinks(
  state: ClusterState,
  self: string,
  links: readonly LinkView[],
  isDated = true,
): Observed['links'] {
  if (!isNodeOnline(state, self)) return [];
  const down = downEvents(state);
  return links.flatMap(({ peer, link, state: actual, localAddress, peerAddress, repliedMsAgo }) => {
    const recorded = down.get(keyOf(link, self, peer));
    const up = actual === 'up';
    const isRecorded = recorded ? !up && reportingOf(state).lastSeq - recorded.seq < REPEAT_AFTER_ENTRIES : up;
    if (isRecorded || !isNodeOnline(state, peer)) return [];
    const isReachable = links.some((other) => other.peer === peer && other.state === 'up');
    const silence = isDated && repliedMsAgo !== undefined && { silentMs: repliedMsAgo };
    return self < peer && isReachable ? [{ peer, link, up, localAddress, peerAddress, ...silence }] : [];
  });
}
