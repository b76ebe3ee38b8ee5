/** Resource lookups in a configuration that may be only partly valid. Shared by several checks. */

import { memoized } from '@nyx/foundation';
import type { Path } from '../document/places.ts';
import type { PartialDocument } from '../schema/document-schema.ts';
import { readEntriesOf, readItems } from './check-context.ts';

export type PartialResource = NonNullable<NonNullable<PartialDocument['resources']>[string]>;
type PartialGroup = Extract<PartialResource, { readonly group?: unknown }>;
export type PartialClone = Extract<PartialResource, { readonly clone?: unknown } | { readonly promotable?: unknown }>;
/** The keys of a primitive that are the same at the top level, in a group and in a clone. */
export type PartialPrimitive = Pick<
  Extract<PartialResource, { readonly agent?: unknown }>,
  'agent' | 'parameters' | 'parameters-on' | 'operations' | 'target-role' | 'monitor-url' | 'files'
>;

/** A primitive with its path and the clone that contains it, if any. */
export interface FoundPrimitive {
  readonly path: Path;
  readonly primitive: PartialPrimitive;
  readonly clone: PartialClone | null;
}

/** Returns all primitives, including group members and cloned primitives. Most checks need them. */
export const readPrimitives = memoized((document: PartialDocument): readonly FoundPrimitive[] =>
  readEntriesOf(document.resources).flatMap(([id, resource]): readonly FoundPrimitive[] => {
    const path = ['resources', id];
    const clone = isCloneEntry(resource) ? resource : null;
    if (isGroup(resource)) {
      const members = readEntriesOf(resource.group);
      return members.map(([member, primitive]) => ({ path: [...path, 'group', member], primitive, clone }));
    }
    if (clone === null) return [{ path, primitive: resource as PartialPrimitive, clone }];
    return clone.primitive ? [{ path: [...path, 'primitive'], primitive: clone.primitive, clone }] : [];
  }),
);

/** Returns all resource IDs, including those of group members and of resources that could not be parsed. */
export function resourceIds(document: PartialDocument): readonly string[] {
  return Object.entries(document.resources ?? {}).flatMap(([id, resource]) => [
    id,
    ...(isGroup(resource) ? Object.keys(resource.group ?? {}) : []),
  ]);
}

/** Counts groups, their members and primitives. Those of a clone count once for each instance. */
export function countResources(document: PartialDocument): number {
  const instancesOf = (clone: PartialClone): number =>
    ('promotable' in clone ? clone.promotable : 'clone' in clone ? clone.clone : undefined)?.instances ??
    Object.keys(document.nodes ?? {}).length;
  return Object.entries(document.resources ?? {}).reduce((sum, [id, resource]) => {
    const copies = resource && isCloneEntry(resource) ? instancesOf(resource) : 1;
    return sum + copies * (1 + membersOf(document, id).length);
  }, 0);
}

/** Returns the IDs of a group's members in order, or an empty list if the resource is not a group. */
export function membersOf(document: PartialDocument, id: string): readonly string[] {
  const resource = document.resources?.[id];
  return isGroup(resource) ? Object.keys(resource.group ?? {}) : [];
}

/** True if the resource is promotable. Also true if it could not be parsed, to avoid follow-on errors. */
export function isPromotable(document: PartialDocument, id: string): boolean {
  const [, resource] =
    Object.entries(document.resources ?? {}).find(([top]) => top === id || membersOf(document, top).includes(id)) ?? [];
  return resource === undefined || 'promotable' in resource;
}

/** True for a group or a cloned group. */
export const isGroup = (resource: PartialResource | undefined): resource is PartialGroup =>
  resource !== undefined && 'group' in resource;

export const isCloneEntry = (resource: PartialResource): resource is PartialClone =>
  'clone' in resource || 'promotable' in resource;

/** Returns the monitor operations of a primitive with their paths. */
export function monitorsOf({ path, primitive }: FoundPrimitive) {
  const monitor = primitive.operations?.monitor;
  const place = [...path, 'operations', 'monitor'];
  if (!Array.isArray(monitor)) return monitor === undefined ? [] : [{ path: place as Path, monitor }];
  return readItems(monitor).map(([index, each]) => ({ path: [...place, index] as Path, monitor: each }));
}

/** A resource or fence device in the configuration, with the agent that it uses. */
export interface AgentUse {
  readonly path: Path;
  readonly kind: 'resource' | 'fence';
  readonly agent: string;
  /** The parameters as written; a secret is an object. `undefined` if they are absent or could not be parsed. */
  readonly parameters: Readonly<Record<string, unknown>> | undefined;
  /** Parameter overrides, by node name or condition. */
  readonly 'parameters-on'?: Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>> | undefined;
}
