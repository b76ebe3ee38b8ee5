/**
 * Checks the guarantee "No loops": the number of operations is bounded unless something changes or a documented timer
 * expires.
 *
 * A failure is not a change, because a broken agent fails as often as it is run. But each failure may cost one
 * recovery. So two limits apply: between changes, an operation may fail only a few times, and between failures and
 * changes, it may run only a few times. Neither limit depends on the speed of a loop.
 *
 * A resource with `retry` may fail forever, but only with the full delay between a failure and the next run.
 */

import { DEFAULT_FAILURE_TIMEOUT_MS } from '@nyx/config';
import type { InputBody, OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { hasFailed, isRetriedOn, placedOn } from './true-failures.ts';

/**
 * One recovery runs an operation once. Changes in quick succession can each still cause a recovery after the last of
 * them, which restarts the count.
 */
const RUNS_MAX = 6;
/** A recovery continues after the failure that reaches the migration threshold, and its operations can fail again. */
const FAILURES_BEYOND_THRESHOLD = 3;
/** The documented delays between retries: three shorter ones, and then always this one. */
const RETRY_DELAY_MS = 30_000;
const EARLY_RETRIES = 3;
/** The DC's clock may run faster than true time. */
const CLOCK_ERROR_MS = 500;

/** The inputs with which the world or an operator gives a manager a reason to act. */
const CHANGES: readonly InputBody['type'][] = [
  'submit',
  'membership',
  'group',
  'network-failure',
  'write-attributes',
  'copies',
];

function describeOperation(host: ManagedHost, { kind, resource, notify }: OperationInFlight): string {
  const name = notify?.event ? `${notify.event.type}-${notify.event.operation} notification` : kind;
  return `the ${name} of ${resource} on ${host.name}`;
}

/** Adds an operation ID under `key`, and returns the number of different IDs there. */
function count(counts: Map<string, Set<string>>, key: string, operationId: string): number {
  const ids = counts.get(key) ?? new Set();
  counts.set(key, ids.add(operationId));
  return ids.size;
}

export class OperationsDoNotLoop implements ManagedChecker {
  readonly property = 'the number of operations is bounded unless something changes or a documented timer expires';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The runs of each operation since the last change or failure. All reports of one monitor are one run. */
  readonly #runs = new Map<string, Set<string>>();
  /** The failed runs of each operation since the last change. */
  readonly #failures = new Map<string, Set<string>>();
  /** When the `failure-timeout` of each failed instance expires. */
  readonly #expiresMs = new Map<string, number>();
  /** When each operation of a resource with `retry` last failed, until it runs again. */
  readonly #failedMs = new Map<string, number>();
  readonly #inFlight = new Map<string, OperationInFlight>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onOperation(host: ManagedHost, operation: OperationInFlight): void {
    this.#inFlight.set(operation.operationId, operation);
    this.#noteRun(describeOperation(host, operation), operation.operationId);
  }

  onStep(host: ManagedHost, input: InputBody): void {
    if (CHANGES.includes(input.type) || (input.type === 'launch-checked' && input.status === 'done')) this.#forget();
    else if (input.type === 'recurring-report') {
      const what = `the monitor of ${input.resource} on ${host.name}`;
      this.#noteRun(what, input.operationId);
      if (hasFailed({ ...input, kind: 'monitor' }, input)) this.#noteFailure(host, what, input);
    } else if (input.type === 'operation-ended') {
      const operation = this.#inFlight.get(input.operationId);
      this.#inFlight.delete(input.operationId);
      if (operation && hasFailed(operation, input))
        this.#noteFailure(host, describeOperation(host, operation), operation);
    }
  }

  #forget(): void {
    this.#runs.clear();
    this.#failures.clear();
  }

  #noteRun(what: string, operationId: string): void {
    this.evaluations++;
    for (const [instance, expiresMs] of this.#expiresMs) {
      if (expiresMs > this.#cluster.queue.nowMs) continue;
      this.#expiresMs.delete(instance);
      this.#forget();
    }
    if (!this.#failures.get(what)?.has(operationId)) {
      const pauseMs = this.#cluster.queue.nowMs - (this.#failedMs.get(what) ?? Infinity);
      if (pauseMs >= RETRY_DELAY_MS - CLOCK_ERROR_MS) this.#failures.delete(what);
      this.#failedMs.delete(what);
    }
    const runs = count(this.#runs, what, operationId);
    if (runs > RUNS_MAX) throw new Violation(this.property, `${what} ran ${runs} times without a change or a failure`);
  }

  #noteFailure(host: ManagedHost, what: string, failed: Pick<OperationInFlight, 'resource' | 'operationId'>): void {
    // With `on-fail: ignore` or `block`, a monitor keeps running and reports the same failure again.
    if (this.#failures.get(what)?.has(failed.operationId)) return;
    this.#runs.clear();
    const { migrationThreshold = 0, failureTimeoutMs = null } = placedOn(host, failed.resource)?.meta ?? {};
    const retry = isRetriedOn(host, failed.resource);
    if (retry) this.#failedMs.set(what, this.#cluster.queue.nowMs);
    const timeoutMs = failureTimeoutMs === 'default' ? DEFAULT_FAILURE_TIMEOUT_MS : failureTimeoutMs;
    if (timeoutMs !== null)
      this.#expiresMs.set(`${failed.resource} ${host.name}`, this.#cluster.queue.nowMs + timeoutMs);
    const failures = count(this.#failures, what, failed.operationId);
    // `migration-threshold: never` asks for a recovery after every failure.
    if (
      migrationThreshold !== null &&
      failures > migrationThreshold + FAILURES_BEYOND_THRESHOLD + (retry ? EARLY_RETRIES : 0)
    )
      throw new Violation(this.property, `${what} failed ${failures} times without a change`);
  }
}
