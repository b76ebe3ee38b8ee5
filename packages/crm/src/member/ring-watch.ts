/**
 * This member's view of the ring: membership, quorum, links, and how long lost peers have been unreachable.
 *
 * It decides which changes to report to the other members. Ring views and group events arrive separately and in either
 * order, so the ring's absent nodes are compared with the state after both kinds of event.
 */

import { isUnanswered, isUnresponsive } from '@nyx/contract/link-replies';
import type {
  GroupConfiguration,
  GroupLeaveReason,
  LinkView,
  MembershipView,
  RingStatus,
} from '@nyx/membership/client';
import type { Effects, InputOf, Silence } from '../effects.ts';
import { conditionAfter } from '../replicated/apply/nodes/presence.ts';
import type { AbsentNode, Observed } from '../replicated/messages/messages.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import { FormerNodeWatch } from './former-nodes.ts';

/** The default until the ring has reported its timing. */
const DETECTION_SKEW_MS = 450;

/** The parts of a link's view that the status shows at once when they change. */
const conditionOf = (link: LinkView): string =>
  `${link.localAddress} ${link.peerAddress} ${link.state} ${link.localProblem} ${isUnanswered(link)} ${link.isHeard}`;

const LEFT_GROUP: Readonly<Record<GroupLeaveReason, AbsentNode['state']>> = {
  'node-down': 'lost',
  'node-left': 'left',
  leave: 'without-manager',
  'process-died': 'without-manager',
  'too-slow': 'without-manager',
};

export class RingWatch {
  membership: MembershipView | null = null;
  links: readonly LinkView[] = [];
  /** The peers that the ring rejects, with the reason. */
  refusedPeers: RingStatus['refusedPeers'] = [];
  /** The peers outside the ring whose kernels answer. */
  answeringPeers: readonly string[] = [];
  /** The maximum difference between the times at which two nodes detect that they have lost contact. */
  detectionSkewMs = DETECTION_SKEW_MS;
  /** When the ring lost its quorum, or `null` if it has quorum or this manager has never seen it with one. */
  quorumLostMs: number | null = null;
  readonly formerNodes = new FormerNodeWatch();
  /** The members whose messages could not be decoded in this epoch, with the reason. */
  readonly unreadablePeers = new Map<string, string>();
  #silentMs: Readonly<Record<string, number>> = {};
  /** When each unreachable node last had contact with this node, and when it last replied, by name. */
  readonly #responses = new Map<string, { readonly contactMs: number; readonly repliedMs: number }>();
  /** When this member last gained a majority of the votes. One of two nodes is quorate without a majority. */
  #majoritySinceMs = Number.NEGATIVE_INFINITY;
  #groupRingSeq = 0;
  #reportedAbsent = '';

  /** Stores the ring's link status. Returns true if the state of a link or the rejected peers have changed. */
  takeLinks({ links, refusedPeers, detectionSkewMs }: InputOf<'links'>): boolean {
    const hasChanged =
      JSON.stringify(refusedPeers) !== JSON.stringify(this.refusedPeers) ||
      links.map(conditionOf).join() !== this.links.map(conditionOf).join();
    this.links = links;
    this.refusedPeers = refusedPeers;
    this.detectionSkewMs = detectionSkewMs;
    return hasChanged;
  }

  /** The names of the members that have stopped replying. The links to a node that has left also stay up for a while. */
  get unresponsive(): readonly string[] {
    const members = this.membership?.configuration.members.map(({ name }) => name) ?? [];
    return members.filter((name) => isUnresponsive(this.links.filter(({ peer }) => peer === name)));
  }

  /** The links to the peers that are not in the ring. */
  get absentLinks(): readonly LinkView[] {
    const members = this.membership?.configuration.members ?? [];
    return this.links.filter(({ peer }) => !members.some(({ name }) => name === peer));
  }

  noteAnswering(peers: readonly string[], effects: Effects): void {
    this.answeringPeers = peers;
    effects.statusChanged = true;
  }

  noteUnreadable(name: string, reason: string, effects: Effects): void {
    this.unreadablePeers.set(name, reason);
    effects.statusChanged = true;
  }

  get quorate(): boolean {
    return this.membership?.quorum.quorate ?? false;
  }

  /** The ring's view of a node that is not in the group. */
  #ringViewOf(name: string): AbsentNode {
    const absent = this.membership?.absent.find((peer) => peer.name === name);
    if (absent) return { name, state: absent.state, incarnation: absent.incarnation };
    const member = this.membership?.configuration.members.find((peer) => peer.name === name);
    return { name, state: member ? 'without-manager' : 'never-seen', incarnation: member?.incarnation ?? null };
  }

  /** The state of each node that is not in the group, from its reason for leaving the group or else from the ring. */
  absent(
    roster: readonly { readonly name: string; readonly id: number }[],
    group: Pick<GroupConfiguration, 'members' | 'ring'>,
    departures: ReadonlyMap<string, GroupLeaveReason>,
  ): AbsentNode[] {
    this.#groupRingSeq = group.ring.seq;
    const missing = roster.filter((node) => !group.members.some((member) => member.node === node.id));
    return missing.map(({ name }) => {
      const ringView = this.#ringViewOf(name);
      const reason = departures.get(name);
      if (reason === undefined) return ringView;
      const reported = LEFT_GROUP[reason];
      // The node itself may have gone down or been fenced since its manager left the group.
      const ringKnowsMore =
        ringView.state !== 'never-seen' && (reported === 'without-manager' || ringView.state === 'fenced');
      return ringKnowsMore ? ringView : { ...ringView, state: reported };
    });
  }

  /** Records how long peers had been unreachable when they were lost. An entry is kept until the peer returns. */
  noteSilence(silences: Readonly<Record<string, Silence>>, nowMs: number): void {
    const lost = Object.entries(silences);
    for (const [name, { contactMsAgo, repliedMsAgo }] of lost)
      this.#responses.set(name, { contactMs: nowMs - contactMsAgo, repliedMs: nowMs - repliedMsAgo });
    const absent: readonly string[] = (this.membership?.absent ?? []).map((peer) => peer.name);
    const kept = Object.entries(this.#silentMs).filter(([name]) => absent.includes(name));
    this.#silentMs = Object.fromEntries([...kept, ...lost.map(([name, { repliedMsAgo }]) => [name, repliedMsAgo])]);
  }

  silence(): Record<string, number> {
    return { ...this.#silentMs };
  }

  /** A response restarts the grace period. It must not move the turns, because the peer may have heard nothing. */
  noteHeard(name: string, nowMs: number): void {
    this.#responses.set(name, { contactMs: this.contactAtMs(name, nowMs), repliedMs: nowMs });
  }

  /** When a lost node last had contact with this node, or `nowMs` if that is unknown. */
  contactAtMs(name: string, nowMs: number): number {
    return this.#responses.get(name)?.contactMs ?? nowMs;
  }

  /** When a lost node last replied, or `nowMs` if that is unknown. */
  repliedAtMs(name: string, nowMs: number): number {
    return this.#responses.get(name)?.repliedMs ?? nowMs;
  }

  /**
   * How much of its grace period a lost node has used. The period starts again when quorum returns, because the ports of
   * a switch that has rebooted rarely come up together.
   */
  silentForMs(name: string, nowMs: number): number {
    return Math.min(Math.max(0, nowMs - this.repliedAtMs(name, nowMs)), nowMs - this.#majoritySinceMs);
  }

  /** Stores a ring view. Returns the quorum if it was gained or lost, and otherwise null. */
  takeView(view: MembershipView, nowMs: number): Observed['quorum'] {
    const before = this.membership;
    this.membership = view;
    const { quorate, reason, twoNode } = view.quorum;
    if (quorate && !twoNode && !before?.quorum.quorate) this.#majoritySinceMs = nowMs;
    if (quorate || before?.quorum.quorate) this.quorumLostMs = quorate ? null : nowMs;
    return before !== null && before.quorum.quorate !== quorate ? { quorate, reason } : null;
  }

  /**
   * Returns the absent nodes whose state in the ring is newer than their record. A report is not repeated within an
   * epoch.
   */
  absentChanges(state: ClusterState, epoch: string, present: readonly string[]): Observed['absent'] {
    // The view is outdated if its ring is older than the group's.
    if ((this.membership?.configuration.ring.seq ?? 0) < this.#groupRingSeq) return [];
    const changes = state.nodes.flatMap((node) => {
      if (present.includes(node.name)) return [];
      const ringView = this.#ringViewOf(node.name);
      // `never-seen` adds no information: a restarted ring process also restarts the manager.
      return ringView.state !== 'never-seen' && conditionAfter(node, ringView) !== node.condition ? [ringView] : [];
    });
    const reported = JSON.stringify([epoch, changes]);
    if (reported === this.#reportedAbsent) return [];
    this.#reportedAbsent = reported;
    return changes;
  }
}
