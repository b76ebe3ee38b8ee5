/** Finds the DRBD volumes that must be promoted on one node, because a resource needs all of them there. */
import { type ClusterConfiguration, placedPrimitive, replicatedDisks, serviceLayout, topLevelOf } from '@nyx/config';
import { memoized } from '@nyx/foundation';

/**
 * Returns sets of at least two clone IDs, the largest first. Sets that share a volume are also returned as their union,
 * because moving only one of them would stop the users of the other.
 */
export const volumeSets = memoized((configuration: ClusterConfiguration): readonly (readonly string[])[] => {
  const uses = replicatedDisks(configuration)
    .filter(({ primitive }) => placedPrimitive(configuration, primitive)?.clone?.promotion?.maximum === 1)
    .flatMap(({ resource: volume }) => [...usersOf(configuration, volume)].map((user) => ({ user, volume })));
  const sets = [...Map.groupBy(uses, ({ user }) => user).values()].map((own) => own.map(({ volume }) => volume));
  const unions = new Map<string, readonly string[]>();
  for (const set of sets) {
    const union = [...new Set(set.flatMap((volume) => unions.get(volume) ?? volume))];
    for (const volume of union) unions.set(volume, union);
  }
  const all = [...unions.values(), ...sets].map((set) => [...new Set(set)].toSorted());
  return [...new Map(all.map((set) => [set.join(' '), set])).values()]
    .filter((set) => set.length > 1)
    .toSorted((left, right) => right.length - left.length);
});

/** Returns the volume and the top-level resources that mandatory colocations tie to its promoted instance. */
function usersOf(configuration: ClusterConfiguration, volume: string): ReadonlySet<string> {
  const { members, neededBy } = serviceLayout(configuration);
  const users = new Set([volume]);
  for (const user of users) {
    const needs = members.get(user)?.flatMap(({ primitive }) => neededBy.get(primitive.id) ?? []) ?? [];
    for (const { by, dependent, acceptsUnpromoted } of needs) {
      const placed = placedPrimitive(configuration, dependent);
      if (placed && by === 'colocation' && !acceptsUnpromoted) users.add(topLevelOf(placed));
    }
  }
  return users;
}
