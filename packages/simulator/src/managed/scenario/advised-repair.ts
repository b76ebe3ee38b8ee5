/** The scenario `advice`: lasting faults strike a healthy cluster, and an operator repairs it from the status alone. */
import { Violation } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { AVAILABLE_WITHIN_MS, type ServiceIsAvailable } from '../checkers/availability.ts';
import { FollowedStepsWork } from '../checkers/working-advice.ts';
import { SimulatedClients } from '../world/clients.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import { describeIncompleteRecovery } from './full-recovery.ts';
import { LastingFaults, type Strike } from './lasting-faults.ts';
import type { ManagedCoverage } from './managed-coverage.ts';
import type { ManagedScenario } from './managed-scenario.ts';
import type { Operators } from './operators.ts';
import type { RandomBehavior } from './random-behavior.ts';
import { LOOK_MS, StatusOperator } from './status-operator.ts';

/** Monitors and self-tests run every 10 s. */
const NOTICED_MS = 15_000;
/** A self-test that hangs has failed after another 35 s. */
const HANG_NOTICED_MS = 55_000;

interface Parts {
  readonly scenario: ManagedScenario;
  readonly behavior: RandomBehavior;
  readonly operators: Operators;
  readonly availability: ServiceIsAvailable;
  readonly coverage: ManagedCoverage;
}

export class AdvisedRepair {
  readonly #cluster: ManagedCluster;
  readonly #parts: Parts;
  readonly #random: SeededRandom;
  readonly #faults: LastingFaults;
  readonly #clients: SimulatedClients;

  constructor(cluster: ManagedCluster, parts: Parts, random: SeededRandom) {
    this.#cluster = cluster;
    this.#parts = parts;
    this.#random = random;
    this.#faults = new LastingFaults(cluster, parts.behavior);
    this.#clients = new SimulatedClients(cluster);
  }

  perform(): void {
    const { hosts, queue } = this.#cluster;
    for (let remaining = this.#remaining(); remaining !== null; remaining = this.#remaining()) {
      if (queue.nowMs > AVAILABLE_WITHIN_MS) throw new Violation('a new cluster becomes healthy', remaining);
      this.#runFor(LOOK_MS);
    }
    this.#strike();
    this.#runFor(hosts.some(({ disk }) => disk.hungUntilMs > queue.nowMs) ? HANG_NOTICED_MS : NOTICED_MS);
    this.#repair();
    this.#cluster.rest();
  }

  #strike(): void {
    const cluster = this.#cluster;
    const random = this.#random;
    const { scenario, operators, availability } = this.#parts;
    const { fencing, witness, hasClientProbe, isDatabase } = scenario.terms;
    const forgotten: Strike = (host) => {
      if (random.chance(0.7))
        return operators.act(random.pick(['standby', 'stop', 'maintenance', 'maintenance']), random);
      const change = random.pick([{ unmanaged: ['web'] }, { settings: [{ primitives: 'target-role: Stopped' }] }]);
      cluster.ask(host, operators.edited(change));
      return `an operator configures ${JSON.stringify(change)}`;
    };
    const clients = hasClientProbe ? this.#clients : null;
    const strikes = this.#faults.strikes({ devices: fencing === 'devices', witness: Boolean(witness), clients });
    const drawn = Array.from({ length: random.between(1, 3) }, () => random.pick(strikes));
    const planned = random.chance(0.4) ? [forgotten, ...drawn] : drawn;
    for (const strike of isDatabase ? [...this.#faults.staleReplica(), ...planned.slice(0, -1)] : planned) {
      this.#runFor(random.pick([500, 3000, 8000]));
      cluster.say(`FAULT: ${strike(random.pick(cluster.hosts), random)}`);
      availability.restartClock();
    }
  }

  #repair(): void {
    const cluster = this.#cluster;
    const { scenario, operators, behavior, availability, coverage } = this.#parts;
    const means = { faults: this.#faults, editor: operators, prefersRecovery: scenario.hasRecoveries };
    const operator = new StatusOperator(cluster, this.#random.stream('operator').pick(cluster.hosts), means);
    const checker = new FollowedStepsWork(cluster, {
      server: () => (availability.isRunning ? this.#clients.server : undefined),
      isAgentBroken: (resource, node) =>
        [...behavior.brokenAgents].some((each) => each.resource === resource && each.node === node),
    });
    cluster.addChecker(checker);
    for (let healthyLooks = 0; healthyLooks < 3; this.#runFor(LOOK_MS)) {
      const step = checker.awaitsTakeover || this.#hasNewHang() ? null : operator.look();
      if (step) {
        const { id, code, nextStep } = step.problem;
        checker.onFollowed(step);
        availability.restartClock();
        coverage.count(`followed: ${code ?? id.split('-')[0]} (${nextStep?.action?.type ?? 'text'})`);
      }
      const remaining = this.#remaining();
      healthyLooks = remaining === null ? healthyLooks + 1 : 0;
      if (remaining !== null && !operator.awaitsBoot) checker.expectProgress(remaining);
    }
  }

  /** A hung disk strikes each new manager again, which needs the same time to notice it. */
  #hasNewHang(): boolean {
    const { hosts, queue } = this.#cluster;
    return hosts.some(
      ({ disk, manager }) =>
        manager && disk.hungUntilMs > queue.nowMs && queue.nowMs < manager.startedMs + HANG_NOTICED_MS,
    );
  }

  /** Describes why the cluster is not healthy, in truth or by any status. An acknowledged problem would count too. */
  #remaining(): string | null {
    const cluster = this.#cluster;
    const fault = [...this.#faults.open].find(({ isLatent }) => !isLatent);
    if (fault) return `the fault "${fault.part}" of ${fault.nodes.join(' and ')} lasts`;
    if (!this.#clients.server) return 'no host serves the clients';
    return (
      describeIncompleteRecovery(cluster, (document) => this.#parts.operators.termsOf(document)) ??
      cluster.hosts
        .flatMap(({ manager }) => manager?.core.status().verdict.problems ?? [])
        .find(({ code }) => code !== 'NYX_CLUSTER_UNFENCED')?.summary ??
      null
    );
  }

  #runFor(durationMs: number): void {
    const { queue } = this.#cluster;
    const untilMs = queue.nowMs + durationMs;
    while (queue.runNext(untilMs));
  }
}
