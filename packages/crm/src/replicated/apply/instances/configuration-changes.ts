/** Applies a change of the effective configuration to the instance records. */

import {
  type ClusterConfiguration,
  namesInState,
  type PlacedPrimitive,
  placedPrimitives,
  primitiveOf,
  topLevelOf,
  withoutNumber,
} from '@nyx/config';
import { recordAdditions, recordMaintenanceEnd } from '../../reporting/record.ts';
import { cleanUpAfterChange, primariesOf } from '../../rules/stale-replicas.ts';
import { type ClusterState, type CommittedState, isNodeOnline, withCommitted } from '../../state/cluster-state.ts';
import { cleanUpInstances } from '../../state/failures.ts';
import { instancesOf } from '../../state/instance.ts';
import { effectiveOverrides, maintenanceOf, unmanagedBy } from '../../state/overrides.ts';
import type { Removal } from '../../state/removal.ts';

/** Returns the primitives of `before` that `after` does not have. */
const removedFrom = (before: ClusterConfiguration, after: ClusterConfiguration): readonly PlacedPrimitive[] =>
  placedPrimitives(before).filter(({ primitive }) => primitiveOf(after, primitive.id) === undefined);

/** `overridesBefore` are the effective overrides before the change; `state` already has the new ones. */
export function applyToInstances(
  state: ClusterState,
  before: ClusterConfiguration,
  after: ClusterConfiguration,
  overridesBefore: CommittedState['overrides'],
): void {
  noteAdditions(state, before, after);
  // A cleanup can be ordered between this change and its first plan.
  for (const primary of primariesOf({ state, configuration: after })) primary.mayEnd = true;
  retryCorrected(state, before, after);
  if (before.observing && after.observing) forgetRedefined(state, before, after);
  probeAfterMaintenance(state, after, overridesBefore);
  disownUnmanaged(withCommitted(state, { overrides: overridesBefore }), before);
}

/** An operator may have moved an unmanaged resource by hand, so only a node on which it is seen running still owns it. */
function disownUnmanaged(state: ClusterState, configuration: ClusterConfiguration): void {
  for (const { resource, node, state: current, ownership } of state.instances) {
    const placed = primitiveOf(configuration, resource);
    if (!placed || current === 'promoted' || unmanagedBy(state, configuration, placed, node) === null) continue;
    ownership.promote = 'none';
    if (current !== 'started') ownership.start = 'none';
  }
}

/** Cleans up the failed instances of newly retired primitives, so that an earlier failure does not block their stop. */
export function retryRetired(state: ClusterState, before: Removal | null): void {
  const [earlier, retired] = [new Set(before?.retired), new Set(state.removal?.retired)];
  const isNew = (id: string): boolean => retired.has(id) && !earlier.has(id);
  const failed = state.instances.filter(
    ({ resource, failures }) => failures.length > 0 && isNew(withoutNumber(resource)),
  );
  cleanUpInstances(state, failed);
}

/** A member that replaces another one is left out, because its service is incomplete until it has started. */
function noteAdditions(state: ClusterState, before: ClusterConfiguration, after: ClusterConfiguration): void {
  const reduced = new Set(removedFrom(before, after).map(topLevelOf));
  const added = removedFrom(after, before).filter((placed) => !reduced.has(topLevelOf(placed)));
  recordAdditions(
    state,
    added.map(({ primitive }) => primitive.id),
  );
}

function definitionOf(configuration: ClusterConfiguration, id: string): string {
  const placed = primitiveOf(configuration, id);
  if (!placed) return '';
  const { agent, parameters, parametersOn, operations } = placed.primitive;
  return JSON.stringify([agent, parameters, parametersOn, operations]);
}

/** Pacemaker has already restarted these resources with their new parameters, so the handover must not do it again. */
function forgetRedefined(state: ClusterState, before: ClusterConfiguration, after: ClusterConfiguration): void {
  const redefined = state.instances.filter(
    ({ resource, node }) =>
      isNodeOnline(state, node) && definitionOf(before, resource) !== definitionOf(after, resource),
  );
  cleanUpInstances(state, redefined);
  for (const instance of redefined) instance.startedWith = null;
}

/** Cleans up each failed resource whose definition has changed: the change may be the fix. */
function retryCorrected(state: ClusterState, before: ClusterConfiguration, after: ClusterConfiguration): void {
  const failed = new Set(
    state.instances
      .filter(({ failures, launchFailure }) => failures.length > 0 || launchFailure !== null)
      .map(({ resource }) => resource),
  );
  const corrected = [...failed].filter((resource) => definitionOf(before, resource) !== definitionOf(after, resource));
  cleanUpAfterChange({ state, configuration: after }, instancesOf(state, corrected));
}

/** Cleans up each resource whose maintenance mode has ended: an operator may have changed it while it was not monitored. */
function probeAfterMaintenance(
  state: ClusterState,
  configuration: ClusterConfiguration,
  before: CommittedState['overrides'],
): void {
  if (!before.some(({ kind }) => kind === 'maintenance')) return;
  const now = effectiveOverrides(state, configuration);
  const released = placedPrimitives(configuration).flatMap((placed) =>
    instancesOf(state, namesInState(configuration, placed)).filter(
      ({ node }) => maintenanceOf(before, placed, node) && !maintenanceOf(now, placed, node),
    ),
  );
  recordMaintenanceEnd(state, released);
  cleanUpAfterChange({ state, configuration }, released);
}
