/**
 * Detects scheduling loops: a plan whose result triggers the opposite plan repeats forever, as fast as the agents can
 * run.
 */
import type { InputBody, OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

/**
 * An operation that repeats more often than this within `WITHIN_MS` counts as a loop. Faults and operators cause far
 * fewer repetitions.
 */
const TIMES_MAX = 100;
const WITHIN_MS = 10_000;

export class OperationsDoNotLoop implements ManagedChecker {
  readonly property = 'no operation is repeated in an endless loop';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The IDs of the agent runs in the current time window, for each combination of operation, resource and host. */
  readonly #begun = new Map<string, { readonly sinceMs: number; readonly ids: Set<string> }>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onOperation(host: ManagedHost, { operation, resource, operationId }: OperationInFlight): void {
    this.#count(`${operation} of ${resource} on ${host.name}`, operationId);
  }

  onStep(host: ManagedHost, input: InputBody): void {
    if (input.type !== 'recurring-report') return;
    this.#count(`the recurring monitor of ${input.resource} on ${host.name}`, input.operationId);
  }

  #count(what: string, operationId: string): void {
    this.evaluations++;
    const { nowMs } = this.#cluster.queue;
    const known = this.#begun.get(what);
    const begun = known && nowMs - known.sinceMs < WITHIN_MS ? known : { sinceMs: nowMs, ids: new Set<string>() };
    this.#begun.set(what, begun);
    if (begun.ids.add(operationId).size > TIMES_MAX)
      throw new Violation(this.property, `${what} was run ${begun.ids.size} times within ${WITHIN_MS / 1000} s`);
  }
}
