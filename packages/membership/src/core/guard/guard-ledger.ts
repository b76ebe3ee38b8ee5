/**
 * Tracks which nodes have an armed watchdog (a "guard"), and when all members agree that a lost node has been reset.
 *
 * Like the peer ledger, it changes only on configuration changes and ordered entries, so it is identical on all
 * members. Each member is the authority for its own watchdog. For an absent node, the last known values of its last
 * incarnation apply. The ledger has no clock: each member announces when its own wait is over.
 */
import type { Incarnation, NodeId } from '@nyx/foundation';
import type { GuardTerms } from '../../contract.ts';

/** The watchdog guarantees of one incarnation of a node. */
export interface GuardKnowledge extends GuardTerms {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
}

/** The watchdog guarantees that one member announced when the ring formed. */
export interface GuardsAnnounced {
  readonly sender: NodeId;
  readonly guards: readonly GuardKnowledge[];
}

export class GuardLedger {
  readonly #self: NodeId;
  #own: GuardKnowledge | null = null;
  readonly #known = new Map<NodeId, GuardKnowledge>();
  readonly #votes = new Map<string, Set<NodeId>>();
  #members: readonly NodeId[] = [];

  constructor(self: NodeId) {
    this.#self = self;
  }

  /** Sets this node's watchdog guarantees, which are announced in each new ring. */
  setOwn(guard: GuardKnowledge | null): void {
    this.#own = guard;
  }

  /** Enters a new ring. Reset confirmations from the previous ring are discarded and must be sent again. */
  enter(members: readonly NodeId[]): void {
    this.#members = members;
    this.#votes.clear();
  }

  /** Returns the guarantees to announce in a new ring: this node's and those of absent nodes. */
  announcement(): readonly GuardKnowledge[] {
    const absent = [...this.#known.values()].filter(({ node }) => node !== this.#self && !this.#members.includes(node));
    return this.#own === null ? absent : [this.#own, ...absent];
  }

  /** Records a member's published watchdog guarantees. `null` withdraws them. */
  published(sender: NodeId, guard: GuardKnowledge | null): void {
    if (guard === null) this.#known.delete(sender);
    else if (guard.node === sender) this.#known.set(sender, guard);
  }

  /** Merges all members' announcements. `lastIncarnation` returns the agreed last incarnation of an absent node. */
  synchronize(announced: readonly GuardsAnnounced[], lastIncarnation: (node: NodeId) => Incarnation | null): void {
    this.#known.clear();
    for (const { sender, guards } of announced) {
      for (const guard of guards) {
        const isOwnWord = guard.node === sender;
        const isOfAbsent = !this.#members.includes(guard.node) && lastIncarnation(guard.node) === guard.incarnation;
        if (isOwnWord || isOfAbsent) this.#known.set(guard.node, longer(this.#known.get(guard.node), guard));
      }
    }
  }

  guardOf(node: NodeId, incarnation: Incarnation | null): GuardTerms | null {
    const guard = this.#known.get(node);
    return guard && guard.incarnation === incarnation ? guard : null;
  }

  /** Returns all known guarantees, sorted by node ID. */
  all(): readonly GuardKnowledge[] {
    return [...this.#known.values()].sort((left, right) => left.node - right.node);
  }

  /** Records that `sender` has waited long enough for the reset of `node`. Returns true once all members have. */
  waited(sender: NodeId, node: NodeId, incarnation: Incarnation): boolean {
    const key = `${node} ${incarnation}`;
    const votes = this.#votes.get(key) ?? new Set<NodeId>();
    this.#votes.set(key, votes.add(sender));
    return this.#members.every((member) => votes.has(member));
  }
}

/**
 * Merges two reports about one node's watchdog, keeping the longer timeout and the longer detection time. If the
 * reports concern different incarnations, `other` wins.
 */
function longer(one: GuardKnowledge | undefined, other: GuardKnowledge): GuardKnowledge {
  if (!one || one.incarnation !== other.incarnation) return other;
  return {
    ...other,
    watchdogTimeoutMs: Math.max(one.watchdogTimeoutMs, other.watchdogTimeoutMs),
    detectionMs: Math.max(one.detectionMs, other.detectionMs),
  };
}
