/** What this node knows of itself, and has to tell the others: its networks, its alerts, its file, its copies of replicated disks. */
import type { LocalNetworkFailure, ReplicatedCopy } from '../ports.ts';
import type { InputBody } from './effects.ts';
import type { Observed } from './messages.ts';

/** What has changed and is to be told. */
export interface TroubleNews {
  readonly observed: Partial<Observed> | null;
  /** Whether clients reach the service through this node, where that has changed. */
  readonly isReached: boolean | null;
}

export class OwnTroubles {
  /** Why this node takes its own networks for the broken ones, or `null`. */
  impairment: string | null = null;
  #isReached = true;
  /** Which alerts could not be delivered from here, or `null`. */
  #alerts: string | null = null;
  /** The digest of its configuration file, where that was written since the start. */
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

  /** All that is amiss, for others that know nothing of this node yet. */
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
