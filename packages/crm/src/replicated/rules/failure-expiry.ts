/**
 * Suspends the default `failure-timeout` while failures keep a resource stopped or unpromoted, or it is being retried.
 *
 * An expiry would then do what a retry must not: move a volume that is under repair, move a working site for the sake of
 * its last member, or start a stale replica after its primary has left.
 */

import {
  type ClusterConfiguration,
  namesInState,
  type PlacedPrimitive,
  primitiveOf,
  serviceLayout,
  topLevelOf,
} from '@nyx/config';
import type { OperationRecord } from '@nyx/scheduler';
import { judgeResult } from '@nyx/scheduler/replay';
import { type ConfiguredState, findNode, isNodeOnline } from '../state/cluster-state.ts';
import { hasFailedStop } from '../state/failures.ts';
import { type Instance, instancesOf } from '../state/instance.ts';
import { isKeptStopped } from '../state/overrides.ts';
import { isRetried } from '../state/retries.ts';
import { holdersOfStaleReplicas } from './stale-replicas.ts';
import { isBanned, settingsOf } from './waivers.ts';

/** Returns the names of the primitive that run on no online node, or all of them if it lacks its promoted instance. */
export function missingNames({ state, configuration }: ConfiguredState, placed: PlacedPrimitive): readonly string[] {
  const has = (name: string, role: 'started' | 'promoted'): boolean =>
    instancesOf(state, [name]).some((each) => each.state === role && isNodeOnline(state, each.node));
  const names = namesInState(configuration, placed);
  const mustBePromoted = placed.clone?.promotion != null && placed.meta.targetRole === 'Started';
  if (mustBePromoted && !names.some((name) => has(name, 'promoted'))) return names;
  return names.filter((name) => !has(name, 'started') && !has(name, 'promoted'));
}

/** A failed stop leaves its resource blocked, not stopped. Its expiry only repeats the stop. */
function isSuspendable(configuration: ClusterConfiguration, instance: Instance): boolean {
  const placed = primitiveOf(configuration, instance.resource);
  if (!placed || hasFailedStop(instance)) return false;
  return settingsOf(configuration, placed).every(({ failureTimeoutMs = 'default' }) => failureTimeoutMs === 'default');
}

/** Whether a probe has found that the software is missing. That bans the resource without a fail count. */
export const isMissingSoftware = (record: OperationRecord): boolean => judgeResult(record) === 'cannot-run';

/** Whether the instance's failures ban it from its node, and its resource does not run steadily on another one. */
const isStranded = (view: ConfiguredState, placed: PlacedPrimitive, instance: Instance): boolean =>
  isRetried(view.state, instance.resource) ||
  (isBanned(view.configuration, instance) && missingNames(view, placed).includes(instance.resource));

/**
 * Returns the instances whose failures must not expire now. The plan would move a whole service for a critical member,
 * so the failures of its other members last too.
 */
function heldInstances(view: ConfiguredState): ReadonlySet<Instance> {
  const { state, configuration } = view;
  const failed = state.instances.flatMap((instance) => {
    const hasFailed = instance.failures.some(({ count }) => count > 0) || instance.history.some(isMissingSoftware);
    const placed = hasFailed && primitiveOf(configuration, instance.resource);
    return placed ? { instance, placed } : [];
  });
  const servicesOf = (placed: PlacedPrimitive) => serviceLayout(configuration).usersOf.get(topLevelOf(placed)) ?? [];
  const stranded = new Set(
    failed.flatMap(({ instance, placed }) => (isStranded(view, placed, instance) ? placed : [])),
  );
  const services = new Set(
    [...stranded].filter((each) => each.meta.critical && !isKeptStopped(state, each)).flatMap(servicesOf),
  );
  return new Set([
    ...failed.flatMap(({ instance, placed }) =>
      stranded.has(placed) || servicesOf(placed).some((id) => services.has(id)) ? instance : [],
    ),
    ...holdersOfStaleReplicas(view),
  ]);
}

/** Tells from which cluster time a failure of the instance at `atMs` ages, or `null` while its timeout is suspended. */
export type AgingStart = (instance: Instance, atMs: number) => number | null;

/** The result is valid until the state changes. */
export function agingStartIn(view: ConfiguredState): AgingStart {
  const held = heldInstances(view);
  return (instance, atMs) => {
    const { expiryFromMs = atMs } = instance;
    if (!isSuspendable(view.configuration, instance)) return atMs;
    return expiryFromMs === 'suspended' || held.has(instance) ? null : Math.max(atMs, expiryFromMs);
  };
}

/**
 * Records the suspensions, and starts the timeout again where one has ended. Call it only once a recovery has ended: if
 * every restart counted, a resource that crashes twice an hour could never return to its other node.
 */
export function followSuspensions(view: ConfiguredState): void {
  const held = heldInstances(view);
  for (const instance of view.state.instances) {
    if (held.has(instance)) instance.expiryFromMs = 'suspended';
    else if (instance.expiryFromMs === 'suspended') instance.expiryFromMs = view.state.clusterMs;
  }
}

/**
 * Whether the instance's failures outlast a boot of its host. They do if its service has also failed on a node where its
 * prerequisites still run, because the plan would otherwise move those to the returning host.
 */
export function outlastsBoot({ state, configuration }: ConfiguredState, instance: Instance): boolean {
  const placed = instance.expiryFromMs === 'suspended' && primitiveOf(configuration, instance.resource);
  if (!placed) return false;
  const { services, members } = serviceLayout(configuration);
  const names = services
    .flatMap(({ parts }) => (parts.includes(topLevelOf(placed)) ? parts : []))
    .flatMap((part) => members.get(part) ?? [])
    .flatMap((each) => namesInState(configuration, each));
  const others = instancesOf(state, names).filter(
    ({ node }) => node !== instance.node && isNodeOnline(state, node) && !findNode(state, node)?.uncertain,
  );
  const failedOn = new Set(others.flatMap(({ expiryFromMs, node }) => (expiryFromMs === 'suspended' ? node : [])));
  const couldMove = ({ state: role, resource }: Instance): boolean =>
    role === (primitiveOf(configuration, resource)?.clone ? 'promoted' : 'started');
  return others.some((each) => failedOn.has(each.node) && couldMove(each));
}
