/**
 * Checks that a host that Nyx has powered off with `action: reboot` is powered on again after the takeover, that this
 * happens only once, and that no other host is powered on. An administrator's command permits one more power-on.
 */
import type { Effects, InputBody } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';
import type { ManagedChecker } from './checker.ts';

/** A host must have been up for this long before it may be powered on a second time. */
const PROBATION_MS = 600_000;
/** How long a settled DC may take to power the host on. */
const SETTLED_MS = 5000;

export class RedundancyComesBack implements ManagedChecker {
  readonly property =
    'a host is powered on again if and only if Nyx powered it off with reboot or is told to, and only once';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The hosts that an agent has powered off, as far as the agent could tell, and that no agent has powered on since. */
  readonly #poweredOff = new Set<string>();
  /** The last automatic power-on of each host. Another manager may not know of it, if the state was lost meanwhile. */
  readonly #poweredOn = new Map<string, { readonly by: ManagerProcess | null; readonly atMs: number }>();
  /** The hosts whose first power-on is due, with the DC that knows it and the last time that this DC had work to do. */
  readonly #due = new Map<string, { readonly dc: ManagerProcess; busyMs: number }>();
  /** The `power-on` commands that have led to a power-on. */
  readonly #served = new Set<unknown>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  #isTested(target: string): boolean {
    return this.#cluster.requests.some(
      ({ command }) =>
        (command.type === 'test-failover' || command.type === 'measure-fencing') && command.node === target,
    );
  }

  #reboots({ manager }: ManagedHost, target: string): boolean {
    const devices = manager?.core.configuration?.fencing.devices ?? [];
    return devices.some(({ action, targets }) => action === 'reboot' && targets.some((name) => name === target));
  }

  onStep(host: ManagedHost, input: InputBody, effects: Effects): void {
    const { manager } = host;
    if (input.type === 'group') for (const [name, { dc }] of this.#due) if (dc === manager) this.#due.delete(name);
    if (input.type === 'fence-ended' && input.succeeded && input.query !== 'off') {
      const isOn = effects.send.some((body) => body.type === 'fencing' && body.action === 'on');
      if (!isOn) this.#poweredOff.add(input.target);
    }
    if (input.type !== 'message' || input.body.type !== 'fencing' || manager?.core.state.dc !== host.name) return;
    const { step, target, action } = input.body;
    const isFenced = manager.core.state.nodes.some(({ name, condition }) => name === target && condition === 'fenced');
    // Without a cause, the operation had already ended, for example by an operator's confirmation.
    const isAwaited = effects.journal.some(({ kind, cause }) => kind === 'fencing-succeeded' && cause !== null);
    if (step === 'succeeded' && action === 'reboot' && isFenced && isAwaited && !this.#poweredOn.has(target))
      this.#due.set(target, { dc: manager, busyMs: this.#cluster.queue.nowMs });
  }

  onPowerOn(host: ManagedHost, { target }: FenceOrder): void {
    this.evaluations++;
    const { nowMs } = this.#cluster.queue;
    const fail = (why: string): never => {
      throw new Violation(this.property, `${host.name} is powering on ${target}, ${why}`);
    };
    const request = this.#cluster.requests.find(
      (each) =>
        each.command.type === 'power-on' &&
        each.command.node === target &&
        !(each.answer && 'refusal' in each.answer) &&
        !this.#served.has(each),
    );
    if (request) return void this.#served.add(request);
    const last = this.#poweredOn.get(target);
    this.#due.delete(target);
    this.#poweredOn.set(target, { by: host.manager, atMs: nowMs });
    if (!this.#poweredOff.has(target)) fail('which Nyx has not powered off');
    if (this.#isTested(target)) return;
    if (!this.#reboots(host, target)) fail('whose device has the action off');
    if (last?.by === host.manager && nowMs - last.atMs < PROBATION_MS) fail('which it has already powered on once');
  }

  onBoot({ name }: ManagedHost): void {
    this.#due.delete(name);
  }

  onLook(): void {
    const { nowMs } = this.#cluster.queue;
    for (const [target, due] of this.#due) {
      const { dc } = due;
      if (dc.isOver || dc.stalledSinceMs !== null || !dc.core.state.settled) due.busyMs = nowMs;
      const isAnyStalled = this.#cluster.hosts.some(({ ring }) => ring.isUp && !ring.answers);
      if (isAnyStalled || !dc.core.mayStartNewResources) due.busyMs = nowMs;
      if (nowMs - due.busyMs > SETTLED_MS && !this.#cluster.host(target).isPowered)
        throw new Violation(this.property, `the takeover has finished, but ${target} is not being powered on`);
    }
  }
}
