/**
 * One round of synchronization. It lasts from a group change to the agreement or, for members that are behind, until
 * they have the snapshot.
 *
 * Every member queues the messages that are delivered before the agreement, because their validity depends on it.
 */
import type { Envelope, OrderedBody, Snapshot, Summary } from '../messages/messages.ts';
import { type Agreement, agree } from './primary-component.ts';

export interface SyncRound {
  readonly epoch: string;
  readonly members: readonly number[];
  readonly summaries: Map<number, Summary>;
  agreement: Agreement | null;
  /** The messages that were delivered since the group change and are not applied yet. */
  readonly held: Envelope<OrderedBody>[];
  readonly parts: string[];
  /** The source's complete state at the sync point. */
  snapshot: string | null;
}

export const startRound = (epoch: string, members: readonly number[]): SyncRound => ({
  epoch,
  members,
  summaries: new Map(),
  agreement: null,
  held: [],
  parts: [],
  snapshot: null,
});

/** The summaries in ascending order of node id. */
export const orderedSummaries = ({ summaries }: SyncRound): readonly Summary[] =>
  [...summaries].sort(([left], [right]) => left - right).map(([, summary]) => summary);

/**
 * Records a summary. Returns true if it is the last missing one, or if it changes the agreement of waiting members. Its
 * position in the order is then the sync point.
 */
export function takeSummary(round: SyncRound, node: number, summary: Summary): boolean {
  const before = round.agreement;
  if (summary.epoch !== round.epoch || before?.kind === 'agreed' || !round.members.includes(node)) return false;
  round.summaries.set(node, summary);
  if (round.summaries.size < round.members.length) return false;
  round.agreement = agree(orderedSummaries(round));
  return JSON.stringify(round.agreement) !== JSON.stringify(before);
}

/**
 * Records a part of the snapshot. Returns true once the snapshot is complete. Agreed delivery keeps the parts in order.
 */
export function takePart(round: SyncRound, part: Snapshot): boolean {
  if (part.epoch !== round.epoch || round.snapshot !== null || part.part !== round.parts.length) return false;
  round.parts.push(part.text);
  if (round.parts.length < part.parts) return false;
  round.snapshot = round.parts.join('');
  return true;
}

/** The number of snapshot characters in one message, well below the ring's maximum message size. */
export const PART_LENGTH = 100_000;

export function splitSnapshot(epoch: string, text: string): readonly Snapshot[] {
  const parts = Math.max(1, Math.ceil(text.length / PART_LENGTH));
  return Array.from({ length: parts }, (_, part) => ({
    type: 'snapshot' as const,
    epoch,
    part,
    parts,
    text: text.slice(part * PART_LENGTH, (part + 1) * PART_LENGTH),
  }));
}
