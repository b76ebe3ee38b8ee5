/** Applies operators' overrides to the scheduler's model: maintenance mode, stops and restarts. */
import type { MetaAttributes, ResourceModel } from '@nyx/scheduler';
import type { ClusterState } from '../state/cluster-state.ts';

/**
 * Returns the resource with its overrides. An override on a group or clone applies to all resources in it, whatever
 * their configuration says.
 */
export function heldResource<Model extends ResourceModel>(
  state: Pick<ClusterState, 'holds' | 'restarts'>,
  resource: Model,
  outer: MetaAttributes = {},
): Model {
  const { holds, restarts } = state;
  if (holds.length + restarts.length === 0) return resource;
  const isHeld = (wanted: 'maintenance' | 'stop'): boolean =>
    holds.some((hold) => hold.kind === wanted && hold.resource === resource.id);
  const isStopped = isHeld('stop') || restarts.some((restart) => restart.resource === resource.id);
  const held = {
    ...outer,
    ...(isHeld('maintenance') ? { maintenance: 'true' } : {}),
    ...(isStopped ? { 'target-role': 'Stopped' } : {}),
  };
  const meta = { ...resource.meta, ...held };
  if (resource.kind === 'group') {
    return { ...resource, meta, members: resource.members.map((member) => heldResource(state, member, held)) };
  }
  return resource.kind === 'clone'
    ? { ...resource, meta, child: heldResource(state, resource.child, held) }
    : { ...resource, meta };
}
