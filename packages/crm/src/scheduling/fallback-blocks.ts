/** Makes a failed stop or demotion block its resource during a fallback, which is only a chance and not worth a node. */

import type { ClusterModel, GroupModel, PrimitiveModel, ResourceModel } from '@nyx/scheduler';
import { isRelease, reachOfFallback } from '../replicated/rules/fallbacks.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';

const blockingPrimitive = (primitive: PrimitiveModel): PrimitiveModel => ({
  ...primitive,
  operations: primitive.operations.map((each) => (isRelease(each.name) ? { ...each, onFail: 'block' } : each)),
});

const blocking = (resource: PrimitiveModel | GroupModel): PrimitiveModel | GroupModel =>
  resource.kind === 'group'
    ? { ...resource, members: resource.members.map(blockingPrimitive) }
    : blockingPrimitive(resource);

/** Returns the model in which those operations have `on-fail: block`, for all resources that a running fallback may move. */
export function withFallbackBlocks({ state, configuration }: ConfiguredState, model: ClusterModel): ClusterModel {
  const running = state.instances.filter(({ fallback }) => fallback === 'running');
  if (running.length === 0) return model;
  const reach = new Set(running.flatMap(({ resource }) => [...reachOfFallback(configuration, resource)]));
  const resources = model.resources.map((each): ResourceModel => {
    if (!reach.has(each.id)) return each;
    return each.kind === 'clone' ? { ...each, child: blocking(each.child) } : blocking(each);
  });
  return { ...model, resources };
}
