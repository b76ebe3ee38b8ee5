/**
 * A simulated ring cluster: nodes, network and clients, their true state, and the checkers that compare each process's
 * output with that state at every step.
 */

import { type Incarnation, type NodeId, nodeId, nodeName } from '@nyx/foundation';
import type { LinkView, RingId } from '@nyx/membership';
import type { LinkedNode } from '@nyx/membership/core/links/links-io';
import type { NodeDelivery } from '@nyx/membership/core/node';
import type { SetVotes } from '@nyx/membership/core/quorum/expected-votes';
import type { RingEffects, RingTrace } from '@nyx/membership/core/ring/effects';
import { decodeFrame } from '@nyx/membership/core/ring/frame-codec';
import type { RingFrame } from '@nyx/membership/core/ring/frames';
import type { RingInput } from '@nyx/membership/core/ring/inputs';
import { type MembershipOptions, RING_FORMAT } from '@nyx/membership/core/ring/options';
import { usedBeforeStart } from '@nyx/membership/core/ring/sequence-reservation';
import {
  type Checker,
  type GroupsAtAMoment,
  ringName,
  type SimulatedProcess,
  type WorldTruth,
} from '../checkers/checker.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Body, BodyEffects, Packet } from './body.ts';
import { CheckerPanel } from './checker-panel.ts';
import { Clients } from './clients.ts';
import { EventQueue } from './event-queue.ts';
import { FaultyMembers } from './faulty-members.ts';
import { type LosesFrame, withoutLostFrames } from './frame-losses.ts';
import { LivelockDetector } from './livelock-detector.ts';
import { MessageTruth } from './message-truth.ts';
import { Network } from './network.ts';
import { NodeBody } from './node-body.ts';
import { addressOf, NodeSettings } from './node-settings.ts';
import { type ProcessRecord, ProcessRecords } from './process-records.ts';
import { RingBody } from './ring-body.ts';
import type { SeededRandom } from './seeded-random.ts';
import { SimulatedNode } from './simulated-node.ts';
import { SpiedMembership } from './spied-membership.ts';
import { suspicionAfterStallMs, suspicionCapMs } from './suspicion-bounds.ts';
import { Watchdogs } from './watchdogs.ts';

/** The interval of the checkers' periodic `onTick` hook. */
const TICK_MS = 10;
const NO_FRAMES: readonly RingFrame[] = [];
const NO_EFFECTS: BodyEffects = { persist: [], send: [], timers: [], deliver: [], trace: [] };

export class ClusterWorld implements WorldTruth {
  readonly queue: EventQueue;
  readonly network: Network;
  readonly settings: NodeSettings;
  readonly watchdogs: Watchdogs;
  readonly faultyMembers: FaultyMembers;
  readonly hosts: readonly SimulatedNode[];
  readonly nodes: readonly NodeId[];
  readonly scenario: Scenario;
  readonly twoNode: boolean;
  readonly pace = new LivelockDetector();
  /** If set, frames for which this returns true are dropped regardless of the link state. */
  losesFrame: LosesFrame | null = null;
  /** Called when a node has shut down gracefully and its process has exited. */
  onLeft: (node: SimulatedNode) => void = () => {};
  /** Called when a running node is reset by its watchdog. */
  onReset: (node: SimulatedNode) => void = () => {};
  readonly #random: SeededRandom;
  readonly #truth = new MessageTruth();
  readonly #running = new Map<NodeId, SimulatedProcess>();
  readonly #roundTripsMs: number[] = [];
  readonly #ignoring = new Map<NodeId, { readonly incarnation: Incarnation | null; readonly untilMs: number }>();
  /** The running processes, cached in node order. `null` when the cache is invalid. */
  #runningInOrder: readonly SimulatedProcess[] | null = null;
  readonly #records = new ProcessRecords();
  readonly #checkers = new CheckerPanel();
  readonly clients = new Clients(this.#running, this.#records, this.#checkers);
  readonly #onTrace: (process: SimulatedProcess, trace: BodyEffects['trace'][number]) => void;
  readonly #incarnations: SeededRandom;
  readonly #synchronised = new Map<string, string>();
  readonly #leaving = new Set<NodeId>();
  #framesTaken = 0;

  constructor(
    scenario: Scenario,
    random: SeededRandom,
    onTrace: (process: SimulatedProcess, trace: BodyEffects['trace'][number]) => void,
    queue = new EventQueue(),
  ) {
    this.queue = queue;
    this.scenario = scenario;
    this.twoNode = scenario.quorum.twoNode;
    this.#random = random;
    this.#onTrace = onTrace;
    this.settings = new NodeSettings(scenario.linkCount);
    this.watchdogs = new Watchdogs(
      scenario,
      this.queue,
      random.stream('watchdogs'),
      (node) => this.#onWatchdog(node),
      (node) => this.#onFed(node),
    );
    this.faultyMembers = new FaultyMembers(random.stream('faulty'));
    this.#incarnations = random.stream('incarnations');
    this.network = new Network(this.queue, random.stream('network'), Math.max(1, scenario.linkCount), (packet) =>
      this.#onPacket(packet),
    );
    this.hosts = Array.from({ length: scenario.nodeCount }, (_, index) => this.#makeNode(nodeId(index + 1)));
    this.nodes = this.hosts.map((host) => host.id);
    this.#tickLater();
  }

  addChecker(checker: Checker): void {
    this.#checkers.add(checker);
  }

  node(id: NodeId): SimulatedNode {
    return this.hosts[id - 1] as SimulatedNode;
  }

  running(): readonly SimulatedProcess[] {
    this.#runningInOrder ??= [...this.#running.values()].sort((left, right) => left.node - right.node);
    return this.#runningInOrder;
  }

  get suspicionAfterStallMs(): number {
    return suspicionAfterStallMs(this.scenario);
  }

  get suspicionCapMs(): number {
    return suspicionCapMs(this.scenario);
  }

  recordOf(process: SimulatedProcess): ProcessRecord | null {
    return this.#records.of(process.name);
  }

  reservedRingSeq(node: NodeId): number {
    return this.node(node).disk.reservedRingSeq;
  }

  isRoundTripClosedSinceMs(process: SimulatedProcess, peer: SimulatedProcess): number | null {
    const cut = this.network.closedSinceMs(process.node, peer.node);
    const answered = this.node(peer.node).silentSinceMs;
    const ended = this.#records.of(peer.name)?.endedMs ?? null;
    const causes = [cut, answered, ended].filter((atMs) => atMs !== null);
    return causes.length === 0 ? null : Math.max(Math.min(...causes), this.network.replayedMs);
  }

  nowMs(): number {
    return this.queue.nowMs;
  }

  lastResumeMs(node: NodeId): number | null {
    return this.node(node).lastResumeMs;
  }

  lastClockStepMs(node: NodeId): number {
    return this.node(node).lastClockStepMs;
  }

  mayRunResources(node: NodeId, incarnation: Incarnation): boolean {
    return this.watchdogs.mayRunResources(node, incarnation);
  }

  isStalled(node: NodeId): boolean {
    return this.node(node).silentSinceMs !== null;
  }

  rejectedDatagrams(id: NodeId): ReturnType<WorldTruth['rejectedDatagrams']> {
    const { body } = this.node(id);
    return body instanceof NodeBody ? body.rejectedDatagrams() : null;
  }

  suspicionTimeoutMs(id: NodeId): number | null {
    const { body, clockMs } = this.node(id);
    return body instanceof NodeBody ? body.suspicionTimeoutMs(clockMs) : null;
  }

  /** True if every link of the node is up. Always true with the simplified link model. */
  areLinksUp(id: NodeId): boolean {
    const { body, clockMs } = this.node(id);
    return !(body instanceof NodeBody) || body.areLinksUp(clockMs);
  }

  sequenceOf(ring: RingId): readonly string[] {
    return this.#truth.sequenceOf(ring);
  }

  bootOf(node: NodeId): number {
    return this.node(node).bootCount;
  }

  /** Shuts a node down gracefully. */
  leave(node: SimulatedNode): void {
    if (!node.isUp) return;
    this.#leaving.add(node.id);
    const process = this.#running.get(node.id);
    if (process) this.#records.shutsDown(process.name);
    node.local({ type: 'leave-cluster' });
  }

  start(node: SimulatedNode): void {
    if (node.isUp) return;
    const started = this.#records.drawIncarnation(this.#incarnations);
    const isStale = this.settings.takeStaleStart(node.id);
    this.#runs(node.id, this.#records.started(node.id, started, isStale, this.queue.nowMs));
    node.start(started);
    this.clients.permanentClientJoins(node);
    this.watchdogs.onStart(node);
  }

  crash(node: SimulatedNode, reboot: boolean): void {
    const process = this.#running.get(node.id);
    this.#runs(node.id, null);
    this.#leaving.delete(node.id);
    node.crash(reboot);
    this.watchdogs.onEnd(node, reboot ? 'power-loss' : 'crash');
    if (process) this.#records.ended(process.name, this.queue.nowMs);
    if (process) for (const checker of this.#checkers.onEnded) checker.onEnded(process, 'crashed');
  }

  /** True if the node is running with local settings that differ from its peers'. */
  isStale(node: SimulatedNode): boolean {
    const process = this.#running.get(node.id);
    return process !== undefined && this.#records.of(process.name)?.isStale === true;
  }

  /** Sets a node's cluster keys. They persist across restarts. */
  giveKeys(node: SimulatedNode, keys: readonly string[]): void {
    this.settings.setKeys(node.id, keys);
    node.act((body, nowMs) => (body instanceof NodeBody ? body.rekey(keys, nowMs) : NO_EFFECTS));
  }

  /** Sets the subnet of each of a node's links. They persist across restarts. */
  giveSubnets(node: SimulatedNode, subnets: readonly number[]): void {
    this.settings.setSubnets(node.id, subnets);
    const process = this.#running.get(node.id);
    if (process) for (const checker of this.#checkers.onRelinked) checker.onRelinked(process);
    node.act((body, nowMs) => (body instanceof NodeBody ? body.relink(this.#linkedNodes(node.id), nowMs) : NO_EFFECTS));
  }

  /** Switches a node's transport. The setting persists across restarts. */
  setMulticast({ id, body }: SimulatedNode, isMulticast: boolean): void {
    if (isMulticast) this.settings.multicasting.add(id);
    else this.settings.multicasting.delete(id);
    if (body instanceof NodeBody) body.setMulticast(isMulticast);
  }

  /** Returns the status of the node's links. Empty if the node is down or its links are modeled. */
  linksOf({ body, clockMs }: SimulatedNode): readonly LinkView[] {
    return body instanceof NodeBody ? body.links(clockMs) : [];
  }

  votesHeld(node: NodeId): ReadonlySet<number> {
    return this.node(node).disk.votesHeld;
  }

  setVotes(node: NodeId): SetVotes | null {
    return this.node(node).disk.setVotes;
  }

  hasReceived(process: SimulatedProcess, messageId: string): boolean {
    return this.#truth.hasReceived(process, messageId);
  }

  placeOf(messageId: string): ReturnType<WorldTruth['placeOf']> {
    return this.#truth.placeOf(messageId);
  }

  runs(process: SimulatedProcess): boolean {
    return this.#running.get(process.node)?.incarnation === process.incarnation;
  }

  /** True if the node has received the group memberships of all members of its current ring. */
  hasSynchronised(node: SimulatedNode): boolean {
    const process = this.#running.get(node.id);
    const ring = node.body?.membership.ring();
    return process !== undefined && ring !== undefined && this.#synchronised.get(process.name) === ringName(ring);
  }

  /** True if no shutdown is in progress and no checker is waiting for pending work, such as undelivered messages. */
  get isQuiet(): boolean {
    return this.#leaving.size === 0 && this.#checkers.isQuiet.every((checker) => checker.isQuiet(this.running()));
  }

  /** Runs the checkers' final checks. Call this after the faults have ended and the cluster has had time to settle. */
  checkEnd(): void {
    const groupsOf = (process: SimulatedProcess): readonly GroupsAtAMoment[] =>
      this.node(process.node).body?.membership.groups() ?? [];
    for (const checker of this.#checkers.atEnd) checker.atEnd(this.running(), groupsOf);
  }

  #runs(node: NodeId, process: SimulatedProcess | null): void {
    if (process) this.#running.set(node, process);
    else this.#running.delete(node);
    this.#runningInOrder = null;
  }

  #makeNode(id: NodeId): SimulatedNode {
    const node: SimulatedNode = new SimulatedNode(id, {
      queue: this.queue,
      random: this.#random.stream(`disk ${id}`),
      observer: { onStep: (_, effects) => this.#onStep(id, effects) },
      send: (packet) => this.network.send(packet),
      build: (_, started) => this.#buildBody(id, started),
    });
    node.disk.reservedRingSeq = this.scenario.firstRingSeq;
    return node;
  }

  #buildBody(self: NodeId, started: Incarnation): Body {
    const { disk } = this.node(self);
    const { scenario } = this;
    const isNext = this.#random.stream(`version ${started}`).chance(scenario.nextVersionProbability);
    const { nextTimings, startedTimings } = this.settings;
    const timing = nextTimings.get(self) ?? { ring: scenario.timing, links: scenario.modeledLinks };
    startedTimings.set(self, timing);
    const votes = this.settings.nextVotes.get(self) ?? scenario.votes;
    const options: MembershipOptions = {
      self,
      incarnation: started,
      nodes: this.nodes.map((id) => ({ id, name: nodeName(`node-${id}`), votes: votes[id - 1] ?? 1 })),
      quorum: this.scenario.quorum,
      timing: timing.ring,
      limits: this.scenario.limits,
      reservedRingSeq: disk.host ? usedBeforeStart(disk.reservedRingSeq, disk.host.epochMs()) : disk.reservedRingSeq,
      setVotes: disk.setVotes,
      waitForAllSatisfied: disk.waitForAllSatisfied,
      formats: { min: RING_FORMAT, max: isNext ? RING_FORMAT + 1 : RING_FORMAT },
    };
    const process = { node: self, incarnation: started, name: `${self}/${started}` };
    const membership = new SpiedMembership(options, (input, effects) => this.#onCoreStep(process, input, effects));
    if (scenario.linkCount === 0) {
      return new RingBody(options, membership, timing.links, {
        roundTrip: (peer) => this.#roundTrip(self, peer),
        daemonOf: (peer) => this.node(peer),
        intervalsOf: (peer) => (startedTimings.get(peer) ?? timing).ring,
      });
    }
    return new NodeBody(
      {
        self,
        incarnation: started,
        nodes: this.#linkedNodes(self),
        selfFencing: scenario.watchdogTimeoutMs !== null,
        policy: scenario.policy,
        isMulticast: this.settings.multicasting.has(self),
        openBytesMax: scenario.openBytesMax,
        heartbeatIntervalMs: scenario.heartbeatIntervalMs,
        suspicionTimeoutMs: scenario.suspicionTimeoutMs,
        settings: { generation: this.#records.of(process.name)?.isStale ? 'stale' : 'present' },
        keys: this.settings.keysOf(self),
        onSealed: (key, nonce) => {
          for (const checker of this.#checkers.onSealed) checker.onSealed(process, key, nonce);
        },
        random: this.#random.stream(`sessions ${started}`),
      },
      membership,
      this.node(self).clockMs,
    );
  }

  /** Returns the node list as configured on `reader`. */
  #linkedNodes(reader: NodeId): readonly LinkedNode[] {
    const subnets = this.settings.subnetsOf(reader);
    return this.nodes.map((id) => ({
      id,
      name: nodeName(`node-${id}`),
      addresses: subnets.map((subnet) => addressOf(id, subnet)),
    }));
  }

  #onFed(node: SimulatedNode): void {
    const process = this.#running.get(node.id);
    if (process) for (const checker of this.#checkers.onFed) checker.onFed(process);
  }

  #onWatchdog(node: SimulatedNode): void {
    const ran = node.isUp;
    this.crash(node, true);
    if (ran) this.onReset(node);
  }

  #onCoreStep(process: SimulatedProcess, input: RingInput, effects: RingEffects): RingEffects {
    const sent =
      effects.send.length === 0 ? NO_FRAMES : effects.send.map(({ frame }) => decodeFrame(frame)).filter(isFrame);
    const decoded = input.type === 'peer-frame' ? decodeFrame(input.frame) : null;
    const received = isFrame(decoded) ? decoded : null;
    this.#truth.onStep(process, sent, received, effects);
    if (input.type === 'peer-frame') this.#framesTaken++;
    if (this.runs(process)) {
      const step = { input, effects, sent, received };
      for (const checker of this.#checkers.onStep) checker.onStep(process, step);
    }
    return this.faultyMembers.distort(
      process.node,
      this.queue.nowMs,
      withoutLostFrames(process.node, effects, this.losesFrame),
    );
  }

  #onPacket(packet: Packet): void {
    if (this.node(packet.to).body?.listensFor(packet) !== true) return;
    const process = this.#running.get(packet.to);
    const before = this.#framesTaken;
    if (process) for (const checker of this.#checkers.onPacketArrived) checker.onPacketArrived(process, packet);
    const isHandledNow = this.node(packet.to).answers;
    this.node(packet.to).receive(packet);
    if (process && isHandledNow && this.runs(process))
      for (const checker of this.#checkers.onPacketHandled) checker.onPacketHandled(process, packet);
    if (this.#framesTaken === before || process === undefined || this.scenario.linkCount === 0) return;
    for (const checker of this.#checkers.onPacketAccepted) checker.onPacketAccepted(process, packet);
  }

  #tickLater(): void {
    this.queue.after(TICK_MS, () => {
      for (const checker of this.#checkers.onTick) checker.onTick(this.running());
      this.#tickLater();
    });
  }

  #roundTrip(self: NodeId, peer: NodeId): Incarnation | null {
    const other = this.node(peer);
    const open = this.network.passes(self, peer) && this.network.passes(peer, self);
    if (!open || !other.answers || this.#isIgnoring(self) || this.#isIgnoring(peer)) return null;
    this.#roundTripsMs[self * this.hosts.length + peer] = this.queue.nowMs;
    return other.incarnation;
  }

  /** Makes the current process of one of two nodes ignore the heartbeats of the other over modeled links. */
  ignorePeer(self: NodeId, untilMs: number): void {
    this.#ignoring.set(self, { incarnation: this.node(self).incarnation, untilMs });
  }

  #isIgnoring(self: NodeId): boolean {
    const order = this.#ignoring.get(self);
    return order !== undefined && order.incarnation === this.node(self).incarnation && this.queue.nowMs < order.untilMs;
  }

  /** When `peer` last answered a heartbeat of `self` over modeled links. */
  lastRoundTripMs(self: NodeId, peer: NodeId): number {
    return this.#roundTripsMs[self * this.hosts.length + peer] ?? Number.NEGATIVE_INFINITY;
  }

  #onStep(id: NodeId, effects: BodyEffects): void {
    this.pace.step(this.queue.nowMs);
    const process = this.#running.get(id);
    if (process === undefined) return;
    if (effects.trace.length + effects.deliver.length === 0) return;
    for (const trace of effects.trace) this.#onTrace(process, trace);
    for (const trace of effects.trace) for (const checker of this.#checkers.onTrace) checker.onTrace(process, trace);
    for (const delivery of effects.deliver) this.#onDelivery(process, delivery);
    for (const trace of effects.trace) {
      if (!isSynchronised(trace)) continue;
      this.#synchronised.set(process.name, ringName(trace.ring));
      for (const checker of this.#checkers.onSynchronised) checker.onSynchronised(process, trace);
    }
  }

  #onDelivery(process: SimulatedProcess, delivery: NodeDelivery): void {
    switch (delivery.type) {
      case 'configuration':
        for (const checker of this.#checkers.onConfiguration) checker.onConfiguration(process, delivery.configuration);
        break;
      case 'membership':
        if (delivery.view.quorum.quorate) this.watchdogs.onQuorate(this.node(process.node));
        for (const checker of this.#checkers.onView) checker.onView(process, delivery.view);
        break;
      case 'group':
        this.clients.onGroupDelivery(process, delivery);
        break;
      case 'silence':
        for (const checker of this.#checkers.onSilence) checker.onSilence(process, delivery);
        break;
      case 'client-throttled':
        this.clients.onThrottled(process, delivery.throttled);
        break;
      case 'left-cluster':
        this.#runs(process.node, null);
        this.#leaving.delete(process.node);
        this.#records.ended(process.name, this.queue.nowMs);
        this.watchdogs.onEnd(this.node(process.node), 'leave');
        for (const checker of this.#checkers.onEnded) checker.onEnded(process, 'left');
        this.queue.after(0, () => this.onLeft(this.node(process.node)));
        break;
    }
  }
}

type Synchronised = Extract<RingTrace, { type: 'synchronized' }>;

const isSynchronised = (trace: BodyEffects['trace'][number]): trace is Synchronised => trace.type === 'synchronized';

const isFrame = (decoded: ReturnType<typeof decodeFrame> | null): decoded is RingFrame =>
  decoded !== null && typeof decoded !== 'string';
