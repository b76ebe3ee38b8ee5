/**
 * Who has access to what fence devices can cut nodes off from, who has to be unfenced, and who must stop everything before that.
 *
 * A device with `unfence` isolates a node and leaves it running: what the node ran can write nothing any more, and may still run. Were it let
 * in again with that, it would write what it had held back over what others have written since.
 */
import type { GraphAction } from '@nyx/scheduler';
import {
  type ClusterConfiguration,
  placesOf,
  primitiveOf,
  unfencingDevices,
  withHonoredRequirements,
} from '../../configuration/index.ts';
import { listFailures } from '../instances/failures.ts';
import { makesRun, mayRunAt, mayRunOn, operationsInFlight } from '../instances/queries.ts';
import { isProbed } from '../planning/safety.ts';
import { FORGOTTEN, isBeingIsolated, isCutOff } from '../replica/unfencing.ts';
import { type ClusterState, counts, findNode, type NodeRecord, type UnfencingRecord } from '../state/cluster-state.ts';

/** What the node's access depends on, as a text: with another one it must be unfenced anew. Empty where nothing can cut it off. */
export function definitionOf(configuration: ClusterConfiguration, node: string): string {
  const devices = unfencingDevices(configuration, node);
  if (devices.length === 0) return '';
  return JSON.stringify(
    devices.map(({ id, agent, parameters, plugs }) => [id, agent, parameters, plugs[node] ?? null]),
  );
}

/** What is on record of the node's present start. */
export function accessRecord(state: ClusterState, node: string): UnfencingRecord | null {
  const record = state.unfencing.find((each) => each.node === node);
  if (!record) return null;
  const isPresent = record.phase === 'cut-off' || record.incarnation === findNode(state, node)?.incarnation;
  return isPresent ? record : null;
}

/** Whether the node was unfenced in its present start, and is not known to be cut off since. */
export const hasAccess = (state: ClusterState, node: string): boolean =>
  (accessRecord(state, node)?.unfencedMs ?? null) !== null;

/** Whether a resource needs that its node is not cut off. What is gone from the configuration may need it. */
function needsAccess(configuration: ClusterConfiguration, resource: string): boolean {
  const requires = primitiveOf(withHonoredRequirements(configuration), resource)?.meta.requires ?? null;
  return requires === null || requires === 'unfencing';
}

/** What a node that was cut off while it ran has yet to stop; `null` while that is not known. */
function stillToStop(state: ClusterState, configuration: ClusterConfiguration, node: string): readonly string[] | null {
  const isBusy = operationsInFlight(state).some((operation) => operation.node === node && operation.kind !== 'monitor');
  return isBusy || !isProbed(state, configuration, node) ? null : mayRunOn(state, node);
}

/** Whether the node is to be unfenced now. After a failure that is tried again, when is not decided here. */
export function mustBeUnfenced(state: ClusterState, configuration: ClusterConfiguration, node: NodeRecord): boolean {
  const definition = definitionOf(configuration, node.name);
  if (node.condition !== 'online' || isBeingIsolated(state, node.name)) return false;
  const record = accessRecord(state, node.name);
  // Also where its device is gone from the configuration since: then nothing but the stops was missing.
  if (record?.phase === 'cut-off') return stillToStop(state, configuration, node.name)?.length === 0;
  if (definition === '' || record?.phase === 'running') return false;
  if (record?.phase === 'done' && record.definition === FORGOTTEN) return runsAlone(state, configuration, node.name);
  return record?.phase !== 'done' || record.definition !== definition;
}

/** Whether it is known what the node runs, and nothing of it may run elsewhere that runs in one place. */
function runsAlone(state: ClusterState, configuration: ClusterConfiguration, node: string): boolean {
  const running = stillToStop(state, configuration, node);
  if (running === null) return false;
  const isUntold = (other: NodeRecord): boolean =>
    other.uncertain || (counts(other) && !isProbed(state, configuration, other.name));
  const isElsewhere = (resource: string): boolean =>
    state.nodes.some((other) => other.name !== node && (isUntold(other) || mayRunAt(state, resource, other.name)));
  return running.every(
    (resource) =>
      !primitiveOf(configuration, resource) || placesOf(configuration, resource).running > 1 || !isElsewhere(resource),
  );
}

/** Why the node could not be unfenced in its present start, in the agent's own words; `null` where it was, or was not tried. */
export function unfencingTrouble(
  state: ClusterState,
  configuration: ClusterConfiguration,
  node: string,
): string | null {
  return definitionOf(configuration, node) === '' ? null : (accessRecord(state, node)?.trouble ?? null);
}

/** What is awaited of the node's access, in words; `null` where it has it, or needs none. */
export function accessAwaited(state: ClusterState, configuration: ClusterConfiguration, node: string): string | null {
  const record = accessRecord(state, node);
  if (record?.phase !== 'cut-off') {
    if (definitionOf(configuration, node) === '' || record?.phase === 'done') return null;
    return record?.trouble
      ? `unfencing of ${node} failed and will be retried (${record.trouble})`
      : `${node} is being unfenced`;
  }
  const stuck = stuckOn(state, node);
  if (stuck === null) return `${node} was fabric-fenced and must stop all its resources before it is unfenced`;
  return `${node} was fabric-fenced and cannot be unfenced until it has stopped ${stuck}. Reboot ${node}`;
}

/** What a node that was cut off while it ran could not stop, with the agents' own words; `null` where it did, or has yet to. */
export function stuckOn(state: ClusterState, node: string): string | null {
  if (!isCutOff(state, node)) return null;
  const failed = listFailures(state).filter((failure) => failure.node === node && failure.operation === 'stop');
  return failed.length === 0 ? null : failed.map(({ resource, reason }) => `${resource} (${reason})`).join(', ');
}

/** Whether the action needs access that its node does not have yet, or that is being renewed because the devices have changed since. */
export function awaitsAccess(
  state: ClusterState,
  configuration: ClusterConfiguration,
  { kind, recordedAs: resource, node: on, migrateTarget }: GraphAction,
): boolean {
  if (!RISES.includes(kind) || resource === null || !needsAccess(configuration, resource)) return false;
  const node = kind === 'migrateTo' ? migrateTarget : on;
  if (node === null || definitionOf(configuration, node) === '') return false;
  const record = accessRecord(state, node);
  if (!record || record.unfencedMs === null) return true;
  return record.phase === 'running'
    ? record.attempt === 1
    : record.phase === 'done' && record.definition !== definitionOf(configuration, node);
}

const RISES: readonly GraphAction['kind'][] = ['start', 'promote', 'migrateTo'];

/** Whether an agent may be about to let the node in, which may run something. Whoever cuts it off now cannot know which comes last. */
export const mayLetItselfIn = (state: ClusterState, node: string): boolean =>
  accessRecord(state, node)?.phase === 'running' &&
  (mayRunOn(state, node).length > 0 ||
    operationsInFlight(state).some((operation) => operation.node === node && makesRun(operation.kind)));
