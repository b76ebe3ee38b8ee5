/** The keys, link settings and timing of the simulated nodes. They persist across restarts. */
import type { NodeId } from '@nyx/foundation';
import type { RingTiming } from '@nyx/membership/core/ring/options';
import type { ModeledLinks } from './ring-body.ts';

/** The timing of one node that runs over modeled links. */
export interface NodeTiming {
  readonly ring: RingTiming;
  readonly links: ModeledLinks;
}

/** The initial cluster key of every node. */
const FIRST_KEY = 'key 1';

/** Returns a node's address in a subnet. */
export const addressOf = (node: NodeId, subnet: number): string => `10.${subnet}.0.${node}`;

export class NodeSettings {
  /** The timing of each node's next start, where it differs from the scenario's. */
  readonly nextTimings = new Map<NodeId, NodeTiming>();
  /** The timing with which each node last started. */
  readonly startedTimings = new Map<NodeId, NodeTiming>();
  /** The votes of all nodes as each node reads them at its next start, where they differ from the scenario's. */
  readonly nextVotes = new Map<NodeId, readonly number[]>();
  /** The nodes that are configured for multicast. */
  readonly multicasting = new Set<NodeId>();
  readonly #keys = new Map<NodeId, readonly string[]>();
  readonly #subnets = new Map<NodeId, readonly number[]>();
  readonly #staleStarts = new Set<NodeId>();
  readonly #firstSubnets: readonly number[];

  /** Initially, link N is in subnet N. */
  constructor(linkCount: number) {
    this.#firstSubnets = Array.from({ length: linkCount }, (_, link) => link);
  }

  /** Returns the node's cluster keys. The first is used for encryption. */
  keysOf(node: NodeId): readonly string[] {
    return this.#keys.get(node) ?? [FIRST_KEY];
  }

  setKeys(node: NodeId, keys: readonly string[]): void {
    this.#keys.set(node, keys);
  }

  /** Returns the subnet of each link, as configured on the node. */
  subnetsOf(node: NodeId): readonly number[] {
    return this.#subnets.get(node) ?? this.#firstSubnets;
  }

  setSubnets(node: NodeId, subnets: readonly number[]): void {
    this.#subnets.set(node, subnets);
  }

  /** Makes the node's next start use local settings that differ from its peers'. */
  makeNextStartStale(node: NodeId): void {
    this.#staleStarts.add(node);
  }

  /** Returns whether this start uses stale settings, and clears the flag. Call it once per start. */
  takeStaleStart(node: NodeId): boolean {
    return this.#staleStarts.delete(node);
  }

  /** Makes all future starts use the correct local settings. */
  endStaleStarts(): void {
    this.#staleStarts.clear();
  }
}
