/** Converts Pacemaker resource and node names to valid Nyx names. */
import { isIdentifier, isNodeName } from '@nyx/foundation';
import type { ResourceModel } from '@nyx/scheduler';

/** Maps each ID to a unique valid name. An ID that is already valid is kept. */
export function usableNames(
  ids: readonly string[],
  kind: 'resource' | 'node',
): { readonly nameOf: (id: string) => string; readonly renamed: ReadonlyMap<string, string> } {
  const names = new Map<string, string>();
  const taken = new Set(ids);
  for (const id of ids) {
    const wanted = kind === 'resource' ? asIdentifier(id) : asNodeName(id);
    let name = wanted;
    for (let count = 2; name !== id && taken.has(name); count += 1) name = `${wanted}-${count}`;
    taken.add(name);
    names.set(id, name);
  }
  return {
    nameOf: (id) => names.get(id) ?? id,
    renamed: new Map([...names].filter(([id, name]) => id !== name)),
  };
}

function asIdentifier(id: string): string {
  if (isIdentifier(id)) return id;
  const cleaned = id.replaceAll(/[^A-Za-z0-9_.-]/g, '-');
  return /^[A-Za-z_]/.test(cleaned) ? cleaned : `r-${cleaned}`;
}

function asNodeName(id: string): string {
  if (isNodeName(id) && /[A-Za-z]/.test(id)) return id;
  const cleaned = id.replaceAll(/[^A-Za-z0-9.-]/g, '-').replaceAll(/^[^A-Za-z0-9]+|[^A-Za-z0-9]+$/g, '');
  return /[A-Za-z]/.test(cleaned) ? cleaned : `node-${cleaned}`;
}

/** Returns the IDs of a resource and of all resources that it contains. */
export function idsWithin(resource: ResourceModel): readonly string[] {
  switch (resource.kind) {
    case 'primitive':
      return [resource.id];
    case 'group':
      return [resource.id, ...resource.members.map(({ id }) => id)];
    case 'clone':
      return [resource.id, ...idsWithin(resource.child)];
  }
}
