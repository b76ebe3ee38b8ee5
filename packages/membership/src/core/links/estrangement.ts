/**
 * Finds out whether a node that holds the key has a quorum apart from this one, because only one of the two lists the other: a node that was
 * taken out while it was off, and the cluster that it comes back to.
 *
 * Nothing is believed but a sealed answer to a fresh challenge, and no session comes of it: a node that is not listed reaches neither links
 * nor ring. What follows from the finding is for clients to decide. `docs/internals/membership/protection.md` describes the exchange.
 */
import type { NodeId, Random } from '@nyx/foundation';
import type { EstrangedPeer } from '../../contract.ts';
import { type DatagramHeader, decodeHeader, HEADER_BYTES, nonceOf } from '../protection/datagram-header.ts';
import { Handshake } from '../protection/handshake.ts';
import { type ArrivedDatagram, isSameTag } from './admission.ts';
import { CHALLENGE_BYTES, decodeLinkMessage, type LinkMessage, type SettingsReport } from './link-codec.ts';
import type { LinkSender } from './link-sender.ts';
import type { PeerLinks } from './peer-links.ts';

/** A quorate node that is not listed says so once a second. After so long without, it is taken for gone. */
export const ESTRANGED_MS = 10_000;
/** In this time each kind of message of a node is answered once on each link, and so many keys are derived: a flood must not cost the listed nodes anything. */
const INTERVAL_MS = 200;
const DERIVATIONS_MAX = 64;

const NOTHING = new Uint8Array(0);

export class Estrangement {
  readonly #sender: LinkSender;
  readonly #random: Random;
  /** It is given no hello, so it accepts no session: it draws challenges and knows their echoes. */
  #challenges: Handshake | null = null;
  readonly #found = new Map<NodeId, EstrangedPeer & { readonly untilMs: number }>();
  #interval = { endMs: Number.NEGATIVE_INFINITY, derivations: 0, answered: new Set<string>() };

  constructor(sender: LinkSender, random: Random) {
    this.#sender = sender;
    this.#random = random;
  }

  /** Takes a datagram that was not admitted. One of a node that is not listed is answered: with a challenge, and with that it is not. */
  takeRefused(datagram: ArrivedDatagram): void {
    const { link, sourceAddress: address, nowMs } = datagram;
    const reading = decodeHeader(datagram.bytes);
    if (!reading.ok || !this.#isFromUnlisted(reading.header, link)) return;
    const { sender: node, keyId } = reading.header;
    const message = this.#open(reading.header, datagram);
    if (!message) return;
    this.#challenges ??= this.#newChallenges(nowMs);
    if (message.type === 'settings-report') {
      if (message.quorate && this.#challenges.isFresh(message.echo, nowMs))
        this.#found.set(node, { node, address, isListed: false, untilMs: nowMs + ESTRANGED_MS });
      return;
    }
    // One that still believes an earlier session sends heartbeats, which must not take the turn of the hello that they lead to.
    const turn = `${node} ${link} ${message.type}`;
    if (this.#interval.answered.has(turn)) return;
    this.#interval.answered.add(turn);
    const echo = message.type === 'hello' ? message.challenge : NOTHING;
    const hello = this.#challenges.hello(this.#sender.configuration.incarnation, [keyId], nowMs);
    this.#sender.answerUnlisted({ node, link, address, keyId }, { ...hello, echo });
  }

  /**
   * Takes the fresh word of a listed peer that it does not list this node. That holds until a link to it comes up: its silence is no sign that
   * it has changed its mind. One without a quorum may just have been off while this node joined.
   */
  takeDenial(peer: PeerLinks, report: SettingsReport, link: number, nowMs: number): void {
    this.#sender.reportSettings(peer, link, nowMs);
    if (!report.quorate) return;
    const address = peer.node.addresses[link] ?? '';
    this.#found.set(peer.id, { node: peer.id, address, isListed: true, untilMs: Number.POSITIVE_INFINITY });
  }

  /** A link to `node` has come up, so each lists the other. */
  forget(node: NodeId): void {
    this.#found.delete(node);
  }

  /** In ascending order of node id. */
  view(nowMs: number): readonly EstrangedPeer[] {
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
    // The digest of no settings at all, so that the other side accepts no session either.
    const settingsDigest = new Uint8Array(CHALLENGE_BYTES);
    const options = { random: this.#random, linkCount: 0, ownSession: this.#sender.session, settingsDigest };
    return new Handshake(options, nowMs);
  }
}
