/**
 * Checks that an operation that never reached its agent is no reason to fence while every resource works. Unlike the
 * general check for needless fencing, this one also applies to configurations with `on-fail: fence`.
 */
import { type Effects, type InputBody, isOnline } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { UnfitHosts } from './unfit-hosts.ts';

export class LaunchFailureAloneNeverFences implements ManagedChecker {
  readonly property = 'no node is fenced only for an operation that never reached its agent';
  evaluations = 0;
  /** The nodes on which an operation has not reached its agent. */
  readonly #notLaunched = new Set<string>();
  /** The nodes on which an agent has really failed. A cluster may fence those, even much later. */
  readonly #failed = new Set<string>();
  readonly #cluster: ManagedCluster;
  readonly #unfit: UnfitHosts;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
    this.#unfit = new UnfitHosts(cluster);
  }

  onLook(): void {
    this.#unfit.onLook();
  }

  onStep(host: ManagedHost, input: InputBody, { send }: Effects): void {
    const { name, manager } = host;
    this.#unfit.onStep(host, input);
    if (input.type === 'operation-ended' || input.type === 'recurring-report') {
      const isWell =
        input.type === 'recurring-report'
          ? input.exitCode === input.expectedExitCode
          : [0, 7, 8].includes(input.exitCode);
      if (input.status === 'not-launched' || input.status === 'not-installed') this.#notLaunched.add(name);
      else if (!isWell) this.#failed.add(name);
    }
    if (this.#notLaunched.size === 0) return;
    this.evaluations++;
    for (const body of send) {
      if (body.type !== 'fencing' || body.isLost || (body.step !== 'wanted' && body.step !== 'started')) continue;
      const { target, reason } = body;
      const core = manager?.core;
      const node = core?.state.nodes.find(({ name }) => name === target);
      const isTargetOnline = isOnline(node);
      const isRequested = Boolean(node?.fenceRequests.length);
      const isNew = !node?.fencing;
      if (
        isNew &&
        isTargetOnline &&
        !isRequested &&
        this.#notLaunched.has(target) &&
        !this.#failed.has(target) &&
        !this.#unfit.mayBeFenced(this.#cluster.host(target))
      )
        throw new Violation(this.property, `${name} wants to fence ${target}, where no agent has failed: ${reason}`);
    }
  }
}
