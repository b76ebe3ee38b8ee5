/** Applies operators' overrides to the scheduler's model: maintenance mode, stops and restarts. */
import type { MetaAttributes, ResourceModel } from '@nyx/scheduler';
import type { ClusterState } from '../state/cluster-state.ts';

/**
 * Returns the resource with its overrides. An override on a group or clone applies to all resources in it, whatever
 * their configuration says.
 */
export function withResourceOverrides<Model extends ResourceModel>(
  state: ClusterState,
  resource: Model,
  outer: MetaAttributes = {},
): Model {
  const { overrides } = state.committed;
  const { restarts } = state.transition;
  if (overrides.length + restarts.length === 0) return resource;
  const hasOverride = (wanted: 'maintenance' | 'stop'): boolean =>
    overrides.some((override) => override.kind === wanted && override.resource === resource.id);
  const isStopped = hasOverride('stop') || restarts.some((restart) => restart.resource === resource.id);
  const overrideMeta = {
    ...outer,
    ...(hasOverride('maintenance') ? { maintenance: 'true' } : {}),
    ...(isStopped ? { 'target-role': 'Stopped' } : {}),
  };
  const meta = { ...resource.meta, ...overrideMeta };
  if (resource.kind === 'group') {
    return {
      ...resource,
      meta,
      members: resource.members.map((member) => withResourceOverrides(state, member, overrideMeta)),
    };
  }
  return resource.kind === 'clone'
    ? { ...resource, meta, child: withResourceOverrides(state, resource.child, overrideMeta) }
    : { ...resource, meta };
}
