/**
 * Passes pending alerts to the shell when it is this member's turn, and reports deliveries to the other members.
 *
 * Pending alerts are replicated (`apply/incident-alerts.ts`), so each is sent once even if the sender changes. An alert is sent
 * twice only if another member's turn comes before the report of its delivery.
 */

import type { AlertPayload } from '@nyx/agents/contract';
import type { ClusterConfiguration } from '@nyx/config';
import { joinClauses, listed, t } from '@nyx/foundation';
import type { Effects } from '../../effects.ts';
import type { Replica } from '../../replicated/replica.ts';
import { selects } from '../../replicated/reporting/alert-selection.ts';
import { entriesAfter, findEntry, reportingOf } from '../../replicated/reporting/journal.ts';
import { type ClusterState, findNode } from '../../replicated/state/cluster-state.ts';
import { ALERT_MAX_AGE_MS, type AlertKey, hasAlert, type PendingAlert } from '../../replicated/state/incidents.ts';
import { messageOf, type StoredEntry } from '../../reporting/catalog.ts';
import { seriesOf } from './alert-queue.ts';
import { AlertTurns } from './alert-turns.ts';
import { WaitingAlert } from './waiting-alert.ts';

const REPEATS_TIMER = 'alerts/repeats';
/** The recipient has these alerts already, so they are not retried for long. */
const REPEATS_MS = 60_000;

export class Alerting {
  readonly #self: string;
  /** The alerts that this node has delivered, but that the replicated state still lists as pending. */
  #delivered: readonly AlertKey[] = [];
  /** The epoch in which all of `#delivered` was reported to the other members. */
  #reportedInEpoch: string | null = null;
  #justDelivered: AlertKey | null = null;
  readonly #waiting = new WaitingAlert();
  readonly #turns = new AlertTurns();
  /** What the shell's alerts were selected from, or `null` if they must be selected again. */
  #handedOver: { readonly pending: readonly PendingAlert[]; readonly rank: number } | null = null;
  /** The alerts that another member has delivered before this one finished an earlier alert. */
  #repeats: readonly PendingAlert[] = [];
  /** The epoch in which this member last had alerts for each recipient. A merge can renumber the events. */
  readonly #begun = new Map<string, string>();

  constructor(self: string) {
    this.#self = self;
  }

  noteDelivered(delivery: AlertKey): void {
    this.#delivered = [...this.#delivered, delivery];
    this.#reportedInEpoch = null;
    this.#justDelivered = delivery;
  }

  takeTimer(id: string): void {
    this.#waiting.takeTimer(id);
    if (id === REPEATS_TIMER) this.#repeats = [];
    if (id === REPEATS_TIMER || this.#turns.takeTimer(id)) this.#handedOver = null;
  }

  /** Follows the replicated state after each step. `epochMs` is wall-clock time. */
  follow(replica: Replica, isDc: boolean, epochMs: number, effects: Effects): void {
    const { state, configuration, inSync, epoch } = replica;
    this.#waiting.follow(replica, this.#self, epochMs, effects);
    // If a waiting member could not deliver its alert, withdraw the alert when the wait ends. Otherwise it could arrive
    // after the recovery alert.
    if (effects.alerts !== null) this.#handedOver = null;
    if (!inSync) return;
    if (this.#justDelivered) this.#restoreOrder(replica, this.#justDelivered, epochMs, effects);
    this.#justDelivered = null;
    if (this.#reportedInEpoch !== epoch) this.#reportDeliveries(state, epoch, effects);
    const pending = reportingOf(state).pendingAlerts;
    const rank = this.#turns.rank(state, pending, this.#self, isDc);
    if ((pending === this.#handedOver?.pending && rank === this.#handedOver.rank) || configuration === null) return;
    this.#handedOver = { pending, rank };
    const own = this.#turns.ownAlerts(pending, rank, effects);
    for (const { alert } of own) this.#begun.set(alert, epoch);
    effects.alerts = [...this.#repeats, ...own]
      .filter((each) => epochMs - each.atMs <= ALERT_MAX_AGE_MS && !hasAlert(this.#delivered, each))
      .flatMap(({ alert, seq, atMs }) => {
        const payload = alertPayloadOf(state, configuration, { seq });
        return payload === null ? [] : [{ alert, atMs, payload }];
      });
  }

  /** A slow duplicate of "is down" can arrive after "is running again". The later alerts are then sent again too. */
  #restoreOrder(
    { state, configuration, epoch }: Replica,
    { alert, seq }: AlertKey,
    atMs: number,
    effects: Effects,
  ): void {
    const { pendingAlerts } = reportingOf(state);
    const entry = findEntry(state, seq);
    const series = entry && seriesOf(entry.kind);
    const recipient = configuration?.alerts.find(({ id }) => id === alert);
    const isLate = !hasAlert(pendingAlerts, { alert, seq }) && this.#begun.get(alert) === epoch;
    const later =
      isLate && series && recipient
        ? entriesAfter(state, seq).filter((each) => seriesOf(each.kind) === series && selects(recipient, each))
        : [];
    const known = this.#repeats.filter((each) => each.alert !== alert || each.seq !== seq);
    const added = later
      .map((each) => ({ alert, seq: each.seq, atMs }))
      .filter((each) => !hasAlert(pendingAlerts, each) && !hasAlert(known, each));
    if (added.length > 0) effects.timers.push({ type: 'arm', id: REPEATS_TIMER, delayMs: REPEATS_MS });
    this.#repeats = [...known, ...added];
    this.#handedOver = null;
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
    kind: entry.kind,
    seq,
    at: String(entry.data.beganAt ?? entry.data.happenedAt ?? entry.at),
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
