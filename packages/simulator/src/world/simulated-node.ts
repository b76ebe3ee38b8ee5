/**
 * One host in a ring simulation: its disk, its timers, an event loop that can stall, and the production state machines
 * of its current process.
 */
import { assert, type Incarnation, type NodeId } from '@nyx/foundation';
import type { SetVotes } from '@nyx/membership/core/quorum/expected-votes';
import type { PersistRequest } from '@nyx/membership/core/ring/effects';
import { reservedByClock } from '@nyx/membership/core/ring/sequence-reservation';
import type { Body, BodyEffects, LocalEvent, OutgoingPacket, Packet } from './body.ts';
import type { EventQueue } from './event-queue.ts';
import type { SeededRandom } from './seeded-random.ts';

/** A node must detect its own stalls of at least this length. */
const NOTABLE_STALL_MS = 40;

/** How often a hung write checks whether the disk has recovered. */
const HUNG_DISK_POLL_MS = 20;

/** How often a failed write is retried. */
const WRITE_RETRY_MS = 1000;

/** The maximum uptime of a host at the start of the simulation. */
const CLOCK_START_MAX_MS = 1e7;

/** The node state that survives a crash. */
export interface Disk {
  reservedRingSeq: number;
  setVotes: SetVotes | null;
  /** Every value of expected votes that the disk has ever stored. */
  readonly votesHeld: Set<number>;
  /**
   * True once the node has satisfied `wait-for-all`. The flag survives a process crash, but not a reboot or a graceful
   * shutdown.
   */
  waitForAllSatisfied: boolean;
  /** No write completes before this time. */
  hungUntilMs: number;
  /** If set, reservations can fail to be written, and the host's wall clock stands in for them as in production. */
  host?: { isWritable(): boolean; epochMs(): number };
}

export interface NodeObserver {
  /** Called with the effects of each step, after they have been executed. */
  onStep(node: SimulatedNode, effects: BodyEffects): void;
}

export interface NodePorts {
  readonly queue: EventQueue;
  readonly random: SeededRandom;
  readonly observer: NodeObserver;
  readonly send: (packet: OutgoingPacket) => void;
  readonly build: (node: SimulatedNode, incarnation: Incarnation) => Body;
}

type Act = (body: Body, nowMs: number) => BodyEffects;

interface Process {
  readonly incarnation: Incarnation;
  readonly body: Body;
  readonly timers: Map<string, { readonly atMs: number; readonly order: number }>;
  readonly inbox: (Packet | LocalEvent)[];
  readonly waitingActs: Act[];
  ended: boolean;
}

export class SimulatedNode {
  readonly id: NodeId;
  readonly disk: Disk = {
    reservedRingSeq: 0,
    setVotes: null,
    votesHeld: new Set(),
    waitForAllSatisfied: false,
    hungUntilMs: 0,
  };
  readonly #ports: NodePorts;
  #process: Process | null = null;
  #lastResumeMs: number | null = null;
  #bootCount = 1;
  #stalledSinceMs: number | null = null;
  #timerOrder = 0;
  /** The offset of the host's monotonic clock. It starts at a random value and can jump forward. */
  #clockAheadMs: number;
  #clockReadMs = 0;
  #lastClockStepMs = Number.NEGATIVE_INFINITY;

  constructor(id: NodeId, ports: NodePorts) {
    this.id = id;
    this.#ports = ports;
    this.#clockAheadMs = ports.random.stream('clock').below(CLOCK_START_MAX_MS);
  }

  get isUp(): boolean {
    return this.#process !== null;
  }

  /** True if the node is running and not stalled. */
  get answers(): boolean {
    return this.#process !== null && this.#stalledSinceMs === null;
  }

  get incarnation(): Incarnation | null {
    return this.#process?.incarnation ?? null;
  }

  get body(): Body | null {
    return this.#process?.body ?? null;
  }

  /** When the current stall began, or `null` if the node is not stalled. */
  get silentSinceMs(): number | null {
    return this.#stalledSinceMs;
  }

  /** When the event loop last resumed after a stall of more than a few heartbeats, or `null`. */
  get lastResumeMs(): number | null {
    return this.#lastResumeMs;
  }

  /** When the clock last jumped forward, or minus infinity. */
  get lastClockStepMs(): number {
    return this.#lastClockStepMs;
  }

  get bootCount(): number {
    return this.#bootCount;
  }

  start(incarnation: Incarnation): void {
    assert(this.#process === null, 'a node is not started while it is running');
    const body = this.#ports.build(this, incarnation);
    const process: Process = { incarnation, body, timers: new Map(), inbox: [], waitingActs: [], ended: false };
    this.#process = process;
    this.#carryOut(process, body.start(this.clockMs));
  }

  /** Kills the process. With `reboot`, the host also loses the state that lasts only until the next boot. */
  crash(reboot: boolean): void {
    if (this.#process) this.#process.ended = true;
    this.#process = null;
    this.#stalledSinceMs = null;
    this.#lastResumeMs = null;
    if (!reboot) return;
    this.disk.waitForAllSatisfied = false;
    this.#bootCount++;
  }

  /** Stalls the event loop for `durationMs`. Packets and timers are queued meanwhile. */
  stall(durationMs: number): void {
    const process = this.#process;
    if (process === null || this.#stalledSinceMs !== null) return;
    this.#stalledSinceMs = this.#ports.queue.nowMs;
    this.#ports.queue.after(durationMs, () => {
      if (this.#process === process) this.#resume(process);
    });
  }

  /** The host's monotonic clock, which never goes backward. */
  get clockMs(): number {
    this.#clockReadMs = Math.max(this.#clockReadMs, this.#ports.queue.nowMs + this.#clockAheadMs);
    return this.#clockReadMs;
  }

  /**
   * Moves the host's clock forward, as after a suspend. The node sees this as a stall during which no packets arrived.
   */
  stepClock(byMs: number): void {
    this.#clockAheadMs += byMs;
    this.#lastClockStepMs = this.#ports.queue.nowMs;
    const process = this.#process;
    if (process === null) return;
    for (const [name, { atMs }] of process.timers) this.#arm(process, name, atMs);
    if (this.#stalledSinceMs !== null) return;
    if (byMs >= NOTABLE_STALL_MS) this.#lastResumeMs = this.#ports.queue.nowMs;
    this.#catchUp(process, byMs);
  }

  receive(packet: Packet): void {
    const process = this.#process;
    if (process === null) return;
    if (this.#stalledSinceMs !== null) process.inbox.push(packet);
    else this.#carryOut(process, process.body.receive(packet, this.clockMs));
  }

  local(event: LocalEvent): void {
    const process = this.#process;
    if (process === null) return;
    if (this.#stalledSinceMs !== null) process.inbox.push(event);
    else this.#carryOut(process, process.body.local(event, this.clockMs));
  }

  /**
   * Calls `work` on the node's protocol stack, for actions that have no input event type. If the node is stalled, the
   * call is deferred until it resumes.
   */
  act(work: Act): void {
    const process = this.#process;
    if (process === null) return;
    if (this.#stalledSinceMs !== null) process.waitingActs.push(work);
    else this.#carryOut(process, work(process.body, this.clockMs));
  }

  /**
   * Ends a stall in the order required of an I/O shell: queued packets first, then the stall notification, then expired
   * timers.
   */
  #resume(process: Process): void {
    const stalledMs = this.#ports.queue.nowMs - (this.#stalledSinceMs ?? this.#ports.queue.nowMs);
    const nowMs = this.clockMs;
    this.#stalledSinceMs = null;
    if (stalledMs >= NOTABLE_STALL_MS) this.#lastResumeMs = this.#ports.queue.nowMs;
    for (const waiting of process.inbox.splice(0)) {
      if (process.ended) return;
      const effects = 'type' in waiting ? process.body.local(waiting, nowMs) : process.body.receive(waiting, nowMs);
      this.#carryOut(process, effects);
    }
    if (process.ended) return;
    this.#catchUp(process, stalledMs);
    for (const work of process.waitingActs.splice(0))
      if (!process.ended) this.#carryOut(process, work(process.body, nowMs));
  }

  /** Reports the stall to the protocol stack, then fires the timers that expired during it. */
  #catchUp(process: Process, stalledMs: number): void {
    const nowMs = this.clockMs;
    this.#carryOut(process, process.body.stalled(stalledMs, nowMs));
    const due = [...process.timers].filter(([, timer]) => timer.atMs <= nowMs);
    due.sort(([, left], [, right]) => left.atMs - right.atMs || left.order - right.order);
    for (const [name, timer] of due) {
      if (!process.ended && process.timers.get(name) === timer) this.#fire(process, name);
    }
  }

  #carryOut(process: Process, effects: BodyEffects): void {
    const nowMs = this.clockMs;
    for (const request of effects.persist) this.#persist(process, request);
    for (const packet of effects.send) this.#ports.send(packet);
    for (const { timer, atMs } of effects.timers) {
      if (atMs === null) process.timers.delete(timer);
      else this.#arm(process, timer, Math.max(atMs, nowMs));
    }
    if (effects.deliver.some((delivery) => delivery.type === 'left-cluster')) {
      this.#ports.observer.onStep(this, effects);
      this.crash(false);
    } else this.#ports.observer.onStep(this, effects);
  }

  #arm(process: Process, name: string, atMs: number): void {
    const timer = { atMs, order: this.#timerOrder++ };
    process.timers.set(name, timer);
    this.#ports.queue.at(atMs - this.#clockAheadMs, () => {
      if (process.ended || this.#stalledSinceMs !== null || process.timers.get(name) !== timer) return;
      // Keeps floating-point error from making a timer appear to fire early.
      this.#clockReadMs = Math.max(this.#clockReadMs, atMs);
      this.#fire(process, name);
    });
  }

  #fire(process: Process, name: string): void {
    process.timers.delete(name);
    this.#carryOut(process, process.body.fire(name, this.clockMs));
  }

  /**
   * Stores expected votes. An older version never overwrites a newer one, and writes of a process that has been
   * replaced are dropped.
   */
  #storeVotes(process: Process, set: SetVotes): void {
    if (process.ended && this.#process !== null) return;
    const { disk } = this;
    if (disk.setVotes === null || disk.setVotes.version <= set.version) disk.setVotes = set;
    disk.votesHeld.add(set.votes);
    if (!process.ended) this.local({ type: 'votes-stored', set });
  }

  #persist(process: Process, request: PersistRequest): void {
    if (request.type === 'remember-wait-for-all') {
      this.disk.waitForAllSatisfied = true;
      return;
    }
    if (request.type === 'forget-boot') {
      this.disk.waitForAllSatisfied = false;
      return;
    }
    const { queue, random } = this.#ports;
    // If the process exits before the write completes, the data may or may not reach the disk.
    const tornButWritten = random.chance(0.5);
    const write = (): void => {
      if (queue.nowMs < this.disk.hungUntilMs) {
        queue.after(HUNG_DISK_POLL_MS, write);
        return;
      }
      if (process.ended && !tornButWritten) return;
      if (request.type === 'store-votes') {
        this.#storeVotes(process, request.set);
        return;
      }
      const { upTo } = request;
      const { host } = this.disk;
      if (host && !host.isWritable()) {
        if (process.ended) return;
        this.local({ type: 'ring-seq-reserved', upTo: reservedByClock(upTo, host.epochMs()) });
        queue.after(WRITE_RETRY_MS, write);
        return;
      }
      this.disk.reservedRingSeq = Math.max(this.disk.reservedRingSeq, upTo);
      if (!process.ended) this.local({ type: 'ring-seq-reserved', upTo });
    };
    queue.after(0.5 + random.unit() * 12, write);
  }
}
