/** Applies operators' overrides to the scheduler's model: maintenance mode, stops and restarts. */
import type { ResourceModel, Settings } from '@nyx/scheduler';
import type { ClusterState } from '../state/cluster-state.ts';

/**
 * Returns the resource with its overrides. An override on a group or clone applies to all resources in it, whatever
 * their configuration says.
 */
export function withResourceOverrides(state: ClusterState, resource: ResourceModel): ResourceModel {
  const { overrides } = state.committed;
  const { restarts } = state.transition;
  if (overrides.length + restarts.length === 0) return resource;
  return withSettings(resource, (id) => {
    const has = (kind: 'maintenance' | 'stop'): boolean =>
      overrides.some((each) => each.kind === kind && each.resource === id);
    const isStopped = has('stop') || restarts.some((restart) => restart.resource === id);
    return { ...(has('maintenance') && { maintenance: true }), ...(isStopped && { targetRole: 'Stopped' }) };
  });
}

/** Changes settings throughout a resource. Those of a group or clone also apply to all resources in it. */
export function withSettings<Model extends ResourceModel>(
  resource: Model,
  settingsOf: (id: string) => Settings,
): Model {
  const own = settingsOf(resource.id);
  const inner = <Part extends ResourceModel>(part: Part): Part =>
    withSettings(part, (id) => ({ ...own, ...settingsOf(id) }));
  const settings = { ...resource.settings, ...own };
  if (resource.kind === 'group') return { ...resource, settings, members: resource.members.map(inner) };
  return resource.kind === 'clone'
    ? { ...resource, settings, child: inner(resource.child) }
    : { ...resource, settings };
}
