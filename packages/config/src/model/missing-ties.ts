/** Finds the resources that need something on their own node, and lack the constraints that provide it. */
import { inSteps, listedInFull, memoized, t } from '@nyx/foundation';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { ancestorsOf, clusterPaths, isFilesystem } from './cluster-paths.ts';
import { type PlacedPrimitive, placedPrimitive, placedPrimitives } from './effective-meta.ts';
import { isAddressAgent } from './floating-addresses.ts';
import { DRBD_AGENT } from './replicated-disks.ts';
import { serviceLayout, topLevelOf } from './service-layout.ts';
import { isColocated, isOrdered, stopsAfterDemotion } from './ties.ts';

export interface MissingTie {
  readonly code: 'NYX_CONFIG_DRBD_CONSTRAINTS' | 'NYX_CONFIG_MISSING_CONSTRAINT';
  /** A complete sentence without the final period. */
  readonly problem: string;
  /** The top-level resource that lacks the constraints. */
  readonly dependent: string;
  /** What it must be colocated with, such as `promoted data`, unless it is. */
  readonly colocation: string | null;
  /** The two steps of the order that it lacks. */
  readonly order: readonly [first: string, then: string] | null;
  /** The order must not be reversed for the opposite actions. */
  readonly isOneWay?: true;
}

/** Returns at most one for each top-level resource and each resource that it needs. */
export const missingTies = memoized((configuration: ClusterConfiguration): readonly MissingTie[] => {
  const all = [...drbdTies(configuration), ...fileSystemTies(configuration), ...replicationTies(configuration)];
  const alike = Map.groupBy(
    all,
    ({ dependent, colocation, order }) => `${dependent} ${(colocation ?? order?.[0])?.split(' ').at(-1)}`,
  );
  return [...alike.values()].flatMap((ties) => ties.slice(0, 1));
});

const textsOf = ({ primitive: { parameters, parametersOn } }: PlacedPrimitive): readonly string[] =>
  [parameters, ...Object.values(parametersOn)].flatMap(Object.values).filter((value) => typeof value === 'string');

const DEVICE = /\/dev\/drbd(?:\/by-res\/([\w.+-]+))?[\w/.+-]*/;

/**
 * Only `/dev/drbd/by-res/NAME` names its volume, so constraints with any one volume are enough for other devices.
 * `VOLUME` stands for a volume that the configuration does not show.
 */
function drbdTies(configuration: ClusterConfiguration): readonly MissingTie[] {
  const all = placedPrimitives(configuration);
  const volumes = all.filter(({ primitive, clone }) => primitive.agent === DRBD_AGENT && clone?.promotion);
  return all.flatMap((placed) => {
    const { id, agent } = placed.primitive;
    const [device, name] =
      textsOf(placed)
        .map((text) => DEVICE.exec(text))
        .find(Boolean) ?? [];
    if (device === undefined || agent === DRBD_AGENT) return [];
    const ties = volumes
      .filter(({ primitive }) => name === undefined || primitive.parameters.drbd_resource === name)
      .map((volume) => ({
        volume: topLevelOf(volume),
        hasColocation: isColocated(configuration, placed, volume),
        hasOrder: isOrdered(configuration, placed, volume),
      }));
    if (ties.some(({ hasColocation, hasOrder }) => hasColocation && hasOrder)) return [];
    const begun = ties.length === 1 ? ties[0] : ties.find((tie) => tie.hasColocation || tie.hasOrder);
    const { volume = 'VOLUME', hasColocation, hasOrder } = begun ?? {};
    const dependent = topLevelOf(placed);
    return {
      code: 'NYX_CONFIG_DRBD_CONSTRAINTS',
      problem:
        ties.length === 0
          ? t`${id} uses ${device}, but no resource promotes that DRBD volume`
          : t`${id} uses ${device}, so it must be colocated with the promoted DRBD volume and ordered after its promotion`,
      dependent,
      colocation: hasColocation ? null : `promoted ${volume}`,
      order: hasOrder ? null : [`promote ${volume}`, dependent],
    };
  });
}

/** A path after a colon is on another host or in a container, as in `server:/export`. */
const PATH = /(?<=^|[\s,="'])\/[^\s,:"']*/g;

/** A clone runs on every node, so no colocation could help it. */
function fileSystemTies(configuration: ClusterConfiguration): readonly MissingTie[] {
  const mounts = clusterPaths(configuration).filter(({ placed }) => isFilesystem(placed.primitive));
  const byPath = Map.groupBy(mounts, ({ path }) => path);
  const tie = (user: PlacedPrimitive, mounted: PlacedPrimitive, problem: string): MissingTie | [] => {
    if (user.clone || mounted.clone || isColocated(configuration, user, mounted)) return [];
    const [dependent, colocation] = [topLevelOf(user), topLevelOf(mounted)];
    const order = isOrdered(configuration, user, mounted) ? null : ([colocation, dependent] as const);
    return { code: 'NYX_CONFIG_MISSING_CONSTRAINT', problem, dependent, colocation, order };
  };
  const byName = (byPath.size === 0 ? [] : placedPrimitives(configuration)).flatMap((user) =>
    textsOf(user)
      .flatMap((text) => text.match(PATH) ?? [])
      .flatMap((path) => {
        // A file system needs the one that has its mount point. Several can take turns at one mount point.
        const othersAt = (each: string) => byPath.get(each)?.map(({ placed }) => placed) ?? [];
        const candidates = ancestorsOf(path)
          .map(othersAt)
          .find((all) => all.length > 0 && !all.includes(user));
        const [first] = candidates ?? [];
        if (!first || candidates?.some((each) => each.clone || isColocated(configuration, user, each))) return [];
        const [id, needed] = [user.primitive.id, first.primitive.id];
        return tie(user, first, t`${id} uses ${path} on the file system ${needed}, but is not colocated with it`);
      }),
  );
  const byOrder = mounts.flatMap(({ placed: mounted }) =>
    (serviceLayout(configuration).neededBy.get(mounted.primitive.id) ?? []).flatMap(({ by, dependent }) => {
      const user = by === 'order' && placedPrimitive(configuration, dependent);
      const problem = t`${dependent} starts after the file system ${mounted.primitive.id}, but is not colocated with it`;
      return user ? tie(user, mounted, problem) : [];
    }),
  );
  return [...byName, ...byOrder];
}

/**
 * A standby that has lost its connection cannot receive the primary's last records, and its promotion fails. PAF always
 * replicates through a floating address. `ocf:nyx:pgsqlms` acknowledges nothing that its standby lacks.
 */
function replicationTies(configuration: ClusterConfiguration): readonly MissingTie[] {
  const all = placedPrimitives(configuration);
  const primaries = all.filter(
    ({ primitive, clone }) => clone?.promotion && /^ocf:heartbeat:pgsql(ms)?$/.test(primitive.agent),
  );
  return primaries.flatMap((primary) => {
    const { agent, parameters } = primary.primitive;
    const addresses = all.filter(
      (each) =>
        isAddressAgent(each.primitive.agent) &&
        (agent.endsWith('ms') || each.primitive.parameters.ip === parameters.master_ip) &&
        isColocated(configuration, each, primary),
    );
    const [address] = addresses;
    if (!address || addresses.some((each) => stopsAfterDemotion(configuration, each, primary))) return [];
    const [dependent, database] = [topLevelOf(address), topLevelOf(primary)];
    // A symmetrical order after the promotion stops the address first, and would form a loop with the new one.
    const problem = t`${address.primitive.id} can stop before ${database} is demoted, so a standby that replicates through it cannot take over in a move. Any order that starts it after the promotion needs \`symmetrical: false\``;
    const order = [`demote ${database}`, `stop ${dependent}`] as const;
    return { code: 'NYX_CONFIG_MISSING_CONSTRAINT', problem, dependent, colocation: null, order, isOneWay: true };
  });
}

/** Returns the advice for a configuration file. */
export function constraintsToWrite({ dependent, colocation, order, isOneWay }: MissingTie): string {
  const missing = [
    ...(colocation ? [`\`{ colocate: ${dependent}, with: ${colocation} }\``] : []),
    ...(order ? [`\`{ order: [${order.join(', ')}]${isOneWay ? ', symmetrical: false' : ''} }\``] : []),
  ];
  return t`Add ${listedInFull(missing)} to \`constraints\`.`;
}

/** Returns the advice for a running cluster. */
export function constraintsToAdd({ dependent, colocation, order, isOneWay }: MissingTie): string {
  const steps = `${order?.join(' then ')}${isOneWay ? ' symmetrical false' : ''}`;
  return inSteps([
    ...(colocation ? [t`Add the colocation: [[nyxctl constraint add colocate ${dependent} with ${colocation}]]`] : []),
    ...(order ? [t`Add the order: [[nyxctl constraint add order ${steps}]]`] : []),
  ]);
}
