/**
 * Hands what is owed to receivers to the shell while this member is the DC, and tells the others what was delivered.
 *
 * What is owed is replicated (`replica/news.ts`), so each message goes out once, whoever is in charge. Twice only if the DC ends between a
 * delivery and its word on it.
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
  /** What was delivered from here and is still owed by the replicated state. */
  #delivered: readonly Delivery[] = [];
  /** The epoch in which the others were told of all of it. */
  #toldIn: string | null = null;
  readonly #waiting = new WaitingNews();
  #handedOver: readonly OwedAlert[] | null = NOTHING;

  noteDelivered(delivery: Delivery): void {
    this.#delivered = [...this.#delivered, delivery];
    this.#toldIn = null;
  }

  /** Follows the replicated state after each step; `epochMs` is civil time. */
  follow(replica: Replica, isInCharge: boolean, epochMs: number, effects: Effects): void {
    const { state, configuration, inStep, epoch } = replica;
    this.#waiting.follow(replica, epochMs, effects);
    // What a waiting member could not deliver is withdrawn when the wait ends, or it would arrive after the news that all is well.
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

  /** An epoch may have ended before the word was delivered. */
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
