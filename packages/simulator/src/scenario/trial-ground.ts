/**
 * A healed world that is put to trials: what a trial may wait for, and for how long at the most.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { GroupDelivery } from '@nyx/membership/core/ring/effects';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorkloadMessage } from '../checkers/checker.ts';
import type { BodyEffects } from '../world/body.ts';
import type { ClusterWorld } from '../world/cluster-world.ts';
import type { SeededRandom } from '../world/seeded-random.ts';
import type { SimulatedNode } from '../world/simulated-node.ts';
import { areOneRing, describeRings, hasConverged, ringsOf, runFor } from './convergence.ts';

/** Beyond the detection of a death: a new ring of those who still answer, and its groups. */
export const FORMATION_MS = 30;
/** From the start of a node, or the healing of a cut, to one ring of all, a consensus or two that fail included. */
export const RETURN_MS = 1500;
/** Where all meet all at once several consensuses may fail one after the other: then a cluster has what it has after any fault. */
export const SETTLED_MS = 6000;
/** All links of a healed cluster rise in this time. */
const LINKS_RISE_MS = 1000;
/** While something is amiss that is made good: a token or a message that must be sent again. */
export const DISTURBED_DELIVERY_MS = 250;
/** What is more than a client may have waiting is sent, and the client let go. */
export const FLOOD_MS = 500;

/** One trial: whether a world allows it, and how it is run. It throws a violation. */
export interface Trial {
  readonly name: string;
  readonly isPossible: (world: ClusterWorld) => boolean;
  /** Few worlds allow it: those that do are always put to it. */
  readonly isRare?: boolean;
  readonly run: (ground: TrialGround) => void;
}

type Trace = BodyEffects['trace'][number];

/** A healed world, and the means to try it. */
export class TrialGround implements Checker {
  readonly property = 'a healed cluster does in time what it must';
  evaluations = 0;
  readonly world: ClusterWorld;
  readonly random: SeededRandom;
  tokens = 0;
  /** Why members have sought another ring, behind the state that they left: `operational: token-lost`. */
  readonly gathers = new Set<string>();
  /** By member that is gone: the reasons for which groups were told that it left. */
  readonly reasons = new Map<NodeId, Set<string>>();
  #hears: (trace: Trace) => void = () => {};
  /** By message: the nodes that have delivered it. */
  readonly #delivered = new Map<string, Set<NodeId>>();
  #submitted = '';

  constructor(world: ClusterWorld, random: SeededRandom) {
    this.world = world;
    this.random = random;
  }

  onSubmitted(_process: SimulatedProcess, message: WorkloadMessage): void {
    this.#submitted = message.id;
  }

  onMessage(process: SimulatedProcess, message: WorkloadMessage): void {
    entryOf(this.#delivered, message.id, () => new Set()).add(process.node);
  }

  onStep(_process: SimulatedProcess, { sent }: Parameters<NonNullable<Checker['onStep']>>[1]): void {
    for (const frame of sent) if (frame.type === 'token') this.tokens++;
  }

  onGroupDelivery(_process: SimulatedProcess, { event }: GroupDelivery): void {
    if (event.type !== 'configuration') return;
    for (const { node, reason } of event.left) entryOf(this.reasons, node, () => new Set()).add(reason);
  }

  onTrace(_process: SimulatedProcess, trace: Trace): void {
    if (trace.type === 'gather') this.gathers.add(`${trace.from}: ${trace.reason}`);
    this.#hears(trace);
  }

  get anyNode(): SimulatedNode {
    return this.random.pick(this.world.hosts);
  }

  others(node: SimulatedNode): readonly SimulatedNode[] {
    return this.world.hosts.filter((host) => host !== node);
  }

  /** After so long at the latest a node that runs, and did not suffer of late, calls a dead peer dead. */
  get detectionMs(): number {
    const { world } = this;
    const widened = world.hosts.map((host) => world.suspicionTimeoutMs(host.id) ?? world.suspicionCapMs);
    return Math.max(...widened) + 2 * world.scenario.heartbeatIntervalMs;
  }

  get #longestSuspicionMs(): number {
    const { world } = this;
    return Math.max(...world.hosts.map(({ id }) => world.suspicionTimeoutMs(id) ?? world.scenario.suspicionTimeoutMs));
  }

  /**
   * Lets time pass until `isReached`, and fails after `boundMs`. Bounds rest on the suspicion timeout in force, and move with it: a link that was
   * silent in the trial before widens it with its next proof.
   */
  within(boundMs: number, words: string, isReached: () => boolean): void {
    const startMs = this.world.queue.nowMs;
    const suspicionMs = this.#longestSuspicionMs;
    while (!isReached()) {
      const lateMs = this.world.queue.nowMs - startMs - boundMs;
      if (lateMs > 0 && lateMs > this.#longestSuspicionMs - suspicionMs)
        this.fail(`${words} within ${boundMs} ms: ${describeRings(this.world)}`);
      runFor(this.world, 1);
    }
    this.evaluations++;
  }

  /** Lets time pass until a node traces what is awaited, and fails after `boundMs`. */
  traces(boundMs: number, words: string, isAwaited: (trace: Trace) => boolean): void {
    let isTraced = false;
    this.#hears = (trace) => {
      isTraced ||= isAwaited(trace);
    };
    this.within(boundMs, words, () => isTraced);
    this.#hears = () => {};
  }

  /** A ring needs one link between two nodes; to do without that one takes the others. */
  awaitsEveryLink(): void {
    const { world } = this;
    this.within(LINKS_RISE_MS, 'every link is up', () => world.hosts.every(({ id }) => world.areLinksUp(id)));
  }

  /** Sends an agreed message of `bytes`; the function that is returned tells whether all `recipients` have delivered it. */
  sends(node: SimulatedNode, bytes: number, recipients: readonly SimulatedNode[], safe = false): () => boolean {
    this.world.clients.multicast(node, bytes, safe);
    const id = this.#submitted;
    return () => recipients.every((recipient) => this.#delivered.get(id)?.has(recipient.id) === true);
  }

  /** A message of `node` reaches everybody within `boundMs`. */
  delivers(node: SimulatedNode, safe: boolean, boundMs: number): void {
    const isDelivered = this.sends(node, 100, this.world.hosts, safe);
    this.within(boundMs, `a ${safe ? 'safe' : 'agreed'} message of node ${node.id} is delivered`, isDelivered);
  }

  /** While `act` and `durationMs` after it nobody leaves its ring. */
  undisturbed(durationMs: number, words: string, act: () => void): void {
    const rings = ringsOf(this.world);
    act();
    runFor(this.world, durationMs);
    if (ringsOf(this.world) !== rings) this.fail(`${words} disturbs nobody: ${rings} became ${ringsOf(this.world)}`);
    this.evaluations++;
  }

  /** The token is lost, and the members go on in another ring. */
  changesRing(): void {
    const { world } = this;
    const { tokenTimeoutMs, tokenCoefficientMs } = world.scenario.timing;
    world.losesFrame = ({ type }) => type === 'token';
    const boundMs = tokenTimeoutMs + world.hosts.length * tokenCoefficientMs + FORMATION_MS;
    this.traces(boundMs, 'a ring without its token is given up', ({ type }) => type === 'gather');
    world.losesFrame = null;
  }

  fail(words: string): never {
    throw new Violation(this.property, words);
  }
}

/** The survivors are a ring, and then the one that is gone returns. */
export function survive(ground: TrialGround, node: SimulatedNode, boundMs: number, words: string): void {
  ground.within(boundMs, words, () => areOneRing(ground.world, ground.others(node)));
}

export function comeBack(ground: TrialGround, node: SimulatedNode): void {
  ground.world.start(node);
  ground.within(RETURN_MS, `node ${node.id} is back`, () => hasConverged(ground.world));
}

export function absentState(observer: SimulatedNode, node: SimulatedNode): string | undefined {
  return observer.body?.membership.view().absent.find((peer) => peer.node === node.id)?.state;
}

/** The start of an absent node that `observer` has met last. */
export function absentStart(observer: SimulatedNode, node: SimulatedNode): Incarnation | null | undefined {
  return observer.body?.membership.view().absent.find((peer) => peer.node === node.id)?.incarnation;
}
