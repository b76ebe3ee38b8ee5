/** What a host can find out of another one that is silent: when its ring heard it last, whether its kernel answers, whether it has power. */
import type { Effects } from '@nyx/crm/core';
import type { ClusterWorld } from '../../world/cluster-world.ts';
import type { EventQueue } from '../../world/event-queue.ts';
import { RingBody } from '../../world/ring-body.ts';
import type { PowerLook } from './fence-devices.ts';
import type { ManagedHost } from './managed-host.ts';
import type { ManagerProcess } from './manager-process.ts';

/** A kernel that has not answered by then is silent. */
const KERNEL_WAIT_MS = 25;

/** The cluster, as far as this looks at it. */
interface Surroundings {
  readonly ring: ClusterWorld;
  readonly queue: EventQueue;
  readonly terms: { readonly hasOtherNetwork: boolean };
  readonly behaviour: { power(target: string): PowerLook };
  host(name: string): ManagedHost;
}

export class SignsOfLife {
  readonly #cluster: Surroundings;

  constructor(cluster: Surroundings) {
    this.#cluster = cluster;
  }

  /** For how long the ring of a host has not heard another one. */
  silentMs({ ring }: ManagedHost, { id }: ManagedHost): number {
    const { body } = ring;
    return body instanceof RingBody ? ring.clockMs - body.heardAtMs(id) : 0;
  }

  /** A device looks at some moment between the question and its answer, which may be much later. */
  askPower(
    asker: ManagedHost,
    manager: ManagerProcess,
    { question, target, levels }: Extract<Effects['agents'][number], { type: 'ask-power' }>,
  ): void {
    const { queue, behaviour } = this.#cluster;
    const host = this.#cluster.host(target);
    const { answerMs, succeeds, looksAt, says } = behaviour.power(target);
    const timeoutMs = Math.min(...levels.flatMap(({ uses }) => uses.map((use) => use.timeoutMs)));
    const device = levels[0]?.device ?? null;
    let isOff = false;
    queue.after(answerMs * looksAt, () => {
      isOff = says === null ? !host.isPowered : says === 'off';
    });
    queue.after(Math.min(answerMs, timeoutMs), () => {
      const offBy = succeeds && answerMs <= timeoutMs && isOff ? device : null;
      const aliveMsAgo = offBy !== null && this.#kernelAnswers(asker, host) ? 0 : this.silentMs(asker, host);
      manager.take({ type: 'power-known', question, target, offBy, aliveMsAgo });
    });
  }

  askKernel(asker: ManagedHost, manager: ManagerProcess, target: ManagedHost): void {
    this.#cluster.queue.after(KERNEL_WAIT_MS, () => {
      const kernel = this.#kernelAnswers(asker, target) ? 'answers' : 'silent';
      manager.take({ type: 'kernel-known', target: target.name, kernel });
    });
  }

  /** Whether packets go between the two hosts, and the other's kernel runs. */
  #kernelAnswers(asker: ManagedHost, { id, isPowered, frozenUntilMs }: ManagedHost): boolean {
    const { ring, terms, queue } = this.#cluster;
    const isReached = terms.hasOtherNetwork || (ring.network.passes(asker.id, id) && ring.network.passes(id, asker.id));
    return isPowered && isReached && queue.nowMs >= frozenUntilMs;
  }
}
