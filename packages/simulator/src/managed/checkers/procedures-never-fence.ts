/** Checks that no unrequested fence order is sent. Applies only to documented procedures without a fault. */
import type { Effects, InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';

export class ProceduresNeverFence implements ManagedChecker {
  readonly property = 'no documented procedure fences a node';
  evaluations = 0;
  readonly #cluster: ManagedCluster;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  #isTested(node: string): boolean {
    return this.#cluster.requests.some(({ command }) => command.type === 'test-failover' && command.node === node);
  }

  onReset({ name }: ManagedHost): void {
    throw new Violation(this.property, `the watchdog resets ${name}`);
  }

  /** Reads the effects, because `onFencing` is not called for fabric fencing. */
  onStep(host: ManagedHost, input: InputBody, { agents }: Effects): void {
    if (input.type === 'membership') this.evaluations++;
    for (const work of agents) {
      if (work.type === 'fence' && work.action !== 'on' && !this.#isTested(work.target))
        throw new Violation(this.property, `${host.name} is fencing ${work.target}`);
    }
  }
}
