/** Finds in the event log when and why a resource came to the node where it runs. */
import type { JournalEntry, ResourceArrival, ResourceStatus } from '@nyx/contract';

function arrivalOf(events: readonly JournalEntry[], entry: JournalEntry): ResourceArrival {
  const { from, to = entry.node, originSeq } = entry.data;
  return {
    at: entry.at,
    resource: entry.resource ?? '',
    from: from === undefined ? null : String(from),
    to: String(to),
    cause: events.find(({ seq }) => seq === originSeq)?.message ?? null,
  };
}

/**
 * Returns the last move of the members, followed by their last start if that is later. Returns nothing unless all
 * members are running, because an earlier move does not explain an outage.
 */
export function arrivalsOf(events: readonly JournalEntry[], members: readonly ResourceStatus[]): ResourceArrival[] {
  if (members.some(({ state, since }) => state !== 'started' || since === null)) return [];
  const own = events.filter(({ resource }) => members.some(({ id }) => id === resource));
  const move = own.findLast(({ kind }) => kind === 'failover');
  const start = own.findLast(
    ({ kind, data, seq }) => kind === 'operation-finished' && data.operation === 'start' && seq > (move?.seq ?? 0),
  );
  return [move, start]
    .flatMap((entry) => (entry ? arrivalOf(events, entry) : []))
    .filter(({ to }) => members.some(({ node }) => node === to));
}
