/** Applies operators' overrides to the scheduler's model: maintenance mode, stops and restarts. */
import type { MetaAttributes, ResourceModel } from '@nyx/scheduler';
import type { ClusterState } from '../state/cluster-state.ts';

/**
 * Returns the resource with its overrides. An override on a group or clone applies to all resources in it, whatever
 * their configuration says.
 */
export function withResourceOverrides(state: ClusterState, resource: ResourceModel): ResourceModel {
  const { overrides } = state.committed;
  const { restarts } = state.transition;
  if (overrides.length + restarts.length === 0) return resource;
  return withMeta(resource, (id) => {
    const has = (kind: 'maintenance' | 'stop'): boolean =>
      overrides.some((each) => each.kind === kind && each.resource === id);
    const isStopped = has('stop') || restarts.some((restart) => restart.resource === id);
    return { ...(has('maintenance') && { maintenance: 'true' }), ...(isStopped && { 'target-role': 'Stopped' }) };
  });
}

/** Sets meta attributes throughout a resource. Those of a group or clone also apply to all resources in it. */
export function withMeta<Model extends ResourceModel>(resource: Model, metaOf: (id: string) => MetaAttributes): Model {
  const own = metaOf(resource.id);
  const inner = <Part extends ResourceModel>(part: Part): Part => withMeta(part, (id) => ({ ...own, ...metaOf(id) }));
  const meta = { ...resource.meta, ...own };
  if (resource.kind === 'group') return { ...resource, meta, members: resource.members.map(inner) };
  return resource.kind === 'clone' ? { ...resource, meta, child: inner(resource.child) } : { ...resource, meta };
}
