/**
 * Tracks the expected votes that an operator sets at runtime.
 *
 * A new value takes effect once every member has persisted it, at the same position in the agreed order on all members.
 * When members with different values merge, they use the largest until all have persisted the latest. The value is
 * never below the total votes of all nodes, so any two quorums overlap even if they use different values.
 */
import type { NodeId } from '@nyx/foundation';

/** A versioned value for expected votes. */
export interface SetVotes {
  /** The version of this expected-votes value, or 0 if no operator has set one. */
  readonly version: number;
  readonly votes: number;
}

/** Upper limit for expected votes. */
export const EXPECTED_VOTES_MAX = 65_535;

export class ExpectedVotes {
  #total: number;
  /** The expected-votes value that this node has stored on disk. */
  #durable: SetVotes;
  #effective: SetVotes;
  #pending: { readonly set: SetVotes; readonly stored: Set<NodeId> } | null = null;
  #members: readonly NodeId[] = [];

  /**
   * `total` is the total votes of all nodes, or the configured expected votes if larger. `durable` is the value read
   * from disk.
   */
  constructor(total: number, durable: SetVotes | null) {
    this.#total = total;
    this.#durable = this.#setOrAll(durable);
    this.#effective = this.#durable;
  }

  /** Applies a new vote total. A value set by an operator is discarded if it is below the new total. */
  configure(total: number): void {
    this.#total = total;
    this.#durable = this.#setOrAll(this.#durable);
    this.#effective = this.#setOrAll(this.#effective);
    if (this.#pending && !this.#isPossible(this.#pending.set)) this.#pending = null;
  }

  /** The effective expected votes. */
  get effective(): number {
    return this.#effective.votes;
  }

  /** The version number for the next proposed change of the expected votes. */
  get nextVersion(): number {
    return Math.max(this.#effective.version, this.#pending?.set.version ?? 0, this.#durable.version) + 1;
  }

  /** Returns the expected-votes value that this node announces to the other members of a new ring. */
  announcement(): SetVotes {
    return this.#durable;
  }

  enter(members: readonly NodeId[]): void {
    this.#members = members;
    this.#pending = null;
  }

  /**
   * Handles a member's proposal to change the expected votes. Returns the value that this node must persist, or `null`
   * if the proposal is stale or invalid.
   */
  proposed(set: SetVotes): SetVotes | null {
    if (set.version <= this.#agreed.version || !this.#isPossible(set)) return null;
    this.#pending = { set, stored: new Set() };
    return set;
  }

  /**
   * Handles an expected-votes value that a member with a slow disk persisted only after the ring in which it was
   * proposed had ended. The value is treated as a new proposal, so that it does not take effect unexpectedly later.
   * Returns the value that this node must persist, or `null`.
   */
  adopt(set: SetVotes): SetVotes | null {
    if (!isLater(set, this.#agreed) || !this.#isPossible(set)) return null;
    this.#pending = { set, stored: new Set() };
    return set;
  }

  /**
   * Records that this node has stored the expected-votes value `set` on disk, so that it can announce the value to
   * other members.
   */
  storedHere(set: SetVotes): void {
    if (isLater(set, this.#durable)) this.#durable = set;
  }

  /**
   * Records that a member has stored the expected-votes value `set` on disk. Returns true if the value now takes
   * effect.
   */
  stored(member: NodeId, set: SetVotes): boolean {
    const wanted = this.#pending?.set;
    if (!this.#pending || wanted?.version !== set.version || wanted.votes !== set.votes) return false;
    this.#pending.stored.add(member);
    return this.#settle();
  }

  /**
   * Merges the expected-votes values announced by all members of a new ring. Returns the value that this node must
   * persist, or `null`.
   */
  synchronize(announced: readonly { readonly member: NodeId; readonly set: SetVotes }[]): SetVotes | null {
    const sets = announced.map(({ set }) => set).filter((set) => this.#isPossible(set));
    const [first] = sets;
    if (first === undefined) return null;
    const latest = sets.reduce((best, set) => (isLater(set, best) ? set : best), first);
    const stored = announced.filter(({ set }) => set.version === latest.version && set.votes === latest.votes);
    this.#effective = { version: latest.version, votes: Math.max(...sets.map(({ votes }) => votes)) };
    // No operator has set the expected votes, so there is nothing to persist. If the members' values differ, they do
    // not all have the same node list yet.
    if (latest.version === 0) return null;
    this.#pending = { set: latest, stored: new Set(stored.map(({ member }) => member)) };
    if (this.#settle()) return null;
    return this.#durable.version === latest.version && this.#durable.votes === latest.votes ? null : latest;
  }

  /**
   * The latest expected-votes value that all members know, whether pending or in effect. The value on the local disk is
   * not used, because it may differ between members.
   */
  get #agreed(): SetVotes {
    return this.#pending?.set ?? this.#effective;
  }

  /**
   * Returns the expected votes in `set` if an operator set them and they are still valid, and otherwise the total votes
   * of all nodes.
   */
  #setOrAll(set: SetVotes | null): SetVotes {
    return set !== null && set.version > 0 && this.#isPossible(set) ? set : { version: 0, votes: this.#total };
  }

  #isPossible({ votes }: SetVotes): boolean {
    return votes >= this.#total && votes <= EXPECTED_VOTES_MAX;
  }

  #settle(): boolean {
    const pending = this.#pending;
    if (!pending || !this.#members.every((member) => pending.stored.has(member))) return false;
    this.#effective = pending.set;
    this.#pending = null;
    return true;
  }
}

const isLater = (one: SetVotes, other: SetVotes): boolean =>
  one.version !== other.version ? one.version > other.version : one.votes > other.votes;
