/** Injects the scenario's faults into a ring simulation, and repairs everything at the end. */
import type { NodeId } from '@nyx/foundation';
import type { ClusterWorld } from '../world/cluster-world.ts';
import { PERFECT_NETWORK } from '../world/network.ts';
import type { SeededRandom } from '../world/seeded-random.ts';
import type { SimulatedNode } from '../world/simulated-node.ts';
import { rekey } from './rekey.ts';
import { relink } from './relink.ts';
import { bytesOfVisits, expectedVotesMin, type FaultWeights, STORM_DELAY_MAX_MS } from './scenario.ts';

export type FaultName = keyof FaultWeights | 'sever';

/** A record of one injected fault, used for the trace and for minimization. */
export interface Fault {
  readonly index: number;
  readonly atMs: number;
  readonly name: FaultName;
  readonly words: string;
}

/**
 * Parameters for injecting a fault during a burst of long messages: the choices for the maximum delay until the fault,
 * and the range of token visits needed to send one message.
 */
const BURST_LEADS_MS = [0.5, 3, 12];
const BURST_VISITS = [2, 12] as const;

export class Nemesis {
  readonly #world: ClusterWorld;
  readonly #random: SeededRandom;
  readonly #skipped: ReadonlySet<number>;
  readonly #onFault: (fault: Fault) => void;
  #index = 0;
  #over = false;
  #rekeying = false;
  #relinking = false;

  /** Faults whose index is in `skipped` are not injected. Skipping a fault does not change the others. */
  constructor(
    world: ClusterWorld,
    random: SeededRandom,
    skipped: ReadonlySet<number>,
    onFault: (fault: Fault) => void,
  ) {
    this.#world = world;
    this.#random = random;
    this.#skipped = skipped;
    this.#onFault = onFault;
    world.onLeft = (node) => this.#restartLater(node, random.stream(`return of ${node.id}`));
    world.onReset = world.onLeft;
  }

  begin(): void {
    this.#world.watchdogs.begin(this.#world.hosts);
    this.#scheduleNext();
  }

  /** Ends the fault phase: repairs everything and starts all nodes that are down. */
  healAll(): void {
    this.#over = true;
    this.#world.network.healAll();
    this.#world.faultyMembers.endAll();
    this.#world.settings.endStaleStarts();
    this.#world.watchdogs.end(this.#world.hosts);
    this.#world.network.character = PERFECT_NETWORK;
    for (const node of this.#world.hosts) {
      node.disk.hungUntilMs = 0;
      if (this.#world.isStale(node)) this.#world.crash(node, false);
      this.#world.start(node);
    }
  }

  /** Repairs everything, then permanently cuts one or two random pairs of nodes. */
  healAllBut(): void {
    this.healAll();
    const random = this.#random.stream('what stays cut');
    const count = random.between(1, 2);
    for (let turn = 0; turn < count; turn++) {
      const [left, right] = random.shuffled(this.#world.nodes) as [NodeId, NodeId];
      this.#world.network.sever(left, right);
      const words = `${left} <-> ${right} stays cut`;
      this.#onFault({ index: -1 - turn, atMs: this.#world.queue.nowMs, name: 'sever', words });
    }
  }

  #scheduleNext(): void {
    const [low, high] = this.#world.scenario.faultIntervalMs;
    this.#world.queue.after(low + this.#random.unit() * (high - low), () => {
      if (this.#over) return;
      const index = this.#index++;
      const strike = this.#random.stream(`fault ${index}`);
      const name = this.#draw(strike);
      if (name !== null && !this.#skipped.has(index)) this.#strikeSoon(index, name, strike);
      this.#scheduleNext();
    });
  }

  /** Injects a fault either immediately or while a long message is in flight. */
  #strikeSoon(index: number, name: keyof FaultWeights, random: SeededRandom): void {
    const { queue, scenario } = this.#world;
    const burst = random.stream('burst');
    const isBurst = burst.chance(scenario.burstProbability);
    if (isBurst) this.#burst(burst);
    queue.after(isBurst ? burst.unit() * burst.pick(BURST_LEADS_MS) : 0, () => {
      if (this.#over) return;
      const words = this.#strike(name, random);
      this.#onFault({ index, atMs: queue.nowMs, name, words });
    });
  }

  /** Makes a random node send messages that need several token visits, so that a ring change interrupts them. */
  #burst(random: SeededRandom): void {
    const { scenario } = this.#world;
    const node = random.pick(this.#world.hosts);
    const count = random.between(1, 2);
    for (let turn = 0; turn < count; turn++) {
      const bytes = bytesOfVisits(scenario, random.between(...BURST_VISITS));
      this.#world.clients.multicast(node, bytes, random.chance(scenario.safeProbability));
    }
  }

  #draw(random: SeededRandom): keyof FaultWeights | null {
    const weights = Object.entries(this.#world.scenario.faults) as [keyof FaultWeights, number][];
    let left = random.unit() * weights.reduce((sum, [, weight]) => sum + weight, 0);
    for (const [name, weight] of weights) {
      left -= weight;
      if (left < 0) return name;
    }
    return null;
  }

  #strike(name: keyof FaultWeights, random: SeededRandom): string {
    const node = random.pick(this.#world.hosts);
    switch (name) {
      case 'crash':
        return this.#crash(node, random);
      case 'stall':
        return this.#stall(node, random);
      case 'partition':
        return this.#partition(random);
      case 'cutLink':
        return this.#cutLink(random);
      case 'relink':
        return this.#relink(random);
      case 'expectVotes':
        return this.#expectVotes(node, random);
      case 'rekey':
        return this.#rekey(random);
      case 'staleSettings':
        this.#world.settings.makeNextStartStale(node.id);
        return `${this.#crash(node, random)} and comes back with stale settings`;
      case 'nonsense':
        return this.#nonsense(node, random);
      case 'replay': {
        const count = this.#world.network.replay(this.#world.nodes, random);
        return `${count} recorded packets are replayed`;
      }
      case 'blackHole':
        return this.#blackHole(node, random);
      case 'cutPair':
        return this.#cutPair(random, true);
      case 'cutOneWay':
        return this.#cutPair(random, false);
      case 'flap':
        return this.#flap(random);
      case 'hangDisk':
        return this.#hangDisk(node, random);
      case 'leave':
        this.#world.leave(node);
        return `node ${node.id} shuts down gracefully`;
      case 'fence':
        return this.#fence(node, random);
      case 'storm':
        return this.#storm(random);
      case 'endWaitForAll':
        node.local({ type: 'end-wait-for-all', reason: 'operator override' });
        return `an operator ends wait-for-all on node ${node.id}`;
      case 'clockStep': {
        const byMs = random.pick([5, 50, 400, 5000]) * (0.5 + random.unit());
        node.stepClock(byMs);
        return `the clock of node ${node.id} steps forward by ${byMs.toFixed(0)} ms`;
      }
    }
  }

  #crash(node: SimulatedNode, random: SeededRandom): string {
    const reboot = random.chance(0.5);
    this.#world.crash(node, reboot);
    this.#restartLater(node, random);
    return `node ${node.id} ${reboot ? 'loses power' : 'crashes'}`;
  }

  /**
   * Restarts a node after a random delay, sometimes before any peer has detected the crash. A restart still pending
   * when the fault phase ends is dropped, because `healAll` starts every node.
   */
  #restartLater(node: SimulatedNode, random: SeededRandom): void {
    const isOver = this.#over;
    const delayMs = isOver ? 0 : random.pick([5, 60, 400, 2500]) * (0.5 + random.unit());
    this.#world.queue.after(delayMs, () => {
      if (this.#over === isOver) this.#world.start(node);
    });
  }

  #stall(node: SimulatedNode, random: SeededRandom): string {
    const durationMs = random.pick([10, 40, 120, 500]) * (0.5 + random.unit());
    // Choose a stall of up to slightly more than the time left on the watchdog, so that the delayed feed sometimes
    // prevents the reset and sometimes comes too late.
    const share = random.stream('late feed').unit() * 2;
    if (share < 1.2 && this.#world.watchdogs.stallNextFeed(node, (leftMs) => (this.#over ? 0 : share * leftMs)))
      return `node ${node.id} stalls before its next feed, for ${share.toFixed(2)} of its watchdog's countdown`;
    node.stall(durationMs);
    return `node ${node.id} stalls for ${durationMs.toFixed(0)} ms`;
  }

  #partition(random: SeededRandom): string {
    const nodes = random.shuffled(this.#world.nodes);
    const size = random.between(1, Math.max(1, nodes.length - 1));
    const side = nodes.slice(0, size);
    const other = nodes.slice(size);
    for (const left of side) for (const right of other) this.#cutBoth(left, right);
    this.#healLater(random, () => {
      for (const left of side) for (const right of other) this.#healBoth(left, right);
    });
    return `${side.join(' ')} | ${other.join(' ')}`;
  }

  #cutPair(random: SeededRandom, bothWays: boolean): string {
    const [left, right] = random.shuffled(this.#world.nodes) as [NodeId, NodeId];
    for (const link of this.#links()) {
      this.#world.network.cut(left, right, link);
      if (bothWays) this.#world.network.cut(right, left, link);
    }
    this.#healLater(random, () => this.#healBoth(left, right));
    return `${left} ${bothWays ? '<' : ''}-> ${right} is cut`;
  }

  #cutLink(random: SeededRandom): string {
    const [left, right] = random.shuffled(this.#world.nodes) as [NodeId, NodeId];
    const link = random.pick(this.#links());
    const bothWays = random.chance(0.5);
    this.#world.network.cut(left, right, link);
    if (bothWays) this.#world.network.cut(right, left, link);
    this.#healLater(random, () => this.#healBoth(left, right));
    return `${left} ${bothWays ? '<' : ''}-> ${right} is cut on link ${link}`;
  }

  #rekey(random: SeededRandom): string {
    if (this.#rekeying) return 'a key rotation is already in progress';
    this.#rekeying = true;
    return rekey(this.#world, random, () => {
      this.#rekeying = false;
    });
  }

  #relink(random: SeededRandom): string {
    if (this.#relinking) return 'a link change is already in progress';
    this.#relinking = true;
    return relink(this.#world, random, () => {
      this.#relinking = false;
    });
  }

  /**
   * Sets the expected votes as an operator would. Uses only valid values, because invalid ones are rejected before they
   * reach the ring.
   */
  #expectVotes(node: SimulatedNode, random: SeededRandom): string {
    const votes = expectedVotesMin(this.#world.scenario) + random.below(4);
    node.local({ type: 'expect-votes', votes });
    return `an operator sets ${votes} expected votes on node ${node.id}`;
  }

  #nonsense(node: SimulatedNode, random: SeededRandom): string {
    const durationMs = 50 + random.unit() * 1000;
    this.#world.faultyMembers.make(node.id, this.#world.queue.nowMs + durationMs);
    return `node ${node.id} sends corrupted frames for ${durationMs.toFixed(0)} ms`;
  }

  /** Simulates a path MTU black hole: small packets reach the node, but large ones are silently dropped. */
  #blackHole(node: SimulatedNode, random: SeededRandom): string {
    const bytesMax = random.between(150, 400);
    this.#world.network.swallow(node.id, bytesMax);
    // Keep dropping large packets for up to several seconds, because the ring needs thousands of token rotations to
    // detect the problem.
    this.#world.queue.after(random.between(500, 4000), () => {
      if (!this.#over) this.#world.network.swallow(node.id, null);
    });
    return `packets of more than ${bytesMax} bytes do not reach node ${node.id}`;
  }

  #links(): readonly number[] {
    return Array.from({ length: Math.max(1, this.#world.scenario.linkCount) }, (_, link) => link);
  }

  #flap(random: SeededRandom): string {
    const [left, right] = random.shuffled(this.#world.nodes) as [NodeId, NodeId];
    const periodMs = 15 + random.unit() * 150;
    const count = random.between(2, 8);
    for (let turn = 0; turn < count; turn++) {
      this.#world.queue.after(turn * periodMs, () => {
        if (!this.#over) this.#cutBoth(left, right);
      });
      this.#world.queue.after((turn + 0.5) * periodMs, () => this.#healBoth(left, right));
    }
    return `${left} <-> ${right} flaps ${count} times, every ${periodMs.toFixed(0)} ms`;
  }

  #hangDisk(node: SimulatedNode, random: SeededRandom): string {
    const durationMs = random.pick([50, 500, 3000]) * (0.5 + random.unit());
    node.disk.hungUntilMs = this.#world.queue.nowMs + durationMs;
    return `node ${node.id}'s disk hangs for ${durationMs.toFixed(0)} ms`;
  }

  /** Powers the node off, and later makes a random member report it as fenced. */
  #fence(node: SimulatedNode, random: SeededRandom): string {
    const { incarnation } = node;
    if (incarnation === null) return 'no node is fenced: the target is already down';
    this.#world.crash(node, true);
    this.#restartLater(node, random);
    const reporter = random.pick(this.#world.hosts);
    this.#world.queue.after(random.unit() * 300, () => {
      // A manager only knows the incarnations that its ring has reported, so it cannot report any other as fenced.
      const view = reporter.body?.membership.view();
      const known = [...(view?.absent ?? []), ...(view?.configuration.members ?? [])];
      if (known.some((peer) => peer.node === node.id && peer.incarnation === incarnation)) {
        reporter.local({ type: 'report-fenced', node: node.id, incarnation });
      }
    });
    return `node ${node.id} is fenced, node ${reporter.id} reports it`;
  }

  #storm(random: SeededRandom): string {
    const before = this.#world.scenario.network;
    const dropProbability = 0.1 + random.unit() * 0.5;
    this.#world.network.character = {
      ...before,
      dropProbability,
      delayProbability: 0.3,
      delayMaxMs: STORM_DELAY_MAX_MS,
    };
    this.#healLater(random, () => {
      if (!this.#over) this.#world.network.character = before;
    });
    return `${(dropProbability * 100).toFixed(0)} % of all packets are lost`;
  }

  #healLater(random: SeededRandom, heal: () => void): void {
    this.#world.queue.after(random.pick([20, 100, 400, 1500, 3000]) * (0.5 + random.unit()), heal);
  }

  #cutBoth(left: NodeId, right: NodeId): void {
    for (const link of this.#links()) {
      this.#world.network.cut(left, right, link);
      this.#world.network.cut(right, left, link);
    }
  }

  /**
   * Restores the links between two nodes. Does nothing after the fault phase, so that it cannot undo a cut made by a
   * later timed test.
   */
  #healBoth(left: NodeId, right: NodeId): void {
    if (this.#over) return;
    for (const link of this.#links()) {
      this.#world.network.heal(left, right, link);
      this.#world.network.heal(right, left, link);
    }
  }
}
