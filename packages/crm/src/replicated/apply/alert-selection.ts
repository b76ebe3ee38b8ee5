/**
 * Selects the events that each recipient is alerted to, and builds the alerts.
 *
 * Failovers of individual resources are combined into one alert after the cluster has settled. The recipient wants to
 * know that the service moved, and does not need an alert for each of its resources.
 */

import type { AlertPayload } from '@nyx/agents/contract';
import type { AlertConfiguration, AlertEvent, ClusterConfiguration } from '@nyx/config';
import { joinClauses, t } from '@nyx/foundation';
import { messageOf, type StoredEntry } from '../../reporting/catalog.ts';
import { type ClusterState, findNode } from '../state/cluster-state.ts';
import type { AlertKey, PendingAlert } from '../state/incidents.ts';

/** Returns the alerts that the new event `entry` causes for one recipient. */
export function alertsCausedBy(
  journal: readonly StoredEntry[],
  alert: AlertConfiguration,
  entry: StoredEntry,
): readonly AlertKey[] {
  if (selects(alert, entry)) return [{ alert: alert.id, seq: entry.seq }];
  if (entry.kind !== 'settled' || !alert.events.includes('failover')) return [];
  const last = journal.findLast(({ kind, seq }) => seq < entry.seq && (kind === 'settled' || kind === 'failover'));
  return last?.kind === 'failover' ? [{ alert: alert.id, seq: last.seq }] : [];
}

/** Returns the content of an alert, or `null` if its event is no longer in the event log. */
export function alertPayloadOf(
  state: ClusterState,
  { cluster }: ClusterConfiguration,
  { seq }: Pick<PendingAlert, 'seq'>,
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

/**
 * A successful probe changes nothing, so it causes an alert only if it found the resource active on another node too.
 */
const isProbe = ({ kind, data }: StoredEntry): boolean => kind === 'operation-finished' && data.operation === 'monitor';

/** The subject under which recipients subscribe to each kind of event, apart from the `fencing-` kinds. */
const ALERT_EVENTS: Readonly<Partial<Record<StoredEntry['kind'], AlertEvent>>> = {
  'service-down': 'service',
  'service-back': 'service',
  'multiply-active': 'service',
  'launch-failed': 'service',
  'launch-recovered': 'service',
  'redundancy-lost': 'redundancy',
  'redundancy-back': 'redundancy',
  'witness-lost': 'redundancy',
  'witness-back': 'redundancy',
  failure: 'failure',
  'node-joined': 'node',
  'node-lost': 'node',
  'node-left': 'node',
  'operation-finished': 'operation',
  'operation-failed': 'operation',
  'unfencing-failed': 'fencing',
  'powered-on': 'fencing',
  'power-on-failed': 'fencing',
};

function eventOf(entry: StoredEntry): AlertEvent | null {
  const { kind, data } = entry;
  if (isProbe(entry) && !('alsoOn' in data)) return null;
  // An inconsistent state suspends failover.
  if (kind === 'divergence' && data.code === 'NYX_CLUSTER_STATE_INCONSISTENT') return 'redundancy';
  return kind.startsWith('fencing-') ? 'fencing' : (ALERT_EVENTS[kind] ?? null);
}

/** Returns whether the recipient gets a separate alert for this event. */
function selects({ receiver, events }: AlertConfiguration, entry: StoredEntry): boolean {
  const event = eventOf(entry);
  if (event === null) return false;
  if (receiver.to !== 'ocf') return events.includes(event);
  // Alert agents get only the outcome of fencing, and get failures as failed operations. A failed recurring monitor is
  // the exception, because `failure` is its only event.
  if (event === 'fencing' && !OUTCOMES.includes(entry.kind)) return false;
  if (event !== 'failure' || !events.includes('operation')) return events.includes(event);
  return 'trigger' in entry.data;
}

const OUTCOMES: readonly string[] = ['fencing-succeeded', 'fencing-failed'];

function failoverText(entries: readonly StoredEntry[]): string {
  const routes = Map.groupBy(entries, ({ data }) => `${data.from} ${data.to}`);
  return joinClauses(
    [...routes.values()].map((moved) => {
      const { from, to } = moved[0]?.data ?? {};
      return t`${moved.map(({ resource }) => resource).join(', ')} moved from ${String(from)} to ${String(to)}`;
    }),
  );
}
