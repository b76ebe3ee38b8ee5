/** Converts location constraints into node scores, and passes them on to the children of groups and clones. */

import type { LocationConstraint } from '../model/constraint.ts';
import { INFINITY, parseScore } from '../model/score.ts';
import { holds } from '../rules/evaluate.ts';
import {
  type Cluster,
  type Location,
  type Node,
  primitivesOf,
  type Resource,
  ROLE,
  type RoleRank,
} from '../state/cluster.ts';
import { parametersOn } from '../state/digests.ts';
import { rankOf } from '../state/meta.ts';
import { addToScore, newScore } from '../state/node-scores.ts';
import { namedResource } from './named-resource.ts';

/** Returns the value of a node attribute, or the node name for `#uname`. */
export const attributeOf = (node: Node, name: string): string | null => node.attributes.get(name) ?? null;

export function readLocations(cluster: Cluster): readonly Location[] {
  return cluster.model.constraints.locations.flatMap((constraint) => {
    const resource = namedResource(cluster, constraint.resource);
    return resource ? unfold(cluster, constraint, resource) : [];
  });
}

/**
 * Returns the role that a location constraint is limited to. `Unpromoted` means any role, because an instance must run
 * unpromoted before it can be promoted.
 */
const roleOf = (role: string | undefined): RoleRank | null => {
  const rank = rankOf(role);
  return rank === ROLE.unknown || rank === ROLE.started || rank === ROLE.unpromoted ? null : rank;
};

const roleOfRule = ({ placementRules }: Cluster, role: string): RoleRank | null =>
  rankOf(role) === ROLE.started ? placementRules.roleOfStartedRule : roleOf(role);

function unfold(cluster: Cluster, constraint: LocationConstraint, resource: Resource): readonly Location[] {
  const shared = { resource, origin: constraint.origin, discovery: constraint.discovery ?? ('always' as const) };
  if (!constraint.rules) {
    const node = cluster.nodeByName.get(constraint.node ?? '') ?? cluster.nodeById.get(constraint.node ?? '');
    if (!node) return [];
    const scores = new Map([[node, constraint.score ?? 0]]);
    return [{ ...shared, id: constraint.id, role: roleOf(constraint.role), scores }];
  }
  return constraint.rules.map((rule) => {
    const scores = new Map<Node, number>();
    for (const node of cluster.nodes) {
      const context = {
        nowMs: cluster.nowMs,
        timeZone: cluster.model.timeZone,
        nodeAttribute: (name: string) => attributeOf(node, name),
        parameters: parametersOf(cluster, resource, node),
        meta: resource.meta,
      };
      if (!holds(rule.condition, context)) continue;
      if (rule.scoreAttribute === undefined) scores.set(node, rule.score);
      else scores.set(node, parseScore(attributeOf(node, rule.scoreAttribute) ?? '') ?? -INFINITY);
    }
    return {
      ...shared,
      id: constraint.id,
      role: rule.role === undefined ? roleOf(constraint.role) : roleOfRule(cluster, rule.role),
      scores,
    };
  });
}

const parametersOf = (cluster: Cluster, resource: Resource, node: Node): Readonly<Record<string, string>> => {
  const primitive = primitivesOf(resource)[0]?.model;
  return primitive ? parametersOn(cluster.model, primitive, node.attributes) : {};
};

const DISCOVERY_RANK = { always: 0, never: 1, exclusive: 2 } as const;

/**
 * Adds a location constraint's scores to the resource. For a group, only the first member
 * gets the scores, because the others follow it.
 */
export function applyLocation(location: Location, resource: Resource = location.resource, factor = 1): void {
  if (location.role !== null && location.role !== resource.nextRole) return;
  for (const [node, part] of location.scores) {
    let score = resource.scores.get(node);
    if (!score) {
      score = newScore();
      resource.scores.set(node, score);
    }
    addToScore(score, part * factor, 'location', location.id, location.origin);
    if (DISCOVERY_RANK[score.probe] < DISCOVERY_RANK[location.discovery]) {
      score.probe = location.discovery;
      if (location.discovery === 'exclusive') resource.exclusiveDiscovery = true;
    }
  }
  resource.children.forEach((child, index) => {
    applyLocation(location, child, index > 0 && resource.kind === 'group' ? 0 : factor);
  });
}

/**
 * Applies the location constraints to the node scores, and stores each on its resources so that role-specific ones can
 * be used for promotion.
 */
export function applyLocations(cluster: Cluster): void {
  for (const location of readLocations(cluster)) {
    attach(location, location.resource);
    applyLocation(location);
  }
}

function attach(location: Location, resource: Resource): void {
  resource.locations.push(location);
  for (const child of resource.children) attach(location, child);
}
