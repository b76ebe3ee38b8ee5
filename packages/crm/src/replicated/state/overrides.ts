/**
 * Finds the overrides that apply to a resource: those on the resource, its group or clone, its node, or the cluster.
 */

import { type ClusterConfiguration, type PlacedPrimitive, placedPrimitives } from '@nyx/config';
import { BY_CONFIGURATION, type Override } from '@nyx/contract';
import { indexBy } from '@nyx/foundation';
import type { ClusterState } from './cluster-state.ts';

type OverrideList = readonly Readonly<Override>[];

/** The names by which an override can refer to a primitive. */
export const namesOf = ({ primitive, group, clone }: PlacedPrimitive): readonly (string | null | undefined)[] => [
  primitive.id,
  group,
  clone?.id,
];

const inMaintenance = indexBy(({ meta }: PlacedPrimitive) => meta.maintenance);

/** The overrides that operators have set, plus the maintenance modes that the configuration sets. */
export function effectiveOverrides(
  { committed: { overrides, documentRevision } }: ClusterState,
  configuration: ClusterConfiguration,
): OverrideList {
  const written = (node: string | null, resource: string | null): Override => ({
    kind: 'maintenance',
    node,
    resource,
    by: BY_CONFIGURATION,
    reason: '',
    at: documentRevision?.at ?? '',
  });
  return [
    ...overrides,
    ...(configuration.maintenance ? [written(null, null)] : []),
    ...configuration.nodes.flatMap(({ name, maintenance }) => (maintenance ? [written(name, null)] : [])),
    ...inMaintenance(placedPrimitives(configuration), true).map(({ primitive }) => written(null, primitive.id)),
  ];
}

/**
 * Whether the cluster may start or stop any resource, now or once a change that waits for fencing is committed. If all
 * resources are unmanaged, there is nothing to take over.
 */
export function mayTakeOver(state: ClusterState, configuration: ClusterConfiguration): boolean {
  if (configuration.observing) return false;
  if (state.proposals.some(({ fencesFirst }) => fencesFirst)) return true;
  const overrides = effectiveOverrides(state, configuration);
  if (hasClusterMaintenance(overrides)) return false;
  const all = placedPrimitives(configuration);
  return all.length === 0 || all.some((placed) => unmanagedBy(state, configuration, placed, null) === null);
}

/**
 * Returns why Nyx must not start or stop the resource on the node: the maintenance mode that covers it, whether a
 * command or the configuration set it, or `is-managed: false`, which observing implies.
 * Returns `null` if the resource is managed. With `node`
 * set to `null`, the maintenance mode of single nodes is ignored.
 */
export function unmanagedBy(
  state: ClusterState,
  configuration: ClusterConfiguration,
  placed: PlacedPrimitive,
  node: string | null,
): Readonly<Override> | 'is-managed' | null {
  const maintenance = maintenanceOf(effectiveOverrides(state, configuration), placed, node);
  return maintenance ?? (placed.meta.isManaged ? null : 'is-managed');
}

export const isOfCluster = ({ node, resource }: Readonly<Override>): boolean => node === null && resource === null;

export const hasClusterMaintenance = (overrides: OverrideList): boolean =>
  overrides.some((override) => override.kind === 'maintenance' && isOfCluster(override));

/** The override that keeps the resource stopped, if any. */
export const stopOf = (overrides: OverrideList, placed: PlacedPrimitive): Readonly<Override> | undefined =>
  overrides.find(({ kind, resource }) => kind === 'stop' && namesOf(placed).includes(resource));

/** Whether the configuration or an override requires the resource to be stopped. */
export const isKeptStopped = ({ committed: { overrides } }: ClusterState, placed: PlacedPrimitive): boolean =>
  placed.meta.targetRole === 'Stopped' || stopOf(overrides, placed) !== undefined;

/** The override that puts the resource in maintenance mode on the node, if any. With a null node, on all nodes. */
export const maintenanceOf = (
  overrides: OverrideList,
  placed: PlacedPrimitive,
  node: string | null,
): Readonly<Override> | undefined =>
  overrides.find(
    (override) =>
      override.kind === 'maintenance' &&
      (isOfCluster(override) ||
        (override.resource === null ? override.node === node : namesOf(placed).includes(override.resource))),
  );

/** The node that has a committed promotion claim for the promotable resource, or `null`. */
export const claimantOf = ({ committed }: ClusterState, resource: string): string | null =>
  committed.overrides.find((each) => each.kind === 'promotion' && each.resource === resource)?.node ?? null;
