/**
 * Detects conflicting node lists: another node has the cluster key and its own quorum, but only one of the two nodes
 * lists the other. This happens when a node is removed while it is powered off and later comes back.
 *
 * Only an authenticated reply to a fresh challenge is trusted. No session is established, so an unlisted node gets no
 * links and cannot join the ring. Clients decide how to react. See `docs/internals/membership/protection.md` for the
 * exchange.
 */
import type { NodeId, Random } from '@nyx/foundation';
import type { ConflictingPeer } from '../../contract.ts';
import { type DatagramHeader, decodeHeader, HEADER_BYTES, nonceOf } from '../protection/datagram-header.ts';
import { Handshake } from '../protection/handshake.ts';
import { type ArrivedDatagram, isSameTag } from './admission.ts';
import { CHALLENGE_BYTES, decodeLinkMessage, type LinkMessage, type SettingsReport } from './link-codec.ts';
import type { LinkSender } from './link-sender.ts';
import type { PeerLinks } from './peer-links.ts';

/**
 * A conflicting peer (a quorate node that is missing from the node list) reports once per second. The conflict is
 * dropped after this long without a report.
 */
export const CONFLICT_EXPIRY_MS = 10_000;
/**
 * Rate limit, so that a flood cannot slow down the listed nodes. In each interval, each message type is answered once
 * per node and link, and at most `DERIVATIONS_MAX` keys are derived.
 */
const INTERVAL_MS = 200;
const DERIVATIONS_MAX = 64;

const NOTHING = new Uint8Array(0);

export class ConflictingPeers {
  readonly #sender: LinkSender;
  readonly #random: Random;
  /**
   * Handshake state used only to challenge nodes that are not in the node list and to verify their responses. It is
   * never given a hello, so it never establishes a session.
   */
  #challenges: Handshake | null = null;
  readonly #found = new Map<NodeId, ConflictingPeer & { readonly untilMs: number }>();
  #interval = { endMs: Number.NEGATIVE_INFINITY, derivations: 0, answered: new Set<string>() };

  constructor(sender: LinkSender, random: Random) {
    this.#sender = sender;
    this.#random = random;
  }

  /**
   * Handles a rejected datagram. If it is from an unlisted node, replies with a challenge and a notice that the node is
   * not listed.
   */
  onRejected(datagram: ArrivedDatagram): void {
    const { link, sourceAddress: address, nowMs } = datagram;
    const reading = decodeHeader(datagram.bytes);
    if (!reading.ok || !this.#isFromUnlisted(reading.header, link)) return;
    const { sender: node, keyId } = reading.header;
    const message = this.#open(reading.header, datagram);
    if (!message) return;
    this.#challenges ??= this.#newChallenges(nowMs);
    if (message.type === 'settings-report') {
      if (message.quorate && this.#challenges.isFresh(message.echo, nowMs))
        this.#found.set(node, { node, address, isListed: false, untilMs: nowMs + CONFLICT_EXPIRY_MS });
      return;
    }
    // Rate-limit replies separately for each message type. Otherwise the heartbeats that an unlisted node still sends
    // on an old session would use up the limit, and its hello would get no reply.
    const turn = `${node} ${link} ${message.type}`;
    if (this.#interval.answered.has(turn)) return;
    this.#interval.answered.add(turn);
    const echo = message.type === 'hello' ? message.challenge : NOTHING;
    const hello = this.#challenges.hello(this.#sender.configuration.incarnation, [keyId], nowMs);
    this.#sender.answerUnlisted({ node, link, address, keyId }, { ...hello, echo });
  }

  /**
   * Handles a fresh report from a listed peer that it does not list this node. The conflict persists until a link to
   * the peer comes up, because silence does not show that its node list changed. An inquorate peer is ignored: it may
   * just have been off when this node was added.
   */
  onNotListed(peer: PeerLinks, report: SettingsReport, link: number, nowMs: number): void {
    this.#sender.reportSettings(peer, link, nowMs);
    if (!report.quorate) return;
    const address = peer.node.addresses[link] ?? '';
    this.#found.set(peer.id, { node: peer.id, address, isListed: true, untilMs: Number.POSITIVE_INFINITY });
  }

  /** Clears the conflict with `node`. Called when a link comes up, which proves that both nodes list each other. */
  forget(node: NodeId): void {
    this.#found.delete(node);
  }

  /** Returns the conflicting peers, sorted by node ID. */
  view(nowMs: number): readonly ConflictingPeer[] {
    return [...this.#found.values()]
      .filter(({ node, isListed, untilMs }) => nowMs < untilMs && isListed === this.#lists(node))
      .map(({ node, address, isListed }) => ({ node, address, isListed }))
      .sort((a, b) => a.node - b.node);
  }

  #lists(node: NodeId): boolean {
    return this.#sender.configuration.nodes.some(({ id }) => id === node);
  }

  #isFromUnlisted(header: DatagramHeader, link: number): boolean {
    const { configuration, keyring } = this.#sender;
    const isForThisNode = header.recipient === configuration.self && header.link === link;
    const isOfThisCluster = isSameTag(header.clusterTag, keyring.clusterTag) && keyring.keyIds.includes(header.keyId);
    return isForThisNode && isOfThisCluster && !this.#lists(header.sender);
  }

  #open(header: DatagramHeader, { bytes, nowMs }: ArrivedDatagram): LinkMessage | null {
    if (nowMs >= this.#interval.endMs)
      this.#interval = { endMs: nowMs + INTERVAL_MS, derivations: 0, answered: new Set() };
    if (this.#interval.derivations === DERIVATIONS_MAX) return null;
    this.#interval.derivations += 1;
    const key = this.#sender.keyring.derive(header.keyId, header.sender, header.session);
    const opened = key.open(nonceOf(header.counter), bytes.subarray(0, HEADER_BYTES), bytes.subarray(HEADER_BYTES));
    return opened && decodeLinkMessage(opened);
  }

  #newChallenges(nowMs: number): Handshake {
    // Use an all-zero settings digest. It matches no real settings, so the unlisted node will not establish a session
    // with this node.
    const settingsDigest = new Uint8Array(CHALLENGE_BYTES);
    const options = { random: this.#random, linkCount: 0, ownSession: this.#sender.session, settingsDigest };
    return new Handshake({ ...options, timing: null }, nowMs);
  }
}
