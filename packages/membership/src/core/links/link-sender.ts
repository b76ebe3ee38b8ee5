/**
 * Send path of the link layer: selects the key, then fragments, encrypts and addresses each message.
 *
 * Callers decide what to send. This class rate-limits hellos, so that an attacker cannot make this node flood a peer.
 */
import { assert, type NodeId, type Random } from '@nyx/foundation';
import type { FrameToSend } from '../boundary.ts';
import { GROUP_RECIPIENT } from '../protection/datagram-header.ts';
import type { Keyring } from '../protection/keyring.ts';
import { Sealer } from '../protection/sealer.ts';
import type { DropLedger } from './drop-ledger.ts';
import { encodeLinkMessage, type Hello, type LinkMessage, lengthOf, sessionMark } from './link-codec.ts';
import type { LinksConfiguration, OutgoingDatagram } from './links-io.ts';
import { MulticastSender } from './multicast-sender.ts';
import { SAFE_PADDING_BYTES } from './path-probe.ts';
import type { PeerLinks } from './peer-links.ts';
import { fragmentsOf } from './reassembler.ts';

/** Minimum interval between hellos to a peer that does not reply. */
const HELLO_INTERVAL_MS = 100;
/** Maximum number of hello replies per peer and heartbeat interval. */
const ANSWERS_MAX = 4;
const REPORT_INTERVAL_MS = 1000;

/** Rate-limit state for hellos and settings reports to one peer. */
interface HelloAllowance {
  helloAtMs: number;
  answersLeft: number;
  reportAtMs: number;
}

/** An unsent datagram for one peer, to which more frames can be added. */
interface OpenDatagram {
  /** The links on which the datagram will be sent. */
  readonly links: readonly number[];
  /** The encoded fragments, as a list of buffers. */
  readonly text: Uint8Array[];
  room: number;
}

function add(open: OpenDatagram, fragment: readonly Uint8Array[]): void {
  open.text.push(...fragment);
  open.room -= lengthOf(fragment);
}

/** The link, address and key that an unlisted node used to contact this node. */
export interface UnlistedNode {
  readonly node: NodeId;
  readonly link: number;
  readonly address: string;
  readonly keyId: string;
}

export class LinkSender {
  /**
   * True if this node is in a quorate partition. The node includes this in the reports that it sends to peers that it
   * rejects.
   */
  quorate = false;
  readonly multicast: MulticastSender = new MulticastSender(this);
  readonly #ledger: DropLedger;
  readonly #sealer: Sealer;
  readonly #allowances = new Map<NodeId, HelloAllowance>();
  /** For each link whose local address is unusable, the reason. */
  readonly #localProblems = new Map<number, string>();
  #configuration: LinksConfiguration;
  #keyring: Keyring;
  #frameSeq = 0;
  /** The unsent datagram of each peer, in send order. */
  readonly #open = new Map<PeerLinks, OpenDatagram>();
  #datagrams: OutgoingDatagram[] = [];

  constructor(configuration: LinksConfiguration, keyring: Keyring, random: Random, ledger: DropLedger) {
    this.#configuration = configuration;
    this.#keyring = keyring;
    this.#sealer = new Sealer(configuration.self, keyring, random);
    this.#ledger = ledger;
  }

  /** The session ID of this process. */
  get session(): Uint8Array {
    return this.#sealer.session;
  }

  get configuration(): LinksConfiguration {
    return this.#configuration;
  }

  get keyring(): Keyring {
    return this.#keyring;
  }

  reconfigure(configuration: LinksConfiguration): void {
    this.#configuration = configuration;
  }

  replaceKeyring(keyring: Keyring): void {
    this.#keyring = keyring;
    this.#sealer.replaceKeyring(keyring);
  }

  /** Records that the local address of `link` is unusable, or usable again if `problem` is `null`. */
  noteLocalAddress(link: number, problem: string | null): void {
    if (problem === null) this.#localProblems.delete(link);
    else this.#localProblems.set(link, problem);
  }

  /** Returns why the local address of `link` is unusable, or `undefined` if it is usable. */
  localProblemOf(link: number): string | undefined {
    return this.#localProblems.get(link);
  }

  canSendOn(link: number): boolean {
    return !this.#localProblems.has(link);
  }

  /** Sends one datagram to the group of `link`, encrypted with the first of this node's keys that all `peers` have. */
  sendToGroup(link: number, peers: readonly PeerLinks[], text: readonly Uint8Array[]): void {
    const address = this.#configuration.multicastGroups?.[link];
    const { keyIds } = this.#keyring;
    const keyId = keyIds.find((id) => peers.every(({ handshake }) => handshake.peerKeyIds.includes(id))) ?? keyIds[0];
    if (address === undefined || keyId === undefined || !this.canSendOn(link)) return;
    const bytes = this.#sealer.seal({ recipient: GROUP_RECIPIENT, link, keyId, text });
    this.#datagrams.push({ link, address, bytes });
  }

  /** Returns the datagrams queued since the last call, in order. */
  take(): readonly OutgoingDatagram[] {
    const datagrams = this.#datagrams;
    this.#datagrams = [];
    return datagrams;
  }

  /** Starts a heartbeat interval for `peer`: sends a hello if the handshake is incomplete, and sends heartbeats. */
  greetOrBeat(peer: PeerLinks, nowMs: number): void {
    const allowance = this.#allowance(peer);
    allowance.answersLeft = ANSWERS_MAX;
    if (!peer.handshake.isComplete && nowMs - allowance.helloAtMs >= HELLO_INTERVAL_MS) this.greet(peer, nowMs);
    this.beat(peer, nowMs);
  }

  /** Sends a hello on every link. */
  greet(peer: PeerLinks, nowMs: number): void {
    this.#allowance(peer).helloAtMs = nowMs;
    const hello = peer.handshake.hello(this.#configuration.incarnation, this.#keyring.keyIds, nowMs);
    for (let link = 0; link < peer.detectors.length; link += 1) this.#sendMessage(peer, link, hello);
  }

  /** Replies with a hello on `link`, unless `peer` has reached its limit for this heartbeat interval. */
  answerWithHello(peer: PeerLinks, link: number, nowMs: number): void {
    const allowance = this.#allowance(peer);
    if (allowance.answersLeft === 0) return;
    allowance.answersLeft -= 1;
    const hello = peer.handshake.hello(this.#configuration.incarnation, this.#keyring.keyIds, nowMs);
    this.#sendMessage(peer, link, hello);
  }

  /** Sends this node's settings to a peer whose settings differ, at most once per {@link REPORT_INTERVAL_MS}. */
  reportSettings(peer: PeerLinks, link: number, nowMs: number): void {
    const allowance = this.#allowance(peer);
    if (nowMs - allowance.reportAtMs < REPORT_INTERVAL_MS) return;
    allowance.reportAtMs = nowMs;
    const settings = new Map(Object.entries(this.#configuration.settings));
    const report = { echo: peer.handshake.peerChallenge, settings, quorate: this.quorate, denies: false };
    this.#sendMessage(peer, link, { type: 'settings-report', ...report });
  }

  /**
   * Sends `hello` to an unlisted node. If it echoes a challenge, also reports that the node is not listed. The caller
   * must rate-limit this.
   */
  answerUnlisted({ node, link, address, keyId }: UnlistedNode, hello: Hello): void {
    const send = (message: LinkMessage): void => {
      const bytes = this.#sealer.seal({ recipient: node, link, keyId, text: encodeLinkMessage(message) });
      this.#datagrams.push({ link, address, bytes });
    };
    send(hello);
    if (hello.echo.length === 0) return;
    send({ type: 'settings-report', echo: hello.echo, settings: new Map(), quorate: this.quorate, denies: true });
  }

  /** Sends a heartbeat that requests an immediate reply on each link that has missed a reply. */
  askWhereInDoubt(peer: PeerLinks, nowMs: number): void {
    for (let link = 0; link < peer.detectors.length; link += 1) {
      if (peer.isInDoubt(link, nowMs)) this.beatOn(peer, link, nowMs);
    }
  }

  /** Sends a heartbeat on every link to a peer whose session is accepted. */
  beat(peer: PeerLinks, nowMs: number): void {
    for (let link = 0; link < peer.detectors.length; link += 1) this.beatOn(peer, link, nowMs);
  }

  beatOn(peer: PeerLinks, link: number, nowMs: number): void {
    const detector = peer.detectors[link];
    const probe = peer.probes[link];
    const session = peer.handshake.accepted;
    if (!detector || !probe || !session) return;
    const probeBytes = detector.state === 'up' ? probe.padding(nowMs) : 0;
    this.#sendMessage(peer, link, {
      type: 'heartbeat',
      ...detector.nextHeartbeat(nowMs),
      echoSession: sessionMark(session.session),
      contactAgeMs: peer.contact.ageMs(nowMs),
      paddingBytes: Math.max(probeBytes, peer.padsHeartbeats(link, nowMs) ? SAFE_PADDING_BYTES : 0),
      longestArrived: probe.longestArrived(nowMs),
      flooded: peer.floods.isLocal(link, nowMs),
      asks: peer.isInDoubt(link, nowMs),
      multicast: this.multicast.isEnabled ? peer.multicastOn(link).report(nowMs) : null,
    });
  }

  /**
   * Sends a frame to the reachable `recipients` according to the link policy. Small frames are batched into one
   * datagram, so the caller must call {@link flush} afterwards.
   */
  sendFrame({ frame, mayMulticast }: FrameToSend, recipients: readonly PeerLinks[], nowMs: number): void {
    this.#frameSeq += 1;
    const isMulticast = mayMulticast && this.multicast.isEnabled;
    const peers = isMulticast ? this.multicast.send(frame, this.#frameSeq, recipients, nowMs) : recipients;
    if (peers.length === 0) return;
    const whole = encodeLinkMessage({ type: 'fragment', frameSeq: this.#frameSeq, index: 0, count: 1, bytes: frame });
    for (const peer of peers) {
      if (!peer.isReachable) continue;
      const open = this.#open.get(peer);
      if (open && open.room >= lengthOf(whole)) add(open, whole);
      else {
        if (open) this.#close(peer, open);
        this.#begin(peer, frame, whole, nowMs);
      }
    }
    // A unicast frame is usually the token. Send its datagram last, so that it does not overtake the messages to the
    // other peers.
    const [only] = peers.length === 1 ? peers : [];
    const last = only && this.#open.get(only);
    if (only && last && this.#open.delete(only)) this.#open.set(only, last);
  }

  /** Sends all batched frames. Multicast goes first, so that the token follows the messages. */
  flush(): void {
    this.multicast.flush();
    for (const [peer, open] of this.#open) this.#close(peer, open);
  }

  /** Starts a new datagram with `frame`, or sends the frame in fragments if it is too large for one. */
  #begin(peer: PeerLinks, frame: Uint8Array, whole: readonly Uint8Array[], nowMs: number): void {
    const links = peer.chooseLinks(this.#configuration.policy, (link) => this.canSendOn(link), nowMs);
    let textBytesMax = Number.POSITIVE_INFINITY;
    for (const link of links) {
      textBytesMax = Math.min(textBytesMax, peer.probes[link]?.textBytes(frame.length, nowMs) ?? 0);
    }
    if (lengthOf(whole) <= textBytesMax) {
      const open: OpenDatagram = { links, text: [], room: textBytesMax };
      add(open, whole);
      this.#open.set(peer, open);
      return;
    }
    for (const link of links) {
      const bytesMax = peer.probes[link]?.fragmentBytes ?? 0;
      const fragments = fragmentsOf(frame, this.#frameSeq, bytesMax);
      if (!fragments) this.#ledger.count('frame-too-long');
      for (const fragment of fragments ?? []) this.#seal(peer, link, encodeLinkMessage(fragment));
    }
  }

  #close(peer: PeerLinks, open: OpenDatagram): void {
    this.#open.delete(peer);
    for (const link of open.links) this.#seal(peer, link, open.text);
  }

  #sendMessage(peer: PeerLinks, link: number, message: LinkMessage): void {
    this.#seal(peer, link, encodeLinkMessage(message));
  }

  #seal(peer: PeerLinks, link: number, text: readonly Uint8Array[]): void {
    const address = peer.node.addresses[link];
    if (address === undefined || this.#localProblems.has(link)) return;
    const bytes = this.#sealer.seal({ recipient: peer.id, link, keyId: this.#keyFor(peer), text });
    this.#datagrams.push({ link, address, bytes });
  }

  /**
   * Returns the ID of the cluster key to encrypt with: the first of this node's keys that the peer has reported having.
   */
  #keyFor(peer: PeerLinks): string {
    const { keyIds } = this.#keyring;
    const preferred = keyIds[0];
    assert(preferred !== undefined, 'the keyring must hold at least one cluster key');
    const { peerKeyIds } = peer.handshake;
    if (peerKeyIds.length === 0 || peerKeyIds.includes(preferred)) return preferred;
    return keyIds.find((keyId) => peerKeyIds.includes(keyId)) ?? preferred;
  }

  #allowance(peer: PeerLinks): HelloAllowance {
    const known = this.#allowances.get(peer.id);
    if (known) return known;
    const never = Number.NEGATIVE_INFINITY;
    const allowance = { helloAtMs: never, answersLeft: ANSWERS_MAX, reportAtMs: never };
    this.#allowances.set(peer.id, allowance);
    return allowance;
  }
}
