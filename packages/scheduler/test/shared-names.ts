/**
 * Renames each clone of a Pacemaker cluster to the ID of its cloned resource, as in Nyx, so that the plans of both can
 * be compared.
 */
import type { ClusterModel } from '../src/index.ts';

const NAMES_OF_RESOURCES: ReadonlySet<string> = new Set(['resource', 'dependent', 'primary', 'first', 'then']);

export function withSharedNames(model: ClusterModel): ClusterModel {
  const ids = new Map(
    model.resources.flatMap((each) => (each.kind === 'clone' ? [[each.id, each.child.id] as const] : [])),
  );
  const shared = (name: unknown): unknown => (typeof name === 'string' ? (ids.get(name) ?? name) : name);
  const rename = (key: string, part: unknown): unknown => {
    if (key === 'resources' && Array.isArray(part)) return part.map(shared);
    return NAMES_OF_RESOURCES.has(key) ? shared(part) : part;
  };
  return {
    ...model,
    resources: model.resources.map((each) => (each.kind === 'clone' ? { ...each, id: each.child.id } : each)),
    constraints: JSON.parse(JSON.stringify(model.constraints, rename)) as ClusterModel['constraints'],
  };
}
