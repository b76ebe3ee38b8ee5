/**
 * Passes pending alerts to the shell while this member is the DC, and reports deliveries to the other members.
 *
 * Pending alerts are replicated (`replica/news.ts`), so each is sent once even if the DC changes. An alert is sent
 * twice only if the DC fails between delivering it and reporting the delivery.
 */
import type { Effects } from '../effects.ts';
import type { Replica } from '../replica/replica.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { NEWS_MS, type OwedAlert } from '../state/troubles.ts';
import { newsOf } from './selection.ts';
import { WaitingNews } from './waiting-news.ts';

type Delivery = Pick<OwedAlert, 'alert' | 'seq'>;

const NOTHING: readonly OwedAlert[] = [];

export class Alerting {
  /** The alerts that this node has delivered, but that the replicated state still lists as pending. */
  #delivered: readonly Delivery[] = [];
  /** The epoch in which all of `#delivered` was reported to the other members. */
  #toldIn: string | null = null;
  readonly #waiting = new WaitingNews();
  #handedOver: readonly OwedAlert[] | null = NOTHING;

  noteDelivered(delivery: Delivery): void {
    this.#delivered = [...this.#delivered, delivery];
    this.#toldIn = null;
  }

  /** Follows the replicated state after each step. `epochMs` is wall-clock time. */
  follow(replica: Replica, isInCharge: boolean, epochMs: number, effects: Effects): void {
    const { state, configuration, inStep, epoch } = replica;
    this.#waiting.follow(replica, epochMs, effects);
    // If a waiting member could not deliver its alert, withdraw the alert when the wait ends. Otherwise it could arrive
    // after the recovery alert.
    if (effects.alerts !== null) this.#handedOver = null;
    if (!inStep) return;
    if (this.#toldIn !== epoch) this.#tell(state, epoch, effects);
    const owed = isInCharge ? state.owedAlerts : NOTHING;
    if (owed === this.#handedOver || configuration === null) return;
    this.#handedOver = owed;
    effects.alerts = owed
      .filter((each) => epochMs - each.atMs <= NEWS_MS && !this.#delivered.some(isSame(each)))
      .flatMap(({ alert, seq, atMs }) => {
        const news = newsOf(state, configuration, { seq });
        return news === null ? [] : [{ alert, atMs, news }];
      });
  }

  /**
   * Reports the deliveries again in each epoch, because the previous epoch may have ended before the report arrived.
   */
  #tell({ owedAlerts }: ClusterState, epoch: string, effects: Effects): void {
    this.#delivered = this.#delivered.filter((each) => owedAlerts.some(isSame(each)));
    this.#toldIn = epoch;
    if (this.#delivered.length === 0) return;
    const deliveries = this.#delivered.map(({ alert, seq }) => ({ alert, seq }));
    effects.send.push({ type: 'alerts-delivered', deliveries });
  }
}

const isSame =
  ({ alert, seq }: Delivery) =>
  (other: Delivery): boolean =>
    other.alert === alert && other.seq === seq;
