/** Checks that a recipient with its own `events` gets the alerts that it selected, and no others. */
import type { AlertEffect } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { PAGER } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

/** The kinds of which every event needs an alert. Failovers, for example, are combined into one alert. */
const REQUIRED_KINDS: readonly string[] = [
  'service-down',
  'service-back',
  'problem',
  'problem-resolved',
  'fencing-succeeded',
  'fencing-failed',
  'failure',
  'node-lost',
  'node-left',
  'operation-failed',
];
const REQUIRED_CODES: readonly string[] = ['record-deleted', 'record-overwritten', 'record-overruled'];

export class RecipientsGetTheirEvents implements ManagedChecker {
  readonly property = 'a recipient gets the events that it selected, and no others';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #events: readonly string[];
  readonly #received = new Set<string>();

  constructor(cluster: ManagedCluster, events: readonly string[]) {
    this.#cluster = cluster;
    this.#events = events;
  }

  onAlert(host: ManagedHost, { alert, payload: { kind, seq, text } }: AlertEffect): void {
    if (alert !== PAGER) return;
    this.evaluations++;
    this.#received.add(`${seq} ${kind}`);
    if (!this.#events.includes(kind))
      throw new Violation(this.property, `${host.name} sent an alert of the kind ${kind}: ${text}`);
  }

  atRest(): void {
    const { journal = [] } = this.#cluster.hosts[0]?.manager?.reporting ?? {};
    // No recipient exists before the first configuration is committed.
    const configured = journal.findIndex((entry) => entry.code === 'cluster-created');
    let hasRetries = false;
    for (const { seq, kind, code, data } of journal.slice(configured + 1)) {
      // An incident is alerted once, so the failures of its retries are only logged.
      hasRetries ||= code === 'retries-began';
      if (hasRetries && data.isRetry === true && data.operation !== 'stop') continue;
      const isRequired = REQUIRED_KINDS.includes(kind) || REQUIRED_CODES.includes(code);
      if (isRequired && this.#events.includes(kind) && !this.#received.has(`${seq} ${kind}`))
        throw new Violation(this.property, `no alert was sent for event ${seq} (${kind})`);
    }
  }
}
