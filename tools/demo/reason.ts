/**
 * Explains in one sentence why a resource runs on its current node, by following the causes in the event log. Does no
 * I/O.
 */
import type { JournalEntry } from '@nyx/contract';

/** Returns the event that triggered the transition containing `entry`, or null if that event is not in `entries`. */
function origin(entry: JournalEntry, entries: readonly JournalEntry[]): JournalEntry | null {
  const causeOf = ({ cause }: JournalEntry) => entries.find(({ seq }) => seq === cause) ?? null;
  let at: JournalEntry | null = entry;
  while (at && at.kind !== 'transition-started') at = causeOf(at);
  return at && causeOf(at);
}

/** Returns the event's message without its trailing configuration version. */
const plain = ({ message }: JournalEntry): string => message.replace(/ \(version [^)]*\)$/, '');

/**
 * Returns the explanation. `entries` are the events since the change, oldest first. `node` is the resource's current
 * node.
 */
export function reasonFor(resource: string, node: string, entries: readonly JournalEntry[]): string {
  const moved = entries.findLast((entry) => entry.kind === 'failover' && entry.resource === resource);
  const started = entries.findLast(
    (entry) => entry.kind === 'operation-finished' && entry.resource === resource && entry.data.operation === 'start',
  );
  const change = moved ?? started;
  if (!change) return `The service stayed on ${node}; it had no reason to move.`;
  const because = origin(change, entries);
  const what = moved ? `The service moved to ${node}` : `The service was restarted on ${node}`;
  return because ? `${what} because ${plain(because)}.` : `${what}.`;
}
