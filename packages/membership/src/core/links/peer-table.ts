/** The link layer's peers: creates their state from the node list, and finds them by address. */
import type { Random } from '@nyx/foundation';
import type { PeerTiming } from '../../contract.ts';
import type { FrameToSend } from '../boundary.ts';
import { Handshake } from '../protection/handshake.ts';
import type { StatedTiming } from './link-codec.ts';
import { type LinksConfiguration, selfAmong } from './links-io.ts';
import { PeerLinks } from './peer-links.ts';

export class PeerTable {
  /** The peers, sorted by node ID. */
  peers: readonly PeerLinks[] = [];
  readonly #byAddress = new Map<string, PeerLinks>();
  readonly #random: Random;
  readonly #ownSession: Uint8Array;

  constructor(random: Random, ownSession: Uint8Array) {
    this.#random = random;
    this.#ownSession = ownSession;
  }

  /** Rebuilds the peer list from the configuration, keeping the state of existing peers. */
  list(configuration: LinksConfiguration, settingsDigest: Uint8Array, nowMs: number): void {
    const handshakeOptions = {
      random: this.#random,
      linkCount: selfAmong(configuration).addresses.length,
      ownSession: this.#ownSession,
      settingsDigest,
      timing: statedTiming(configuration),
    };
    this.peers = configuration.nodes
      .filter((node) => node.id !== configuration.self)
      .sort((a, b) => a.id - b.id)
      .map(
        (node) =>
          this.peers.find((peer) => peer.node === node) ??
          new PeerLinks(node, new Handshake(handshakeOptions, nowMs), configuration, nowMs),
      );
    this.#byAddress.clear();
    for (const peer of this.peers) {
      peer.node.addresses.forEach((address, link) => {
        this.#byAddress.set(`${link} ${address}`, peer);
      });
    }
  }

  /** Returns the peer that has `address` on `link`, if any. */
  at(link: number, address: string): PeerLinks | undefined {
    return this.#byAddress.get(`${link} ${address}`);
  }

  recipients({ to }: FrameToSend): readonly PeerLinks[] {
    return to === 'all' ? this.peers : this.peers.filter((peer) => peer.id === to);
  }

  /** Returns the earliest time at which a link could time out or a peer could be reported as silent. */
  nextSuspicionMs(timeoutMs: number, nowMs: number): number {
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const peer of this.peers) {
      for (const detector of peer.detectors) {
        if (detector.state === 'up') earliestMs = Math.min(earliestMs, detector.silentAtMs(timeoutMs));
      }
      if (peer.isReachable && !peer.isReportedSilent) earliestMs = Math.min(earliestMs, peer.silentAtMs);
    }
    return Math.max(nowMs + 1, earliestMs);
  }

  /** Returns the peers whose latest session stated a heartbeat interval or suspicion timeout other than `own`. */
  differingTimings(own: LinksConfiguration['timing']): readonly PeerTiming[] {
    return this.peers.flatMap(({ node, handshake }) => {
      const stated = handshake.accepted?.timing;
      if (!stated) return [];
      const { heartbeatIntervalMs, suspicionTimeoutMs } = stated;
      const isSame =
        heartbeatIntervalMs === Math.ceil(own.heartbeatIntervalMs) &&
        suspicionTimeoutMs === Math.ceil(own.suspicionTimeoutMs);
      return isSame ? [] : [{ peer: node.name, heartbeatIntervalMs, suspicionTimeoutMs }];
    });
  }
}

/** Rounds up, so that a peer with the same settings never takes them for shorter than its own. */
function statedTiming({ timing, ringIntervals }: LinksConfiguration): StatedTiming | null {
  if (!ringIntervals) return null;
  return {
    heartbeatIntervalMs: Math.ceil(timing.heartbeatIntervalMs),
    suspicionTimeoutMs: Math.ceil(timing.suspicionTimeoutMs),
    tokenHoldMs: Math.ceil(ringIntervals.tokenHoldMs),
    tokenRetransmitMs: Math.ceil(ringIntervals.tokenRetransmitMs),
    joinTimeoutMs: Math.ceil(ringIntervals.joinTimeoutMs),
    mergeIntervalMs: Math.ceil(ringIntervals.mergeIntervalMs),
  };
}
