/**
 * Decides which nodes have access to shared storage or networks, which must be unfenced, and which must stop their
 * resources first.
 *
 * A device with `unfence` revokes a node's access but leaves it running. If the node were unfenced with its old
 * resources still running, it would flush pending writes over data that other nodes have written since.
 */

import {
  type ClusterConfiguration,
  devicesFor,
  fencingLevelOf,
  placesOf,
  primitiveOf,
  unfencingDevices,
  withHonoredRequirements,
} from '@nyx/config';
import type { GraphAction } from '@nyx/scheduler';
import { phraseText } from '../../reporting/phrases.ts';
import { type AccessRecord, isUnfencing, NO_ACCESS } from '../machines/access-region.ts';
import { isOnline } from '../machines/node-machine.ts';
import {
  type ClusterState,
  findNode,
  isBeingFenced,
  isNodeFabricFenced,
  type NodeRecord,
} from '../state/cluster-state.ts';
import { listFailures } from '../state/failures.ts';
import { makesRun, mayRunAt, mayRunOn, operationsInFlight } from '../state/instance-queries.ts';
import { isProbed } from './safety.ts';

/**
 * Serializes the settings of the node's fabric fence devices. If they change, the node must be unfenced again. Empty if
 * it has no such device.
 */
export function accessDefinitionOf(configuration: ClusterConfiguration, node: string): string {
  const devices = unfencingDevices(configuration, node);
  if (devices.length === 0) return '';
  return JSON.stringify(
    devices.map(({ id, agent, parameters, plugs }) => [id, agent, parameters, plugs[node] ?? null]),
  );
}

/** The access record of the node's current incarnation. A record of fabric fencing applies to every incarnation. */
export function accessRecord(state: ClusterState, node: string): AccessRecord {
  const { access = NO_ACCESS, incarnation } = findNode(state, node) ?? {};
  return access.phase === 'fabric-fenced' || access.incarnation === incarnation ? access : NO_ACCESS;
}

export const isBeingUnfenced = (state: ClusterState, node: string): boolean => isUnfencing(accessRecord(state, node));

/** Whether the node was unfenced in its current incarnation, and is not known to have been fabric-fenced since. */
export const hasAccess = (state: ClusterState, node: string): boolean => accessRecord(state, node).unfencedMs !== null;

/**
 * Whether a resource requires unfencing. A resource that was removed from the configuration is assumed to require it.
 */
function needsAccess(configuration: ClusterConfiguration, resource: string): boolean {
  const requires = primitiveOf(withHonoredRequirements(configuration), resource)?.meta.requires ?? null;
  return requires === null || requires === 'unfencing';
}

/**
 * The resources that may be running on the node, or `null` until its probes and other operations (except monitors) have
 * finished.
 */
function resourcesToStop(
  state: ClusterState,
  configuration: ClusterConfiguration,
  node: string,
): readonly string[] | null {
  const isBusy = operationsInFlight(state).some((operation) => operation.node === node && operation.kind !== 'monitor');
  return isBusy || !isProbed(state, configuration, node) ? null : mayRunOn(state, node);
}

/** Whether the node needs unfencing now. `dc/fencing/unfencing-reconciler.ts` decides when a failed attempt is retried. */
export function mustBeUnfenced(state: ClusterState, configuration: ClusterConfiguration, node: NodeRecord): boolean {
  // Pacemaker may have revoked the node's access, and Nyx would not know.
  if (configuration.observing) return false;
  const definition = accessDefinitionOf(configuration, node.name);
  if (node.condition !== 'online' || isBeingFenced(state, node.name)) return false;
  const record = accessRecord(state, node.name);
  // This applies even if the device was removed from the configuration since. Only the stops were outstanding then.
  if (record.phase === 'fabric-fenced') return resourcesToStop(state, configuration, node.name)?.length === 0;
  if (definition === '' || isUnfencing(record)) return false;
  if (record.phase === 'unknown') return runsExclusively(state, configuration, node.name);
  return record.phase !== 'unfenced' || record.definition !== definition;
}

/** Whether the node's resources are known, and none of its exclusive resources may also be running on another node. */
function runsExclusively(state: ClusterState, configuration: ClusterConfiguration, node: string): boolean {
  const running = resourcesToStop(state, configuration, node);
  if (running === null) return false;
  const isUnobserved = (other: NodeRecord): boolean =>
    other.uncertain || (isOnline(other) && !isProbed(state, configuration, other.name));
  const isElsewhere = (resource: string): boolean =>
    state.nodes.some((other) => other.name !== node && (isUnobserved(other) || mayRunAt(state, resource, other.name)));
  return running.every(
    (resource) =>
      !primitiveOf(configuration, resource) || placesOf(configuration, resource).running > 1 || !isElsewhere(resource),
  );
}

/** The fence agent's error if unfencing failed in the node's current incarnation, otherwise `null`. */
export function unfencingError(state: ClusterState, configuration: ClusterConfiguration, node: string): string | null {
  return accessDefinitionOf(configuration, node) === '' ? null : accessRecord(state, node).failure;
}

/** Describes why the node is waiting for unfencing. Returns `null` if it is unfenced or needs no unfencing. */
export function describeAccessWait(
  state: ClusterState,
  configuration: ClusterConfiguration,
  node: string,
): string | null {
  const record = accessRecord(state, node);
  if (record.phase !== 'fabric-fenced') {
    const wasUnfenced = record.phase === 'unfenced' || record.phase === 'unverified' || record.phase === 'unknown';
    if (accessDefinitionOf(configuration, node) === '' || wasUnfenced || configuration.observing) return null;
    return record.failure
      ? phraseText('unfencing-retried', { node, error: record.failure })
      : phraseText('being-unfenced', { node });
  }
  const stuck = describeFailedStops(state, node);
  if (stuck === null) return phraseText('unfencing-awaits-stops', { node });
  return phraseText('unfencing-blocked', { node, stuck });
}

/** Lists the failed stops on a fabric-fenced node, with their reasons. Returns `null` if there are none. */
export function describeFailedStops(state: ClusterState, node: string): string | null {
  if (!isNodeFabricFenced(state, node)) return null;
  const failed = listFailures(state).filter((failure) => failure.node === node && failure.operation === 'stop');
  return failed.length === 0 ? null : failed.map(({ resource, reason }) => `${resource} (${reason})`).join(', ');
}

/**
 * Whether the action must wait because its node is not unfenced yet, or is due to be unfenced again with changed
 * devices.
 */
export function awaitsAccess(
  state: ClusterState,
  configuration: ClusterConfiguration,
  { kind, recordedAs: resource, node: on, migrateTarget }: GraphAction,
): boolean {
  if (!ACTIVATING_KINDS.includes(kind) || resource === null || !needsAccess(configuration, resource)) return false;
  const node = kind === 'migrateTo' ? migrateTarget : on;
  if (node === null || accessDefinitionOf(configuration, node) === '') return false;
  const record = accessRecord(state, node);
  if (record.unfencedMs === null) return true;
  if (isUnfencing(record)) return record.attempt === 1;
  if (record.phase === 'unfencing-failed') return false;
  return record.phase !== 'unfenced' || record.definition !== accessDefinitionOf(configuration, node);
}

const ACTIVATING_KINDS: readonly GraphAction['kind'][] = ['start', 'promote', 'migrateTo'];

/**
 * Whether the node is being unfenced while it may be running resources. Fabric fencing is unsafe then, because the
 * unfencing could take effect after it.
 */
export const mayUnfenceItself = (state: ClusterState, node: string): boolean =>
  isBeingUnfenced(state, node) &&
  (mayRunOn(state, node).length > 0 ||
    operationsInFlight(state).some((operation) => operation.node === node && makesRun(operation.kind)));

/** Whether the device's fencing level only revokes access, so that its targets keep running. */
export const isFabricDevice = (configuration: ClusterConfiguration | null, device: string | null): boolean => {
  const known = configuration?.fencing.devices.find(({ id }) => id === device);
  return (
    configuration !== null && known !== undefined && fencingLevelOf(configuration, known).every((each) => each.unfence)
  );
};

/**
 * Whether other nodes can fabric-fence the node. If so, the fact that it runs does not prove that it was not fenced.
 */
export const canBeFabricFenced = (configuration: ClusterConfiguration | null, node: string): boolean =>
  configuration !== null && devicesFor(configuration, node).some(({ id }) => isFabricDevice(configuration, id));
