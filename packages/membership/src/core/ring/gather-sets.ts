/**
 * The two sets that Totem's membership algorithm agrees on, and the nodes that have agreed so far.
 *
 * `proc` contains the nodes under consideration, and `failed` the subset considered failed. Both only grow during a
 * Gather phase, which guarantees termination. Consensus is reached when every node in `proc` minus `failed` has sent a
 * join with the same two sets.
 */
import type { NodeId } from '@nyx/foundation';

/** How a received join message affected this node's `proc` and `failed` sets. */
export type JoinOutcome = 'agreed' | 'changed' | 'ignored';

export class GatherSets {
  readonly #self: NodeId;
  readonly #proc: Set<NodeId>;
  readonly #failed: Set<NodeId>;
  readonly #agreed = new Set<NodeId>();

  constructor(self: NodeId, proc: Iterable<NodeId>, failed: Iterable<NodeId>) {
    this.#self = self;
    this.#proc = new Set([self, ...proc]);
    this.#failed = new Set([...failed].filter((node) => node !== self && this.#proc.has(node)));
  }

  get proc(): readonly NodeId[] {
    return ascending(this.#proc);
  }

  get failed(): readonly NodeId[] {
    return ascending(this.#failed);
  }

  /** The proposed members: `proc` minus `failed`. */
  get candidates(): readonly NodeId[] {
    return ascending(this.#proc).filter((node) => !this.#failed.has(node));
  }

  considers(node: NodeId): boolean {
    return this.#proc.has(node) && !this.#failed.has(node);
  }

  get hasConsensus(): boolean {
    return this.#unagreed().length === 0;
  }

  /** Merges a join message from `from`. Joins from nodes in the failed set are ignored. */
  receive(from: NodeId, proc: readonly NodeId[], failed: readonly NodeId[]): JoinOutcome {
    if (this.#failed.has(from)) return 'ignored';
    if (sameSet(this.#proc, proc) && sameSet(this.#failed, failed)) {
      this.#agreed.add(from);
      return 'agreed';
    }
    if (proc.every((node) => this.#proc.has(node)) && failed.every((node) => this.#failed.has(node))) return 'ignored';
    this.#add(from);
    for (const node of proc) this.#add(node);
    for (const node of failed) this.#add(node);
    if (failed.includes(this.#self)) this.#failed.add(from);
    else for (const node of failed) this.#failed.add(node);
    this.#agreed.clear();
    return 'changed';
  }

  /** Adds `node` to the failed set. Returns false if it is not a candidate or is the local node. */
  fail(node: NodeId): boolean {
    if (!this.considers(node) || node === this.#self) return false;
    this.#failed.add(node);
    this.#agreed.clear();
    return true;
  }

  /** Adds all nodes that have not agreed to the failed set, and returns them. */
  failUnagreed(): readonly NodeId[] {
    const unagreed = this.#unagreed();
    for (const node of unagreed) this.fail(node);
    return unagreed;
  }

  /**
   * Forgets which nodes have agreed to the proposed membership, so that each must send a matching join message again.
   */
  forgetAgreement(): void {
    this.#agreed.clear();
  }

  #unagreed(): readonly NodeId[] {
    return this.candidates.filter((node) => node !== this.#self && !this.#agreed.has(node));
  }

  #add(node: NodeId): void {
    this.#proc.add(node);
  }
}

const ascending = (nodes: Iterable<NodeId>): NodeId[] => [...nodes].sort((left, right) => left - right);

const sameSet = (set: ReadonlySet<NodeId>, nodes: readonly NodeId[]): boolean =>
  set.size === nodes.length && nodes.every((node) => set.has(node));
