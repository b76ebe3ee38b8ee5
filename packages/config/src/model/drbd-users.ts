/** Finds the resources that use a DRBD device without the constraints that tie them to its promotion. */
import { inSteps, listedInFull, memoized, t } from '@nyx/foundation';
import { type ClusterConfiguration, type InstanceRole, SCORE_INFINITY } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from './effective-meta.ts';
import { DRBD_AGENT } from './replicated-disks.ts';
import { serviceLayout, topLevelOf } from './service-layout.ts';

export interface UntiedDrbdUser {
  readonly placed: PlacedPrimitive;
  /** A complete sentence without the final period. */
  readonly problem: string;
  /** The top-level resource of the user. */
  readonly dependent: string;
  /** The promotable clone, or the placeholder `VOLUME` if the configuration does not show which one has the device. */
  readonly volume: string;
  readonly lacksColocation: boolean;
  readonly lacksOrder: boolean;
}

const DEVICE = /\/dev\/drbd(?:\/by-res\/([\w.+-]+))?[\w/.+-]*/;

/**
 * Returns at most one user for each top-level resource and volume. Only `/dev/drbd/by-res/NAME` names its volume, so
 * constraints with any one volume are enough for other devices.
 */
export const untiedDrbdUsers = memoized((configuration: ClusterConfiguration): readonly UntiedDrbdUser[] => {
  const all = placedPrimitives(configuration);
  const volumes = all.filter(({ primitive, clone }) => primitive.agent === DRBD_AGENT && clone?.promotion);
  const untied = all.flatMap((placed) => {
    const [device, name] = deviceOf(placed) ?? [];
    if (device === undefined) return [];
    const ties = volumes
      .filter(({ primitive }) => name === undefined || primitive.parameters.drbd_resource === name)
      .map((volume) => ({
        volume: topLevelOf(volume),
        lacksColocation: !isColocated(configuration, placed, volume),
        lacksOrder: !isOrdered(configuration, placed, volume),
      }));
    if (ties.some(({ lacksColocation, lacksOrder }) => !lacksColocation && !lacksOrder)) return [];
    const begun = ties.length === 1 ? ties[0] : ties.find((tie) => !tie.lacksColocation || !tie.lacksOrder);
    const { id } = placed.primitive;
    const problem =
      ties.length === 0
        ? t`${id} uses ${device}, but no resource promotes that DRBD volume`
        : t`${id} uses ${device}, so it must be colocated with the promoted DRBD volume and ordered after its promotion`;
    const tie = begun ?? { volume: 'VOLUME', lacksColocation: true, lacksOrder: true };
    return { placed, problem, dependent: topLevelOf(placed), ...tie };
  });
  const alike = Map.groupBy(untied, ({ dependent, volume }) => `${dependent} ${volume}`);
  return [...alike.values()].flatMap((users) => users.slice(0, 1));
});

function deviceOf({ primitive: { agent, parameters, parametersOn } }: PlacedPrimitive): RegExpExecArray | undefined {
  if (agent === DRBD_AGENT) return undefined;
  return [parameters, ...Object.values(parametersOn)]
    .flatMap(Object.values)
    .flatMap((value) => (typeof value === 'string' ? [DEVICE.exec(value)] : []))
    .find((match) => match !== null);
}

/** Names the instances of a top-level resource in one role, or all of them. */
const instances = (top: string, role: InstanceRole | null): string => `${top} ${role}`;

/** The mandatory colocations on one node, by their dependent. A constraint on a member binds its whole group. */
const colocationsOf = memoized((configuration: ClusterConfiguration) => {
  const tops = new Map<string, string>(
    placedPrimitives(configuration).map((each) => [each.primitive.id, topLevelOf(each)]),
  );
  const colocations = configuration.constraints.flatMap((each) => {
    if (each.kind !== 'colocation' || each.score < SCORE_INFINITY || each.by !== null) return [];
    const [dependent, primary] = [tops.get(each.dependent) ?? each.dependent, tops.get(each.primary) ?? each.primary];
    const isClone = Boolean(serviceLayout(configuration).members.get(primary)?.[0]?.clone);
    return {
      dependent: instances(dependent, each.dependentRole),
      primary: instances(primary, each.primaryRole),
      isOneNode: !isClone || each.primaryRole === 'Promoted',
    };
  });
  return Map.groupBy(colocations, ({ dependent }) => dependent);
});

/** True if one of the two follows the other, or both follow a third that runs on one node, directly or indirectly. */
function isColocated(configuration: ClusterConfiguration, user: PlacedPrimitive, volume: PlacedPrimitive): boolean {
  const anchorsOf = (start: string): ReadonlySet<string> => {
    const [reached, anchors] = [new Set([start]), new Set([start])];
    for (const each of reached) {
      for (const { primary, isOneNode } of colocationsOf(configuration).get(each) ?? []) {
        reached.add(primary);
        if (isOneNode) anchors.add(primary);
      }
    }
    return anchors;
  };
  const ofVolume = anchorsOf(instances(topLevelOf(volume), 'Promoted'));
  return [...anchorsOf(instances(topLevelOf(user), null))].some((anchor) => ofVolume.has(anchor));
}

function isOrdered(configuration: ClusterConfiguration, user: PlacedPrimitive, volume: PlacedPrimitive): boolean {
  const later = new Set<string>([volume.primitive.id]);
  for (const id of later)
    for (const { dependent, by, acceptsUnpromoted } of serviceLayout(configuration).neededBy.get(id) ?? [])
      if (by !== 'colocation' && !(id === volume.primitive.id && acceptsUnpromoted)) later.add(dependent);
  return later.has(user.primitive.id);
}

/** Returns the advice for a configuration file. */
export function drbdConstraintsToWrite({ dependent, volume, lacksColocation, lacksOrder }: UntiedDrbdUser): string {
  const missing = [
    ...(lacksColocation ? [`\`{ colocate: ${dependent}, with: promoted ${volume} }\``] : []),
    ...(lacksOrder ? [`\`{ order: [promote ${volume}, ${dependent}] }\``] : []),
  ];
  return t`Add ${listedInFull(missing)} to \`constraints\`.`;
}

/** Returns the advice for a running cluster. */
export const drbdConstraintsToAdd = ({ dependent, volume, lacksColocation, lacksOrder }: UntiedDrbdUser): string =>
  inSteps([
    ...(lacksColocation
      ? [t`Add the colocation: [[nyxctl constraint add colocate ${dependent} with promoted ${volume}]]`]
      : []),
    ...(lacksOrder ? [t`Add the order: [[nyxctl constraint add order promote ${volume} then ${dependent}]]`] : []),
  ]);
