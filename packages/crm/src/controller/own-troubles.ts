/**
 * The local conditions that this node reports to the other members: network failures, undelivered alerts, its
 * configuration file and its replicated disks.
 */
import type { LocalNetworkFailure, ReplicatedCopy } from '../ports.ts';
import type { InputBody } from './effects.ts';
import type { Observed } from './messages.ts';

/** The changes to report. */
export interface TroubleNews {
  readonly observed: Partial<Observed> | null;
  /** Whether clients can reach services on this node, or `null` if that has not changed. */
  readonly isReached: boolean | null;
}

export class OwnTroubles {
  /** Describes this node's local network failure, or `null` if there is none. */
  impairment: string | null = null;
  #isReached = true;
  /** Describes the alerts that this node could not deliver, or `null`. */
  #alerts: string | null = null;
  /** The digest of this node's configuration file, if the file was written since the manager started. */
  #fileDigest: string | null = null;
  #copies: readonly ReplicatedCopy[] = [];

  take(news: Extract<InputBody, { type: 'impairment' | 'alert-trouble' | 'copies' | 'file-written' }>): TroubleNews {
    switch (news.type) {
      case 'impairment':
        return this.#takeNetwork(news.trouble);
      case 'alert-trouble':
        this.#alerts = news.reason;
        return { observed: { alertTrouble: news.reason }, isReached: null };
      case 'copies':
        this.#copies = news.copies;
        return { observed: { copies: [...news.copies] }, isReached: null };
      case 'file-written':
        this.#fileDigest = news.digest;
        return { observed: { fileDigest: news.digest }, isReached: null };
    }
  }

  #takeNetwork(trouble: LocalNetworkFailure | null): TroubleNews {
    const { impairment } = this;
    const wasReached = this.#isReached;
    this.impairment = trouble?.reason ?? null;
    this.#isReached = !trouble?.affectsClients;
    return {
      observed: impairment === this.impairment ? null : { impairment: this.impairment },
      isReached: wasReached === this.#isReached ? null : this.#isReached,
    };
  }

  /** Returns a complete report, for members that have no information about this node yet. */
  all(disk: string | null): TroubleNews {
    const file = this.#fileDigest === null ? {} : { fileDigest: this.#fileDigest };
    const amiss = { disk, impairment: this.impairment, alertTrouble: this.#alerts, ...file };
    const isSomething = this.#copies.length > 0 || Object.values(amiss).some((reason) => reason !== null);
    return {
      observed: isSomething ? { ...amiss, copies: [...this.#copies] } : null,
      isReached: this.#isReached ? null : false,
    };
  }
}
