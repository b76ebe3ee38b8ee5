/** Describes where a resource is running, and detects a resource that is active on too many nodes. */

import type { ResourceStatus } from '@nyx/contract';
import { listedInFull } from '@nyx/foundation';

/** True if a resource that is not a clone is active on more than one node. */
export const isActiveTwice = ({ instances, activeOn }: ResourceStatus): boolean =>
  instances === null && activeOn.length > 1;

/**
 * Returns `on alpha`, `on alpha and beta` or `promoted on alpha, unpromoted on beta`, or `null` if no node is known.
 */
export function placeWords({ node, instances }: ResourceStatus): string | null {
  if (instances === null || instances.length === 0) return node === null ? null : `on ${node}`;
  const nodesIn = (isPromoted: boolean): readonly string[] => [
    ...new Set(instances.filter(({ role }) => (role === 'Promoted') === isPromoted).map((each) => each.node)),
  ];
  const promoted = nodesIn(true);
  const others = nodesIn(false).filter((name) => !promoted.includes(name));
  if (promoted.length === 0) return `on ${listedInFull(others)}`;
  return `promoted on ${listedInFull(promoted)}${others.length === 0 ? '' : `, unpromoted on ${listedInFull(others)}`}`;
}
