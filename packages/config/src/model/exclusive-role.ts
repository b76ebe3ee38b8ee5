/** Determines which resources a node must stop before its peer may take over. */
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { placesOf, primitiveOf } from './instances.ts';
import { weakRequirementOf } from './requirements.ts';

/** Clones of these agents share storage through locks, which are released when their node counts as fenced. */
const LOCKING_AGENTS = /:(controld|lvmlockd|LVM-activate|Filesystem)$/;

/** The role of the resource that must not stay active on a node that counts as fenced, or `null` if there is none. */
export function exclusiveRole(configuration: ClusterConfiguration, resource: string): 'started' | 'promoted' | null {
  if (weakRequirementOf(configuration, resource) !== null) return null;
  const { running, promoted } = placesOf(configuration, resource);
  if (running < 2 || LOCKING_AGENTS.test(primitiveOf(configuration, resource)?.primitive.agent ?? '')) return 'started';
  return promoted > 0 ? 'promoted' : null;
}
