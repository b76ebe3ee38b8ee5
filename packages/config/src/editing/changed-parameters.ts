/** Finds the resources whose agent should validate their parameters before a change is applied. */
import { isDeepStrictEqual } from 'node:util';
import { nodesNamed } from '../document/text-forms.ts';
import type { ClusterConfiguration, ConfiguredParameters } from '../model/cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitive, placedPrimitives } from '../model/effective-meta.ts';
import { includesNode, unrunnableOn } from '../model/node-exclusion.ts';

/** A primitive with the parameters that its agent would get on one node. */
export interface ChangedPrimitive extends Pick<PlacedPrimitive, 'clone'> {
  readonly id: string;
  readonly agent: string;
  readonly parameters: ConfiguredParameters;
}

/** Omits the overrides that depend on the time, or on an attribute that is not configured. */
function agentCallOn(configuration: ClusterConfiguration, { primitive }: PlacedPrimitive, node: string) {
  const overrides = Object.entries(primitive.parametersOn).flatMap(([written, values]) => {
    const nodes = nodesNamed(written);
    const applies = nodes && includesNode(configuration, 'node' in nodes ? nodes.node : nodes.condition, node);
    return applies ? Object.entries(values) : [];
  });
  return { agent: primitive.agent, parameters: { ...primitive.parameters, ...Object.fromEntries(overrides) } };
}

/** Returns the primitives that may run on `node` and are new, or have another agent or other parameters there. */
export function changedPrimitives(
  before: ClusterConfiguration,
  after: ClusterConfiguration,
  node: string,
): readonly ChangedPrimitive[] {
  const unrunnable = new Set(unrunnableOn(after, node));
  return placedPrimitives(after).flatMap((placed) => {
    const { id } = placed.primitive;
    const [old, call] = [placedPrimitive(before, id), agentCallOn(after, placed, node)];
    const isUnchanged = old !== undefined && isDeepStrictEqual(agentCallOn(before, old, node), call);
    return isUnchanged || unrunnable.has(placed) ? [] : [{ id, ...call, clone: placed.clone }];
  });
}
