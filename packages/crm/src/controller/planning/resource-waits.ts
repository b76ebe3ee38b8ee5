/**
 * Explains what a resource is waiting for, and lists the resources that are blocked.
 *
 * This file covers the reasons in the replicated state: pending probes, members that are catching up, and pending
 * fencing. The scheduler explains placement (`placementWords`).
 */

import { type ClusterModel, placementWords, type Schedule } from '@nyx/scheduler';
import {
  type ClusterConfiguration,
  nameInState,
  namesInState,
  placedPrimitives,
  placesOf,
  primitiveOf,
  withoutNumber,
} from '../../configuration/index.ts';
import { isMembershipDurableFor } from '../authority/durability.ts';
import type { OperationInFlight } from '../instances/instance.ts';
import { hasLaunchFailure, isConfirmedUnpromoted, operationsInFlight, stateOf } from '../instances/queries.ts';
import type { NodeCondition } from '../nodes/node-machine.ts';
import { isOnline } from '../nodes/node-machine.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { pendingFencing } from '../state/fencing-operation.ts';
import { isKeptStopped } from '../state/overrides.ts';
import { denialReason } from '../status/denials.ts';
import { describeLaunchFailure, describeWaitForMember, reportedLaunchFailures } from '../status/launch-failures.ts';
import { awaitsProbe, isDiscoveryDisabled } from './discovery.ts';
import { isCatchingUpUncertain } from './safety.ts';

/** Describes what must happen before the cluster can act on a resource, or returns `null` if nothing is pending. */
export function describeResourceWait(
  state: ClusterState,
  configuration: ClusterConfiguration,
  resource: string,
): string | null {
  const returning = state.nodes.find(isCatchingUpUncertain);
  if (returning) return `it may be running on ${returning.name}, which was unreachable and is still synchronizing`;
  const placed = primitiveOf(configuration, resource);
  const names = placed ? namesInState(configuration, placed) : [resource];
  for (const node of state.nodes) {
    if (node.condition !== 'lost' || !configuration.fencing.enabled) continue;
    const role = limitedRoleOn(state, configuration, names, node.name);
    if (role === null) continue;
    const fencing = pendingFencing(state).find((operation) => operation.target === node.name);
    const step = fencing ? FENCING_PHASE_TEXT[fencing.phase] : 'must be fenced';
    const errorText = fencing?.lastError
      ? ` (${fencing.lastError}). If ${node.name} is powered off, run: nyxctl recover`
      : '';
    return `it may still be ${role} on ${node.name}, which is lost and ${step}${errorText}`;
  }
  for (const { name, condition } of state.nodes) {
    const absenceText = ABSENCE_TEXT[condition];
    const isRecorded = names.some((each) => stateOf(state, each, name) !== 'unknown');
    const role = absenceText === undefined || !isRecorded ? null : limitedRoleOn(state, configuration, names, name);
    if (role !== null) return `it may be ${role} on ${name}, ${absenceText}`;
  }
  if (!state.nodes.some((node) => isOnline(node) && isMembershipDurableFor(state, configuration, node.name)))
    return denialReason({ state }, 'membership-not-durable');
  const unlaunchable = reportedLaunchFailures(state, configuration).find(
    (instance) => names.includes(instance.resource) && instance.state !== 'stopped',
  );
  if (unlaunchable) return describeLaunchFailure(unlaunchable);
  const unprobed = state.nodes.filter(
    (node) => isOnline(node) && names.some((name) => awaitsProbe(state, configuration, name, node.name)),
  );
  if (unprobed.length === 0) return null;
  const where = unprobed.map((node) => node.name).join(', ');
  const isProbed = ({ kind, resource: name }: OperationInFlight): boolean => kind === 'probe' && names.includes(name);
  const isMigrating = ({ kind, resource: name }: OperationInFlight): boolean =>
    kind === 'migrateTo' && names.includes(name);
  return operationsInFlight(state).some(isMigrating) && !operationsInFlight(state).some(isProbed)
    ? `it will be probed on ${where} after its live migration ends`
    : `it is being probed on ${where}`;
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

const ABSENCE_TEXT: Partial<Record<NodeCondition, string>> = {
  left: 'which left the cluster without stopping the resource, because stopping it was not allowed. The resource starts when that node rejoins. If that node is powered off, run: nyxctl recover',
  pending: 'which still has time to rejoin',
  'manager-gone': 'where the cluster manager is not running',
};

const FENCING_PHASE_TEXT = {
  delayed: 'will be fenced after a delay',
  running: 'is being fenced',
  retrying: 'could not be fenced; Nyx keeps retrying',
  'no-device': 'has no usable fence device',
} as const;

/** Returns the resources that should be running but are not, each with the reason. */
export function blockedResources(
  state: ClusterState,
  configuration: ClusterConfiguration,
  model: ClusterModel,
  plan: Schedule,
): readonly { readonly resource: string; readonly why: string }[] {
  const present = new Set<string>(state.nodes.filter(isOnline).map((node) => node.name));
  return placedPrimitives(configuration).flatMap((placed) => {
    const { primitive, clone, meta } = placed;
    const { id } = primitive;
    const instances = plan.assignment.resources.filter((entry) => withoutNumber(entry.resource) === id);
    const running = instances.filter(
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
    if (isHealthy || isKeptStopped(state, placed)) return [];
    return [
      {
        resource: id,
        why:
          describeResourceWait(state, configuration, id) ??
          describeWaitForMember(state, configuration, id) ??
          placementWords(model, plan, id),
      },
    ];
  });
}
