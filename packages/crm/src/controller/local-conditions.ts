/**
 * The local conditions that this node reports to the other members: network failures, undelivered alerts, its
 * configuration file and its replicated disks.
 */
import type { LocalNetworkFailure, ReplicatedCopy } from '../ports.ts';
import type { InputBody } from './effects.ts';
import type { Observed } from './messages.ts';

/** The changes to report. */
export interface ConditionReport {
  readonly observed: Partial<Observed> | null;
  /** Whether clients can reach services on this node, or `null` if that has not changed. */
  readonly isReached: boolean | null;
}

export class LocalConditions {
  /** Describes this node's local network failure, or `null` if there is none. */
  networkFailure: string | null = null;
  #isReached = true;
  /** Describes the alerts that this node could not deliver, or `null`. */
  #alerts: string | null = null;
  /** The digest of this node's configuration file, if the file was written since the manager started. */
  #fileDigest: string | null = null;
  #copies: readonly ReplicatedCopy[] = [];

  take(
    input: Extract<InputBody, { type: 'network-failure' | 'alert-error' | 'copies' | 'file-written' }>,
  ): ConditionReport {
    switch (input.type) {
      case 'network-failure':
        return this.#takeNetwork(input.failure);
      case 'alert-error':
        this.#alerts = input.reason;
        return { observed: { alertError: input.reason }, isReached: null };
      case 'copies':
        this.#copies = input.copies;
        return { observed: { copies: [...input.copies] }, isReached: null };
      case 'file-written':
        this.#fileDigest = input.digest;
        return { observed: { fileDigest: input.digest }, isReached: null };
    }
  }

  #takeNetwork(failure: LocalNetworkFailure | null): ConditionReport {
    const { networkFailure } = this;
    const wasReached = this.#isReached;
    this.networkFailure = failure?.reason ?? null;
    this.#isReached = !failure?.affectsClients;
    return {
      observed: networkFailure === this.networkFailure ? null : { networkFailure: this.networkFailure },
      isReached: wasReached === this.#isReached ? null : this.#isReached,
    };
  }

  /** Returns a complete report, for members that have no information about this node yet. */
  all(disk: string | null): ConditionReport {
    const file = this.#fileDigest === null ? {} : { fileDigest: this.#fileDigest };
    const problems = { disk, networkFailure: this.networkFailure, alertError: this.#alerts, ...file };
    const hasReport = this.#copies.length > 0 || Object.values(problems).some((reason) => reason !== null);
    return {
      observed: hasReport ? { ...problems, copies: [...this.#copies] } : null,
      isReached: this.#isReached ? null : false,
    };
  }
}
