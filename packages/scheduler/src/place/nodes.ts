/** Describes the nodes for the placement. The health scores follow "Node health" in `docs/reference/configuration.md`. */

import type { ClusterModel } from '../model/cluster-model.ts';
import { compareNames } from '../model/names.ts';
import type { ClusterOptions } from '../model/options.ts';
import { addScores, INFINITY, parseScore } from '../model/score.ts';
import type { Observation } from '../observe/observation.ts';
import type { PlacementNode } from './placeable.ts';

/** A node with what it means for every resource. */
export interface RatedNode extends PlacementNode {
  /** A score. `-INFINITY` bans the node. */
  readonly health: number;
  readonly fabricFencedReason: string | null;
}

/** Returns the nodes in the natural order of their names: `node2` before `node10`. */
export function nodesOf({ nodes, options }: ClusterModel, observation: Observation): readonly RatedNode[] {
  return nodes
    .toSorted((left, right) => compareNames(left.name, right.name))
    .map(({ name, utilization = {}, fabricFencedReason = null }, index) => {
      const { isAvailable = false, attributes = new Map<string, string>() } = observation.nodes.get(name) ?? {};
      const capacity = new Map(Object.entries(utilization));
      const health = healthOf(options, attributes);
      return { name, index, isAvailable, attributes, capacity, health, fabricFencedReason };
    });
}

export function healthOf(options: ClusterOptions, attributes: ReadonlyMap<string, string>): number {
  const scale = healthScale(options);
  if (!scale) return 0;
  let health = scale.base;
  for (const [name, value] of attributes) {
    if (!name.startsWith('#health')) continue;
    const color = value.toLowerCase();
    const isColor = color === 'green' || color === 'yellow' || color === 'red';
    health = addScores(health, isColor ? scale[color] : (parseScore(value) ?? 0));
  }
  return health;
}

function healthScale(options: ClusterOptions): Readonly<Record<'base' | 'green' | 'yellow' | 'red', number>> | null {
  switch (options.nodeHealthStrategy) {
    case 'none':
    case 'custom':
      return null;
    case 'migrate-on-red':
      return { base: 0, green: 0, yellow: 0, red: -INFINITY };
    case 'only-green':
      return { base: 0, green: 0, yellow: -INFINITY, red: -INFINITY };
    case 'progressive':
      return {
        base: options.nodeHealthBase,
        green: options.nodeHealthGreen,
        yellow: options.nodeHealthYellow,
        red: options.nodeHealthRed,
      };
  }
}
