/**
 * Lets the DC time out operations for which a member never reports a result.
 *
 * The executor enforces the operation's own timeout. This timer covers an executor that does not respond at all, and
 * adds a grace period in which the executor can finish its earlier work.
 */

import type { Effects } from '../../effects.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import type { OperationInFlight } from '../../replicated/state/instance.ts';
import { operationsInFlight } from '../../replicated/state/instance-queries.ts';
import { phraseText } from '../../reporting/phrases.ts';

const TIMER_PREFIX = 'operation/';
/** Added to the operation's timeout, to allow for time in the executor's queue and for killing the agent. */
const GRACE_MS = 60_000;
/** The longest that the executor lets one operation delay another of the same burst. */
const PACE_MS = 100;

const timerId = (operationId: string): string => `${TIMER_PREFIX}${operationId}`;

/** A probe or monitor of a systemd unit waits beyond its timeout while the host restarts the unit. */
function hostRestartMs({ agents }: ClusterState, { operation, agent }: OperationInFlight): number {
  if (operation !== 'monitor' || agent.startsWith('ocf:')) return 0;
  const steps = agents[agent]?.operations.filter(({ name }) => name === 'stop' || name === 'start') ?? [];
  return steps.reduce((sum, { timeoutMs }) => sum + (timeoutMs ?? 0), 0);
}

export class OperationWatch {
  /** The timeout of each operation in flight, by operation id. */
  readonly #watched = new Map<string, number>();

  /** Arms a timer for each new operation in flight, and cancels the timers of operations that have ended. */
  reconcile(state: ClusterState, effects: Effects): void {
    const inFlight = new Map(
      operationsInFlight(state).map((each) => [
        each.operationId,
        each.timeoutMs + (each.options?.startDelayMs ?? 0) + hostRestartMs(state, each),
      ]),
    );
    for (const id of this.#watched.keys()) if (!inFlight.has(id)) this.#drop(id, effects);
    for (const [id, timeoutMs] of inFlight) {
      if (this.#watched.has(id)) continue;
      const queueMs = this.#watched.size * PACE_MS;
      this.#watched.set(id, timeoutMs);
      effects.timers.push({ type: 'arm', id: timerId(id), delayMs: timeoutMs + queueMs + GRACE_MS });
    }
  }

  takeTimer(mayTimeOut: boolean, id: string, effects: Effects): void {
    if (!id.startsWith(TIMER_PREFIX)) return;
    const operationId = id.slice(TIMER_PREFIX.length);
    const timeoutMs = this.#watched.get(operationId);
    if (timeoutMs === undefined || !mayTimeOut) return;
    this.#watched.delete(operationId);
    effects.send.push({
      type: 'result',
      operationId,
      status: 'timed-out',
      exitCode: 1,
      exitReason: phraseText('no-result'),
      durationMs: timeoutMs,
      detection: null,
    });
  }

  reset(effects: Effects): void {
    for (const id of this.#watched.keys()) this.#drop(id, effects);
  }

  #drop(operationId: string, effects: Effects): void {
    effects.timers.push({ type: 'cancel', id: timerId(operationId) });
    this.#watched.delete(operationId);
  }
}
