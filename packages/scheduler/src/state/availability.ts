/** Checks whether a node can currently run resources. */
import type { Node, NodeScores } from './cluster.ts';

/** True if the node is online and is not shutting down, unclean, in standby or in maintenance mode. */
export const isAvailable = (node: Node): boolean =>
  node.online && !node.shutdown && !node.unclean && !node.standby && !node.maintenance;

/** True if at least one available node has a non-negative score. */
export function anyAvailable(scores: NodeScores): boolean {
  for (const [node, score] of scores) if (score.value >= 0 && isAvailable(node)) return true;
  return false;
}
