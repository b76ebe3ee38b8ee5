/** Makes a failed stop or demotion block its resource during a fallback, which is only a chance and not worth a node. */

import { withoutNumber } from '@nyx/config';
import type { ClusterModel, GroupModel, PrimitiveModel, ResourceModel } from '@nyx/scheduler';
import { isRelease } from '../replicated/rules/fallbacks.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';

const blocking = (primitive: PrimitiveModel): PrimitiveModel => ({
  ...primitive,
  operations: primitive.operations.map((each) => (isRelease(each.name) ? { ...each, onFail: 'block' } : each)),
});

/**
 * Returns the model in which those operations have `on-fail: block`, for each resource that has failed in one of them
 * during a fallback. That lasts as long as the failure, however the fallback ends.
 */
export function withFallbackBlocks({ state }: ConfiguredState, model: ClusterModel): ClusterModel {
  const failed = state.instances.filter(({ failures }) => failures.some(({ isFromFallback }) => isFromFallback));
  if (failed.length === 0) return model;
  const ids = new Set(failed.map(({ resource }) => withoutNumber(resource)));
  const primitive = (each: PrimitiveModel): PrimitiveModel => (ids.has(each.id) ? blocking(each) : each);
  const child = (each: PrimitiveModel | GroupModel): PrimitiveModel | GroupModel =>
    each.kind === 'group' ? { ...each, members: each.members.map(primitive) } : primitive(each);
  const resources = model.resources.map(
    (each): ResourceModel => (each.kind === 'clone' ? { ...each, child: child(each.child) } : child(each)),
  );
  return { ...model, resources };
}
