/**
 * Passes pending alerts to the shell while this member is the sender, and reports deliveries to the other members.
 *
 * Pending alerts are replicated (`apply/incident-alerts.ts`), so each is sent once even if the sender changes. An alert is sent
 * twice only if the sender changes between delivering it and reporting the delivery.
 */

import type { AlertPayload } from '@nyx/agents/contract';
import type { ClusterConfiguration } from '@nyx/config';
import { joinClauses, listed, t } from '@nyx/foundation';
import type { Effects } from '../../effects.ts';
import { isOnline } from '../../replicated/machines/node-machine.ts';
import type { Replica } from '../../replicated/replica.ts';
import { eventOf } from '../../replicated/reporting/alert-selection.ts';
import { reportingOf } from '../../replicated/reporting/journal.ts';
import { type ClusterState, findNode } from '../../replicated/state/cluster-state.ts';
import { ALERT_MAX_AGE_MS, type AlertKey, hasAlert, type PendingAlert } from '../../replicated/state/incidents.ts';
import { messageOf, type StoredEntry } from '../../reporting/catalog.ts';
import { WaitingAlert } from './waiting-alert.ts';

const NOTHING: readonly PendingAlert[] = [];

/**
 * Whether this member sends the alerts. That is the DC, unless its network has failed and that of another member has
 * not. The alerts about that failure would otherwise arrive only after its repair.
 */
function isSender(state: ClusterState, self: string, isDc: boolean): boolean {
  const isCutOff = state.nodes.some(({ name, networkFailure }) => name === state.dc && networkFailure !== null);
  const deputy = isCutOff ? state.nodes.find((node) => isOnline(node) && node.networkFailure === null) : undefined;
  return deputy ? deputy.name === self : isDc;
}

export class Alerting {
  readonly #self: string;
  /** The alerts that this node has delivered, but that the replicated state still lists as pending. */
  #delivered: readonly AlertKey[] = [];
  /** The epoch in which all of `#delivered` was reported to the other members. */
  #reportedInEpoch: string | null = null;
  readonly #waiting = new WaitingAlert();
  #handedOver: readonly PendingAlert[] | null = NOTHING;

  constructor(self: string) {
    this.#self = self;
  }

  noteDelivered(delivery: AlertKey): void {
    this.#delivered = [...this.#delivered, delivery];
    this.#reportedInEpoch = null;
  }

  /** Follows the replicated state after each step. `epochMs` is wall-clock time. */
  follow(replica: Replica, isDc: boolean, epochMs: number, effects: Effects): void {
    const { state, configuration, inSync, epoch } = replica;
    this.#waiting.follow(replica, epochMs, effects);
    // If a waiting member could not deliver its alert, withdraw the alert when the wait ends. Otherwise it could arrive
    // after the recovery alert.
    if (effects.alerts !== null) this.#handedOver = null;
    if (!inSync) return;
    if (this.#reportedInEpoch !== epoch) this.#reportDeliveries(state, epoch, effects);
    const pending = isSender(state, this.#self, isDc) ? reportingOf(state).pendingAlerts : NOTHING;
    if (pending === this.#handedOver || configuration === null) return;
    this.#handedOver = pending;
    effects.alerts = pending
      .filter((each) => epochMs - each.atMs <= ALERT_MAX_AGE_MS && !hasAlert(this.#delivered, each))
      .flatMap(({ alert, seq, atMs }) => {
        const payload = alertPayloadOf(state, configuration, { seq });
        return payload === null ? [] : [{ alert, atMs, payload }];
      });
  }

  /**
   * Reports the deliveries again in each epoch, because the previous epoch may have ended before the report arrived.
   */
  #reportDeliveries(state: ClusterState, epoch: string, effects: Effects): void {
    const { pendingAlerts } = reportingOf(state);
    this.#delivered = this.#delivered.filter((each) => hasAlert(pendingAlerts, each));
    this.#reportedInEpoch = epoch;
    if (this.#delivered.length === 0) return;
    const deliveries = this.#delivered.map(({ alert, seq }) => ({ alert, seq }));
    effects.send.push({ type: 'alerts-delivered', deliveries });
  }
}

/** Returns the content of an alert, or `null` if its event is no longer in the event log. */
export function alertPayloadOf(
  state: ClusterState,
  { cluster }: ClusterConfiguration,
  { seq }: Pick<PendingAlert, 'seq'>,
): AlertPayload | null {
  const { journal } = reportingOf(state);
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

function failoverText(entries: readonly StoredEntry[]): string {
  const routes = Map.groupBy(entries, ({ data }) => `${data.from} ${data.to}`);
  return joinClauses(
    [...routes.values()].map((moved) => {
      const { from, to } = moved[0]?.data ?? {};
      return t`${listed(moved.flatMap(({ resource }) => resource ?? []))} moved from ${String(from)} to ${String(to)}`;
    }),
  );
}
