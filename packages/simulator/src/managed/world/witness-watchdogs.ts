/**
 * The watchdogs of two hosts with a witness. The production state machine decides in the ring's event loop when to feed.
 * A device outlives the manager and the ring, and resets its host between one and two timeouts after the last feed.
 */
import type { WitnessAnswer, WitnessWork } from '@nyx/crm/core';
import { FEED_GRACE_MS, WatchdogCore } from '@nyx/membership/core/guard/watchdog-core';
import { ENFORCEMENT_SLACK_MS } from '@nyx/membership/core/links/peer-links';
import { SUSPICION_CAP_FACTOR } from '@nyx/membership/core/links/stall-meter';
import type { ClusterWorld } from '../../world/cluster-world.ts';
import type { EventQueue } from '../../world/event-queue.ts';
import type { ManagedHost } from './managed-host.ts';

type WatchdogWork = Exclude<WitnessWork, { kind: 'read' | 'swap' | 'prove' }>;
type Settings = Extract<WitnessWork, { kind: 'arm' }>['settings'];

interface Surroundings {
  readonly queue: EventQueue;
  readonly ring: ClusterWorld;
  readonly hosts: readonly ManagedHost[];
  say(words: string): void;
  reset(host: ManagedHost, isOrdered: boolean): void;
}

interface Armed {
  readonly settings: Settings;
  /** Fixed when the watchdog is armed, even if the ring restarts with another timing. */
  readonly detectionMs: number;
  firesAtMs: number;
  isResetOrdered: boolean;
}

const SOCKET_MS = 0.3;
/** An order makes these irrelevant. */
const UNUSED_FACTS = { isOperational: true, quorate: true, twoNode: true, runsResources: true, answeredMs: 0 };

function orderedCore({ detectionMs, settings: { timeoutMs } }: Armed): WatchdogCore {
  const core = new WatchdogCore(detectionMs, false, false);
  core.step({ type: 'order', order: { detectionMs, timeoutMs, isReset: false } });
  return core;
}

export class WitnessWatchdogs {
  readonly #cluster: Surroundings;
  readonly #armed = new Map<ManagedHost, Armed>();
  /** The hosts that have outlived an order to reset. */
  readonly #failed = new Set<ManagedHost>();
  readonly #ringStartedMs = new Map<ManagedHost, number>();

  constructor(cluster: Surroundings) {
    this.#cluster = cluster;
  }

  isArmed(host: ManagedHost): boolean {
    return this.#armed.has(host);
  }

  isResetOrdered(host: ManagedHost): boolean {
    return this.#armed.get(host)?.isResetOrdered ?? false;
  }

  onPowerLoss(host: ManagedHost): void {
    this.#armed.delete(host);
  }

  onRingStart(host: ManagedHost): void {
    this.#ringStartedMs.set(host, this.#cluster.queue.nowMs);
    const armed = this.#armed.get(host);
    if (armed) this.#keepFeeding(host, armed, orderedCore(armed), 0);
  }

  request(host: ManagedHost, work: WatchdogWork, answer: (answer: WitnessAnswer) => void): void {
    this.#inRing(host, SOCKET_MS, () => {
      const result = this.#serve(host, work);
      this.#cluster.queue.after(SOCKET_MS, () => answer(result));
    });
  }

  /** Runs `work` in the current ring process: late if that stalls, and never if it ends. */
  #inRing({ ring }: ManagedHost, delayMs: number, work: () => void): void {
    const { incarnation } = ring;
    this.#cluster.queue.after(delayMs, () => {
      if (ring.incarnation !== incarnation) return;
      ring.act(() => {
        work();
        return { persist: [], send: [], timers: [], deliver: [], trace: [] };
      });
    });
  }

  #serve(host: ManagedHost, work: WatchdogWork): WitnessAnswer {
    const armed = this.#armed.get(host);
    if (work.kind === 'ask-silence') return { kind: 'silence', silentMs: this.#enforceSilence(host, work.enforceMs) };
    if (armed?.isResetOrdered && work.kind !== 'reset') return { kind: 'failed', reason: 'the host is being reset' };
    if (this.#failed.has(host) && work.kind !== 'disarm')
      return { kind: 'failed', reason: 'it did not reset the host' };
    if (work.kind === 'arm') return this.#arm(host, work.settings);
    if (work.kind === 'reset') {
      if (!armed) return { kind: 'failed', reason: 'no watchdog is armed' };
      armed.isResetOrdered = true;
    } else if (this.#armed.delete(host)) this.#cluster.say(`${host.name} disarms its watchdog`);
    return { kind: 'done' };
  }

  #enforceSilence(host: ManagedHost, forMs: number): number {
    const { ring, queue } = this.#cluster;
    const { silentMs } = this.#contact(host);
    const restMs = silentMs < forMs ? forMs - silentMs + ENFORCEMENT_SLACK_MS : 0;
    ring.ignorePeer(host.id, queue.nowMs + restMs / host.watchdog.clockRate);
    return silentMs;
  }

  #arm(host: ManagedHost, settings: Settings): WitnessAnswer {
    const { timeoutMs } = settings;
    const { ring } = this.#cluster;
    const { suspicionTimeoutMs } = ring.settings.startedTimings.get(host.id)?.links ?? ring.scenario.modeledLinks;
    const detectionMs = this.#armed.get(host)?.detectionMs ?? SUSPICION_CAP_FACTOR * suspicionTimeoutMs;
    if (!this.#armed.has(host)) {
      if (host.watchdog.isMissing) return { kind: 'failed', reason: `${settings.device} does not exist` };
      if (this.#contact(host).answeredMs > detectionMs) return { kind: 'failed', reason: 'the peer does not answer' };
      const armed = { settings, detectionMs, firesAtMs: 0, isResetOrdered: false };
      this.#armed.set(host, armed);
      this.#cluster.say(`${host.name} arms its watchdog`);
      this.#feed(host, armed);
      this.#keepFeeding(host, armed, orderedCore(armed), 0);
    }
    if (this.#armed.get(host)?.settings.timeoutMs !== timeoutMs)
      return { kind: 'failed', reason: 'the watchdog is armed with other settings' };
    const lastFeedWithinMs = detectionMs + FEED_GRACE_MS;
    return { kind: 'armed', watchdog: { settings, driver: 'simulated', timeoutMs, lastFeedWithinMs } };
  }

  /** How long ago, by the host's clock, its current ring process last had a reply from the peer, and last heard it. */
  #contact(host: ManagedHost): { readonly answeredMs: number; readonly silentMs: number } {
    const { hosts, ring, queue } = this.#cluster;
    const peer = hosts.find((other) => other !== host) ?? host;
    const startedMs = this.#ringStartedMs.get(host) ?? 0;
    const answeredAtMs = ring.lastRoundTripMs(host.id, peer.id);
    const since = (atMs: number): number => (queue.nowMs - atMs) * host.watchdog.clockRate;
    return {
      answeredMs: answeredAtMs < startedMs ? Number.POSITIVE_INFINITY : since(answeredAtMs),
      silentMs: since(Math.max(startedMs, answeredAtMs, ring.lastRoundTripMs(peer.id, host.id))),
    };
  }

  #keepFeeding(host: ManagedHost, armed: Armed, core: WatchdogCore, delayMs: number): void {
    this.#inRing(host, delayMs / host.watchdog.clockRate, () => {
      if (this.#armed.get(host) !== armed) return;
      if (armed.isResetOrdered)
        core.step({ type: 'order', order: { ...armed.settings, detectionMs: armed.detectionMs, isReset: true } });
      const nowMs = host.ring.clockMs;
      const unhealthy = host.answers ? [] : [{ name: 'manager', reason: 'it does not answer' }];
      const facts = { ...UNUSED_FACTS, unhealthy, peerAnsweredMs: this.#contact(host).answeredMs };
      const effects = core.step({ type: 'check', facts, nowMs });
      if (effects.hasFailedToReset) {
        armed.isResetOrdered = false;
        this.#failed.add(host);
      }
      if (effects.device !== 'nothing') this.#feed(host, armed);
      const { againMs } =
        effects.device === 'open' ? core.step({ type: 'opened', timeoutMs: armed.settings.timeoutMs, nowMs }) : effects;
      if (againMs !== null) this.#keepFeeding(host, armed, core, againMs);
    });
  }

  #feed(host: ManagedHost, armed: Armed): void {
    const { queue } = this.#cluster;
    const { slowness, feedsLate, clockRate } = host.watchdog;
    const lateMs = feedsLate ? armed.detectionMs + FEED_GRACE_MS - this.#contact(host).answeredMs : 0;
    const atMs = queue.nowMs + (Math.max(0, lateMs) + slowness * armed.settings.timeoutMs) / clockRate;
    armed.firesAtMs = atMs;
    queue.at(atMs, () => {
      if (this.#armed.get(host) === armed && armed.firesAtMs === atMs) this.#cluster.reset(host, armed.isResetOrdered);
    });
  }
}
