/** Gives each primitive its effective meta attributes, apart from those that vary with time. */

import { indexBy, memoized } from '@nyx/foundation';
import { inherit } from '@nyx/scheduler/rules';
import type {
  CloneConfiguration,
  ClusterConfiguration,
  PrimitiveConfiguration,
  ResourceMeta,
} from './cluster-configuration.ts';

/** A primitive with its effective meta attributes, and its group and clone, if any. */
export interface PlacedPrimitive {
  readonly primitive: PrimitiveConfiguration;
  readonly group: string | null;
  readonly clone: CloneConfiguration | null;
  readonly meta: ResourceMeta;
}

const resourcesWithId = indexBy(({ id }: { readonly id: string }): string | null => id);

/** Returns the clone, or else the group, that contains the primitive. */
export const parentOf = ({ resources }: ClusterConfiguration, { clone, group }: PlacedPrimitive) =>
  clone ?? resourcesWithId(resources, group)[0];

/**
 * True if the configuration lets the cluster manage at least one resource, or has no resources. Always false in
 * cluster-wide maintenance mode.
 */
export function managesSomething(configuration: ClusterConfiguration): boolean {
  if (configuration.maintenance) return false;
  const all = placedPrimitives(configuration);
  return all.length === 0 || all.some(({ meta }) => meta.isManaged && !meta.maintenance);
}

/**
 * True if the primitive is not cloned and its `multiple-active` policy is `stop-start`, including in all time-dependent
 * overrides.
 */
export function restartsIfTwice(configuration: ClusterConfiguration, placed: PlacedPrimitive): boolean {
  const conditional = conditionalSettings(configuration, placed);
  const all = [placed.meta, ...conditional.map(({ settings }) => settings)];
  return placed.clone === null && all.every(({ multipleActive = 'stop-start' }) => multipleActive === 'stop-start');
}

/** Returns the time-dependent overrides of the defaults, of the primitive's parent and of the primitive. */
export const conditionalSettings = (configuration: ClusterConfiguration, placed: PlacedPrimitive) =>
  [configuration.defaults, parentOf(configuration, placed)?.meta, placed.primitive.meta].flatMap(
    (meta) => meta?.when ?? [],
  );

const unmanaged = (placed: PlacedPrimitive): PlacedPrimitive => ({
  ...placed,
  meta: { ...placed.meta, isManaged: false },
});

/** Cached per configuration, because the scheduler looks up each resource often and configurations are immutable. */
const placedIn = memoized((configuration: ClusterConfiguration) => {
  const written = placeAll(configuration);
  const all = configuration.observing ? written.map(unmanaged) : written;
  return { all, byId: new Map<string, PlacedPrimitive>(all.map((each) => [each.primitive.id, each])) };
});

/** Returns all primitives with their effective meta attributes, in configuration order. */
export const placedPrimitives = (configuration: ClusterConfiguration): readonly PlacedPrimitive[] =>
  placedIn(configuration).all;

/** Returns the primitive with this ID. */
export const placedPrimitive = (configuration: ClusterConfiguration, id: string): PlacedPrimitive | undefined =>
  placedIn(configuration).byId.get(id);

function placeAll(configuration: ClusterConfiguration): readonly PlacedPrimitive[] {
  const { operationTimeoutMs: _, ...defaults } = configuration.defaults;
  return configuration.resources.flatMap((resource): readonly PlacedPrimitive[] => {
    const clone = resource.kind === 'clone' ? resource : null;
    const content = clone?.copied ?? resource;
    if (content.kind === 'clone') return [];
    const group = content.kind === 'group' ? content.id : null;
    return (content.kind === 'group' ? content.members : [content]).map((primitive) => ({
      primitive,
      group,
      clone,
      meta: inherit<ResourceMeta>(defaults, [primitive.meta, content.meta, resource.meta]),
    }));
  });
}
