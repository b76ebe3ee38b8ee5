/**
 * Checks that a fallback follows only the failover that it undoes. Part of guarantee 11.
 *
 * The event log says only when a fallback begins. What has failed is the true state of the hosts.
 */
import type { Effects, InputBody, OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { hasFailed, isRetriedOn } from './true-failures.ts';

interface Failover {
  /** The host on which the monitor has failed. */
  readonly from: string;
  hasFailedStart: boolean;
  /** The resource has started since, or a start has timed out. */
  isSpoiled: boolean;
}

export class FallbacksAreEarned implements ManagedChecker {
  readonly property = 'a fallback follows only a failed monitor and failed starts elsewhere, and only once';
  evaluations = 0;
  /** By resource, since its last failed monitor. */
  readonly #failovers = new Map<string, Failover>();
  /** Every member logs the same event. */
  readonly #seen = new Set<number>();

  onAgent({ name }: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void {
    const { kind, resource } = operation;
    if (ending === null) return;
    const isFailure = hasFailed(operation, ending);
    if (kind === 'monitor' && isFailure)
      this.#failovers.set(resource, { from: name, hasFailedStart: false, isSpoiled: false });
    const failover = this.#failovers.get(resource);
    if (!failover || kind !== 'start' || ending.status === 'not-launched') return;
    if (!isFailure || ending.status === 'timed-out' || name === failover.from) failover.isSpoiled = true;
    else failover.hasFailedStart = true;
  }

  onStep(host: ManagedHost, _: InputBody, { journal }: Effects): void {
    for (const { seq, code, resource, node } of journal) {
      if (code !== 'fallback-began' || resource === null || this.#seen.has(seq)) continue;
      this.#seen.add(seq);
      this.evaluations++;
      const failover = this.#failovers.get(resource);
      this.#failovers.delete(resource);
      if (failover?.from !== node || !failover.hasFailedStart || failover.isSpoiled || !isRetriedOn(host, resource))
        throw new Violation(this.property, `${resource} returns to ${node} after ${JSON.stringify(failover)}`);
    }
  }
}
