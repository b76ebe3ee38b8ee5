/**
 * Checks the wait that the status and the event log announce for a lost node. When it is over, the first attempt begins,
 * and it uses a fencing level that its node can reach. An attempt on an unreachable level would add another wait.
 */
import { type Effects, type InputBody, isFencingRequested, powerLevels } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { Level } from '../world/fence-devices.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagerProcess } from '../world/manager-process.ts';
import type { ManagedChecker } from './checker.ts';

/** An attempt waits for a pending status query: this long, plus {@link QUERY_FACTOR} times the slowest check. */
const QUERY_WAIT_MS = 3500;
const QUERY_FACTOR = 1.5;
/** A node learns of a device's repair only from a new query, and the previous one can take this long to time out. */
const NOTICED_MS = 12_000;

interface Wait {
  readonly manager: ManagerProcess;
  readonly dueMs: number;
  /** The levels that the node could reach, and those that it could not, ever since the announcement. */
  readonly reachable: Set<string>;
  readonly unreachable: Set<string>;
}

export class AnnouncedWaitsAreTrue implements ManagedChecker {
  readonly property = 'fencing begins after the announced wait, with a level that answers';
  readonly isAboutReporting = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #waits = new Map<ManagedHost, Map<string, Wait>>();
  /** When each host last could not use each device that is the first of a level. */
  readonly #failedMs = new Map<string, number>();
  /**
   * When each host last could reach each such device at a missed heartbeat of its target. The device then answers the
   * status query, so the host learns of a failure just afterward only from its next query.
   */
  readonly #queriedMs = new Map<string, number>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  #levelsOf({ manager }: ManagedHost, target: string): readonly { readonly device: string; readonly level: Level }[] {
    const configuration = manager?.core.configuration;
    return (configuration ? powerLevels(configuration, target) : []).map(({ device, level }) => ({
      device,
      level: level.map(({ id }) => ({ device: id })),
    }));
  }

  onLook(): void {
    const { hosts, devices, behavior, queue } = this.#cluster;
    for (const host of hosts) {
      if (!host.answers) this.#waits.delete(host);
      for (const { name: target } of hosts) {
        const wait = this.#waits.get(host)?.get(target);
        for (const { device, level } of this.#levelsOf(host, target)) {
          const isReachable = devices.isReachable(host, target, level);
          if (isReachable) wait?.unreachable.delete(device);
          if (isReachable && !behavior.brokenDevices?.has(target)) continue;
          wait?.reachable.delete(device);
          this.#failedMs.set(`${host.name} ${device}`, queue.nowMs);
        }
      }
    }
  }

  onStep(host: ManagedHost, input: InputBody, { journal, send }: Effects): void {
    // The wait begins again when the target responds, and a new membership is a new situation.
    if (input.type === 'silence' || input.type === 'group' || input.type === 'membership') this.#waits.delete(host);
    if (input.type === 'silence' && input.isSilent) this.#noteQueries(host, input.node);
    for (const { kind, node, data } of journal)
      if (kind === 'fencing-delayed' && node !== null) this.#announce(host, node, Number(data.delayMs));
    for (const step of send) {
      if (step.type !== 'fencing' || step.step === 'wanted') continue;
      if (step.step === 'started' && step.attempt === 1) this.#check(host, step.target, step.device ?? '');
      this.#waits.get(host)?.delete(step.target);
    }
  }

  #noteQueries(host: ManagedHost, silent: number): void {
    const { hosts, devices, queue } = this.#cluster;
    const target = hosts.find(({ id }) => id === silent)?.name ?? '';
    for (const { device, level } of this.#levelsOf(host, target))
      if (devices.isReachable(host, target, level)) this.#queriedMs.set(`${host.name} ${device}`, queue.nowMs);
  }

  #announce(host: ManagedHost, target: string, delayMs: number): void {
    const { devices, queue } = this.#cluster;
    const { manager } = host;
    // An order against this node holds up its own orders, and the status then says so.
    const isUnderOrder = manager?.core.state.nodes.some(({ name, fencing }) => name === host.name && fencing !== null);
    if (!manager || manager.core.state.dc !== host.name || isUnderOrder) return;
    const wait: Wait = { manager, dueMs: queue.nowMs + delayMs, reachable: new Set(), unreachable: new Set() };
    for (const { device, level } of this.#levelsOf(host, target)) {
      const failedMs = this.#failedMs.get(`${host.name} ${device}`) ?? Number.NEGATIVE_INFINITY;
      const isChecked = level.every((each) => manager.core.state.devices[each.device]?.checkDurationsMs.length);
      if (!devices.isReachable(host, target, level)) wait.unreachable.add(device);
      else if (isChecked && queue.nowMs - failedMs > NOTICED_MS) wait.reachable.add(device);
    }
    this.#waits.set(host, (this.#waits.get(host) ?? new Map<string, Wait>()).set(target, wait));
  }

  #check(host: ManagedHost, target: string, device: string): void {
    this.onLook();
    const wait = this.#waits.get(host)?.get(target);
    if (!wait || wait.manager !== host.manager || isFencingRequested(wait.manager.core.state, target)) return;
    this.evaluations++;
    const checksMs = Object.values(wait.manager.core.state.devices).flatMap((record) => record.checkDurationsMs);
    const lateMs = this.#cluster.queue.nowMs - wait.dueMs;
    if (lateMs > QUERY_WAIT_MS + QUERY_FACTOR * Math.max(0, ...checksMs))
      throw new Violation(this.property, `${host.name} fences ${target} ${lateMs.toFixed(0)} ms later than announced`);
    const [other] = wait.reachable;
    const queriedMs = this.#queriedMs.get(`${host.name} ${device}`) ?? Number.NEGATIVE_INFINITY;
    if (other && wait.unreachable.has(device) && this.#cluster.queue.nowMs - queriedMs > QUERY_WAIT_MS)
      throw new Violation(
        this.property,
        `${host.name} fences ${target} with ${device}, although only ${other} answers`,
      );
  }
}
