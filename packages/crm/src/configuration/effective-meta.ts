/**
 * Which meta attributes hold for a resource: its own, else its group's, else the defaults of the cluster.
 */
import type {
  CloneConfiguration,
  ClusterConfiguration,
  PrimitiveConfiguration,
  ResourceMeta,
} from './cluster-configuration.ts';

/** A primitive, and the group that it is in and the clone that copies it, if any. */
export interface PlacedPrimitive {
  readonly primitive: PrimitiveConfiguration;
  readonly group: string | null;
  readonly clone: CloneConfiguration | null;
  readonly meta: ResourceMeta;
}

/** Whether a document lets anything be started or stopped. */
export function managesSomething(configuration: ClusterConfiguration): boolean {
  if (configuration.maintenance) return false;
  const all = placedPrimitives(configuration);
  return all.length === 0 || all.some(({ meta }) => meta.isManaged && !meta.maintenance);
}

/** Whether every copy of the primitive is stopped where it is found twice, at whatever time that is. */
export function restartsIfTwice({ defaults, resources }: ClusterConfiguration, placed: PlacedPrimitive): boolean {
  const group = resources.find(({ id }) => id === placed.group);
  const conditional = [defaults, group?.meta, placed.primitive.meta].flatMap((meta) => meta?.when ?? []);
  const all = [placed.meta, ...conditional.map(({ settings }) => settings)];
  return placed.clone === null && all.every(({ multipleActive = 'stop-start' }) => multipleActive === 'stop-start');
}

/** Whether the primitive moves without a stop, at some time at least. */
export function mayMigrate({ defaults, resources }: ClusterConfiguration, placed: PlacedPrimitive): boolean {
  const top = placed.clone ?? resources.find(({ id }) => id === placed.group);
  const conditional = [defaults, top?.meta, placed.primitive.meta].flatMap((meta) => meta?.when ?? []);
  return placed.meta.liveMigration || conditional.some(({ settings }) => settings.liveMigration === true);
}

interface Placed {
  readonly all: readonly PlacedPrimitive[];
  readonly byId: ReadonlyMap<string, PlacedPrimitive>;
}

/** A plan asks for each resource many times. Nobody changes a configuration, so it is worked out once for each. */
const known = new WeakMap<ClusterConfiguration, Placed>();

function placedIn(configuration: ClusterConfiguration): Placed {
  const before = known.get(configuration);
  if (before) return before;
  const all = placeAll(configuration);
  const placed = { all, byId: new Map(all.map((each) => [each.primitive.id, each])) };
  known.set(configuration, placed);
  return placed;
}

/** Every primitive with what holds for it, in the order as written, members in the order of their group. */
export const placedPrimitives = (configuration: ClusterConfiguration): readonly PlacedPrimitive[] =>
  placedIn(configuration).all;

/** The primitive of that id. */
export const placedPrimitive = (configuration: ClusterConfiguration, id: string): PlacedPrimitive | undefined =>
  placedIn(configuration).byId.get(id);

function placeAll(configuration: ClusterConfiguration): readonly PlacedPrimitive[] {
  const { operationTimeoutMs: _, ...defaults } = configuration.defaults;
  return configuration.resources.flatMap((resource): readonly PlacedPrimitive[] => {
    const clone = resource.kind === 'clone' ? resource : null;
    const content = clone?.copied ?? resource;
    const inherited = { ...defaults, ...resource.meta };
    if (content.kind === 'clone') return [];
    if (content.kind === 'primitive')
      return [{ primitive: content, group: null, clone, meta: { ...inherited, ...content.meta } }];
    return content.members.map((primitive) => ({
      primitive,
      group: content.id,
      clone,
      meta: { ...inherited, ...primitive.meta },
    }));
  });
}
