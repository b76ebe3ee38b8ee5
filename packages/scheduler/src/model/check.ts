/**
 * Rejects inconsistent cluster models. A dangling reference, such as a constraint on a resource that is not configured,
 * is not an error: it just has no effect.
 */
import { NyxError } from '@nyx/foundation';
import type { ClusterModel } from './cluster-model.ts';
import type { ResourceModel } from './resource.ts';

/** Throws `NYX_SCHEDULER_INVALID_MODEL` if a node name or resource ID is duplicated. */
export function checkModel(model: ClusterModel): void {
  refuseTwice(
    model.nodes.map((node) => node.name),
    'node',
  );
  refuseTwice(model.resources.flatMap(idsOf), 'resource');
}

function refuseTwice(names: readonly string[], what: string): void {
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) {
      throw new NyxError('NYX_SCHEDULER_INVALID_MODEL', `the ${what} "${name}" is defined twice`, {
        data: { name },
      });
    }
    seen.add(name);
  }
}

function idsOf(resource: ResourceModel): readonly string[] {
  switch (resource.kind) {
    case 'primitive':
      return [resource.id];
    case 'group':
      return [resource.id, ...resource.members.flatMap(idsOf)];
    case 'clone':
      return [resource.id, ...idsOf(resource.child).slice(resource.child.id === resource.id ? 1 : 0)];
  }
}
