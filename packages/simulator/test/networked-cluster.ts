/** The cluster interface of the network conformance tests, independent of the transport. */

/**
 * A cluster with two links between each pair of nodes. Nodes are numbered from 0, and each running node has one client
 * in one group.
 */
export interface NetworkedCluster {
  start(node: number): Promise<void>;
  /** Crashes a node. */
  kill(node: number): Promise<void>;
  /** Shuts a node down gracefully. */
  leave(node: number): Promise<void>;
  /** Drops all packets from one node to another on that link, until `heal` is called. */
  cut(from: number, to: number, link: number): void;
  heal(from: number, to: number, link: number): void;
  /** Sends a message of about `bytes` bytes from the node's client. */
  send(node: number, bytes: number, guarantee: 'agreed' | 'safe'): Promise<void>;
  /** Returns the number of links on which the node sends multicast to a peer. */
  multicastLinks(node: number): number;
  /** True if the node is quorate. The cluster uses `wait-for-all`. */
  isQuorate(node: number): boolean;
  /** Ends `wait-for-all` on the node, as an operator would. */
  endWaitForAll(node: number): Promise<void>;
  /** Returns the members of the node's ring in ascending order. */
  members(node: number): readonly number[];
  /** Returns the state that the node reports for a non-member, such as `lost` or `left`. */
  absent(node: number, other: number): string | undefined;
  /** Returns the messages delivered to the node's client since the node started, in order, as `sender.number`. */
  delivered(node: number): readonly string[];
  /** Waits until `isReached` returns true, and fails after a timeout. */
  until(words: string, isReached: () => boolean): Promise<void>;
  close(): Promise<void>;
}
