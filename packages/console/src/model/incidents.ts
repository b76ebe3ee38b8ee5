/**
 * Groups the event log into incidents: a root cause and all events that resulted from it.
 *
 * Each event refers to its cause. An event without a cause starts a new incident, unless it is a routine side effect of
 * the previous one, such as the links of a lost node going down or the cluster settling.
 */
import type { JournalEntry, JournalKind } from '@nyx/crm/contract';

/** One phase of an outage, between the failure and the moment when the service ran again. */
export interface OutagePhase {
  readonly kind: 'detection' | 'fencing' | 'operation';
  /** The name of the resource or node. */
  readonly subject: string;
  /** The operation, such as `start` or `stop`; empty for other kinds of phase. */
  readonly operation: string;
  readonly durationMs: number;
}

export interface Incident {
  readonly first: JournalEntry;
  /** All events of the incident in order, including the first. */
  readonly entries: readonly JournalEntry[];
  /** True if the incident includes the recovery of a service, even if the downtime is unknown. */
  readonly isOutage: boolean;
  /** The service downtime in milliseconds; `null` if there was none or it is unknown. */
  readonly downtimeMs: number | null;
  readonly isEstimated: boolean;
  readonly parts: readonly OutagePhase[];
}

const SIDE_EFFECT_KINDS: readonly JournalKind[] = [
  'link-down',
  'link-up',
  'settled',
  'dc',
  'quorum',
  'redundancy-lost',
  'redundancy-back',
  'service-down',
  'service-back',
];
/**
 * A routine event without a cause joins the previous incident if it occurs within this time of that incident's last
 * event.
 */
const BELONGS_WITHIN_MS = 30_000;

/** True if the event marks a restart of the cluster after all its nodes were down. */
const isClusterRestart = ({ kind, data }: JournalEntry): boolean => kind === 'quorum' && data.fromDisk === true;
const isSideEffect = (entry: JournalEntry): boolean =>
  SIDE_EFFECT_KINDS.includes(entry.kind) && !isClusterRestart(entry);

const timeOf = ({ at }: JournalEntry): number => Date.parse(at);

/** Splits an incident into phases, from the lost node's last response to the last operation that changed a resource. */
function phasesOf(entries: readonly JournalEntry[]): readonly OutagePhase[] {
  const last = entries.findLastIndex(({ kind, data }) => kind === 'operation-finished' && isChange(data.operation));
  const parts: OutagePhase[] = [];
  let beforeMs: number | null = null;
  for (const entry of entries.slice(0, last + 1)) {
    const { kind, node, resource, data } = entry;
    const subject = resource ?? node ?? '';
    const atMs = timeOf(entry);
    const isOperation = kind === 'operation-finished' && isChange(data.operation);
    if (kind === 'node-lost') {
      parts.push({ kind: 'detection', subject, operation: '', durationMs: Number(data.silentMs ?? 0) });
    } else if (kind === 'fencing-succeeded' && beforeMs !== null) {
      parts.push({ kind: 'fencing', subject, operation: '', durationMs: atMs - beforeMs });
    } else if (isOperation && beforeMs !== null) {
      parts.push({ kind: 'operation', subject, operation: String(data.operation), durationMs: atMs - beforeMs });
    } else if (beforeMs !== null) continue;
    beforeMs = atMs;
  }
  return parts;
}

const isChange = (operation: JournalEntry['data'][string] | undefined): boolean =>
  ['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from'].includes(String(operation));

function incidentOf(entries: readonly JournalEntry[]): Incident | null {
  const [first] = entries;
  if (!first) return null;
  const back = entries.findLast(({ kind }) => kind === 'service-back');
  const { awayMs: downtimeMs = null, estimated = false } = back?.data ?? {};
  return {
    first,
    entries,
    isOutage: back !== undefined,
    downtimeMs: typeof downtimeMs === 'number' ? downtimeMs : null,
    isEstimated: estimated === true,
    // Show no outage phases after a full cluster restart, because the time spent waiting for nodes would be misreported
    // as the time that the first resource took to start.
    parts: isClusterRestart(first) ? [] : phasesOf(entries),
  };
}

/** Groups events into incidents, and returns these newest first. */
export function incidentsOf(journal: readonly JournalEntry[]): readonly Incident[] {
  const places = new Map<number, JournalEntry[]>();
  const grouped: JournalEntry[][] = [];
  for (const entry of journal) {
    const latest = grouped.at(-1);
    const isNear = latest !== undefined && timeOf(entry) - timeOf(latest.at(-1) ?? entry) < BELONGS_WITHIN_MS;
    const led = entry.cause === null ? undefined : places.get(entry.cause);
    const place = led ?? (isNear && isSideEffect(entry) ? latest : undefined) ?? [];
    if (place.length === 0) grouped.push(place);
    place.push(entry);
    places.set(entry.seq, place);
  }
  return grouped
    .reverse()
    .flatMap((entries) => incidentOf(entries) ?? [])
    .filter(({ first, entries, isOutage }) => isOutage || entries.length > 1 || !isSideEffect(first));
}

/** True for routine or redundant events, which are hidden unless the user asks to see all events. */
export const isRoutine = ({ kind, data }: JournalEntry): boolean =>
  ['settled', 'dc', 'operation-started', 'failover', 'transition-started'].includes(kind) ||
  (kind === 'operation-finished' && !isChange(data.operation));
