/**
 * Which entries of the journal each receiver is told of, and in which words.
 *
 * Failovers of single resources are told once all is settled, in one message: whoever asks for them wants to know that the service moved,
 * not each of its parts.
 */

import type { AlertPayload } from '@nyx/agents/contract';
import type { AlertConfiguration, AlertEvent, ClusterConfiguration } from '../../configuration/index.ts';
import { messageOf, type StoredEntry } from '../reporting/catalog.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import type { OwedAlert } from '../state/troubles.ts';

/** What the receiver is owed now that `entry` was written. */
export function owedAfter(
  journal: readonly StoredEntry[],
  alert: AlertConfiguration,
  entry: StoredEntry,
): readonly Pick<OwedAlert, 'alert' | 'seq'>[] {
  if (selects(alert, entry)) return [{ alert: alert.id, seq: entry.seq }];
  if (entry.kind !== 'settled' || !alert.events.includes('failover')) return [];
  const last = journal.findLast(({ kind, seq }) => seq < entry.seq && (kind === 'settled' || kind === 'failover'));
  return last?.kind === 'failover' ? [{ alert: alert.id, seq: last.seq }] : [];
}

/** What the receiver is told; `null` where the journal does not go back that far any more. */
export function newsOf(
  state: ClusterState,
  { cluster }: ClusterConfiguration,
  { seq }: Pick<OwedAlert, 'seq'>,
): AlertPayload | null {
  const { journal } = state;
  const index = journal.findLastIndex((entry) => entry.seq === seq);
  const entry = journal[index];
  if (!entry) return null;
  const settledBefore = journal.findLastIndex(({ kind }, each) => kind === 'settled' && each < index);
  const moved = journal.slice(settledBefore + 1, index + 1).filter(({ kind }) => kind === 'failover');
  return {
    cluster,
    kind: entry.kind === 'failover' ? 'failover' : (eventOf(entry) ?? 'operation'),
    event: entry.kind,
    seq,
    at: entry.at,
    text: entry.kind === 'failover' ? failoverText(moved) : messageOf(entry),
    node: entry.node,
    nodeId: entry.node === null ? null : (findNode(state, entry.node)?.id ?? null),
    resource: entry.resource,
    data: entry.data,
  };
}

/** Of a probe only what it finds amiss is news: it looks whether something runs, and changes nothing. */
const isProbe = ({ kind, data }: StoredEntry): boolean => kind === 'operation-finished' && data.operation === 'monitor';

function eventOf(entry: StoredEntry): AlertEvent | null {
  const { kind } = entry;
  if (isProbe(entry) && !('alsoOn' in entry.data)) return null;
  switch (kind) {
    case 'service-down':
    case 'service-back':
    case 'multiply-active':
    case 'launch-failed':
    case 'launch-recovered':
      return 'service';
    case 'redundancy-lost':
    case 'redundancy-back':
      return 'redundancy';
    // An inconsistent state suspends failover.
    case 'divergence':
      return entry.data.code === 'NYX_CLUSTER_STATE_INCONSISTENT' ? 'redundancy' : null;
    case 'failure':
      return 'failure';
    case 'node-joined':
    case 'node-lost':
    case 'node-left':
      return 'node';
    case 'operation-finished':
    case 'operation-failed':
      return 'operation';
    case 'unfencing-failed':
    case 'powered-on':
    case 'power-on-failed':
      return 'fencing';
    default:
      return kind.startsWith('fencing-') ? 'fencing' : null;
  }
}

/** Whether the receiver is told of the entry by itself. */
function selects({ receiver, events }: AlertConfiguration, entry: StoredEntry): boolean {
  const event = eventOf(entry);
  if (event === null) return false;
  if (receiver.to !== 'ocf') return events.includes(event);
  // Alert agents know how an isolation ended, and failures as the operations that failed: of a recurring one there is no other entry.
  if (event === 'fencing' && !OUTCOMES.includes(entry.kind)) return false;
  if (event !== 'failure' || !events.includes('operation')) return events.includes(event);
  return 'trigger' in entry.data;
}

const OUTCOMES: readonly string[] = ['fencing-succeeded', 'fencing-failed'];

function failoverText(entries: readonly StoredEntry[]): string {
  const routes = new Map<string, string[]>();
  for (const entry of entries) {
    const route = `from ${entry.data.from} to ${entry.data.to}`;
    routes.set(route, [...(routes.get(route) ?? []), entry.resource ?? '']);
  }
  return [...routes].map(([route, resources]) => `${resources.join(', ')} moved ${route}`).join('; ');
}
