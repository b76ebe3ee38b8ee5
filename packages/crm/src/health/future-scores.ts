/**
 * Recognizes a prediction that depends on a promotion score that an agent has yet to set.
 *
 * Some agents, such as `mariadb`, give a replica a score only once the primary is gone. A plan that assumes the loss of
 * the primary then promotes no instance, although the real failover works. A negative score is the agent's verdict that
 * the replica is unfit. So is a missing score of DRBD, whose agent keeps its scores current.
 */

import { type ClusterConfiguration, placedPrimitives, primitiveOf, replicatedDisks, topLevelOf } from '@nyx/config';
import type { ClusterModel, Schedule } from '@nyx/scheduler';
import { type Phrase, phrase } from '../reporting/phrases.ts';

export interface HopefulPlan {
  /** The plan if the agents allow the promotion. */
  readonly plan: Schedule;
  /** Why it is not known which of the two plans comes true. */
  readonly why: Phrase;
}

export const ASSUMED_SCORE = '1';

/** Returns `null` unless `plan`, which was made from `model`, leaves a clone unpromoted that scores would get promoted. */
export function planWithFutureScores(
  configuration: ClusterConfiguration,
  model: ClusterModel,
  plan: Schedule,
  schedule: (model: ClusterModel) => Schedule,
): HopefulPlan | null {
  const disks = new Set(replicatedDisks(configuration).map(({ resource }) => resource));
  const instancesOf = ({ assignment }: Schedule, clone: string) =>
    assignment.resources.filter(({ resource }) => {
      const placed = primitiveOf(configuration, resource);
      return placed && topLevelOf(placed) === clone;
    });
  const isPromoted = (each: Schedule, clone: string): boolean =>
    instancesOf(each, clone).some(({ nextRole }) => nextRole === 'Promoted');
  const unscored = placedPrimitives(configuration)
    .filter((placed) => placed.clone?.promotion?.hasScores && !disks.has(topLevelOf(placed)))
    .filter((placed) => !isPromoted(plan, topLevelOf(placed)))
    .flatMap((placed) => {
      const [resource, attribute] = [topLevelOf(placed), `master-${placed.primitive.id}`];
      const replicas = instancesOf(plan, resource).map(({ nextNode }) => nextNode);
      return model.nodes
        .filter(({ name }) => replicas.includes(name))
        .filter(({ attributes, transientAttributes }) => !(attribute in attributes || attribute in transientAttributes))
        .map(({ name: node }) => ({ resource, attribute, node }));
    });
  if (unscored.length === 0) return null;
  const nodes = model.nodes.map((node) => {
    const scores = unscored
      .filter((each) => each.node === node.name)
      .map(({ attribute }) => [attribute, ASSUMED_SCORE]);
    return { ...node, transientAttributes: { ...node.transientAttributes, ...Object.fromEntries(scores) } };
  });
  const hopeful = schedule({ ...model, nodes });
  const resource = unscored.find((each) => isPromoted(hopeful, each.resource))?.resource;
  if (resource === undefined) return null;
  const replicas = new Set(unscored.filter((each) => each.resource === resource).map(({ node }) => node));
  return { plan: hopeful, why: phrase('promotion-undecided', { resource, nodes: [...replicas] }) };
}
