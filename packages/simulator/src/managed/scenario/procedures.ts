/**
 * An operator who performs the procedures of `docs/guides` (`network.md`, `upgrade.md`, `maintenance.md`) in random order.
 * The operator waits only where the guide says so, and otherwise takes the next step at a random moment.
 */
import { type ClusterCommand, isOnline } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { SeededRandom } from '../../world/seeded-random.ts';
import { refusalOf } from '../checkers/checker.ts';
import { SLOW_TIMINGS, setTiming } from '../world/differing-settings.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { describeUnreadyWitness, describeUnsettled } from './full-recovery.ts';
import { releaseOf } from './mixed-releases.ts';
import type { Operators } from './operators.ts';
import { disturbStore } from './witness-faults.ts';

/** The defaults of `deploy/nyxd-stop`. */
export const RESTART_ANNOUNCEMENT = { type: 'announce-restart', withinMs: 15_000 } as const;
/** Whether `deploy/nyxd-stop` kills `nyxd` and leaves its resources running. Otherwise the node shuts down gracefully. */
export const restartsInPlace = ({ ring }: ManagedHost, isAnnounced: boolean): boolean =>
  isAnnounced || ring.body?.membership.view().configuration.members.length === 1;
export const PROCEDURES_END = 'each step of a documented procedure ends in time';
/** The time that `docs/reference/guarantees.md` states. */
export const STEP_WITHIN_MS = 120_000;
const LOOK_MS = 20;
const RETRY_MS = 500;

export class Procedures {
  readonly #cluster: ManagedCluster;
  readonly #operators: Operators;
  readonly #random: SeededRandom;
  readonly #interfere: () => void;
  #isWideArea = false;

  /** `interfere` sends a command of another operator, such as a move, so that steps also meet a busy cluster. */
  constructor(cluster: ManagedCluster, operators: Operators, random: SeededRandom, interfere: () => void) {
    this.#cluster = cluster;
    this.#operators = operators;
    this.#random = random;
    this.#interfere = interfere;
  }

  /** Advances the simulation through one procedure after another. The last one begins before `untilMs`. */
  perform(untilMs: number): void {
    const procedures: Readonly<Record<string, (host: ManagedHost) => void>> = {
      'change the timing': () => this.#changeTiming(),
      'restart with an unwritable disk': (host) => this.#restartWithoutDisk(host),
      'rolling upgrade': () => this.#upgrade(),
      reboot: (host) => this.#reboot(host),
      'patch a node': (host) => this.#patch(host),
      'restart in maintenance mode': (host) =>
        this.#inMaintenance(this.#random.pick([[], [host.name]]), () => this.#restart(host)),
      'restart all nodes at once': () => this.#inMaintenance([], () => this.#restartAll()),
      ...(this.#operators.knowsWitness && {
        'change the witness': () => this.#command(this.#operators.withOtherWitness(this.#random)),
        'work on a node while the witness is down': (host) => this.#workWithoutWitness(host),
        'work on the witness server': () => {
          this.#cluster.say(disturbStore(this.#cluster, this.#random));
          this.#run(6000);
          this.#cluster.witness.repair();
          this.#awaitWitness();
        },
      }),
    };
    do {
      this.#awaitAllOnline();
      const [name, procedure] = this.#random.pick(Object.entries(procedures));
      this.#cluster.say(`PROCEDURE: ${name}`);
      procedure(this.#random.pick(this.#cluster.hosts));
    } while (this.#cluster.queue.nowMs < untilMs);
  }

  #changeTiming(): void {
    this.#isWideArea = !this.#isWideArea;
    const { timing: ring, modeledLinks: links } = this.#cluster.terms.ring;
    this.#command(this.#operators.withSetting({ document: `timing: ${this.#isWideArea ? 'wide-area' : 'default'}` }));
    for (const host of this.#random.shuffled(this.#cluster.hosts)) {
      setTiming(this.#cluster, host, this.#isWideArea ? SLOW_TIMINGS['wide-area'] : { ring, links });
      this.#restart(host);
    }
  }

  #awaitWitness(): void {
    this.#await('the witness is ready', () => describeUnreadyWitness(this.#cluster) === null);
  }

  /** A planned departure needs no witness, even if the nodes have not noticed its failure yet. */
  #workWithoutWitness(host: ManagedHost): void {
    const { witness, hosts } = this.#cluster;
    this.#awaitWitness();
    witness.fail(
      this.#random.pick(['down', 'cut', 'full', 'sluggish'] as const),
      this.#random.pick([null, ...hosts])?.name ?? null,
    );
    this.#random.pick([this.#restart, this.#reboot, this.#patch, this.#upgrade]).call(this, host);
    witness.repair();
  }

  #restartWithoutDisk(host: ManagedHost): void {
    host.disk.condition = this.#random.pick(['full', 'read-only'] as const);
    this.#cluster.say(`the disk of ${host.name} is ${host.disk.condition}`);
    for (const each of [host, this.#random.pick(this.#cluster.hosts)]) {
      this.#restart(each);
      this.#awaitAllOnline();
    }
    host.disk.condition = 'well';
  }

  #upgrade(): void {
    for (const host of this.#random.shuffled(this.#cluster.hosts)) {
      host.release = releaseOf('next', () => false);
      this.#restart(host);
      this.#await('the cluster is ready again', () => describeUnsettled(this.#cluster) === null);
    }
  }

  #patch(host: ManagedHost): void {
    this.#command({ type: 'standby', nodes: [host.name], stopServices: true });
    this.#reboot(host);
    this.#command({ type: 'unstandby', nodes: [host.name] });
  }

  #reboot(host: ManagedHost): void {
    this.#stop(host);
    this.#run(this.#random.unit() * 2000);
    this.#cluster.cutPower(host, 'reboot');
    // The longest boot exceeds the time for which the cluster waits for a node that it expects.
    this.#cluster.boot(host, this.#random.pick([500, 6000, 6000, 70_000]));
  }

  #inMaintenance(nodes: readonly string[], work: () => void): void {
    this.#command({ type: 'maintenance', begins: true, nodes: [...nodes], resources: [] });
    work();
    this.#awaitAllOnline();
    this.#command({ type: 'maintenance', begins: false, nodes: [...nodes], resources: [] });
  }

  #restartAll(): void {
    for (const host of this.#random.shuffled(this.#cluster.hosts)) this.#stop(host);
    for (const host of this.#random.shuffled(this.#cluster.hosts)) {
      this.#pause();
      this.#cluster.startRing(host);
    }
  }

  /** `systemctl restart nyxd`, as `deploy/nyxd-stop` performs it. */
  #restart(host: ManagedHost): void {
    const refusal = this.#send(host, RESTART_ANNOUNCEMENT, (code) => code === 'NYX_CLUSTER_OTHER_RESTARTS');
    if (restartsInPlace(host, refusal === null)) {
      this.#run(this.#random.unit() * 500);
      this.#cluster.crashRing(host);
    } else if (this.#operators.knowsWitness) this.#stopAfterHandover(host);
    else this.#stop(host);
    this.#run(100 + this.#random.unit() * 4000);
    this.#cluster.startRing(host);
  }

  /** Repairs the disks if the shutdown is refused, because a forced one would leave the peer unable to continue. */
  #stopAfterHandover(host: ManagedHost): void {
    if (this.#send(host, { type: 'leave', stopServices: false }, () => false) === null)
      return this.#await(`${host.name} has shut down`, () => !host.ring.isUp);
    for (const { disk } of this.#cluster.hosts) disk.condition = 'well';
    this.#await('the disks are writable', () => !host.manager?.core.state.nodes.some(({ diskError }) => diskError));
    this.#stop(host);
  }

  /** `systemctl stop nyxd`. */
  #stop(host: ManagedHost): void {
    this.#cluster.stopDaemon(host);
    this.#await(`${host.name} has shut down`, () => !host.ring.isUp);
  }

  /** Repeats a command on a running node until it is accepted. */
  #command(command: ClusterCommand): void {
    this.#send(this.#random.pick(this.#cluster.hosts.filter(({ answers }) => answers)), command, () => true);
  }

  /** Returns the code of the final refusal, or `null`. */
  #send(host: ManagedHost, command: ClusterCommand, isRetried: (code: string) => boolean): string | null {
    this.#pause();
    let code: string | null = null;
    this.#await(`${host.name} accepts ${command.type}`, () => {
      const request = this.#cluster.ask(host, command);
      if (request === null) return !host.ring.isUp;
      this.#await(`${host.name} answers ${command.type}`, () => request.answer !== null || !host.ring.isUp);
      code = refusalOf(request);
      if (code === null || !isRetried(code)) return true;
      this.#run(RETRY_MS);
      return false;
    });
    return code;
  }

  #awaitAllOnline(): void {
    this.#await('all nodes are online', () =>
      this.#cluster.hosts.every(
        ({ manager }) =>
          manager?.core.mayStartNewResources && manager.core.configuration && manager.core.state.nodes.every(isOnline),
      ),
    );
  }

  #await(what: string, isDone: () => boolean): void {
    const { queue } = this.#cluster;
    const endMs = queue.nowMs + STEP_WITHIN_MS;
    while (!isDone()) {
      if (queue.nowMs > endMs) throw new Violation(PROCEDURES_END, `timed out waiting until ${what}`);
      this.#run(LOOK_MS);
    }
  }

  #pause(): void {
    if (this.#random.chance(0.3)) this.#interfere();
    this.#run(this.#random.unit() * this.#random.pick([50, 1000, 5000]));
  }

  #run(durationMs: number): void {
    const { queue } = this.#cluster;
    const untilMs = queue.nowMs + durationMs;
    while (queue.runNext(untilMs));
  }
}
