/** What a host can find out of another one: when its ring heard it last, whether its kernel answers, whether its device works, whether it has power. */
import type { Effects } from '@nyx/crm/core';
import type { ClusterWorld } from '../../world/cluster-world.ts';
import type { EventQueue } from '../../world/event-queue.ts';
import { RingBody } from '../../world/ring-body.ts';
import type { FenceRun, PowerLook } from './fence-devices.ts';
import type { ManagedHost } from './managed-host.ts';
import type { ManagerProcess } from './manager-process.ts';

/** A kernel that has not answered by then is silent. */
const KERNEL_WAIT_MS = 25;

/** The cluster, as far as this looks at it. */
interface Surroundings {
  readonly ring: ClusterWorld;
  readonly queue: EventQueue;
  readonly terms: { readonly hasOtherNetwork: boolean };
  readonly behaviour: { device(target: string): FenceRun; power(target: string, isCheck: boolean): PowerLook };
  readonly hosts: readonly ManagedHost[];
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

  askPower(
    asker: ManagedHost,
    manager: ManagerProcess,
    { question, target, levels }: Extract<Effects['agents'][number], { type: 'ask-power' }>,
  ): void {
    const host = this.#cluster.host(target);
    const timeoutMs = Math.min(...levels.flatMap(({ uses }) => uses.map((use) => use.timeoutMs)));
    this.#look(host, this.#cluster.behaviour.power(target, false), timeoutMs, (word) => {
      const offBy = word === 'off' ? (levels[0]?.device ?? null) : null;
      const aliveMsAgo = offBy !== null && this.#kernelAnswers(asker, host) ? 0 : this.silentMs(asker, host);
      manager.take({ type: 'power-known', question, target, offBy, aliveMsAgo });
    });
  }

  /** It is never ended before its time here: its answer must do no harm whenever it comes. */
  checkPower(
    manager: ManagerProcess,
    { target, uses }: Extract<Effects['agents'][number], { type: 'check-power' }>,
  ): void {
    const timeoutMs = Math.min(...uses.map((use) => use.timeoutMs));
    this.#look(this.#cluster.host(target), this.#cluster.behaviour.power(target, true), timeoutMs, (word) =>
      manager.take({ type: 'power-checked', word }),
    );
  }

  /** A device looks at some moment between the question and its answer, which may be much later. */
  #look(host: ManagedHost, look: PowerLook, timeoutMs: number, answer: (word: PowerLook['says']) => void): void {
    const { queue } = this.#cluster;
    const { answerMs, succeeds, looksAt, says } = look;
    let word = says;
    queue.after(answerMs * looksAt, () => {
      word ??= host.isPowered ? 'on' : 'off';
    });
    queue.after(Math.min(answerMs, timeoutMs), () => answer(succeeds && answerMs <= timeoutMs ? word : null));
  }

  checkDevice(manager: ManagerProcess, work: Extract<Effects['agents'][number], { type: 'check-device' }>): void {
    const { hosts, behaviour, queue } = this.#cluster;
    const target = hosts.find((host) => work.device.endsWith(`-${host.id}`))?.name ?? '';
    const { answerMs, succeeds } = behaviour.device(target);
    const durationMs = Math.min(answerMs, work.timeoutMs);
    const working = succeeds && answerMs <= work.timeoutMs;
    const reason = working ? '' : 'the device does not answer';
    queue.after(durationMs, () =>
      manager.take({ type: 'device-checked', device: work.device, working, reason, durationMs }),
    );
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
