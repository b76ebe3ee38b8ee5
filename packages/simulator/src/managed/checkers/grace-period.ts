/** Checks that a lost node gets the whole grace period after the other nodes have regained quorum. */
import { type Effects, fencingGracePeriodOf, type InputBody, isFencingRequested } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';
import type { ManagedChecker } from './checker.ts';

/** Delays are rounded to milliseconds. */
const ROUNDING_MS = 2;

export class GracePeriodFollowsQuorum implements ManagedChecker {
  readonly property = 'a lost node is not fenced within the grace period after quorum has returned';
  evaluations = 0;
  /** Since when each manager has seen a quorate ring, on its host's clock. */
  readonly #quorateSinceMs = new WeakMap<ManagerProcess, number>();

  onStep({ name, manager, ring }: ManagedHost, input: InputBody, { send }: Effects): void {
    if (!manager) return;
    if (input.type === 'membership') {
      const { quorate, twoNode } = input.view.quorum;
      if (!quorate || twoNode) this.#quorateSinceMs.delete(manager);
      else if (!this.#quorateSinceMs.has(manager)) this.#quorateSinceMs.set(manager, ring.clockMs);
    }
    const { state, configuration } = manager.core;
    const sinceMs = this.#quorateSinceMs.get(manager);
    if (sinceMs === undefined || !configuration) return;
    for (const body of send) {
      if (body.type !== 'fencing' || body.step !== 'started' || !body.isLost) continue;
      const target = state.nodes.find((node) => node.name === body.target);
      if (target?.hasMissedDeadline || isFencingRequested(state, body.target)) continue;
      this.evaluations++;
      const waitedMs = Math.round(ring.clockMs - sinceMs);
      if (waitedMs + ROUNDING_MS < fencingGracePeriodOf(configuration))
        throw new Violation(this.property, `${name} fences ${body.target} ${waitedMs} ms after quorum has returned`);
    }
  }
}
