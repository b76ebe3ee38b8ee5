/**
 * Decides when the ban after a failed promotion yields: once for each fault of a node that would otherwise keep the service.
 *
 * The ban outranks all scores, so that a preference cannot repeat a move that has failed. But faults are scores too: lost
 * clients, a lost gateway, bad health, or a promotion score that has fallen with a disk. Unlike a preference, a fault shows in
 * the node's attributes. This lifts no other ban, such as that of a stale replica.
 */

import { floatingAddresses, partsOfUsers, primitiveOf, topLevelOf } from '@nyx/config';
import { attributeScores, type ClusterModel, type FailCount, type NodeModel } from '@nyx/scheduler';
import { REACH_SCORE } from '../replicated/model/constraint-models.ts';
import { AVOIDED, plannedValues } from '../replicated/state/agent-attributes.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';
import { isFailedPromotion } from '../replicated/state/earlier-attributes.ts';
import { findInstance } from '../replicated/state/instance.ts';

/** Returns the model in which each failed promotion names the nodes to whose faults its ban yields. */
export function withImpairedNodes(cluster: ConfiguredState, model: ClusterModel): ClusterModel {
  const failCounts = model.failCounts.map((count) => {
    const impairedNodes = count.operation === 'promote' ? impairedSince(cluster, model, count) : [];
    return impairedNodes.length > 0 ? { ...count, impairedNodes } : count;
  });
  return { ...model, failCounts };
}

/** Attribute values by name. `null` is no value. */
type Values = Readonly<Record<string, string | null>>;

function impairedSince(cluster: ConfiguredState, model: ClusterModel, failed: FailCount): readonly string[] {
  const { state } = cluster;
  const rate = raterFor(cluster, model, failed.resource);
  const { earlierAttributes = [] } =
    findInstance(state, failed.resource, failed.node)?.failures.find(isFailedPromotion) ?? {};
  const writtenOn = (node: string): Values => ({
    ...plannedValues(state.agentAttributes, 'permanent', node),
    ...plannedValues(state.agentAttributes, 'transient', node),
  });
  const isImpaired = (node: NodeModel): boolean => {
    const now = rate(node, {});
    const unset = Object.fromEntries(Object.keys(writtenOn(node.name)).map((name) => [name, null]));
    const likeFailed = rate(node, { ...unset, ...writtenOn(failed.node) });
    // A fault that the nodes share is no reason to move.
    if (now.total >= likeFailed.total) return false;
    // The ban has not yielded yet after a first failure, which the fault itself may have caused. A lower promotion score alone
    // is only the agent's preference.
    if (failed.count === 1 && now.placement < likeFailed.placement) return true;
    const earlier = earlierAttributes.filter((each) => each.node === node.name);
    return now.total < rate(node, Object.fromEntries(earlier.map(({ name, value }) => [name, value]))).total;
  };
  return model.nodes.filter(isImpaired).map(({ name }) => name);
}

/** Returns a function that rates a node for the services of the primitive, as if the node had the given attribute values. */
function raterFor({ configuration }: ConfiguredState, model: ClusterModel, resource: string) {
  const topOf = (id: string): readonly string[] => {
    const placed = primitiveOf(configuration, id);
    return placed ? [topLevelOf(placed)] : [];
  };
  const tops = partsOfUsers(configuration, topOf(resource));
  const hasAddress = floatingAddresses(configuration).some((each) =>
    topOf(each.resource).some((top) => tops.includes(top)),
  );
  const scoresOn = attributeScores(model, tops);
  return (node: NodeModel, values: Values) => {
    const all = Object.entries({ ...node.attributes, ...node.transientAttributes, ...values });
    const attributes = Object.fromEntries(all.flatMap(([name, value]) => (value === null ? [] : [[name, value]])));
    const scores = scoresOn({ ...node, attributes, transientAttributes: {} });
    const placement = scores.placement - (hasAddress && AVOIDED in attributes ? REACH_SCORE : 0);
    return { placement, total: placement + scores.promotion };
  };
}
