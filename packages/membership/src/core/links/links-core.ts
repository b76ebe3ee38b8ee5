/**
 * The link layer, comparable to Corosync's knet: converts between datagrams on several networks and frames from known
 * peers.
 *
 * It decides which datagrams to accept, which links are up, which peers are suspected, and which links carry each
 * frame. It reports reachability to the ring, which decides membership. See `docs/internals/membership/links.md` and
 * `docs/internals/membership/protection.md`.
 */
import { assert, assertNever, type Incarnation, type NodeId, type Random, t } from '@nyx/foundation';
import type { LinkView, RingMember } from '../../contract.ts';
import type { Keyring } from '../protection/keyring.ts';
import { type ArrivedDatagram, DatagramAdmission } from './admission.ts';
import { ConflictingPeers } from './conflicting-peers.ts';
import { DropLedger } from './drop-ledger.ts';
import { DuplicateNodes } from './duplicate-nodes.ts';
import { FrameReceiver } from './frame-receiver.ts';
import { type Heartbeat, type Hello, type SettingsReport, sessionMark } from './link-codec.ts';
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
import { SAFE_PADDING_BYTES } from './path-probe.ts';
import type { PeerLinks } from './peer-links.ts';
import { PeerTable } from './peer-table.ts';
import { StallMeter } from './stall-meter.ts';

/** After a stall, this node runs for this many heartbeat intervals before it may suspect a peer. */
const INTERVALS_AFTER_STALL = 2;
/** Heartbeats due within this fraction of an interval are sent early when a peer's arrives, to share the wake-up. */
const FOLLOWING_SHARE = 1 / 2;
/** The fraction of an interval by which a node that follows a peer's heartbeats delays its own timer. */
const FOLLOWER_SLACK = 1 / 8;
/** Number of extra heartbeats per interval on a link that has missed a reply, subject to `ASK_INTERVAL_MIN_MS`. */
const ASKS_IN_INTERVAL = 4;
const ASK_INTERVAL_MIN_MS = 10;
/** A suspected peer responds again after this many replies. A link that recovers in one direction delivers a single old one. */
const REPLIES_FOR_RETURN = 2;

export class LinksCore {
  /** Number of datagrams that were authentic and from a verified session, and so neither forged nor replayed. */
  authenticatedDatagrams = 0;
  readonly #digest: (settings: LinksConfiguration['settings']) => Uint8Array;
  readonly #sender: LinkSender;
  readonly #ledger = new DropLedger();
  readonly #receiver = new FrameReceiver(this.#ledger, (frame) => this.#effects.events.push(frame));
  readonly #stallMeter: StallMeter;
  readonly #admission: DatagramAdmission;
  readonly #conflictingPeers: ConflictingPeers;
  readonly #duplicates: DuplicateNodes;
  readonly #table: PeerTable;
  #configuration: LinksConfiguration;
  #heartbeatDueMs: number;
  /** Earliest time for the next extra heartbeat on links that have missed a reply. */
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
    this.#conflictingPeers = new ConflictingPeers(this.#sender, random);
    this.#duplicates = new DuplicateNodes(this.#sender);
    this.#table = new PeerTable(random, this.#sender.session);
    this.#table.list(configuration, this.#digest(configuration.settings), nowMs);
    this.#admission = new DatagramAdmission({
      self: configuration.self,
      keyring,
      ledger: this.#ledger,
      peerAt: (link, address) => this.#table.at(link, address),
    });
    this.#heartbeatDueMs = nowMs;
    this.#timerAtMs = nowMs;
  }

  /** Starts the link layer. Returns a timer that fires immediately. */
  start(nowMs: number): LinksEffects {
    this.#arm(nowMs);
    return this.#takeEffects();
  }

  /** Processes one input and returns its effects. Never throws on data from a peer. */
  step(input: LinksInput): LinksEffects {
    switch (input.type) {
      case 'datagram':
        if (input.isMulticast) this.#onMulticast(input);
        else this.#onDatagram(input);
        break;
      case 'timer':
        this.#onTimer(input.nowMs);
        break;
      case 'send':
        for (const frame of input.frames) this.#sender.sendFrame(frame, this.#table.recipients(frame), input.nowMs);
        this.#sender.flush();
        break;
      case 'flooded': {
        const peer = this.#table.at(input.link, input.peerAddress);
        if (input.isMulticast) peer?.multicastOn(input.link).noteFlood(input.nowMs);
        else peer?.floods.noteLocal(input.link, input.nowMs);
        break;
      }
      case 'local-address':
        this.#sender.noteLocalAddress(input.link, input.problem);
        this.#trace({ type: 'local-address', link: input.link, problem: input.problem });
        break;
      default:
        assertNever(input, 'unhandled input to the link layer');
    }
    return this.#takeEffects();
  }

  /** Switches to new cluster keys and announces them. Traffic to a peer uses the first key that both nodes have. */
  replaceKeyring(keyring: Keyring, nowMs: number): LinksEffects {
    this.#sender.replaceKeyring(keyring);
    this.#admission.replaceKeyring(keyring);
    for (const peer of this.#peers) this.#sender.greet(peer, nowMs);
    return this.#takeEffects();
  }

  /**
   * Adds, changes and removes nodes and links. Sessions continue, and a link keeps its state if both of its addresses
   * are unchanged. A peer is suspected if it is removed or loses its last working link.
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
    this.#table.list(this.#configuration, settingsDigest, nowMs);
    for (const peer of this.#peers) this.#sender.beat(peer, nowMs);
    return this.#takeEffects();
  }

  /** Sets each link's multicast group, or none for unicast. A new group is verified before it carries messages. */
  setMulticastGroups(multicastGroups: readonly string[]): void {
    this.#configuration.multicastGroups?.forEach((former, link) => {
      if (former !== multicastGroups[link]) for (const peer of this.#peers) peer.resetMulticast(link);
    });
    this.#configuration = { ...this.#configuration, multicastGroups };
    this.#sender.reconfigure(this.#configuration);
  }

  /** Suspects this incarnation now, because a client knows it is dead. If the node responds, its links come up again. */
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

  /**
   * Tests whether the links to `node` carry more than heartbeats; see {@link PeerLinks.padsHeartbeats}. Otherwise the ring
   * would evict a peer behind a broken path and merge with it again forever, and no ring would last long enough for work.
   */
  noteFailedToReceive(node: NodeId, nowMs: number): LinksEffects {
    const peer = this.#peers.find(({ id }) => id === node);
    if (peer?.noteFailedToReceive(nowMs)) this.#trace({ type: 'failed-to-receive', peer: peer.node.name });
    return this.#takeEffects();
  }

  /**
   * Records whether this node's partition is quorate. The node includes this in the reports that it sends to peers that
   * it rejects.
   */
  noteQuorum(quorate: boolean): void {
    this.#sender.quorate = quorate;
  }

  /** Records the members of this node's ring. See `ContactTracker.noteRing`. */
  noteMembers(members: readonly RingMember[]): void {
    for (const { id, handshake, contact } of this.#peers) {
      const incarnation = handshake.accepted?.incarnation;
      contact.noteRing(members.some((member) => member.node === id && member.incarnation === incarnation));
    }
  }

  view(nowMs: number): LinksView {
    const self = selfAmong(this.#configuration);
    const groups = this.#configuration.multicastGroups ?? [];
    const withLocalProblem = (view: LinkView): LinkView => {
      const localProblem = this.#sender.localProblemOf(view.link);
      return localProblem === undefined ? view : { ...view, localProblem };
    };
    return {
      links: this.#peers.flatMap((peer) => peer.view(self.addresses, groups, nowMs)).map(withLocalProblem),
      drops: this.drops(),
      refusedPeers: [...this.#duplicates.view(nowMs), ...this.#ledger.refusedPeers(nowMs)],
      differingTimings: this.#table.differingTimings(this.#configuration.timing),
      conflictingPeers: this.#conflictingPeers.view(nowMs),
      stalls: this.#stallMeter.view(nowMs),
      suspicionTimeoutMs: this.suspicionTimeoutMs(nowMs),
    };
  }

  /** Returns the number of dropped datagrams and frames, by reason. */
  drops(): LinksView['drops'] {
    return this.#ledger.counters();
  }

  /** Returns the effective suspicion timeout, in whole milliseconds. */
  suspicionTimeoutMs(nowMs: number): number {
    return Math.round(this.#stallMeter.timeoutMs(nowMs));
  }

  /** Returns when this node last heard from `node` or, if it never has, when it started listening. */
  heardAtMs(node: NodeId): number {
    return this.#peers.find((peer) => peer.id === node)?.heardAtMs ?? Number.POSITIVE_INFINITY;
  }

  /** See {@link PeerLinks.enforceSilence}. Returns `null` if there is no such peer. */
  enforceSilence(name: string, forMs: number, nowMs: number): number | null {
    return this.#peers.find(({ node }) => node.name === name)?.enforceSilence(forMs, nowMs) ?? null;
  }

  /** Returns the send time of the newest heartbeat that `node` has answered, or negative infinity. */
  answeredSentAtMs(node: NodeId): number {
    return this.#peers.find((peer) => peer.id === node)?.answeredSentAtMs ?? Number.NEGATIVE_INFINITY;
  }

  /** Upper limit of the suspicion timeout, however much the local event loop stalls. */
  get suspicionCapMs(): number {
    return this.#stallMeter.capMs;
  }

  get #peers(): readonly PeerLinks[] {
    return this.#table.peers;
  }

  #onMulticast(datagram: ArrivedDatagram): void {
    const peer = this.#table.at(datagram.link, datagram.sourceAddress);
    if (this.#receiver.onMulticast(datagram, peer, this.#sender.keyring)) this.authenticatedDatagrams += 1;
  }

  #onDatagram(datagram: ArrivedDatagram): void {
    const { link, nowMs } = datagram;
    const admission = this.#admission.admit(datagram);
    (admission.admitted ? admission.peer : admission.wantsHello)?.noteDatagram(link, nowMs);
    if (!admission.admitted) {
      this.#conflictingPeers.onRejected(datagram);
      this.#traceIfAny(this.#duplicates.onRejected(datagram, this.#peers));
      if (admission.trace) this.#trace(admission.trace);
      if (admission.wantsHello) this.#sender.answerWithHello(admission.wantsHello, link, nowMs);
      return;
    }
    const { peer, header, message, isProven } = admission;
    if (isProven) this.authenticatedDatagrams += 1;
    if (!isProven || message.type === 'heartbeat') this.#traceIfAny(this.#duplicates.note(peer, header, datagram));
    switch (message.type) {
      case 'hello':
        this.#onHello(peer, message, header.session, { link, counter: header.counter }, nowMs);
        break;
      case 'heartbeat':
        if (nowMs >= peer.ignoredUntilMs) this.#onHeartbeat(peer, message, link, nowMs);
        break;
      case 'fragment':
      case 'fragments':
        this.#receiver.onFragments(peer, message, link);
        break;
      case 'multicast-probe':
        this.#ledger.count('malformed-message');
        break;
      case 'settings-report':
        this.#onSettingsReport(peer, message, link, nowMs);
        break;
      default:
        assertNever(message, 'unhandled link-layer message');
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
        const words = t`the peer uses only unsupported datagram formats (${outcome.formats.join(', ')})`;
        this.#traceIfAny(this.#ledger.refuse('format-refused', peer.node.name, words, nowMs));
        break;
      }
      case 'settings-differ':
        this.#ledger.count('settings-differ');
        this.#sender.reportSettings(peer, place.link, nowMs);
        this.#sender.answerWithHello(peer, place.link, nowMs);
        break;
      default:
        assertNever(outcome, 'unhandled handshake outcome');
    }
  }

  /** Accepts a peer's new session and discards all state of its previous one. */
  #admit(peer: PeerLinks, nowMs: number): void {
    for (const sender of [peer.node.name, ...peer.node.addresses]) this.#ledger.clearRejections(sender);
    if (peer.isReachable) this.#suspect(peer);
    peer.restart(nowMs);
    const incarnation = peer.handshake.accepted?.incarnation;
    assert(incarnation, "an accepted session must have the peer's incarnation number");
    this.#trace({ type: 'session-accepted', peer: peer.node.name, incarnation });
    this.#sender.greet(peer, nowMs);
    this.#sender.beat(peer, nowMs);
  }

  #onHeartbeat(peer: PeerLinks, heartbeat: Heartbeat, link: number, nowMs: number): void {
    const detector = peer.detectors[link];
    const probe = peer.probes[link];
    assert(detector && probe, 'a heartbeat must arrive on a configured link');
    const echoesUs = heartbeat.echoSession === sessionMark(this.#sender.session);
    if (echoesUs) peer.handshake.confirmAcceptance();
    probe.onHeartbeat(heartbeat.paddingBytes, heartbeat.longestArrived, nowMs);
    peer.heardAtMs = nowMs;
    peer.floods.noteRemote(link, heartbeat.flooded);
    const isHeldDown = peer.isHeldDown(link, nowMs);
    if (isHeldDown) detector.breakRow();
    const gapMs = peer.isInDoubt(link, nowMs) ? detector.silentMs(nowMs) : null;
    const finding = detector.onHeartbeat(heartbeat, echoesUs, nowMs);
    if (finding === 'proof' && gapMs !== null) this.#stallMeter.widen(gapMs, nowMs);
    // The peer sent its reply no earlier than this, however long either heartbeat was under way.
    const repliedMs = detector.answeredSentAtMs + heartbeat.echoHeldUs / 1000;
    const isCatchingUp = finding !== 'nothing' && peer.contact.noteReply(repliedMs - heartbeat.contactAgeMs, nowMs);
    const responds = finding !== 'nothing' && (peer.isReachable || detector.repliesInRow >= REPLIES_FOR_RETURN);
    if (peer.isReportedSilent && responds) this.#reportSilence(peer, false);
    if (finding === 'rise') this.#onLinkUp(peer, link);
    if (finding !== 'nothing') this.#traceIfAny(this.#sender.multicast.onReport(peer, link, heartbeat.multicast));
    // While a link is down, reply to heartbeats immediately, so that it comes up within a few round trips. Always reply
    // to a peer with a shorter heartbeat interval: this node's own heartbeats are too rare for that peer's timeouts.
    const wantsAnswer =
      heartbeat.asks ||
      (isCatchingUp && !isHeldDown) ||
      peer.hasShorterInterval ||
      (detector.state === 'down' && !isHeldDown && (finding === 'proof' || heartbeat.echoSeq === 0));
    // Following the irregular heartbeats of a flooded link would leave gaps between the replies on the other links.
    if (this.#mayFollow(nowMs) && !peer.floods.has(link, nowMs)) this.#follow(nowMs);
    else {
      const isProbe = heartbeat.paddingBytes > SAFE_PADDING_BYTES;
      if (wantsAnswer || finding === 'rise' || isProbe) this.#sender.beatOn(peer, link, nowMs);
      // The timer may have been set early in order to report this peer as silent. The peer has now replied, so
      // recompute the timer.
      if (finding === 'proof' && this.#timerAtMs < this.#heartbeatDueMs) this.#armNext(nowMs);
    }
  }

  /** True if this node's heartbeats are due soon enough to be sent now, in sync with a peer's. */
  #mayFollow(nowMs: number): boolean {
    return this.#heartbeatDueMs - nowMs <= this.#configuration.timing.heartbeatIntervalMs * FOLLOWING_SHARE;
  }

  /** Sends this node's heartbeats on receipt of a peer's, so that all nodes wake up together once per interval. */
  #follow(nowMs: number): void {
    this.#observeLateness(nowMs - this.#timerAtMs, nowMs);
    this.#beat(nowMs);
    this.#heartbeatDueMs = nowMs + this.#configuration.timing.heartbeatIntervalMs * (1 + FOLLOWER_SLACK);
    this.#armNext(nowMs);
  }

  #beat(nowMs: number): void {
    this.#sender.multicast.probe(this.#peers, nowMs);
    for (const peer of this.#peers) this.#sender.greetOrBeat(peer, nowMs);
    this.#putOffAsking(nowMs);
    this.#effects.hasBeaten = true;
  }

  #onLinkUp(peer: PeerLinks, link: number): void {
    const roundTripUs = peer.detectors[link]?.roundTripUs ?? null;
    this.#trace({ type: 'link-up', peer: peer.node.name, link, roundTripUs });
    this.#conflictingPeers.forget(peer.id);
    // Forget the rejections recorded for the peer's former addresses. They arose only because the two nodes applied the
    // address change at different times.
    for (const address of peer.formerAddresses) this.#ledger.clearRejections(address);
    const session = peer.handshake.accepted;
    if (peer.isReachable || !session) return;
    peer.isReachable = true;
    this.#ledger.clearRejections(peer.node.name);
    const { incarnation, timing: intervals } = session;
    this.#effects.events.push({ type: 'peer-reachable', node: peer.id, incarnation, ...(intervals && { intervals }) });
  }

  #onSettingsReport(peer: PeerLinks, report: SettingsReport, link: number, nowMs: number): void {
    if (!peer.handshake.isFresh(report.echo, nowMs)) return;
    if (report.denies) this.#conflictingPeers.onNotListed(peer, report, link, nowMs);
    const { settings } = this.#configuration;
    const differences = report.denies
      ? notListedReason()
      : describeDifferences(settings, report.settings, peer.node.name);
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

  /** Sends extra heartbeats on links that have missed a reply, so that a few lost packets do not cause a timeout. */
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
    const { heartbeatIntervalMs, suspicionTimeoutMs } = this.#configuration.timing;
    for (const peer of this.#peers) {
      peer.detectors.forEach((detector, link) => {
        // The delay has hidden no reply if heartbeats were unanswered before it, because a reply would be in the socket now.
        if (this.#stallMeter.isTimeoutLong && peer.isInDoubt(link, nowMs - latenessMs)) {
          if (finding === 'stalled')
            detector.limitSilence(suspicionTimeoutMs - INTERVALS_AFTER_STALL * heartbeatIntervalMs, nowMs);
        } else detector.limitSilence(finding === 'stalled' ? 0 : detector.silentMs(nowMs) - latenessMs, nowMs);
      });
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
      if (peer.isReachable && !peer.isReportedSilent && peer.silentAtMs <= nowMs) this.#reportSilence(peer, true);
    }
  }

  #failLink(peer: PeerLinks, link: number, nowMs: number): void {
    const detector = peer.detectors[link];
    if (detector?.state !== 'up') return;
    const silentMs = Math.round(detector.unprovenMs(nowMs));
    detector.fail(nowMs);
    peer.probes[link]?.restart();
    peer.resetMulticast(link);
    this.#trace({ type: 'link-down', peer: peer.node.name, link, silentMs });
  }

  #reportSilence(peer: PeerLinks, isSilent: boolean): void {
    const incarnation = peer.handshake.accepted?.incarnation;
    peer.isReportedSilent = isSilent;
    if (incarnation !== undefined) this.#effects.silences.push({ node: peer.id, incarnation, isSilent });
  }

  #suspect(peer: PeerLinks): void {
    peer.isReachable = false;
    this.#effects.events.push({ type: 'peer-suspected', node: peer.id });
  }

  /** Returns when to send extra heartbeats on links that have missed a reply, or infinity if there are none. */
  #nextAskMs(nowMs: number): number {
    const hasDoubt = this.#peers.some((peer) => peer.hasDoubt(nowMs));
    return hasDoubt ? Math.max(nowMs + 1, this.#askDueMs) : Number.POSITIVE_INFINITY;
  }

  #armNext(nowMs: number): void {
    const suspicionMs = this.#table.nextSuspicionMs(this.#stallMeter.timeoutMs(nowMs), nowMs);
    this.#arm(Math.min(this.#heartbeatDueMs, suspicionMs, this.#nextAskMs(nowMs)));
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

const DIFFERENCES_SHOWN = 3;

/**
 * Returns a canonical serialization of the settings: equal settings give equal strings. Nodes with different node lists
 * or quorum settings cannot safely form a ring, so they reject each other.
 */
function settingsText(settings: Readonly<Record<string, string>>): string {
  const entries = Object.entries(settings).sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify(entries);
}

/** Rejection reason for a peer that does not list this node. */
const notListedReason = (): string => t`the peer does not have this node in its node list`;

/** Returns one sentence with both values of each differing setting, or an empty string if none differs. */
function describeDifferences(
  own: Readonly<Record<string, string>>,
  other: ReadonlyMap<string, string>,
  otherName: string,
): string {
  const names = [...new Set([...Object.keys(own), ...other.keys()])].sort();
  const differing = names.filter((name) => own[name] !== other.get(name));
  const described = differing
    .slice(0, DIFFERENCES_SHOWN)
    .map((name) => t`${name} is ${own[name] ?? t`not set`} here and ${other.get(name) ?? t`not set`} on ${otherName}`);
  if (differing.length > DIFFERENCES_SHOWN)
    described.push(t`and ${differing.length - DIFFERENCES_SHOWN} more settings differ`);
  return described.join('; ');
}
