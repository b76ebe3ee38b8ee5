/**
 * Promotes the clones of each set in `promotedTogether` on one node, if more resources can then run (decision 0127).
 *
 * The phases choose the promoted node of one clone at a time, so a resource that needs two promoted clones can be left
 * without a node. This step runs the phases again for each node that could take the whole set, with the promotions banned
 * everywhere else. It only adds bans, so it permits no promotion that the model forbids.
 */

import type { ClusterModel } from './model/cluster-model.ts';
import { GENERATED } from './model/generated-constraints.ts';
import { addScores, INFINITY } from './model/score.ts';
import { run } from './run.ts';
import { type Cluster, primitivesOf, type Resource, ROLE } from './state/cluster.ts';
import { currentRoleOf, locationOf, nextRoleOf } from './state/place.ts';

/** Like {@link run}. Every resource that `run` would keep running or promoted also is in the result, on some node. */
export function runPromotingTogether(model: ClusterModel): Cluster {
  let cluster = run(model);
  for (const clones of model.promotedTogether ?? []) cluster = bestCommonNode(cluster, clones) ?? cluster;
  return cluster;
}

/** Returns the working state with `clones` promoted on the best node, or `null` if no node improves on `cluster`. */
function bestCommonNode(cluster: Cluster, clones: readonly string[]): Cluster | null {
  const nodes = cluster.nodes.map(({ name }) => name);
  const hasAll = (instances: readonly Resource[]): boolean => instances.length === clones.length;
  if (nodes.some((node) => hasAll(instancesOn(cluster, clones, node).filter(willBePromoted)))) return null;
  const trials = nodes
    .filter((node) => hasAll(instancesOn(cluster, clones, node).filter(canBePromoted)))
    .flatMap((node) => {
      const trial = run(promotingOnlyOn(cluster.model, clones, node));
      const promoted = instancesOn(trial, clones, node).filter(willBePromoted);
      if (!hasAll(promoted) || !servesMore(trial, cluster)) return [];
      const score = promoted.reduce((sum, { sortScore }) => sum + sortScore, 0);
      return { trial, score, kept: promoted.filter((each) => currentRoleOf(each) === ROLE.promoted).length };
    });
  return trials.toSorted((left, right) => right.score - left.score || right.kept - left.kept)[0]?.trial ?? null;
}

const instancesOn = (cluster: Cluster, clones: readonly string[], node: string): readonly Resource[] =>
  clones.flatMap((id) => cluster.byId.get(id)?.children.find((each) => locationOf(each, false)?.name === node) ?? []);

const willBePromoted = (instance: Resource): boolean => nextRoleOf(instance) === ROLE.promoted;

/** Colocations do not count: their bans move with the other clone, and their scores would hide a missing promotion score. */
const canBePromoted = ({ promotionParts }: Resource): boolean =>
  promotionParts.reduce((sum, { kind, score }) => (kind === 'colocation' ? sum : addScores(sum, score)), 0) >= 0;

function promotingOnlyOn(model: ClusterModel, clones: readonly string[], chosen: string): ClusterModel {
  const ban = { ...GENERATED.promotedTogether(clones, chosen), role: 'Promoted' as const, score: -INFINITY };
  const bans = model.nodes
    .filter(({ name }) => name !== chosen)
    .flatMap(({ name: node }) => clones.map((resource) => ({ ...ban, resource, node })));
  return { ...model, constraints: { ...model.constraints, locations: [...model.constraints.locations, ...bans] } };
}

/** Whether `trial` serves an instance that `cluster` does not, and no primitive has fewer instances in it. */
function servesMore(trial: Cluster, cluster: Cluster): boolean {
  const gains = new Map<string, number>();
  for (const { baseId } of servingIn(trial)) gains.set(baseId, (gains.get(baseId) ?? 0) + 1);
  for (const { baseId } of servingIn(cluster)) gains.set(baseId, (gains.get(baseId) ?? 0) - 1);
  const all = [...gains.values()];
  return all.every((gain) => gain >= 0) && all.some((gain) => gain > 0);
}

const servingIn = ({ resources }: Cluster): readonly Resource[] =>
  resources
    .flatMap(primitivesOf)
    .filter(({ assignedTo, nextRole }) => assignedTo && (nextRole === ROLE.started || nextRole === ROLE.promoted));
