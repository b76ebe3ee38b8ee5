/**
 * The links: from datagrams of several networks to frames of known peers, and back.
 *
 * Decides which datagrams are believed, which links work, which peers have fallen silent, and on which
 * links a frame travels. Does not decide who is a member: it tells the ring whom it reaches.
 * `docs/internals/membership/links.md` and `docs/internals/membership/protection.md` describe what it follows.
 */
import { assert, assertNever, type Incarnation, type NodeId, type Random } from '@nyx/foundation';
import type { FrameToSend } from '../boundary.ts';
import { Handshake } from '../protection/handshake.ts';
import type { Keyring } from '../protection/keyring.ts';
import { type ArrivedDatagram, DatagramAdmission } from './admission.ts';
import { DropLedger } from './drop-ledger.ts';
import { Estrangement } from './estrangement.ts';
import { type Fragment, type Heartbeat, type Hello, type SettingsReport, sessionMark } from './link-codec.ts';
import { LinkSender } from './link-sender.ts';
import {
  type LinkedNode,
  type LinksConfiguration,
  type LinksEffects,
  type LinksInput,
  type LinksTrace,
  type LinksView,
  nothingGathered,
  selfAmong,
} from './links-io.ts';
import { PeerLinks } from './peer-links.ts';
import { DENIAL, describeDifferences, settingsText } from './settings-comparison.ts';
import { StallMeter } from './stall-meter.ts';

/** After a long stall this many intervals of running are evidence enough, once silence has reached the cap. */
const INTERVALS_AFTER_STALL = 2;
/** A heartbeat of a peer lets this node send its own, where they are due within this share of an interval. */
const FOLLOWING_SHARE = 1 / 2;
/** Who follows a peer's heartbeats waits for the next of them by this share of an interval longer. */
const FOLLOWER_SLACK = 1 / 8;
/** A link in doubt is asked this many times in one heartbeat interval, and not more often than the milliseconds below. */
const ASKS_IN_INTERVAL = 4;
const ASK_INTERVAL_MIN_MS = 10;

export class LinksCore {
  readonly #digest: (settings: LinksConfiguration['settings']) => Uint8Array;
  readonly #sender: LinkSender;
  readonly #ledger = new DropLedger();
  readonly #stallMeter: StallMeter;
  readonly #admission: DatagramAdmission;
  readonly #estrangement: Estrangement;
  /** In ascending order of node id. */
  #peers: readonly PeerLinks[] = [];
  readonly #peerByAddress = new Map<string, PeerLinks>();
  readonly #random: Random;
  #configuration: LinksConfiguration;
  #heartbeatDueMs: number;
  /** Not before then are links in doubt asked again. */
  #askDueMs = Number.NEGATIVE_INFINITY;
  #timerAtMs: number;
  #stalledAtMs = Number.NEGATIVE_INFINITY;
  #effects = nothingGathered();

  constructor(configuration: LinksConfiguration, keyring: Keyring, random: Random, nowMs: number) {
    this.#configuration = configuration;
    this.#digest = (settings) => keyring.digest(settingsText(settings));
    this.#sender = new LinkSender(configuration, keyring, random, this.#ledger);
    const { heartbeatIntervalMs, suspicionTimeoutMs } = configuration.timing;
    this.#stallMeter = new StallMeter(suspicionTimeoutMs, heartbeatIntervalMs);
    this.#random = random;
    this.#estrangement = new Estrangement(this.#sender, random);
    this.#listPeers(nowMs);
    this.#admission = new DatagramAdmission({
      self: configuration.self,
      keyring,
      ledger: this.#ledger,
      peerAt: (link, address) => this.#peerByAddress.get(`${link} ${address}`),
    });
    this.#heartbeatDueMs = nowMs;
    this.#timerAtMs = nowMs;
  }

  /** The first work: a timer that fires at once. */
  start(nowMs: number): LinksEffects {
    this.#arm(nowMs);
    return this.#takeEffects();
  }

  /** Takes one input and returns the work owed for it. Nothing that a peer sends makes it throw. */
  step(input: LinksInput): LinksEffects {
    switch (input.type) {
      case 'datagram':
        this.#onDatagram(input);
        break;
      case 'timer':
        this.#onTimer(input.nowMs);
        break;
      case 'send':
        for (const frame of input.frames) this.#sender.sendFrame(frame, this.#recipients(frame), input.nowMs);
        this.#sender.flush();
        break;
      case 'local-address':
        this.#sender.noteLocalAddress(input.link, input.problem);
        this.#trace({ type: 'local-address', link: input.link, problem: input.problem });
        break;
      default:
        assertNever(input, 'every input of the links is handled');
    }
    return this.#takeEffects();
  }

  /** Takes other shared keys into use; peers are told at once, and are sealed to with the first key that they hold. */
  replaceKeyring(keyring: Keyring, nowMs: number): LinksEffects {
    this.#sender.replaceKeyring(keyring);
    this.#admission.replaceKeyring(keyring);
    for (const peer of this.#peers) this.#sender.greet(peer, nowMs);
    return this.#takeEffects();
  }

  /**
   * Adds, changes and removes nodes and links. A link whose two addresses remain keeps its state, sessions go on, and a peer
   * that is gone, or whose last link that was up is, is suspected.
   */
  reconfigure(nodes: readonly LinkedNode[], settings: LinksConfiguration['settings'], nowMs: number): LinksEffects {
    const former = selfAmong(this.#configuration);
    this.#configuration = { ...this.#configuration, nodes, settings };
    this.#sender.reconfigure(this.#configuration);
    const self = selfAmong(this.#configuration);
    const settingsDigest = this.#digest(settings);
    for (const peer of this.#peers) {
      const node = nodes.find(({ id, name }) => id === peer.id && name === peer.node.name);
      if (!node) {
        if (peer.isReachable) this.#suspect(peer);
        continue;
      }
      peer.handshake.reconfigure(node.addresses.length, settingsDigest);
      peer.reconfigure(node, (link) => self.addresses[link] === former.addresses[link], nowMs);
      if (peer.isReachable && !peer.hasLinkUp) this.#suspect(peer);
    }
    this.#listPeers(nowMs);
    for (const peer of this.#peers) this.#sender.beat(peer, nowMs);
    return this.#takeEffects();
  }

  /** Somebody knows that this start of a node is dead, so it is suspected now. If it answers after all, its links rise again. */
  giveUp(node: NodeId, incarnation: Incarnation, nowMs: number): LinksEffects {
    const peer = this.#peers.find(({ id }) => id === node);
    if (peer?.isReachable && peer.handshake.accepted?.incarnation === incarnation) {
      peer.detectors.forEach((_, link) => {
        this.#failLink(peer, link, nowMs);
      });
      this.#suspect(peer);
    }
    return this.#takeEffects();
  }

  /** Takes note of the ring's vote, which peers that are refused are told. */
  noteQuorum(quorate: boolean): void {
    this.#sender.quorate = quorate;
  }

  view(nowMs: number): LinksView {
    const self = selfAmong(this.#configuration);
    return {
      links: this.#peers.flatMap((peer) => peer.view(self.addresses, nowMs)),
      drops: this.drops(),
      refusedPeers: this.#ledger.refusedPeers(nowMs),
      estrangedPeers: this.#estrangement.view(nowMs),
      stalls: this.#stallMeter.view(nowMs),
      suspicionTimeoutMs: this.suspicionTimeoutMs(nowMs),
    };
  }

  /** Datagrams and frames that were turned away so far, by reason. */
  drops(): LinksView['drops'] {
    return this.#ledger.counters();
  }

  /** For how long a peer may be silent now before it is suspected, in whole milliseconds. */
  suspicionTimeoutMs(nowMs: number): number {
    return Math.round(this.#stallMeter.timeoutMs(nowMs));
  }

  /** When `node` was last heard, or when this node began to listen to it. */
  heardAtMs(node: NodeId): number {
    return this.#peers.find((peer) => peer.id === node)?.heardAtMs ?? Number.POSITIVE_INFINITY;
  }

  /** When what `node` has last answered was sent, or minus infinity. */
  answeredSentAtMs(node: NodeId): number {
    return this.#peers.find((peer) => peer.id === node)?.answeredSentAtMs ?? Number.NEGATIVE_INFINITY;
  }

  /** The longest time after which a silent peer is suspected, however much this node's own loop suffers. */
  get suspicionCapMs(): number {
    return this.#stallMeter.capMs;
  }

  /** Those that are known stay as they are. */
  #listPeers(nowMs: number): void {
    const { self, nodes, settings } = this.#configuration;
    const handshakeOptions = {
      random: this.#random,
      linkCount: selfAmong(this.#configuration).addresses.length,
      ownSession: this.#sender.session,
      settingsDigest: this.#digest(settings),
    };
    this.#peers = nodes
      .filter((node) => node.id !== self)
      .sort((a, b) => a.id - b.id)
      .map(
        (node) =>
          this.#peers.find((peer) => peer.node === node) ??
          new PeerLinks(node, new Handshake(handshakeOptions, nowMs), this.#configuration, nowMs),
      );
    this.#peerByAddress.clear();
    for (const peer of this.#peers) {
      peer.node.addresses.forEach((address, link) => {
        this.#peerByAddress.set(`${link} ${address}`, peer);
      });
    }
  }

  #recipients({ to }: FrameToSend): readonly PeerLinks[] {
    return to === 'all' ? this.#peers : this.#peers.filter((peer) => peer.id === to);
  }

  #onDatagram(datagram: ArrivedDatagram): void {
    const { link, nowMs } = datagram;
    const admission = this.#admission.admit(datagram);
    if (!admission.admitted) {
      this.#estrangement.takeRefused(datagram);
      if (admission.trace) this.#trace(admission.trace);
      if (admission.wantsHello) this.#sender.answerWithHello(admission.wantsHello, link, nowMs);
      return;
    }
    const { peer, header, message } = admission;
    switch (message.type) {
      case 'hello':
        this.#onHello(peer, message, header.session, { link, counter: header.counter }, nowMs);
        break;
      case 'heartbeat':
        this.#onHeartbeat(peer, message, link, nowMs);
        break;
      case 'fragment':
        this.#onFragment(peer, message, link);
        break;
      case 'fragments':
        for (const fragment of message.fragments) this.#onFragment(peer, fragment, link);
        break;
      case 'settings-report':
        this.#onSettingsReport(peer, message, link, nowMs);
        break;
      default:
        assertNever(message, 'every message of the links is handled');
    }
  }

  #onHello(
    peer: PeerLinks,
    hello: Hello,
    session: Uint8Array,
    place: { readonly link: number; readonly counter: number },
    nowMs: number,
  ): void {
    const outcome = peer.handshake.onHello(hello, session, nowMs);
    switch (outcome.type) {
      case 'known':
        if (outcome.wantsAnswer) this.#sender.answerWithHello(peer, place.link, nowMs);
        break;
      case 'accepted':
        outcome.session.windows[place.link]?.mark(place.counter);
        this.#admit(peer, nowMs);
        break;
      case 'format-refused': {
        const words = `it speaks formats ${outcome.formats.join(', ')}, none of which this node knows`;
        this.#traceIfAny(this.#ledger.refuse('format-refused', peer.node.name, words, nowMs));
        break;
      }
      case 'settings-differ':
        this.#ledger.count('settings-differ');
        this.#sender.reportSettings(peer, place.link, nowMs);
        this.#sender.answerWithHello(peer, place.link, nowMs);
        break;
      default:
        assertNever(outcome, 'every outcome of a hello is handled');
    }
  }

  /** Believes the peer's new session: whatever held for its former one is over. */
  #admit(peer: PeerLinks, nowMs: number): void {
    this.#ledger.absolve(peer.node.name);
    if (peer.isReachable) this.#suspect(peer);
    peer.restart(nowMs);
    const incarnation = peer.handshake.accepted?.incarnation;
    assert(incarnation, 'an accepted session has an incarnation');
    this.#trace({ type: 'session-accepted', peer: peer.node.name, incarnation });
    this.#sender.greet(peer, nowMs);
    this.#sender.beat(peer, nowMs);
  }

  #onHeartbeat(peer: PeerLinks, heartbeat: Heartbeat, link: number, nowMs: number): void {
    const detector = peer.detectors[link];
    const probe = peer.probes[link];
    assert(detector && probe, 'a heartbeat comes in on a link of the configuration');
    const echoesUs = heartbeat.echoSession === sessionMark(this.#sender.session);
    if (echoesUs) peer.handshake.confirmAcceptance();
    probe.onHeartbeat(heartbeat.paddingBytes, heartbeat.longestArrived, nowMs);
    peer.heardAtMs = nowMs;
    const gapMs = peer.isInDoubt(link, nowMs) ? detector.silentMs(nowMs) : null;
    const finding = detector.onHeartbeat(heartbeat, echoesUs, nowMs);
    if (finding === 'proof' && gapMs !== null) this.#stallMeter.widen(gapMs, nowMs);
    if (finding !== 'nothing' && peer.isCalledSilent) this.#tellSilence(peer, false);
    if (finding === 'rise') this.#onLinkUp(peer, link);
    // While a link is down each side answers at once what has proven nothing yet, so that it rises within
    // round trips and not within heartbeat intervals.
    const wantsAnswer =
      heartbeat.asks || (detector.state === 'down' && (finding === 'proof' || heartbeat.echoSeq === 0));
    if (this.#mayFollow(nowMs)) this.#follow(nowMs);
    else {
      if (wantsAnswer || finding === 'rise' || heartbeat.paddingBytes > 0) this.#sender.beatOn(peer, link, nowMs);
      // The timer was to tell of this peer's silence.
      if (finding === 'proof' && this.#timerAtMs < this.#heartbeatDueMs) this.#armNext(nowMs);
    }
  }

  /** Whether this node's own heartbeats are due soon enough to go out with a peer's. */
  #mayFollow(nowMs: number): boolean {
    return this.#heartbeatDueMs - nowMs <= this.#configuration.timing.heartbeatIntervalMs * FOLLOWING_SHARE;
  }

  /**
   * Sends this node's heartbeats at the moment of a peer's, so that all nodes wake once in an interval, together. The
   * timer that was to send them is put off; where it was late already, that counts as when it fires.
   */
  #follow(nowMs: number): void {
    this.#observeLateness(nowMs - this.#timerAtMs, nowMs);
    this.#beat(nowMs);
    this.#heartbeatDueMs = nowMs + this.#configuration.timing.heartbeatIntervalMs * (1 + FOLLOWER_SLACK);
    this.#armNext(nowMs);
  }

  #beat(nowMs: number): void {
    this.#admission.renewAllowance();
    for (const peer of this.#peers) this.#sender.greetOrBeat(peer, nowMs);
    this.#putOffAsking(nowMs);
    this.#effects.hasBeaten = true;
  }

  #onLinkUp(peer: PeerLinks, link: number): void {
    const roundTripUs = peer.detectors[link]?.roundTripUs ?? null;
    this.#trace({ type: 'link-up', peer: peer.node.name, link, roundTripUs });
    this.#estrangement.forget(peer.id);
    // What came from where it was before was under way while one side had changed its links already.
    for (const address of peer.formerAddresses) this.#ledger.absolve(address);
    const session = peer.handshake.accepted;
    if (peer.isReachable || !session) return;
    peer.isReachable = true;
    this.#effects.events.push({ type: 'peer-reachable', node: peer.id, incarnation: session.incarnation });
  }

  #onFragment(peer: PeerLinks, fragment: Fragment, link: number): void {
    const session = peer.handshake.accepted;
    if (!peer.isReachable || !session) {
      this.#ledger.count('peer-not-reachable');
      return;
    }
    if (!session.frames.isFresh(fragment.frameSeq)) {
      this.#ledger.count('frame-repeated');
      return;
    }
    const frame = peer.reassembler.add(fragment, link);
    if (!frame) return;
    session.frames.mark(fragment.frameSeq);
    this.#effects.events.push({ type: 'peer-frame', from: peer.id, incarnation: session.incarnation, frame });
  }

  #onSettingsReport(peer: PeerLinks, report: SettingsReport, link: number, nowMs: number): void {
    if (!peer.handshake.isFresh(report.echo, nowMs)) return;
    if (report.denies) this.#estrangement.takeDenial(peer, report, link, nowMs);
    const { settings } = this.#configuration;
    const differences = report.denies ? DENIAL : describeDifferences(settings, report.settings, peer.node.name);
    if (differences === '') return;
    this.#traceIfAny(this.#ledger.refuse('settings-differ', peer.node.name, differences, nowMs));
  }

  #onTimer(nowMs: number): void {
    this.#observeLateness(nowMs - this.#timerAtMs, nowMs);
    this.#suspectSilentPeers(nowMs);
    if (nowMs >= this.#heartbeatDueMs) {
      const { heartbeatIntervalMs } = this.#configuration.timing;
      this.#beat(nowMs);
      this.#heartbeatDueMs += heartbeatIntervalMs;
      if (this.#heartbeatDueMs <= nowMs) this.#heartbeatDueMs = nowMs + heartbeatIntervalMs;
    } else if (nowMs >= this.#askDueMs) this.#ask(nowMs);
    this.#armNext(nowMs);
  }

  /** Asks peers whose proofs are missing, so that a few lost heartbeats in a row are made up for before they count. */
  #ask(nowMs: number): void {
    for (const peer of this.#peers) this.#sender.askWhereInDoubt(peer, nowMs);
    this.#putOffAsking(nowMs);
  }

  #putOffAsking(nowMs: number): void {
    const { heartbeatIntervalMs } = this.#configuration.timing;
    this.#askDueMs = nowMs + Math.max(ASK_INTERVAL_MIN_MS, heartbeatIntervalMs / ASKS_IN_INTERVAL);
  }

  #observeLateness(latenessMs: number, nowMs: number): void {
    const finding = this.#stallMeter.observe(latenessMs, nowMs);
    if (finding === 'punctual') return;
    if (finding === 'stalled') {
      this.#stalledAtMs = nowMs;
      this.#trace({ type: 'stalled', stallMs: Math.round(latenessMs) });
    }
    for (const peer of this.#peers) {
      for (const detector of peer.detectors) detector.excuse(latenessMs, finding === 'stalled', nowMs);
    }
  }

  #suspectSilentPeers(nowMs: number): void {
    const timeoutMs = this.#stallMeter.timeoutMs(nowMs);
    const { heartbeatIntervalMs } = this.#configuration.timing;
    const hasRun = nowMs - this.#stalledAtMs >= INTERVALS_AFTER_STALL * heartbeatIntervalMs;
    for (const peer of this.#peers) {
      peer.detectors.forEach((detector, link) => {
        if (detector.silentMs(nowMs) >= 2 * heartbeatIntervalMs) detector.breakRow();
        if (detector.state === 'down') return;
        const isBeyondCap = hasRun && detector.unprovenMs(nowMs) >= this.#stallMeter.capMs;
        if (detector.silentMs(nowMs) < timeoutMs && !isBeyondCap) return;
        this.#failLink(peer, link, nowMs);
      });
      if (peer.isReachable && !peer.hasLinkUp) this.#suspect(peer);
      if (peer.isReachable && !peer.isCalledSilent && peer.silentAtMs <= nowMs) this.#tellSilence(peer, true);
    }
  }

  #failLink(peer: PeerLinks, link: number, nowMs: number): void {
    const detector = peer.detectors[link];
    if (detector?.state !== 'up') return;
    const silentMs = Math.round(detector.unprovenMs(nowMs));
    detector.fail(nowMs);
    peer.probes[link]?.restart();
    this.#trace({ type: 'link-down', peer: peer.node.name, link, silentMs });
  }

  #tellSilence(peer: PeerLinks, isSilent: boolean): void {
    const incarnation = peer.handshake.accepted?.incarnation;
    peer.isCalledSilent = isSilent;
    if (incarnation !== undefined) this.#effects.silences.push({ node: peer.id, incarnation, isSilent });
  }

  #suspect(peer: PeerLinks): void {
    peer.isReachable = false;
    this.#effects.events.push({ type: 'peer-suspected', node: peer.id });
  }

  /** The earliest moment at which a link that is up may have to be called down, or a peer silent. */
  #nextSuspicionMs(nowMs: number): number {
    const timeoutMs = this.#stallMeter.timeoutMs(nowMs);
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const peer of this.#peers) {
      for (const detector of peer.detectors) {
        if (detector.state === 'up') earliestMs = Math.min(earliestMs, detector.silentAtMs(timeoutMs));
      }
      if (peer.isReachable && !peer.isCalledSilent) earliestMs = Math.min(earliestMs, peer.silentAtMs);
    }
    return Math.max(nowMs + 1, earliestMs);
  }

  /** Doubt is looked for with each heartbeat; a timer of its own would wake this node for nothing as a rule. */
  #nextAskMs(nowMs: number): number {
    const hasDoubt = this.#peers.some((peer) => peer.hasDoubt(nowMs));
    return hasDoubt ? Math.max(nowMs + 1, this.#askDueMs) : Number.POSITIVE_INFINITY;
  }

  #armNext(nowMs: number): void {
    this.#arm(Math.min(this.#heartbeatDueMs, this.#nextSuspicionMs(nowMs), this.#nextAskMs(nowMs)));
  }

  #arm(atMs: number): void {
    this.#timerAtMs = atMs;
    this.#effects.timers.push({ timer: 'heartbeat', atMs });
  }

  #trace(trace: LinksTrace): void {
    this.#effects.traces.push(trace);
  }

  #traceIfAny(trace: LinksTrace | null): void {
    if (trace) this.#trace(trace);
  }

  #takeEffects(): LinksEffects {
    const effects = { datagrams: this.#sender.take(), ...this.#effects };
    this.#effects = nothingGathered();
    return effects;
  }
}
