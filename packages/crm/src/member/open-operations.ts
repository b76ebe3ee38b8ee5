/**
 * Keeps this node's resource operations, from their dispatch until the cluster has applied their results.
 *
 * A node that catches up has its instances probed. A probe cannot replace an operation's result: a database whose start
 * is still running, or has failed, may already pass its monitor. So the node reports its open operations when it catches
 * up, and they are in flight again. They are checkpointed, so this also holds for the next manager. Probes and monitors
 * are not kept, because they are repeated.
 */

import Type, { type Static } from 'typebox';
import { Value } from 'typebox/value';
import type { Effects, InheritedCheckpoint } from '../effects.ts';
import { Result } from '../replicated/messages/messages.ts';
import type { Replica } from '../replicated/replica.ts';
import { isNodeOnline } from '../replicated/state/cluster-state.ts';
import { findInstance, OperationInFlight } from '../replicated/state/instance.ts';
import { Nullable } from '../schema-parts.ts';

/** A repeated stop gets at least this long, so that the manager's absence alone does not get the node fenced. */
const REPEATED_STOP_MIN_MS = 10_000;

const OpenOperation = Type.Object({ operation: OperationInFlight, result: Nullable(Result) });
type OpenOperation = Static<typeof OpenOperation>;

export class OpenOperations {
  /** By operation id. */
  readonly #open = new Map<string, OpenOperation>();
  /** The ids of the open operations that have outlasted a manager or a membership. */
  readonly #resumed = new Set<string>();
  #hasCaughtUp = false;

  constructor({ operations }: InheritedCheckpoint) {
    for (const open of operations.flatMap(readOpenOperation)) this.#open.set(open.operation.operationId, open);
  }

  get all(): OperationInFlight[] {
    return [...this.#open.values()].map(({ operation }) => operation);
  }

  /** The operations that have no result yet. */
  get running(): readonly OperationInFlight[] {
    return [...this.#open.values()].filter(({ result }) => result === null).map(({ operation }) => operation);
  }

  /** Follows the previous manager's operations at once, so that their timeouts apply even if this node cannot join. */
  resume(launched: readonly string[], effects: Effects): void {
    const ids = new Set(launched);
    for (const operation of this.running) {
      if (ids.has(operation.operationId)) {
        this.#resumed.add(operation.operationId);
        effects.agents.push({ type: 'resume', operation });
      } else this.#forget(operation.operationId, effects);
    }
  }

  begin(operation: OperationInFlight, effects: Effects): void {
    if (operation.operation !== 'monitor') this.#keep({ operation, result: null }, effects);
    effects.agents.push({ type: 'execute', operation });
  }

  end(result: Result, effects: Effects): void {
    const operation = this.#open.get(result.operationId)?.operation;
    // Only a manager's exit cuts a stop off. A stop needs no authority, and is idempotent.
    if (operation?.kind === 'stop' && result.status === 'cancelled' && this.#resumed.has(result.operationId)) {
      const timeoutMs = Math.max(Math.round(operation.timeoutMs - result.durationMs), REPEATED_STOP_MIN_MS);
      return this.begin({ ...operation, timeoutMs }, effects);
    }
    if (operation) this.#keep({ operation, result }, effects);
    if (this.#hasCaughtUp) this.#send(result, effects);
  }

  /** Call this after sending `caught-up`, which puts {@link all} operations in flight again. */
  noteCaughtUp(effects: Effects): void {
    this.#hasCaughtUp = true;
    for (const [operationId, { result }] of this.#open) {
      this.#resumed.add(operationId);
      if (result) this.#send(result, effects);
    }
  }

  /** Forgets the operations whose results have been applied. Call this after each change of the state, while in sync. */
  follow({ state }: Replica, effects: Effects): void {
    for (const [operationId, { operation, result }] of this.#open) {
      const { resource, node } = operation;
      if (result === null || !isNodeOnline(state, node)) continue;
      const isInFlight = findInstance(state, resource, node)?.pending.some((each) => each.operationId === operationId);
      if (!isInFlight) this.#forget(operationId, effects);
    }
  }

  #send(result: Result, effects: Effects): void {
    effects.send.push(this.#resumed.has(result.operationId) ? { ...result, isResumed: true } : result);
  }

  #keep(open: OpenOperation, effects: Effects): void {
    const { operationId } = open.operation;
    this.#open.set(operationId, open);
    effects.checkpoint.push({ file: `operation-${operationId}`, text: JSON.stringify(open) });
  }

  #forget(operationId: string, effects: Effects): void {
    this.#open.delete(operationId);
    this.#resumed.delete(operationId);
    effects.checkpoint.push({ file: `operation-${operationId}`, text: null });
  }
}

function readOpenOperation(text: string): readonly OpenOperation[] {
  try {
    const value: unknown = JSON.parse(text);
    return Value.Check(OpenOperation, value) ? [value] : [];
  } catch {
    return [];
  }
}
