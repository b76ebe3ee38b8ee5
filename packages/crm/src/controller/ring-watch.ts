/**
 * What this member sees of the ring: membership, vote, links, and how long lost peers had been silent.
 *
 * It decides what of that the others must hear of. The ring's membership and the group's events come by two ways, either
 * earlier than the other, so what the ring says of absent nodes is compared with the state after each of them.
 */
import type {
  GroupConfiguration,
  GroupLeaveReason,
  LinkView,
  MembershipView,
  RingStatus,
} from '@nyx/membership/client';
import type { Effects } from './effects.ts';
import type { AbsentNode, Observed } from './messages.ts';
import { conditionAfter } from './replica/presence.ts';
import { type ClusterState, findNode } from './state/cluster-state.ts';
import { FormerNodeWatch } from './sync/former-nodes.ts';

/** Before the ring has told its timing. */
const DETECTION_SKEW_MS = 250;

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
  /** Peers that the ring does not let in, with the reason. */
  refusedPeers: RingStatus['refusedPeers'] = [];
  /** By how much two nodes may differ in noticing that they lost each other. */
  detectionSkewMs = DETECTION_SKEW_MS;
  readonly formerNodes = new FormerNodeWatch();
  /** The members whose messages could not be decoded in this epoch, with the reason. */
  readonly unreadablePeers = new Map<string, string>();
  #silentMs: Readonly<Record<string, number>> = {};
  /** By name: when a node that was silent was last heard. */
  readonly #heardMs = new Map<string, number>();
  #groupRingSeq = 0;
  #toldAbsent = '';

  /** Takes what the ring says of its links; true where it lets others in than before. */
  takeLinks({
    links,
    refusedPeers,
    detectionSkewMs,
  }: Pick<RingWatch, 'links' | 'refusedPeers' | 'detectionSkewMs'>): boolean {
    const isOther = JSON.stringify(refusedPeers) !== JSON.stringify(this.refusedPeers);
    this.links = links;
    this.refusedPeers = refusedPeers;
    this.detectionSkewMs = detectionSkewMs;
    return isOther;
  }

  noteUnreadable(name: string, reason: string, effects: Effects): void {
    this.unreadablePeers.set(name, reason);
    effects.statusChanged = true;
  }

  get quorate(): boolean {
    return this.membership?.quorum.quorate ?? false;
  }

  /** What the ring itself says of a node that is not in the group. */
  #wordOf(name: string): AbsentNode {
    const absent = this.membership?.absent.find((peer) => peer.name === name);
    if (absent) return { name, state: absent.state, incarnation: absent.incarnation };
    const member = this.membership?.configuration.members.find((peer) => peer.name === name);
    return { name, state: member ? 'without-manager' : 'never-seen', incarnation: member?.incarnation ?? null };
  }

  /** What became of the nodes that are not in the group: by the reasons for which they left it, else by the ring's word. */
  absent(
    roster: readonly { readonly name: string; readonly id: number }[],
    group: Pick<GroupConfiguration, 'members' | 'ring'>,
    departures: ReadonlyMap<string, GroupLeaveReason>,
  ): AbsentNode[] {
    this.#groupRingSeq = group.ring.seq;
    const missing = roster.filter((node) => !group.members.some((member) => member.node === node.id));
    return missing.map(({ name }) => {
      const word = this.#wordOf(name);
      const reason = departures.get(name);
      if (reason === undefined) return word;
      const told = LEFT_GROUP[reason];
      // Since its manager ended the node itself may have gone.
      const isMore = word.state !== 'never-seen' && (told === 'without-manager' || word.state === 'fenced');
      return isMore ? word : { ...word, state: told };
    });
  }

  /** Keeps how long peers had been silent when they were lost, until they are back. */
  noteSilence(silentMs: Readonly<Record<string, number>>, nowMs: number): void {
    for (const [name, ms] of Object.entries(silentMs)) this.#heardMs.set(name, nowMs - ms);
    const absent: readonly string[] = (this.membership?.absent ?? []).map((peer) => peer.name);
    const kept = Object.entries(this.#silentMs).filter(([name]) => absent.includes(name));
    this.#silentMs = { ...Object.fromEntries(kept), ...silentMs };
  }

  silence(): Record<string, number> {
    return { ...this.#silentMs };
  }

  noteHeard(name: string, nowMs: number): void {
    this.#heardMs.set(name, nowMs);
  }

  /** For how long a node that was lost has been silent; 0 where nobody could tell. */
  silentForMs(name: string, nowMs: number): number {
    return Math.max(0, nowMs - (this.#heardMs.get(name) ?? nowMs));
  }

  /** Takes a view of the ring. Returns the vote where it has changed. */
  takeView(view: MembershipView): Observed['quorum'] {
    const before = this.membership;
    this.membership = view;
    const { quorate, reason } = view.quorum;
    return before !== null && before.quorum.quorate !== quorate ? { quorate, reason } : null;
  }

  /** Absent nodes of which the ring knows better than the state. Told once in each epoch. */
  absentNews(state: ClusterState, epoch: string, present: readonly string[]): Observed['absent'] {
    // A view of an earlier ring than the group's knows less.
    if ((this.membership?.configuration.ring.seq ?? 0) < this.#groupRingSeq) return [];
    const news = state.nodes
      .filter((node) => !present.includes(node.name))
      .map((node) => this.#wordOf(node.name))
      .filter((word) => {
        const node = findNode(state, word.name);
        // A ring that has begun anew brings a new manager with it, so here nothing is awaited that was known already.
        return node !== undefined && word.state !== 'never-seen' && conditionAfter(node, word) !== node.condition;
      });
    const told = JSON.stringify([epoch, news]);
    if (told === this.#toldAbsent) return [];
    this.#toldAbsent = told;
    return news;
  }
}
