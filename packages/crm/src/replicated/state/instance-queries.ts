/**
 * Answers what may be running where, from the instance records alone. These answers are for safety checks. Status and
 * commands use the scheduler's view (`model/activity.ts`).
 */

import {
  type ClusterConfiguration,
  namesInState,
  placedPrimitives,
  primitiveOf,
  stoppingBefore,
  withoutNumber,
} from '@nyx/config';
import { memoized } from '@nyx/foundation';
import type { GraphAction, OperationRecord } from '@nyx/scheduler';
import { OCF } from '@nyx/scheduler/replay';
import type { InstanceState } from '../machines/instance-machine.ts';
import { isMember } from '../machines/node-machine.ts';
import { type ClusterState, isNodeOnline } from './cluster-state.ts';
import {
  DETECTION_SUSPENDED,
  findInstance,
  type Instance,
  instancesOf,
  instancesOn,
  type OperationInFlight,
  type StartParameters,
} from './instance.ts';

export const stateOf = (state: ClusterState, resource: string, node: string): InstanceState =>
  findInstance(state, resource, node)?.state ?? 'unknown';

export const instanceHistory = (state: ClusterState, resource: string, node: string): readonly OperationRecord[] =>
  findInstance(state, resource, node)?.history ?? [];

export function operationsInFlight({ instances }: ClusterState): readonly OperationInFlight[] {
  const operations: OperationInFlight[] = [];
  for (const { pending } of instances) if (pending.length > 0) operations.push(...pending);
  return operations;
}

/** The operations in flight for the resources with these names. */
export const operationsOf = (state: ClusterState, names: readonly string[]): readonly OperationInFlight[] =>
  instancesOf(state, names).flatMap(({ pending }) => pending);

/** The names in the state of the instances that must stop before the resource does. */
export const dependentNames = (configuration: ClusterConfiguration, resource: string): readonly string[] =>
  stoppingBefore(configuration)(withoutNumber(resource))
    .flatMap((id) => primitiveOf(configuration, id) ?? [])
    .flatMap((placed) => namesInState(configuration, placed));

/** The operations whose results can be expected, because their nodes are online. */
export const operationsOnOnlineNodes = (state: ClusterState): readonly OperationInFlight[] =>
  operationsInFlight(state).filter(({ node }) => isNodeOnline(state, node));

/** The names of all configured instances in the state. */
export const instanceNames = memoized((configuration: ClusterConfiguration): readonly string[] =>
  placedPrimitives(configuration).flatMap((each) => namesInState(configuration, each)),
);

/** Returns the parameters that the instance may be running with, or `null` if it counts as not running. */
export const startParametersOf = (instance: Instance | undefined): StartParameters | null =>
  instance && mayRun(instance) ? instance.startedWith : null;

/** Whether an operation starts or promotes the instance. */
export const makesRun = (kind: GraphAction['kind']): boolean =>
  kind === 'start' || kind === 'promote' || kind === 'migrateFrom';

/** Whether the instance may be running. One that needs a probe counts only if Nyx had started or found it there. */
export function mayRun({ state, startedWith }: Instance): boolean {
  if (state === 'unknown') return startedWith !== null;
  return state !== 'stopped' && state !== 'fabricFenced';
}

/** Whether the instance needs a probe, and was running before that. */
export const isSuspected = (instance: Instance): boolean => instance.state === 'unknown' && mayRun(instance);

export function mayRunAt(state: ClusterState, resource: string, node: string): boolean {
  const instance = findInstance(state, resource, node);
  return instance !== undefined && mayRun(instance);
}

export function mayBePromotedAt(state: ClusterState, resource: string, node: string): boolean {
  const instance = findInstance(state, resource, node);
  return instance !== undefined && mayRun(instance) && !instance.isConfirmedUnpromoted;
}

export const isConfirmedUnpromoted = (state: ClusterState, resource: string, node: string): boolean =>
  findInstance(state, resource, node)?.isConfirmedUnpromoted ?? false;

/** Returns the resources that may be running on a node. */
export const mayRunOn = (state: ClusterState, node: string): readonly string[] =>
  instancesOn(state, node)
    .filter(mayRun)
    .map(({ resource }) => resource);

/** Whether the latest result says that the instance is promoted. */
export const isPromoted = (state: InstanceState): boolean => state === 'promoted' || state === 'demoting';

/** Whether the latest result is a successful `migrate_to`. This includes the time of the stop that follows it. */
export function hasMigratedAway(history: readonly OperationRecord[]): boolean {
  const last = history.findLast(({ intervalMs }) => intervalMs === 0);
  return last?.operation === 'migrate_to' && last.status === 'done' && last.exitCode === OCF.ok;
}

/**
 * Returns each node's weight in the fence race: the number of resources that run only there, plus the number that are
 * promoted only there. Operations in flight do not count, because their dispatch may have reached only one side.
 * A resource for which `successorOf` names a node counts for that node instead.
 */
export function fenceRaceWeights(
  state: ClusterState,
  successorOf?: (resource: string) => string | undefined,
): ReadonlyMap<string, number> {
  // This runs after every message, so it creates no object for each instance. `null` stands for several nodes.
  const [running, promoted] = [new Map<string, string | null>(), new Map<string, string | null>()];
  for (const instance of state.instances) {
    const { resource, node } = instance;
    if (mayRun(instance) && instance.state !== 'starting') running.set(resource, running.has(resource) ? null : node);
    if (isPromoted(instance.state)) promoted.set(resource, promoted.has(resource) ? null : node);
  }
  const held = new Map<string, number>();
  for (const [resource, place] of [...running, ...promoted]) {
    if (place === null) continue;
    const node = successorOf?.(resource) ?? place;
    held.set(node, (held.get(node) ?? 0) + 1);
  }
  return held;
}

/** False only if every resource is confirmed stopped on the node, and no operation is in flight there. */
export function mayRunSomething(
  state: ClusterState,
  configuration: ClusterConfiguration | null,
  node: string,
): boolean {
  // This runs after every message, and the first record of a node that runs resources usually decides it.
  const isActive = (each: Instance): boolean => each.node === node && (mayRun(each) || each.pending.length > 0);
  if (!configuration || state.instances.some(isActive)) return true;
  if (operationsInFlight(state).some(({ migration }) => migration?.target === node)) return true;
  const instances = instancesOn(state, node);
  const stopped = new Set(instances.filter((instance) => instance.state === 'stopped').map(({ resource }) => resource));
  return instanceNames(configuration).some((resource) => !stopped.has(resource));
}

/** A node that appears in plans and in the status. */
export interface KnownNode {
  readonly name: string;
  readonly id: number;
  readonly isConfigured: boolean;
}

/**
 * Returns the configured nodes, and every other node that is a member or may run a resource. Such a node gets no
 * resources, but the resources that it runs are probed and stopped.
 */
export function knownNodes(state: ClusterState, configuration: ClusterConfiguration): readonly KnownNode[] {
  const configured = configuration.nodes.map(({ name, id }) => ({ name: name as string, id: id as number }));
  const others = state.nodes.filter(
    (node) =>
      !configured.some(({ name }) => name === node.name) && (isMember(node) || mayRunOn(state, node.name).length > 0),
  );
  return [
    ...configured.map((node) => ({ ...node, isConfigured: true })),
    ...others.map(({ name, id }) => ({ name, id, isConfigured: false })),
  ];
}

/** Returns the instances whose agent cannot be launched. They get no operations. */
export const launchFailures = ({ instances }: ClusterState): readonly Instance[] =>
  instances.filter(({ launchFailure }) => launchFailure !== null);

export const hasLaunchFailure = (state: ClusterState, resource: string, node: string): boolean =>
  (findInstance(state, resource, node)?.launchFailure ?? null) !== null;

/**
 * True while the instance is down for a restart or a package upgrade that the cluster did not request. Only a monitor
 * reports the end of the restart, so an instance whose monitor was removed counts as running again.
 */
export const isRestartedByHost = (instance: Readonly<Instance> | null | undefined): boolean =>
  instance?.detection === DETECTION_SUSPENDED && instance.history.some(({ intervalMs }) => intervalMs > 0);
