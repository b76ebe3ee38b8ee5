/**
 * The context for timed trials on a repaired cluster: the conditions that a trial can wait for, and the time limits.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { GroupDelivery } from '@nyx/membership/core/ring/effects';
import { type Checker, entryOf, type SimulatedProcess, Violation, type WorkloadMessage } from '../checkers/checker.ts';
import type { BodyEffects } from '../world/body.ts';
import type { ClusterWorld } from '../world/cluster-world.ts';
import type { SeededRandom } from '../world/seeded-random.ts';
import type { SimulatedNode } from '../world/simulated-node.ts';
import { areOneRing, describeRings, hasConverged, ringsOf, runFor } from './convergence.ts';

/** The time limit, after a crash is detected, for the survivors to form a ring and synchronize their groups. */
export const FORMATION_MS = 30;
/**
 * The time limit for all nodes to form one ring after a node starts or a link is restored. Allows for the delays after
 * a few failed merges.
 */
export const RETURN_MS = 1500;
/**
 * The time limit for forming one ring when all nodes meet at once, so that many merges can fail. It equals
 * the limit for converging after the fault phase.
 */
export const SETTLED_MS = 6000;
/** The time limit for all links of a repaired cluster to come up. */
const LINKS_RISE_MS = 1000;
/** The time limit for a delivery that needs a token or message to be retransmitted. */
export const DISTURBED_DELIVERY_MS = 250;
/** The time limit for sending a backlog that exceeds a client's limit and unthrottling the client. */
export const FLOOD_MS = 500;

/** One timed trial. `isPossible` says whether a scenario supports it, and `run` throws a `Violation` on failure. */
export interface Trial {
  readonly name: string;
  readonly isPossible: (world: ClusterWorld) => boolean;
  /** True if few scenarios support this trial. It is then chosen ahead of the other trials whenever it is possible. */
  readonly isRare?: boolean;
  readonly run: (context: TrialContext) => void;
}

type Trace = BodyEffects['trace'][number];

/** A repaired cluster, with the methods that trials use to act on it and check it. */
export class TrialContext implements Checker {
  readonly property = 'a repaired cluster meets its time limits';
  evaluations = 0;
  readonly world: ClusterWorld;
  readonly random: SeededRandom;
  tokens = 0;
  retransmissions = 0;
  /**
   * The reasons why members started to form a new ring (entered the gather state), each prefixed with the previous
   * state, such as `operational: token-lost`.
   */
  readonly gathers = new Set<string>();
  /** For each departed node, the leave reasons that were reported to process groups. */
  readonly reasons = new Map<NodeId, Set<string>>();
  #hears: (trace: Trace) => void = () => {};
  /** The nodes that have delivered each message. Keyed by message ID. */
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

  onTrace(process: SimulatedProcess, trace: Trace): void {
    // A trial's disturbance is reported by the links or by another ring. A watchdog may fire during a longer wait.
    if (trace.type === 'consensus-timeout')
      this.fail(`${process.name} waited a consensus timeout for the nodes ${trace.failed.join(' ')}`);
    if (trace.type === 'gather') this.gathers.add(`${trace.from}: ${trace.reason}`);
    if (trace.type === 'messages-retransmitted') this.retransmissions++;
    this.#hears(trace);
  }

  get anyNode(): SimulatedNode {
    return this.random.pick(this.world.hosts);
  }

  others(node: SimulatedNode): readonly SimulatedNode[] {
    return this.world.hosts.filter((host) => host !== node);
  }

  /** The maximum time for a running node to detect that a peer has crashed, given the current suspicion timeouts. */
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
   * Advances virtual time until `isReached` returns true, and fails after `boundMs`. The limit is extended if the
   * nodes' suspicion timeout grows meanwhile, as it does when a previously silent link answers again.
   */
  within(boundMs: number, words: string, isReached: () => boolean): void {
    const startMs = this.world.queue.nowMs;
    const suspicionMs = this.#longestSuspicionMs;
    while (!isReached()) {
      const lateMs = this.world.queue.nowMs - startMs - boundMs;
      if (lateMs > 0 && lateMs > this.#longestSuspicionMs - suspicionMs)
        this.fail(`expected within ${boundMs} ms: ${words}. State: ${describeRings(this.world)}`);
      runFor(this.world, 1);
    }
    this.evaluations++;
  }

  /** Advances time until a node emits a matching trace event, and fails after `boundMs`. */
  traces(boundMs: number, words: string, isExpected: (trace: Trace) => boolean): void {
    let isTraced = false;
    this.#hears = (trace) => {
      isTraced ||= isExpected(trace);
    };
    this.within(boundMs, words, () => isTraced);
    this.#hears = () => {};
  }

  /** Waits until every link is up. A ring forms over one link, but surviving the loss of that link needs the others. */
  awaitsEveryLink(): void {
    const { world } = this;
    this.within(LINKS_RISE_MS, 'every link is up', () => world.hosts.every(({ id }) => world.areLinksUp(id)));
  }

  /** Sends a message of `bytes` bytes. Returns a function that is true once all `recipients` have delivered it. */
  sends(node: SimulatedNode, bytes: number, recipients: readonly SimulatedNode[], safe = false): () => boolean {
    this.world.clients.multicast(node, bytes, safe);
    const id = this.#submitted;
    return () => recipients.every((recipient) => this.#delivered.get(id)?.has(recipient.id) === true);
  }

  /** Checks that a message from `node` is delivered on all nodes within `boundMs`. */
  delivers(node: SimulatedNode, safe: boolean, boundMs: number): void {
    const isDelivered = this.sends(node, 100, this.world.hosts, safe);
    this.within(boundMs, `a ${safe ? 'safe' : 'agreed'} message of node ${node.id} is delivered`, isDelivered);
  }

  /** Checks that no node changes its ring during `act` and for `durationMs` afterward. */
  undisturbed(durationMs: number, words: string, act: () => void): void {
    const rings = ringsOf(this.world);
    act();
    runFor(this.world, durationMs);
    if (ringsOf(this.world) !== rings)
      this.fail(`${words} must not change the ring, but ${rings} became ${ringsOf(this.world)}`);
    this.evaluations++;
  }

  /** Forces a ring change by dropping the token. */
  changesRing(): void {
    const { world } = this;
    const { tokenTimeoutMs, tokenCoefficientMs } = world.scenario.timing;
    world.losesFrame = ({ type }) => type === 'token';
    const boundMs = tokenTimeoutMs + world.hosts.length * tokenCoefficientMs + FORMATION_MS;
    this.traces(boundMs, 'a ring that lost its token is abandoned', ({ type }) => type === 'gather');
    world.losesFrame = null;
  }

  fail(words: string): never {
    throw new Violation(this.property, words);
  }
}

/** Checks that all nodes except `node` form one ring within `boundMs`. */
export function survive(context: TrialContext, node: SimulatedNode, boundMs: number, words: string): void {
  context.within(boundMs, words, () => areOneRing(context.world, context.others(node)));
}

export function comeBack(context: TrialContext, node: SimulatedNode): void {
  context.world.start(node);
  context.within(RETURN_MS, `node ${node.id} is back`, () => hasConverged(context.world));
}

export function absentState(observer: SimulatedNode, node: SimulatedNode): string | undefined {
  return observer.body?.membership.view().absent.find((peer) => peer.node === node.id)?.state;
}

/** Returns the incarnation of an absent node that `observer` last saw. */
export function absentStart(observer: SimulatedNode, node: SimulatedNode): Incarnation | null | undefined {
  return observer.body?.membership.view().absent.find((peer) => peer.node === node.id)?.incarnation;
}
