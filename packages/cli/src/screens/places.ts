/** Where a resource runs, in words, and whether that is right. */

import type { ResourceStatus } from '@nyx/crm/contract';
import { listed } from '@nyx/foundation';

/** What is no clone runs on one node. */
export const isActiveTwice = ({ instances, activeOn }: ResourceStatus): boolean =>
  instances === null && activeOn.length > 1;

/** `on alpha`, `on alpha and beta`, `promoted on alpha, unpromoted on beta`; `null` where nothing is known of a place. */
export function placeWords({ node, instances }: ResourceStatus): string | null {
  if (instances === null || instances.length === 0) return node === null ? null : `on ${node}`;
  const nodesIn = (isPromoted: boolean): readonly string[] => [
    ...new Set(instances.filter(({ role }) => (role === 'Promoted') === isPromoted).map((each) => each.node)),
  ];
  const promoted = nodesIn(true);
  const others = nodesIn(false).filter((name) => !promoted.includes(name));
  if (promoted.length === 0) return `on ${listed(others)}`;
  return `promoted on ${listed(promoted)}${others.length === 0 ? '' : `, unpromoted on ${listed(others)}`}`;
}
