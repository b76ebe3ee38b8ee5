/**
 * Simulates the liveness checks that a host can run on a peer: when the ring last heard from it, whether its kernel
 * answers, whether its fence device works, and whether it has power.
 */
import { type Effects, heardMsAgo, type Silence, silencesOf } from '@nyx/crm/core';
import type { ClusterWorld } from '../../world/cluster-world.ts';
import type { EventQueue } from '../../world/event-queue.ts';
import { NodeBody } from '../../world/node-body.ts';
import { RingBody } from '../../world/ring-body.ts';
import { asCheck, type DeviceBehavior, type FenceDevices, type Level, type PowerQueryRun } from './fence-devices.ts';
import type { ManagedHost } from './managed-host.ts';
import type { ManagerProcess } from './manager-process.ts';

/** The timeout of a kernel probe. */
const KERNEL_WAIT_MS = 25;

/** The parts of the simulated cluster that the liveness checks use. */
interface Surroundings {
  readonly ring: ClusterWorld;
  readonly queue: EventQueue;
  readonly terms: { readonly hasOtherNetwork: boolean };
  readonly behavior: DeviceBehavior;
  readonly hosts: readonly ManagedHost[];
  readonly devices: FenceDevices;
  host(name: string): ManagedHost;
}

export class SignsOfLife {
  readonly #cluster: Surroundings;

  constructor(cluster: Surroundings) {
    this.#cluster = cluster;
  }

  /** Returns what the host's ring daemon reports about the lost nodes. Modeled links know only round trips. */
  silences(host: ManagedHost, lost: readonly string[]): Readonly<Record<string, Silence>> {
    const { body, clockMs } = host.ring;
    if (body instanceof NodeBody) return silencesOf(body.links(clockMs), lost);
    const silenceOf = (peer: ManagedHost): Silence => ({
      contactMsAgo: body instanceof RingBody ? body.contactMsAgo(peer.id, clockMs) : 0,
      repliedMsAgo: this.#heardMsAgo(host, peer),
    });
    return Object.fromEntries(lost.map((name) => [name, silenceOf(this.#cluster.host(name))]));
  }

  /** Returns how long ago the first host's ring daemon last heard from the second host. */
  #heardMsAgo({ ring }: ManagedHost, { id, name }: ManagedHost): number {
    const { body } = ring;
    if (body instanceof NodeBody) return heardMsAgo(body.links(ring.clockMs), name) ?? 0;
    return body instanceof RingBody ? ring.clockMs - body.heardAtMs(id) : 0;
  }

  askPower(
    requester: ManagedHost,
    manager: ManagerProcess,
    { question, target, uses }: Extract<Effects['agents'][number], { type: 'ask-power' }>,
  ): void {
    const host = this.#cluster.host(target);
    const timeoutMs = Math.min(...uses.map((use) => use.timeoutMs));
    this.#look(requester, host, uses, false, timeoutMs, (powerStatus) => {
      const aliveMsAgo =
        powerStatus === 'off' && this.#kernelAnswers(requester, host) ? 0 : this.#heardMsAgo(requester, host);
      manager.take({ type: 'power-known', question, target, powerStatus, aliveMsAgo });
    });
  }

  /**
   * Runs a routine power check. The simulator never cancels one, so the manager must tolerate its reply at any time.
   */
  checkPower(
    requester: ManagedHost,
    manager: ManagerProcess,
    { target, uses }: Extract<Effects['agents'][number], { type: 'check-power' }>,
  ): void {
    const timeoutMs = Math.min(...uses.map((use) => use.timeoutMs));
    this.#look(requester, this.#cluster.host(target), uses, true, timeoutMs, (powerStatus) =>
      manager.take({ type: 'power-checked', powerStatus }),
    );
  }

  /**
   * Queries the power state. The device reads it at some point between the request and the reply, so the reply can be
   * stale.
   */
  #look(
    requester: ManagedHost,
    host: ManagedHost,
    level: Level,
    isCheck: boolean,
    timeoutMs: number,
    answer: (word: PowerQueryRun['says']) => void,
  ): void {
    const { queue, devices, behavior } = this.#cluster;
    const { answerMs, succeeds, looksAt, says } = behavior.power(host.name, isCheck, level[0]?.device);
    devices.reach(requester, host.name, level, timeoutMs, (isReached) => {
      if (!isReached) return answer(null);
      let word = says;
      queue.after(answerMs * looksAt, () => {
        word ??= devices.isOff(host.name, level) ? 'off' : 'on';
      });
      queue.after(Math.min(answerMs, timeoutMs), () => answer(succeeds && answerMs <= timeoutMs ? word : null));
    });
  }

  checkDevice(
    requester: ManagedHost,
    manager: ManagerProcess,
    work: Extract<Effects['agents'][number], { type: 'check-device' }>,
  ): void {
    const { hosts, behavior, queue, devices } = this.#cluster;
    const target = hosts.find((host) => work.device.endsWith(`-${host.id}`))?.name ?? '';
    const { answerMs, succeeds } = asCheck(behavior.device(target, work.device));
    const startedMs = queue.nowMs;
    devices.reach(requester, target, [work], work.timeoutMs, (isReached) => {
      const working = isReached && succeeds && answerMs <= work.timeoutMs;
      const reason = working ? '' : 'the device does not answer';
      const durationMs = queue.nowMs - startedMs + Math.min(answerMs, work.timeoutMs);
      queue.after(Math.min(answerMs, work.timeoutMs), () =>
        manager.take({ type: 'device-checked', device: work.device, working, reason, durationMs }),
      );
    });
  }

  askKernel(requester: ManagedHost, manager: ManagerProcess, target: ManagedHost): void {
    this.#cluster.queue.after(KERNEL_WAIT_MS, () => {
      const kernel = this.#kernelAnswers(requester, target) ? 'answers' : 'silent';
      manager.take({ type: 'kernel-known', target: target.name, kernel });
    });
  }

  /** True if packets pass both ways between the two hosts and the target's kernel is running. */
  #kernelAnswers(requester: ManagedHost, { id, isPowered, frozenUntilMs }: ManagedHost): boolean {
    const { ring, terms, queue } = this.#cluster;
    const isReached =
      terms.hasOtherNetwork || (ring.network.passes(requester.id, id) && ring.network.passes(id, requester.id));
    return isPowered && isReached && queue.nowMs >= frozenUntilMs;
  }
}
