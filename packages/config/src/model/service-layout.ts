/** Derives the services from the resources and their mandatory constraints. See docs/reference/status.md. */
import { memoized } from '@nyx/foundation';
import { type ClusterConfiguration, type ConstraintConfiguration, SCORE_INFINITY } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from './effective-meta.ts';
import { floatingAddresses } from './floating-addresses.ts';

/** A top-level resource that clients use, with the resources that it needs. */
export interface ServiceDefinition {
  readonly id: string;
  /** Its own primitives, in start order. They include the floating addresses of a promotable clone. */
  readonly resources: readonly string[];
  /** The other primitives that it needs, directly or indirectly. */
  readonly dependencies: readonly string[];
  /** The top-level resources of both lists, its own first. */
  readonly parts: readonly string[];
}

/** The primitive `dependent` cannot run without the primitive `needed`. */
interface Need {
  readonly dependent: string;
  readonly needed: string;
  readonly by: 'group' | 'colocation' | 'order';
  /** An unpromoted instance of a promotable clone is enough. */
  readonly acceptsUnpromoted: boolean;
}

export interface ServiceLayout {
  /** In configuration order. Every primitive belongs to at least one. */
  readonly services: readonly ServiceDefinition[];
  /** The primitives of each top-level resource. */
  readonly members: ReadonlyMap<string, readonly PlacedPrimitive[]>;
  /** The services that each top-level resource is a part of. */
  readonly usersOf: ReadonlyMap<string, readonly string[]>;
  /** The direct needs, by the primitive that is needed. */
  readonly neededBy: ReadonlyMap<string, readonly Need[]>;
}

/** The id of the top-level resource that a primitive belongs to. */
export const topLevelOf = ({ primitive, group, clone }: PlacedPrimitive): string => clone?.id ?? group ?? primitive.id;

/** Computed once for each configuration. */
export const serviceLayout = memoized(buildLayout);

/** Whether `id` is a top-level resource that is no service, but only a part of services. */
export const isSupporting = (configuration: ClusterConfiguration, id: string): boolean =>
  serviceLayout(configuration).usersOf.get(id)?.includes(id) === false;

/** Returns the parts of each service that has one of these top-level resources as a part. */
export function partsOfUsers(configuration: ClusterConfiguration, tops: readonly string[]): readonly string[] {
  const { services, usersOf } = serviceLayout(configuration);
  const users = new Set(tops.flatMap((top) => usersOf.get(top) ?? []));
  return services.flatMap(({ id, parts }) => (users.has(id) ? parts : []));
}

function buildLayout(configuration: ClusterConfiguration): ServiceLayout {
  const all = placedPrimitives(configuration);
  const members = Map.groupBy(all, topLevelOf);
  const tops = new Map<string, string>(all.map((placed) => [placed.primitive.id, topLevelOf(placed)]));
  const needs = needsOf(configuration, members);
  const between = needs
    .map((need) => ({ ...need, dependent: tops.get(need.dependent) ?? '', needed: tops.get(need.needed) ?? '' }))
    .filter(({ dependent, needed }) => dependent !== needed);
  const direct = Map.groupBy(between, ({ dependent }) => dependent);
  const idsOf = (top: string): string[] => members.get(top)?.map(({ primitive }) => primitive.id) ?? [];
  const defined = new Map<string, ServiceDefinition>();
  const covered = new Set<string>();
  const addresses = addressesOfPrimaries(configuration, members, between);
  const define = (id: string): void => {
    const own = [id, ...(addresses.get(id) ?? [])];
    const parts = [...reachable(own, (each) => direct.get(each)?.map(({ needed }) => needed) ?? [])];
    for (const part of parts) covered.add(part);
    const dependencies = parts.slice(own.length).reverse().flatMap(idsOf);
    defined.set(id, { id, resources: own.flatMap(idsOf), dependencies, parts });
  };
  const supporting = new Set([
    ...supportingResources(configuration, members, between),
    ...[...addresses.values()].flat(),
  ]);
  for (const id of addresses.keys()) supporting.delete(id);
  for (const id of members.keys()) if (!supporting.has(id)) define(id);
  // In a cycle of colocations, every resource supports another. Clients use the group, not the volume that follows it.
  const isClone = (id: string): number => Number(Boolean(members.get(id)?.[0]?.clone));
  const clonesLast = [...members.keys()].sort((one, other) => isClone(one) - isClone(other));
  for (const id of clonesLast) if (!covered.has(id)) define(id);
  const services = [...members.keys()].flatMap((id) => defined.get(id) ?? []);
  const usersOf = new Map([...members.keys()].map((id): [string, string[]] => [id, []]));
  for (const { id, parts } of services) for (const part of parts) usersOf.get(part)?.push(id);
  return { services, members, usersOf, neededBy: Map.groupBy(needs, ({ needed }) => needed) };
}

function reachable(start: readonly string[], next: (id: string) => readonly string[]): ReadonlySet<string> {
  const found = new Set(start);
  for (const id of found) for (const other of next(id)) found.add(other);
  return found;
}

function needsOf(configuration: ClusterConfiguration, members: ServiceLayout['members']): readonly Need[] {
  const named = new Map(members);
  for (const placed of placedPrimitives(configuration)) named.set(placed.primitive.id, [placed]);
  const need = (by: Need['by'], dependent: string, needed: string, isPromoted: boolean): readonly Need[] => {
    const first = named.get(dependent)?.[0];
    // A colocation follows the first member of a group, and an order waits for the last.
    const other = named.get(needed)?.at(by === 'order' ? -1 : 0);
    if (!first || !other) return [];
    const acceptsUnpromoted = other.clone?.promotion != null && !isPromoted;
    return [{ by, dependent: first.primitive.id, needed: other.primitive.id, acceptsUnpromoted }];
  };
  const ofConstraint = (each: ConstraintConfiguration): readonly Need[] => {
    if (each.kind === 'colocation' && each.score >= SCORE_INFINITY)
      return need('colocation', each.dependent, each.primary, each.primaryRole === 'Promoted');
    if (each.kind !== 'order' || each.strictness !== 'mandatory' || !each.symmetrical) return [];
    const starts = (index: number) =>
      each.stages[index]?.steps.filter(({ action }) => action === 'start' || action === 'promote') ?? [];
    return each.stages.flatMap(({ isOneEnough, steps }, index) =>
      (isOneEnough && steps.length > 1 ? [] : starts(index)).flatMap((first) =>
        starts(index + 1).flatMap((then) => need('order', then.resource, first.resource, first.action === 'promote')),
      ),
    );
  };
  const inGroups = [...members.values()].flatMap((group) =>
    group.flatMap(({ primitive }, index) => need('group', primitive.id, group[index - 1]?.primitive.id ?? '', true)),
  );
  return [...inGroups, ...configuration.constraints.flatMap(ofConstraint)];
}

/**
 * Returns the floating addresses of each promotable clone that clients use, such as a database. That service has the clone's
 * name. Such a clone has a client probe, or runs nothing else beside its promoted instance.
 */
function addressesOfPrimaries(
  configuration: ClusterConfiguration,
  members: ServiceLayout['members'],
  needs: readonly Need[],
): ReadonlyMap<string, readonly string[]> {
  const addresses = new Set(floatingAddresses(configuration).map(({ resource }) => resource));
  const published = new Set(configuration.clients.map(({ service }) => service));
  const colocations = Map.groupBy(
    needs.filter(({ by }) => by === 'colocation'),
    ({ needed }) => needed,
  );
  const isBareAddress = ({ dependent, acceptsUnpromoted }: Need): boolean =>
    addresses.has(dependent) && !acceptsUnpromoted && !published.has(dependent) && !colocations.has(dependent);
  return new Map(
    [...colocations]
      .filter(([id, all]) => members.get(id)?.[0]?.clone?.promotion && (published.has(id) || all.every(isBareAddress)))
      .map(([id, all]) => [id, [...new Set(all.filter(isBareAddress).map(({ dependent }) => dependent))]]),
  );
}

/** Returns the top-level resources that only serve other resources on the same node, such as a disk. */
function supportingResources(
  configuration: ClusterConfiguration,
  members: ServiceLayout['members'],
  needs: readonly Need[],
): ReadonlySet<string> {
  const addresses = new Set(floatingAddresses(configuration).map(({ resource }) => resource));
  const published = new Set(configuration.clients.map(({ service }) => service));
  const users = Map.groupBy(needs, ({ needed }) => needed);
  const colocatedWith = (id: string): readonly string[] =>
    users.get(id)?.flatMap(({ by, dependent }) => (by === 'colocation' ? dependent : [])) ?? [];
  const onlySupports = ([id, own]: readonly [string, readonly PlacedPrimitive[]]): boolean => {
    const dependents = colocatedWith(id).map((each) => members.get(each) ?? []);
    if (dependents.length === 0 || published.has(id)) return false;
    const local = reachable([id], colocatedWith);
    if (users.get(id)?.some(({ dependent }) => !local.has(dependent))) return false;
    if (own[0]?.clone) return true;
    if (own.length > 1 && own.some(({ primitive }) => addresses.has(primitive.id))) return false;
    // An add-on, such as a spare or a backup job next to a group, does not give the service its name.
    return dependents.some(
      ([first, second]) => first?.meta.critical && first.meta.targetRole !== 'Stopped' && (second || own.length === 1),
    );
  };
  return new Set([...members].filter(onlySupports).map(([id]) => id));
}
