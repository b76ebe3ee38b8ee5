/**
 * Sends ordered messages and probes to the links' multicast groups, and decides which peers still need unicast. See
 * `docs/internals/membership/multicast.md`.
 */
import { encodeLinkMessage, lengthOf, type MulticastReport } from './link-codec.ts';
import type { LinksConfiguration, LinksTrace } from './links-io.ts';
import { PathProbe } from './path-probe.ts';
import type { PeerLinks } from './peer-links.ts';
import { fragmentsOf } from './reassembler.ts';

/** Encoding overhead of a padded probe. */
const PROBE_OVERHEAD_BYTES = 6;
const NO_PADDING = new Uint8Array(0);

/** The part of the link layer's send path that multicast shares with unicast. */
interface SendPath {
  readonly configuration: LinksConfiguration;
  canSendOn(link: number): boolean;
  sendToGroup(link: number, peers: readonly PeerLinks[], text: readonly Uint8Array[]): void;
}

/** An unsent datagram for one link's group, to which more frames can be added. */
interface OpenDatagram {
  readonly peers: readonly PeerLinks[];
  readonly text: Uint8Array[];
  room: number;
}

export class MulticastSender {
  readonly #path: SendPath;
  /** For each link, the schedule of size probes and the datagram size that reaches all recipients. */
  readonly #sizes: PathProbe[] = [];
  readonly #open = new Map<number, OpenDatagram>();
  #round = 0;
  /** One round-robin turn for all peers, so that they all get a frame from the same link's group. */
  #turn = 0;

  constructor(path: SendPath) {
    this.#path = path;
  }

  get isEnabled(): boolean {
    return (this.#path.configuration.multicastGroups?.length ?? 0) > 0;
  }

  /** Starts a round: sends a probe to each group that a peer may be listening to. */
  probe(peers: readonly PeerLinks[], nowMs: number): void {
    this.#round += 1;
    this.#path.configuration.multicastGroups?.forEach((_, link) => {
      const listeners = peers.filter(
        (peer) => peer.detectors[link]?.state === 'up' && peer.multicastOn(link).state !== 'disabled-on-peer',
      );
      if (listeners.length === 0) return;
      const send = (round: number, padding: Uint8Array): void =>
        this.#path.sendToGroup(link, listeners, encodeLinkMessage({ type: 'multicast-probe', round, padding }));
      send(this.#round, NO_PADDING);
      // A size probe is a separate datagram, so that a small MTU does not look like a multicast failure.
      const paddingBytes = this.#sizesOn(link).padding(nowMs, PROBE_OVERHEAD_BYTES);
      if (paddingBytes > 0) send(0, new Uint8Array(paddingBytes));
    });
  }

  /** Processes the report in a current heartbeat. Returns an event to log if multicast has started or stopped working. */
  onReport(peer: PeerLinks, link: number, report: MulticastReport | null): LinksTrace | null {
    if (!this.isEnabled || peer.detectors[link]?.state !== 'up') return null;
    const path = peer.multicastOn(link);
    const before = path.state;
    path.onReport(report, this.#round);
    const { state } = path;
    if (state === before || (state !== 'active' && state !== 'failed')) return null;
    return { type: `multicast-${state}`, peer: peer.node.name, link };
  }

  /**
   * Sends a frame once on each link that the link policy selects for a peer that multicast reaches there. Returns the
   * peers that need the frame by unicast. The caller must call {@link flush} afterwards.
   */
  send(frame: Uint8Array, frameSeq: number, peers: readonly PeerLinks[], nowMs: number): readonly PeerLinks[] {
    if (this.#open.size === 0) this.#turn += 1;
    const { policy } = this.#path.configuration;
    const reached: PeerLinks[][] = [];
    const unreached = new Set<PeerLinks>();
    for (const peer of peers) {
      for (const link of peer.chooseLinks(policy, (each) => this.#path.canSendOn(each), nowMs, this.#turn)) {
        if (peer.multicastOn(link).state === 'active') reached[link] = [...(reached[link] ?? []), peer];
        else unreached.add(peer);
      }
    }
    reached.forEach((recipients, link) => {
      this.#sendOn(link, recipients, { frame, frameSeq }, nowMs);
    });
    return [...unreached];
  }

  /** Sends all batched frames. */
  flush(): void {
    for (const link of this.#open.keys()) this.#close(link);
  }

  #sendOn(
    link: number,
    peers: readonly PeerLinks[],
    { frame, frameSeq }: { readonly frame: Uint8Array; readonly frameSeq: number },
    nowMs: number,
  ): void {
    const whole = encodeLinkMessage({ type: 'fragment', frameSeq, index: 0, count: 1, bytes: frame });
    const wholeBytes = lengthOf(whole);
    const open = this.#open.get(link);
    if (open && open.room >= wholeBytes) {
      open.text.push(...whole);
      open.room -= wholeBytes;
      return;
    }
    this.#close(link);
    const sizes = this.#sizesOn(link);
    sizes.onReport(Math.min(...peers.map((peer) => peer.multicastOn(link).sizes.longestDatagram)));
    const room = sizes.textBytes(frame.length, nowMs) - wholeBytes;
    if (room >= 0) {
      this.#open.set(link, { peers, text: [...whole], room });
      return;
    }
    for (const fragment of fragmentsOf(frame, frameSeq, sizes.fragmentBytes) ?? []) {
      this.#path.sendToGroup(link, peers, encodeLinkMessage(fragment));
    }
  }

  #close(link: number): void {
    const open = this.#open.get(link);
    this.#open.delete(link);
    if (open) this.#path.sendToGroup(link, open.peers, open.text);
  }

  #sizesOn(link: number): PathProbe {
    this.#sizes[link] ??= new PathProbe(this.#path.configuration.timing.heartbeatIntervalMs);
    return this.#sizes[link];
  }
}
