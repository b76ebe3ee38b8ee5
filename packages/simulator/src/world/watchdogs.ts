/**
 * Simulated watchdog devices, fed by the production watchdog state machine in each node's event loop. A device that is
 * not fed in time resets its host.
 *
 * The devices behave like the worst real ones: they reset the host between one and two timeouts after the last feed,
 * and opening or closing them counts as a feed. A process can stall between deciding to feed and writing to the device.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import {
  quorumAnsweredMs,
  WatchdogCore,
  type WatchdogEffects,
  type WatchdogFacts,
} from '@nyx/membership/core/guard/watchdog-core';
import { quorumVotes } from '@nyx/membership/core/quorum/quorum';
import type { Scenario } from '../scenario/scenario.ts';
import type { BodyEffects } from './body.ts';
import type { EventQueue } from './event-queue.ts';
import { NodeBody } from './node-body.ts';
import type { SeededRandom } from './seeded-random.ts';
import type { SimulatedNode } from './simulated-node.ts';
import { suspicionCapMs } from './suspicion-bounds.ts';

const NO_EFFECTS: BodyEffects = { persist: [], send: [], timers: [], deliver: [], trace: [] };

/** The watchdog device of one host. */
interface Device {
  /** How long after the last feed this watchdog really resets the host, as a multiple of its configured timeout. */
  readonly slowness: number;
  /** When the device will reset the host, or `null` while it is not armed. */
  firesAtMs: number | null;
  /** The state machine that feeds the device, in the node's current process. */
  core: WatchdogCore | null;
  /** True if the node's current process has the device open. */
  isOpen: boolean;
  /** How long the process will stall before its next feed, given the time until the reset. */
  stallMs: ((leftMs: number) => number) | null;
  /** True if the node has been quorate since its last boot or graceful shutdown. */
  hasBeenQuorate: boolean;
  /**
   * The node's last incarnation that was quorate, and so may have started resources. Those survive a process crash and
   * may run until the host is reset or shuts down.
   */
  runsFor: Incarnation | null;
}

const DISARMED: Omit<Device, 'slowness'> = {
  firesAtMs: null,
  core: null,
  isOpen: false,
  stallMs: null,
  hasBeenQuorate: false,
  runsFor: null,
};

export class Watchdogs {
  readonly #scenario: Scenario;
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #reset: (node: SimulatedNode) => void;
  readonly #onFed: (node: SimulatedNode) => void;
  readonly #devices = new Map<NodeId, Device>();
  #areInUse = false;

  /**
   * `reset` power-cycles a host. `onFed` is called for each decision to feed the watchdog of a host that may run
   * exclusive resources.
   */
  constructor(
    scenario: Scenario,
    queue: EventQueue,
    random: SeededRandom,
    reset: (node: SimulatedNode) => void,
    onFed: (node: SimulatedNode) => void,
  ) {
    this.#scenario = scenario;
    this.#queue = queue;
    this.#random = random;
    this.#reset = reset;
    this.#onFed = onFed;
  }

  /**
   * Enables the watchdogs: every running or starting node opens its device. Does nothing in a scenario without
   * watchdogs.
   */
  begin(hosts: readonly SimulatedNode[]): void {
    this.#areInUse = this.#scenario.watchdogTimeoutMs !== null;
    for (const node of hosts) {
      if (node.isUp) this.onStart(node);
      if (node.body?.membership.view().quorum.quorate) this.onQuorate(node);
    }
  }

  /** Disables the watchdogs as an operator would: disarms them and notifies all members. */
  end(hosts: readonly SimulatedNode[]): void {
    if (!this.#areInUse) return;
    this.#areInUse = false;
    for (const node of hosts) {
      this.#disarm(this.#deviceOf(node));
      node.local({ type: 'guard-changed', guard: null });
    }
  }

  onStart(node: SimulatedNode): void {
    if (!this.#areInUse) return;
    const device = this.#deviceOf(node);
    const core = new WatchdogCore(suspicionCapMs(this.#scenario), device.hasBeenQuorate);
    device.core = core;
    node.act((body, nowMs) => this.#look(node, core, body, nowMs));
  }

  /** Records that the node is quorate, so it may run exclusive resources from now on. */
  onQuorate(node: SimulatedNode): void {
    const device = this.#deviceOf(node);
    if (device.core === null) return;
    device.runsFor = node.incarnation;
    if (device.core.step({ type: 'quorate' }).rememberQuorate) device.hasBeenQuorate = true;
  }

  /** Handles the end of a node's process. A crash closes the device, which feeds it once more. */
  onEnd(node: SimulatedNode, how: 'crash' | 'power-loss' | 'leave'): void {
    const device = this.#deviceOf(node);
    if (how !== 'crash') this.#disarm(device);
    else if (device.isOpen) this.#feed(node, device);
    device.core = null;
    device.isOpen = false;
    device.stallMs = null;
  }

  /**
   * Makes the process stall between its next decision to feed and the write. `stallMs` is called at that decision with
   * the time until the reset, and returns the length of the stall. Returns false, and does nothing, if the process does
   * not have the device open.
   */
  stallNextFeed(node: SimulatedNode, stallMs: (leftMs: number) => number): boolean {
    const device = this.#deviceOf(node);
    if (device.isOpen) device.stallMs = stallMs;
    return device.isOpen;
  }

  /** Milliseconds until the device resets the host unless it is fed; infinite while it is not armed. */
  leftMs(node: SimulatedNode): number {
    return (this.#deviceOf(node).firesAtMs ?? Number.POSITIVE_INFINITY) - this.#queue.nowMs;
  }

  /** True if resources started by this incarnation may still be running on its host. */
  mayRunResources(node: NodeId, incarnation: Incarnation): boolean {
    return this.#devices.get(node)?.runsFor === incarnation;
  }

  #deviceOf(node: SimulatedNode): Device {
    const known = this.#devices.get(node.id);
    if (known) return known;
    const device = { ...DISARMED, slowness: this.#random.pick([1, 1 + this.#random.unit(), 2]) };
    this.#devices.set(node.id, device);
    return device;
  }

  #disarm(device: Device): void {
    Object.assign(device, DISARMED);
  }

  #feed(node: SimulatedNode, device: Device): void {
    const atMs = this.#queue.nowMs + device.slowness * (this.#scenario.watchdogTimeoutMs ?? 0);
    device.firesAtMs = atMs;
    this.#queue.at(atMs, () => {
      if (device.firesAtMs === atMs) this.#reset(node);
    });
  }

  #perform(node: SimulatedNode, core: WatchdogCore, effects: WatchdogEffects): void {
    const device = this.#deviceOf(node);
    const { watchdogTimeoutMs: timeoutMs } = this.#scenario;
    if (timeoutMs === null) return;
    if (effects.rememberQuorate) device.hasBeenQuorate = true;
    if (effects.device !== 'nothing') this.#feed(node, device);
    if (effects.device === 'open') {
      device.isOpen = true;
      this.#perform(node, core, core.step({ type: 'opened', timeoutMs, nowMs: node.clockMs }));
    }
    if (effects.guard !== undefined) node.local({ type: 'guard-changed', guard: effects.guard });
    if (effects.againMs === null) return;
    this.#queue.after(effects.againMs, () => {
      if (device.core === core) node.act((body, nowMs) => this.#look(node, core, body, nowMs));
    });
  }

  /** Decides whether to feed the watchdog. This runs in the node's event loop, so a stalled node does not feed it. */
  #look(node: SimulatedNode, core: WatchdogCore, body: unknown, nowMs: number): BodyEffects {
    const device = this.#deviceOf(node);
    if (device.core !== core || !(body instanceof NodeBody)) return NO_EFFECTS;
    const facts = this.#factsOf(node, device, body, nowMs);
    const effects = core.step({ type: 'check', facts, nowMs });
    const isFeed = effects.device !== 'nothing';
    if (isFeed && facts.runsResources) this.#onFed(node);
    if (isFeed && device.stallMs !== null) {
      const stallMs = device.stallMs(this.leftMs(node));
      device.stallMs = null;
      this.#queue.after(stallMs, () => {
        if (device.core === core) this.#perform(node, core, effects);
      });
      node.stall(stallMs);
    } else this.#perform(node, core, effects);
    return NO_EFFECTS;
  }

  #factsOf(node: SimulatedNode, device: Device, body: NodeBody, nowMs: number): WatchdogFacts {
    const { configuration, quorum } = body.membership.view();
    const { quorate, twoNode, expectedVotes } = quorum;
    const members = configuration.members.map((member) => ({
      votes: this.#scenario.votes[member.node - 1] ?? 0,
      answeredMs: member.node === node.id ? 0 : nowMs - body.answeredSentAtMs(member.node),
    }));
    return {
      unhealthy: [],
      isOperational: body.membership.state() === 'operational',
      quorate,
      twoNode,
      answeredMs: quorumAnsweredMs(members, quorumVotes(expectedVotes, twoNode)),
      runsResources: device.runsFor !== null,
    };
  }
}
