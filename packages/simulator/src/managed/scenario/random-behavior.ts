/** Random behavior of the simulated agents, fence devices and hosts, during and after the fault phase. */
import type { OperationInFlight } from '@nyx/crm/core';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { isPdu } from '../world/documents.ts';
import type { DrbdVolume } from '../world/drbd-volume.ts';
import { asCheck, type FenceRun, type PowerQueryRun } from '../world/fence-devices.ts';
import type { AgentRun } from '../world/host-agents.ts';
import type { ClusterBehavior } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedScenario } from './managed-scenario.ts';

const LONG_AFTER_MS = 3_600_000;

export class RandomBehavior implements ClusterBehavior {
  /** True once the fault phase is over. Agents and devices then always succeed. */
  isCalm = false;
  /** Nodes whose fence device is currently broken. */
  readonly brokenDevices = new Set<string>();
  /** Those of them whose device answers, but refuses to switch the power. */
  readonly refusingDevices = new Set<string>();
  /** The operations that fail every time. */
  readonly brokenAgents = new Set<{ readonly node: string; readonly resource: string; readonly operation: string }>();
  /** The DRBD volume that holds up the agents, if the cluster has one. */
  volume: DrbdVolume | undefined;
  readonly #scenario: ManagedScenario;
  readonly #random: SeededRandom;
  readonly #ofPowerChecks: SeededRandom;

  constructor(scenario: ManagedScenario, random: SeededRandom) {
    this.#scenario = scenario;
    this.#random = random;
    this.#ofPowerChecks = random.stream('power-checks');
  }

  agent(host: ManagedHost, operation: OperationInFlight): AgentRun {
    const isBroken = [...this.brokenAgents].some(
      (each) =>
        each.node === host.name && each.resource === operation.resource && each.operation === operation.operation,
    );
    return {
      ...this.#drawRun(operation),
      ...(isBroken && { takesEffect: false, exitCode: 1 }),
      ...this.volume?.gateOf(host, operation),
    };
  }

  #drawRun({ operation }: OperationInFlight): AgentRun {
    const random = this.#random;
    const { agentMs, migrationMs = agentMs, startMs, inquiryMs, failProbability, hangProbability } = this.#scenario;
    const [low, high] = operation === 'migrate_to' ? migrationMs : agentMs;
    const drawnMs = operation === 'start' && startMs ? random.pick(startMs) : low + random.unit() * (high - low);
    const durationMs = operation === 'monitor' || operation === 'notify' ? (inquiryMs ?? drawnMs) : drawnMs;
    const effectAt = random.unit();
    const works: AgentRun = { durationMs, effectAt, takesEffect: true, exitCode: null };
    if (this.isCalm) return works;
    // Make simulated stops fail less often than other operations, because each failed stop causes fencing.
    const share = operation === 'stop' ? 0.3 : 1;
    const takesEffect = random.chance(0.5);
    if (random.chance(share * hangProbability))
      return { durationMs: LONG_AFTER_MS, effectAt: 0, takesEffect, exitCode: 1 };
    if (random.chance(share * failProbability)) return { durationMs, effectAt, takesEffect, exitCode: 1 };
    return works;
  }

  device(target: string, device = '', random = this.#random): FenceRun {
    const { pduMs = [], cutShare } = this.#scenario;
    const deviceMs = isPdu(device) ? pduMs : this.#scenario.deviceMs;
    const index = Number(target.slice(target.lastIndexOf('-') + 1)) - 1;
    const usualMs = deviceMs[index] ?? 100;
    const answerMs = usualMs * (0.8 + 0.4 * random.unit());
    if (this.refusingDevices.has(target)) return { cutMs: null, answerMs, succeeds: false, passesCheck: true };
    if (!this.isCalm && this.brokenDevices.has(target)) return this.#broken(answerMs, random);
    const lateMs = isPdu(device) ? 0 : (this.#scenario.lateCutMs?.[index] ?? 0);
    if (lateMs > answerMs) return { cutMs: lateMs, answerMs: lateMs + answerMs, statusMs: answerMs, succeeds: true };
    return { cutMs: answerMs * cutShare, answerMs, succeeds: true };
  }

  /**
   * Draws the result of a power status query. Some devices are slow to notice that a host is off, and a broken one may
   * report "on" forever. No device reports "off" for a powered host.
   */
  power(target: string, isCheck: boolean, device = ''): PowerQueryRun {
    const random = isCheck ? this.#ofPowerChecks : this.#random;
    const { answerMs, succeeds } = asCheck(this.device(target, device, random));
    const isBroken = !this.isCalm && this.brokenDevices.has(target);
    const says = random.chance(isBroken ? 0.5 : 0.2) ? 'on' : null;
    return { answerMs, looksAt: random.unit(), says, succeeds: succeeds || says !== null };
  }

  /**
   * Randomly chooses how a broken fence device fails: it either does nothing, or cuts the power without reporting
   * success.
   */
  #broken(answerMs: number, random: SeededRandom): FenceRun {
    const cutMs = random.chance(0.2) ? answerMs / 2 : null;
    return { cutMs, answerMs: random.chance(0.3) ? LONG_AFTER_MS : answerMs, succeeds: false };
  }

  managerRestMs(): number {
    return this.isCalm ? 0 : this.#random.pick([0, 0, 250, 4000]);
  }

  bootMs(): number {
    return this.#random.pick([1000, 3000, 8000]) * (0.7 + 0.6 * this.#random.unit());
  }
}
