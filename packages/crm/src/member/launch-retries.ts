/**
 * Checks periodically whether this node can launch an agent again after a launch failure, and reports when it can, or
 * when the reason has changed.
 *
 * The DC cannot simply retry the operation: to retry a start, it would have to stop the resource on the node that has
 * taken over.
 */
import type { Effects, InputOf } from '../effects.ts';
import { isLaunchFailure } from '../replicated/apply/instances/launch-failures.ts';
import type { Replica } from '../replicated/replica.ts';
import { findNode } from '../replicated/state/cluster-state.ts';
import { findInstance, type OperationInFlight } from '../replicated/state/instance.ts';
import { launchFailures } from '../replicated/state/instance-queries.ts';

const TIMER = 'local/check-launch';
const CHECK_EVERY_MS = 3000;

export class LaunchRetries {
  readonly #self: string;
  /** The latest operation of each resource on this node. No other is dispatched while a launch failure lasts. */
  readonly #latest = new Map<string, OperationInFlight>();
  /** The resources whose check is in progress. */
  readonly #checking = new Set<string>();
  #isArmed = false;

  constructor(self: string) {
    this.#self = self;
  }

  noteOperation(operation: OperationInFlight): void {
    if (operation.kind !== 'notify') this.#latest.set(operation.resource, operation);
  }

  /** Call this after each change of the replicated state. */
  follow({ state }: Replica, effects: Effects): void {
    if (this.#isArmed || !launchFailures(state).some(({ node }) => node === this.#self)) return;
    this.#isArmed = true;
    effects.timers.push({ type: 'arm', id: TIMER, delayMs: CHECK_EVERY_MS });
  }

  takeTimer(id: string, replica: Replica, effects: Effects): void {
    if (id !== TIMER) return;
    for (const { resource, node } of launchFailures(replica.state))
      if (node === this.#self) this.check(resource, effects);
    this.#isArmed = false;
    this.follow(replica, effects);
  }

  /** Tries to launch the resource's agent. Returns whether a `launch-checked` input will follow. */
  check(resource: string, effects: Effects): boolean {
    const operation = this.#latest.get(resource);
    if (operation === undefined) return false;
    if (!this.#checking.has(resource)) effects.agents.push({ type: 'check-launch', operation });
    this.#checking.add(resource);
    return true;
  }

  takeCheck({ resource, status, exitReason }: InputOf<'launch-checked'>, replica: Replica, effects: Effects): void {
    this.#checking.delete(resource);
    const instance = findInstance(replica.state, resource, this.#self);
    const kind = this.#latest.get(resource)?.kind;
    if (!replica.inSync || !instance?.launchFailure || !kind) return;
    const failure = isLaunchFailure(instance, kind, status) ? exitReason : null;
    if (failure === instance.launchFailure.reason) return;
    // A built-in monitor needs no process, so it passes on a host that can create none.
    if (failure === null && findNode(replica.state, this.#self)?.launchError) return;
    effects.send.push({ type: 'launch-check', resource, failure });
  }
}
