/**
 * Explains what a resource is waiting for, and lists the resources that are blocked.
 *
 * This file covers the reasons in the replicated state: pending probes, members that are catching up, pending
 * fencing, and dependents that are stopping. The scheduler explains placement (`placementWords`).
 */

import {
  type ClusterConfiguration,
  nameInState,
  namesInState,
  placedPrimitives,
  placesOf,
  primitiveOf,
} from '@nyx/config';
import { type ClusterModel, placementWords, type Schedule } from '@nyx/scheduler';
import { assignmentsOf } from '@nyx/scheduler/replay';
import { isOnline } from '../replicated/machines/node-machine.ts';
import type { BlockedResource } from '../replicated/messages/messages.ts';
import { awaitsProbe, isDiscoveryDisabled } from '../replicated/rules/discovery.ts';
import { isMembershipDurableFor } from '../replicated/rules/durability.ts';
import {
  describeWaitForMember,
  launchFailureEvent,
  reportedLaunchFailures,
} from '../replicated/rules/launch-reports.ts';
import { peerWaitOf } from '../replicated/rules/peer-wait.ts';
import { isCatchingUpUncertain } from '../replicated/rules/safety.ts';
import { type ClusterState, isNodeOnline, onlineNames } from '../replicated/state/cluster-state.ts';
import { pendingFencing } from '../replicated/state/fencing-operation.ts';
import { instancesOf } from '../replicated/state/instance.ts';
import {
  dependentNames,
  hasLaunchFailure,
  isConfirmedUnpromoted,
  mayRun,
  operationsOf,
  stateOf,
} from '../replicated/state/instance-queries.ts';
import { isKeptStopped } from '../replicated/state/overrides.ts';
import { type Phrase, phrase } from '../reporting/phrases.ts';
import { fencingObstacle } from './readiness.ts';

export type ResourceWait = Omit<BlockedResource, 'resource'>;

/** Returns what must happen before the cluster can act on a resource, or `null` if nothing is pending. */
export function resourceWait(
  state: ClusterState,
  configuration: ClusterConfiguration,
  resource: string,
): ResourceWait | null {
  const returning = state.nodes.find(isCatchingUpUncertain);
  if (returning) return { why: phrase('on-returning-node', { node: returning.name }) };
  const placed = primitiveOf(configuration, resource);
  const names = placed ? namesInState(configuration, placed) : [resource];
  const unobserved =
    configuration.observing &&
    state.nodes.find((node) => !isOnline(node) && limitedRoleOn(state, configuration, names, node.name) !== null);
  if (unobserved) return { why: phrase('on-unobserved-node', { node: unobserved.name }) };
  for (const node of state.nodes) {
    if (node.condition !== 'lost' || !configuration.fencing.enabled) continue;
    const role = limitedRoleOn(state, configuration, names, node.name);
    if (role === null) continue;
    const event = peerWaitOf({ state, configuration }, node) ?? 'fencing';
    const awaits = { node: node.name, event } as const;
    if (event === 'witness') return { why: phrase('on-peer-without-win', { role, node: node.name }), awaits };
    if (event === 'watchdog') return { why: phrase('on-self-fencing-node', { role, node: node.name }), awaits };
    const fencing = pendingFencing(state).find((operation) => operation.target === node.name);
    const lacksDevice = fencing?.phase === 'delayed' && fencingObstacle({ state, configuration }, node.name) !== null;
    const phase = lacksDevice ? 'no-device' : (fencing?.phase ?? null);
    return { why: phrase('on-lost-node', { role, node: node.name, phase }), awaits };
  }
  const why = describeOtherWait(state, configuration, names);
  return why === null ? null : { why };
}

/** Describes a wait that no lost node causes. */
function describeOtherWait(
  state: ClusterState,
  configuration: ClusterConfiguration,
  names: readonly string[],
): Phrase | null {
  for (const { name, condition } of state.nodes) {
    if (condition !== 'left' && condition !== 'pending' && condition !== 'manager-gone') continue;
    const isRecorded = names.some((each) => stateOf(state, each, name) !== 'unknown');
    const role = isRecorded ? limitedRoleOn(state, configuration, names, name) : null;
    if (role !== null) return phrase('on-absent-node', { role, node: name, condition });
  }
  if (!state.nodes.some((node) => isOnline(node) && isMembershipDurableFor(state, configuration, node.name)))
    return phrase('membership-not-durable');
  const unlaunchable = reportedLaunchFailures(state, configuration, instancesOf(state, names)).find(
    (instance) => instance.state !== 'stopped',
  );
  if (unlaunchable) {
    const { code, parameters } = launchFailureEvent(unlaunchable);
    return phrase(code, parameters);
  }
  const unprobed = state.nodes.filter(
    (node) => isOnline(node) && names.some((name) => awaitsProbe(state, configuration, name, node.name)),
  );
  if (unprobed.length === 0) return describeWaitForDependent(state, configuration, names);
  const nodes = unprobed.map((node) => node.name);
  const kinds = operationsOf(state, names).map(({ kind }) => kind);
  return kinds.includes('migrateTo') && !kinds.includes('probe')
    ? phrase('probe-after-migration', { nodes })
    : phrase('being-probed', { nodes });
}

/** A resource that has lost its role gets it back only after its dependents have stopped. */
function describeWaitForDependent(
  state: ClusterState,
  configuration: ClusterConfiguration,
  names: readonly string[],
): Phrase | null {
  const [name] = names;
  if (name === undefined) return null;
  const role = placesOf(configuration, name).promoted > 0 ? 'promoted' : 'started';
  if (instancesOf(state, names).some((each) => each.state === role)) return null;
  const stop = operationsOf(state, dependentNames(configuration, name)).find(
    ({ kind, node }) => kind === 'stop' && isNodeOnline(state, node),
  );
  return stop ? phrase('on-dependent', { resource: stop.resource, node: stop.node }) : null;
}

/**
 * Returns the role that the resource may still have on an absent node, if only a limited number of nodes may have that
 * role at once. Other nodes then have to wait. Otherwise returns `null`.
 */
function limitedRoleOn(
  state: ClusterState,
  configuration: ClusterConfiguration,
  names: readonly string[],
  node: string,
): 'running' | 'promoted' | null {
  const isLimited = (places: number): boolean => places === 1 || places < configuration.nodes.length;
  for (const name of names) {
    if (isDiscoveryDisabled(state, configuration, name, node)) continue;
    const { running, promoted } = placesOf(configuration, name);
    if (isLimited(running) && stateOf(state, name, node) !== 'stopped') return 'running';
    if (promoted > 0 && isLimited(promoted) && !isConfirmedUnpromoted(state, name, node)) return 'promoted';
  }
  return null;
}

/** Returns the resources that should be running but are not, and the retired ones that cannot stop, each with the reason. */
export function blockedResources(
  state: ClusterState,
  configuration: ClusterConfiguration,
  model: ClusterModel,
  plan: Schedule,
): ClusterState['blocked'] {
  const present = new Set(onlineNames(state));
  const retired = new Set(state.removal?.retired);
  return placedPrimitives(configuration).flatMap((placed) => {
    const { primitive, clone, meta } = placed;
    const { id } = primitive;
    const running = assignmentsOf(plan, id).filter(
      ({ resource, blocked, currentNodes }) =>
        !blocked &&
        currentNodes.some(
          (node) => present.has(node) && !hasLaunchFailure(state, nameInState(configuration, resource), node),
        ),
    );
    const isHealthy =
      clone?.promotion && meta.targetRole === 'Started'
        ? running.some(({ currentRole }) => currentRole === 'Promoted')
        : running.length > 0;
    const mustStop = retired.has(id) && instancesOf(state, namesInState(configuration, placed)).some(mayRun);
    if (isHealthy || (isKeptStopped(state, placed) && !mustStop)) return [];
    const wait = resourceWait(state, configuration, id) ?? {
      why: describeWaitForMember(state, configuration, id) ?? placementWords(model, plan, id),
    };
    return [{ resource: id, ...wait }];
  });
}
