/**
 * Checks that a resource that failed an operation with `on-fail: block` is not touched on any node. The block ends when
 * an operator intervenes, the resource's monitor succeeds again, or its node restarts Nyx or is fenced.
 */
import {
  type ClusterState,
  type Effects,
  findInstance,
  type InputBody,
  type JournalEntry,
  type OperationInFlight,
  reportingOf,
} from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { nodesAllowedFor } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ManagedChecker, managedResources, type OperatorRequest } from './checker.ts';

interface Block {
  readonly host: ManagedHost;
  readonly incarnation: ManagedHost['ring']['incarnation'];
  readonly resource: string;
  readonly operation: string;
  readonly seq: number;
  readonly atMs: number;
}

/** Operator commands that cause resources to be probed again, and so unblock a resource blocked by `on-fail: block`. */
const ENDS_BLOCKS: readonly string[] = ['cleanup', 'configure', 'maintenance'];
const TOUCHES: readonly string[] = ['start', 'stop', 'promote', 'demote', 'migrate_to'];
/**
 * Grace period after a resource becomes blocked. An operation scheduled before the failure was known may still begin
 * within this time.
 */
const ON_ITS_WAY_MS = 20;

export class BlockedResourcesAreNotTouched implements ManagedChecker {
  readonly property = 'a blocked resource is neither touched nor started elsewhere';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #blocks: (operation: string) => boolean;
  #standing: readonly Block[] = [];

  /** `blocks` returns true for operations that are configured with `on-fail: block`. */
  constructor(cluster: ManagedCluster, blocks: (operation: string) => boolean) {
    this.#cluster = cluster;
    this.#blocks = blocks;
  }

  onStep(host: ManagedHost, input: InputBody, effects: Effects): void {
    // After a membership change, enforce a block only if its failure is on every disk. Failures are replicated
    // asynchronously, so the remaining managers may not know of the others.
    if (input.type === 'group') this.#keep((block) => this.#isOnAllDisks(block));
    if (input.type === 'recurring-report' && input.status === 'done' && input.exitCode === input.expectedExitCode)
      this.#keep((block) => block.host !== host || block.resource !== input.resource || block.operation !== 'monitor');
    for (const entry of effects.journal) {
      if (entry.kind === 'fencing-succeeded') this.#keep((block) => block.host.name !== entry.node);
      if (entry.kind === 'failure' && entry.node === host.name) this.#noteFailure(host, entry);
    }
  }

  #noteFailure(host: ManagedHost, { resource, data, seq }: JournalEntry): void {
    const { manager, name, ring } = host;
    const operation = String(data.operation);
    const isProbe = operation === 'monitor' && data.intervalMs === 0;
    if (resource === null || isProbe || !this.#blocks(operation) || !manager?.core.mayStartNewResources) return;
    if (!managedResources(manager.core, name).includes(resource)) return;
    // Restoring a snapshot emits old failures again. Ignore those.
    if (reportingOf(manager.core.state).lastSeq !== seq) return;
    const atMs = this.#cluster.queue.nowMs;
    this.#standing = [...this.#standing, { host, incarnation: ring.incarnation, resource, operation, seq, atMs }];
  }

  #keep(stands: (block: Block) => boolean): void {
    this.#standing = this.#standing.filter(stands);
  }

  #isOnAllDisks({ host, resource }: Block): boolean {
    const has = (state: ClusterState | null): boolean =>
      (state && findInstance(state, resource, host.name))?.failures.some(({ count }) => count > 0) ?? false;
    return this.#cluster.hosts.every(({ disk }) => has(disk.read()));
  }

  /** Returns when the request ended. An unanswered request ends when the manager that received it is replaced. */
  #endMs({ host, askedMs, answeredMs }: OperatorRequest): number {
    const startedMs = this.#cluster.host(host).manager?.startedMs ?? 0;
    return answeredMs ?? (startedMs > askedMs ? startedMs : Number.POSITIVE_INFINITY);
  }

  onOperation(host: ManagedHost, { operation, resource, operationId }: OperationInFlight): void {
    const startedSeq = host.manager?.reporting.bookmarks[`operation ${operationId}`] ?? Infinity;
    const { requests, queue } = this.#cluster;
    const isSeenTo = ({ atMs }: Block): boolean =>
      requests.some((request) => ENDS_BLOCKS.includes(request.command.type) && this.#endMs(request) >= atMs);
    this.#keep((block) => block.host.ring.incarnation === block.incarnation && !isSeenTo(block));
    for (const block of this.#standing) {
      this.evaluations++;
      if (block.resource !== resource || !TOUCHES.includes(operation) || !this.#cluster.canWrite(block.host)) continue;
      if (startedSeq < block.seq || queue.nowMs - block.atMs < ON_ITS_WAY_MS) continue;
      if (block.host !== host && (operation !== 'start' || nodesAllowedFor(resource) > 1)) continue;
      const since = `whose ${block.operation} failed on ${block.host.name} at ${(block.atMs / 1000).toFixed(3)} s`;
      throw new Violation(this.property, `${host.name} is about to ${operation} ${resource}, ${since}`);
    }
  }
}
