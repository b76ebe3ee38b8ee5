/**
 * Decides which outages are saved, and which of their events.
 *
 * The event log holds a fixed number of entries, and a flapping link can fill it in a day. Operators may still need to
 * investigate an outage a week later, and a long outage must not lose its own cause.
 */
import type { IncidentOutage } from '@nyx/contract';
import type { StoredEntry } from '../reporting/catalog.ts';
import type { EventGroup } from './event-groups.ts';
import { isRoutineEvent } from './event-subjects.ts';
import { combinedOutage, foldEvents } from './incident-view.ts';

/** Of a long outage, this many entries are kept from its beginning and as many from its end. */
const END_ENTRIES = 50;
const FORTNIGHT_MS = 14 * 24 * 3_600_000;

function essentialEvents({ cause, entries, outages }: EventGroup): StoredEntry[] {
  const all = [...entries].sort((one, other) => one.seq - other.seq);
  const significant = all.filter((entry) => !isRoutineEvent(entry));
  const distinct = foldEvents(significant).flatMap((fold) => fold.slice(0, 1));
  const ends = [significant, distinct].flatMap((list) => [...list.slice(0, END_ENTRIES), ...list.slice(-END_ENTRIES)]);
  const kept = new Set([
    ...[cause, ...ends, ...outages.flatMap(({ reports }) => reports)].map(({ seq }) => seq),
    ...outages.flatMap(({ causeSeq }) => causeSeq ?? []),
  ]);
  return all
    .filter(({ seq }) => kept.has(seq))
    .map((entry) =>
      entry === cause || entry.cause === null || kept.has(entry.cause) ? entry : { ...entry, cause: cause.seq },
    );
}

/**
 * Returns the events of at most `count` outages. Those older than two weeks are dropped first, then the shortest. An
 * outage that is ongoing or of unknown duration ranks as the longest.
 */
export function selectOutages(groups: readonly EventGroup[], count: number): StoredEntry[][] {
  const all = groups.flatMap((group) => {
    const outage = combinedOutage(group.outages);
    return outage ? [{ group, outage }] : [];
  });
  const lastMs = ({ startedAt, endedAt }: IncidentOutage): number => Date.parse(endedAt ?? startedAt);
  const recentFromMs = Math.max(...all.map(({ outage }) => lastMs(outage))) - FORTNIGHT_MS;
  const worth = (outage: IncidentOutage): number =>
    outage.endedAt !== null && lastMs(outage) < recentFromMs
      ? lastMs(outage) - recentFromMs
      : (outage.downtimeMs ?? Number.MAX_SAFE_INTEGER);
  return all
    .reverse()
    .sort((one, other) => worth(other.outage) - worth(one.outage))
    .slice(0, count)
    .map(({ group }) => essentialEvents(group));
}
