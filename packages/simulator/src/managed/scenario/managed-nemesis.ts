/** Injects the scenario's faults into a simulated cluster, and repairs everything at the end. */
import { assert } from '@nyx/foundation';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { DEVICE_KINDS } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { MANAGED_FAULTS, type ManagedFaultWeights, type ManagedScenario } from './managed-scenario.ts';
import type { Operators } from './operators.ts';
import type { RandomBehavior } from './random-behavior.ts';
import { VOLUME_FAULTS, VolumeFaults } from './volume-faults.ts';
import { mustStayOff, strikeWithWitness } from './witness-faults.ts';

type FaultName = keyof ManagedFaultWeights | 'witness' | 'changeWitness' | (typeof VOLUME_FAULTS)[number];

/** A record of one injected fault, used for the trace and for minimization. */
export interface ManagedFault {
  readonly index: number;
  readonly atMs: number;
  readonly name: FaultName | 'site';
  readonly words: string;
}

/** The maximum delay between faults that are meant to coincide. */
const TOGETHER_MS = 150;
/** How often each host is checked for being powered off or having no ring daemon. */
const CARE_INTERVAL_MS = 1000;

export class ManagedNemesis {
  readonly #cluster: ManagedCluster;
  readonly #scenario: ManagedScenario;
  readonly #behavior: RandomBehavior;
  readonly #operators: Operators;
  readonly #random: SeededRandom;
  readonly #skipped: ReadonlySet<number>;
  readonly #onFault: (fault: ManagedFault) => void;
  readonly #ofVolume: VolumeFaults | undefined;
  #index = 0;
  #isOver = false;
  #isAttended = true;

  constructor(
    cluster: ManagedCluster,
    parts: { readonly scenario: ManagedScenario; readonly behavior: RandomBehavior; readonly operators: Operators },
    random: SeededRandom,
    skipped: ReadonlySet<number>,
    onFault: (fault: ManagedFault) => void,
  ) {
    this.#cluster = cluster;
    this.#scenario = parts.scenario;
    this.#behavior = parts.behavior;
    this.#operators = parts.operators;
    this.#random = random;
    this.#skipped = skipped;
    this.#onFault = onFault;
    this.#ofVolume = parts.behavior.volume && new VolumeFaults(cluster, parts.behavior.volume);
  }

  begin(): void {
    for (const host of this.#cluster.hosts) this.#careFor(host, this.#random.stream(`care for ${host.name}`));
    this.#scheduleNext();
  }

  /** Injects no further faults, and leaves the hosts that are down as they are until {@link healAll}. */
  withdraw(): void {
    this.#isOver = true;
    this.#isAttended = false;
    this.#behavior.isCalm = true;
  }

  /** Ends the fault phase: repairs the network, disks and devices. Hosts that are down are restarted soon after. */
  healAll(): void {
    this.#isAttended = true;
    this.#isOver = true;
    this.#behavior.isCalm = true;
    this.#cluster.ring.network.healAll();
    this.#cluster.devices.reconnectAll();
    this.#cluster.witness.repair();
    this.#ofVolume?.repairAll();
    for (const { disk } of this.#cluster.hosts) {
      disk.condition = 'well';
      disk.hungUntilMs = 0;
    }
  }

  /**
   * Acts as an operator who powers a host back on and restarts Nyx on it. During the fault phase, this happens after a
   * random delay.
   */
  #careFor(host: ManagedHost, random: SeededRandom): void {
    const isDown = !host.isPowered || !host.ring.isUp;
    const delayMs =
      this.#isOver || !isDown ? CARE_INTERVAL_MS : random.pick([300, 3000, 20_000]) * (0.5 + random.unit());
    this.#cluster.queue.after(delayMs, () => {
      if (!this.#isAttended) return this.#careFor(host, random);
      if (this.#scenario.hasRecoveries && !this.#isOver) {
        if (!isDown) this.#operators.recover();
        else if (random.chance(0.5) || (this.#scenario.terms.witness && mustStayOff(this.#cluster, host)))
          return this.#careFor(host, random);
        else if (random.chance(0.7)) this.#cluster.say(this.#cut('cutOff', host, random));
      }
      if (isDown && !host.isPowered) this.#cluster.boot(host, this.#isOver ? 0 : random.pick([0, 500, 6000]));
      else if (isDown) this.#cluster.startRing(host);
      this.#careFor(host, random);
    });
  }

  #scheduleNext(): void {
    const [low, high] = this.#scenario.faultIntervalMs;
    const isTogether = this.#random.chance(this.#scenario.togetherProbability);
    const delayMs = isTogether ? this.#random.unit() * TOGETHER_MS : low + this.#random.unit() * (high - low);
    this.#cluster.queue.after(delayMs, () => {
      if (this.#isOver) return;
      this.strikeNow();
      this.#scheduleNext();
    });
  }

  /** Injects the next fault, unless the fault phase is over. */
  strikeNow(): void {
    if (this.#isOver) return;
    const index = this.#index++;
    const strike = this.#random.stream(`fault ${index}`);
    const name = this.#draw(strike);
    if (name === null || this.#skipped.has(index)) return;
    const words = this.#strike(name, strike);
    this.#onFault({ index, atMs: this.#cluster.queue.nowMs, name, words });
  }

  /** Injects an event of a site as the next fault. `event` returns its description. */
  strikeSite(event: (random: SeededRandom) => string): void {
    const index = this.#index++;
    if (this.#skipped.has(index)) return;
    const words = event(this.#random.stream(`fault ${index}`));
    this.#onFault({ index, atMs: this.#cluster.queue.nowMs, name: 'site', words });
  }

  #draw(random: SeededRandom): FaultName | null {
    const { faults, hasProcedures, hasRecoveries, testsPromises } = this.#scenario;
    if (this.#ofVolume && !hasProcedures && random.chance(0.25)) return random.pick(VOLUME_FAULTS);
    if (this.#operators.knowsWitness && !hasProcedures && !testsPromises && random.chance(0.45))
      return hasRecoveries || random.chance(0.75) ? 'witness' : 'changeWitness';
    let left = random.unit() * MANAGED_FAULTS.reduce((sum, name) => sum + faults[name], 0);
    for (const name of MANAGED_FAULTS) {
      left -= faults[name];
      if (left < 0) return name;
    }
    return null;
  }

  #strike(name: FaultName, random: SeededRandom): string {
    const { hosts } = this.#cluster;
    const host = random.pick(hosts);
    switch (name) {
      case 'witness':
        return strikeWithWitness(this.#cluster, random);
      case 'changeWitness':
        this.#cluster.ask(host, this.#operators.withOtherWitness(random));
        return `an operator changes the witness on ${host.name}`;
      case 'cutReplication':
      case 'sickenHost':
        assert(this.#ofVolume !== undefined, 'the cluster has a volume');
        return this.#ofVolume.strike(name, random);
      case 'losePower':
        this.#cluster.cutPower(host, 'injected fault');
        return `${host.name} loses power`;
      case 'losePowerEverywhere':
        for (const each of random.shuffled(hosts)) this.#cluster.cutPower(each, 'injected fault');
        return 'all hosts lose power';
      case 'crashRing':
        this.#cluster.crashRing(host);
        return `the ring process of ${host.name} crashes`;
      case 'stallRing':
        return this.#stallRing(host, random);
      case 'crashManager':
        this.#cluster.crashManager(host);
        return `the manager of ${host.name} crashes`;
      case 'crashAllManagers':
        for (const each of hosts) this.#cluster.crashManager(each);
        return 'all managers crash';
      case 'stallManager':
        return this.#stallManagers([host], random);
      case 'stallAllManagers':
        return this.#stallManagers(hosts, random);
      case 'freezeHost':
      case 'hangHost':
      case 'panicHost':
      case 'cyclePower':
        return this.#strikeHost(name, host, random);
      case 'cutOff':
      case 'cutPair':
      case 'cutBriefly':
      case 'blackout':
        return this.#cut(name, host, random);
      case 'crashResource':
        return this.#crashResource(host, random);
      case 'breakDevice':
        return this.#breakDevice(host, random);
      case 'fillDisk':
      case 'lockDisk':
      case 'hangDisk':
        return this.#spoilDisk(name, host, random);
      default:
        return this.#operators.act(name, random);
    }
  }

  #stallRing(host: ManagedHost, random: SeededRandom): string {
    const durationMs = random.pick([100, 500, 3000]) * (0.5 + random.unit());
    host.ring.stall(durationMs);
    return `the ring process of ${host.name} stalls for ${durationMs.toFixed(0)} ms`;
  }

  #stallManagers(hosts: readonly ManagedHost[], random: SeededRandom): string {
    const durationMs = random.pick([100, 1000, 8000]) * (0.5 + random.unit());
    for (const host of hosts) host.manager?.stall(durationMs);
    return `managers stall for ${durationMs.toFixed(0)} ms: ${hosts.map(({ name }) => name).join(' ')}`;
  }

  /**
   * Injects a host fault. A hung or frozen host resumes afterward with its state intact. A host with a kernel panic is
   * reset.
   */
  #strikeHost(
    name: 'freezeHost' | 'hangHost' | 'panicHost' | 'cyclePower',
    host: ManagedHost,
    random: SeededRandom,
  ): string {
    const { queue } = this.#cluster;
    const durationMs = random.pick([300, 1200, 4000, 15_000]) * (0.7 + 0.6 * random.unit());
    const { agents } = host;
    if (name === 'cyclePower') {
      this.#cluster.cutPower(host, 'manual reset');
      const offMs = durationMs / 10;
      queue.after(offMs, () => this.#cluster.boot(host, random.pick([0, 500, 6000])));
      return `${host.name} is off for ${offMs.toFixed(0)} ms`;
    }
    this.#cluster.stall(host, durationMs, name === 'hangHost');
    if (name === 'panicHost') {
      queue.after(durationMs, () => {
        if (host.agents === agents) this.#cluster.cutPower(host, 'reset after a kernel panic');
      });
    }
    const words = { freezeHost: 'is frozen', hangHost: 'hangs', panicHost: 'panics' }[name];
    return `${host.name} ${words} for ${durationMs.toFixed(0)} ms`;
  }

  #cut(name: 'cutOff' | 'cutPair' | 'cutBriefly' | 'blackout', host: ManagedHost, random: SeededRandom): string {
    const { network } = this.#cluster.ring;
    const others = this.#cluster.hosts.filter((each) => each !== host);
    const cut = name === 'cutPair' ? [random.pick(others)] : name === 'blackout' ? this.#cluster.hosts : others;
    const isBrief = name === 'blackout' || name === 'cutBriefly';
    const usualMs = isBrief ? random.pick([300, 450, 800]) : random.pick([500, 3000, 15_000]);
    const { switchOutageMs = usualMs } = name === 'blackout' ? this.#scenario : {};
    const durationMs = switchOutageMs * (0.7 + 0.6 * random.unit());
    const pairs = cut.flatMap((left) =>
      (name === 'blackout' ? this.#cluster.hosts : [host]).map((right) => [left, right]),
    );
    for (const [left, right] of pairs) {
      if (!left || !right || left === right) continue;
      network.cut(left.id, right.id, 0);
      network.cut(right.id, left.id, 0);
      this.#cluster.queue.after(durationMs, () => {
        network.heal(left.id, right.id, 0);
        network.heal(right.id, left.id, 0);
      });
    }
    const words =
      name === 'blackout'
        ? 'all links are down'
        : `${host.name} cannot reach ${cut.map((each) => each.name).join(' ')}`;
    const more = this.#cutDevices(name === 'blackout' ? null : host.name, durationMs, random.stream('device network'));
    return `${words} for ${durationMs.toFixed(0)} ms${more}`;
  }

  /** Sometimes the failed switch also carries the fence devices' traffic. They can come back later than the links. */
  #cutDevices(requester: string | null, linksDownMs: number, random: SeededRandom): string {
    if (!random.chance(this.#scenario.switchOutageMs === undefined ? 0.3 : 0.9)) return '';
    const durationMs = linksDownMs + random.pick([0, 0, -200, 3000]);
    this.#cluster.queue.after(Math.max(0, durationMs), this.#cluster.devices.disconnect(requester, null));
    return `, and the fence devices are unreachable for ${durationMs.toFixed(0)} ms`;
  }

  #crashResource(host: ManagedHost, random: SeededRandom): string {
    const active = [...(host.agents?.active ?? [])].filter((each) => !this.#behavior.volume?.isHeldOpen(host, each));
    const resource = active.length > 0 ? random.pick(active) : null;
    if (resource !== null) host.agents?.crashResource(resource);
    return `${resource ?? 'no resource'} crashes on ${host.name}`;
  }

  #breakDevice(host: ManagedHost, random: SeededRandom): string {
    const durationMs = random.pick([2000, 20_000]) * (0.5 + random.unit());
    if (random.stream('device network').chance(0.3)) {
      const kind = this.#scenario.terms.levels ? random.stream('device kind').pick(DEVICE_KINDS) : '';
      this.#cluster.queue.after(durationMs, this.#cluster.devices.disconnect(null, host.name, kind));
      return `the ${kind || 'fence'} device of ${host.name} is unreachable for ${durationMs.toFixed(0)} ms`;
    }
    this.#behavior.brokenDevices.add(host.name);
    this.#cluster.queue.after(durationMs, () => this.#behavior.brokenDevices.delete(host.name));
    return `the fence device of ${host.name} is broken for ${durationMs.toFixed(0)} ms`;
  }

  #spoilDisk(
    name: 'fillDisk' | 'lockDisk' | 'hangDisk',
    { name: hostName, disk }: ManagedHost,
    random: SeededRandom,
  ): string {
    const { queue } = this.#cluster;
    const durationMs = random.pick([500, 4000, 20_000]) * (0.5 + random.unit());
    if (name === 'hangDisk') disk.hungUntilMs = queue.nowMs + durationMs;
    else {
      disk.condition = name === 'fillDisk' ? 'full' : 'read-only';
      queue.after(durationMs, () => {
        disk.condition = 'well';
      });
    }
    const words = { fillDisk: 'is full', lockDisk: 'is read-only', hangDisk: 'hangs' }[name];
    return `the disk of ${hostName} ${words} for ${durationMs.toFixed(0)} ms`;
  }
}
