/** Applies a committed configuration change to the instance records. */

import {
  type ClusterConfiguration,
  namesInState,
  type PlacedPrimitive,
  placedPrimitives,
  primitiveOf,
  stoppingBefore,
  topLevelOf,
  withoutNumber,
} from '@nyx/config';
import { judgeResult } from '@nyx/scheduler/replay';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { operationModels } from '../../rules/operation-settings.ts';
import { type ClusterState, type CommittedState, withCommitted } from '../../state/cluster-state.ts';
import { cleanUpInstances } from '../../state/failures.ts';
import {
  clearFailures,
  type InstanceKey,
  instancesOf,
  removeBlankInstances,
  sendEvent,
  setStartParameters,
} from '../../state/instance.ts';
import { mayRun } from '../../state/instance-queries.ts';
import { effectiveOverrides, maintenanceOf, unmanagedBy } from '../../state/overrides.ts';

/** Returns the primitives of `before` that `after` does not have. */
export const removedFrom = (before: ClusterConfiguration, after: ClusterConfiguration): readonly PlacedPrimitive[] =>
  placedPrimitives(before).filter(({ primitive }) => primitiveOf(after, primitive.id) === undefined);

/** `overridesBefore` are the effective overrides before the change; `state` already has the new ones. */
export function applyToInstances(
  state: ClusterState,
  before: ClusterConfiguration,
  after: ClusterConfiguration,
  overridesBefore: CommittedState['overrides'],
): void {
  noteRemovals(state, before, after);
  noteAdditions(state, before, after);
  for (const instance of state.instances.filter(losesNumber(after))) {
    // The scheduler would mistake the history of `web:1` for that of `web`.
    clearFailures(instance);
    sendEvent(instance, 'REPROBE');
  }
  retryCorrected(state, before, after);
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

/** Saves how to stop each removed resource, which the configuration no longer says, and clears its failures. */
function noteRemovals(state: ClusterState, before: ClusterConfiguration, after: ClusterConfiguration): void {
  const stoppingFirst = stoppingBefore(before);
  const removed = removedFrom(before, after);
  if (removed.length === 0) return;
  const remaining = placedPrimitives(after).map(({ primitive: { id } }) => ({ id, dependents: stoppingFirst(id) }));
  for (const placed of removed) {
    const { id, agent } = placed.primitive;
    const operations = operationModels(before, placed, state.agents[agent] ?? null);
    const stopTimeoutMs = operations.find(({ name }) => name === 'stop')?.timeoutMs ?? null;
    const stopsBefore = remaining.filter(({ dependents }) => dependents.includes(id)).map((each) => each.id);
    const removal = { stopTimeoutMs, stopsAfter: stoppingFirst(id), stopsBefore };
    for (const instance of state.instances.filter(({ resource }) => withoutNumber(resource) === id)) {
      clearFailures(instance);
      // The `on-fail` policy of an earlier stop is gone, and the default would fence the node without another attempt.
      instance.history = instance.history.filter((each) => each.operation !== 'stop' || judgeResult(each) !== 'failed');
      // A removed resource is never probed, so it is stopped wherever it may have arrived.
      if (instance.mayHaveReceived) setStartParameters(instance, instance.mayHaveReceived);
      instance.mayHaveReceived = null;
      if (instance.startedWith === null) sendEvent(instance, 'REPROBE');
      else instance.startedWith = { ...instance.startedWith, removal };
    }
  }
}

/** A member that replaces another one is left out, because its service is incomplete until it has started. */
function noteAdditions({ transition }: ClusterState, before: ClusterConfiguration, after: ClusterConfiguration): void {
  const reduced = new Set(removedFrom(before, after).map(topLevelOf));
  const added = removedFrom(after, before).filter((placed) => !reduced.has(topLevelOf(placed)));
  transition.added = [...transition.added, ...added.map(({ primitive }) => primitive.id)];
}

/** Cleans up each failed resource whose definition has changed: the change may be the fix. */
function retryCorrected(state: ClusterState, before: ClusterConfiguration, after: ClusterConfiguration): void {
  const definitionOf = (configuration: ClusterConfiguration, id: string): string => {
    const placed = primitiveOf(configuration, id);
    if (!placed) return '';
    const { agent, parameters, parametersOn, operations } = placed.primitive;
    return JSON.stringify([agent, parameters, parametersOn, operations]);
  };
  const failed = new Set(
    state.instances
      .filter(({ failures, launchFailure }) => failures.length > 0 || launchFailure !== null)
      .map(({ resource }) => resource),
  );
  const corrected = [...failed].filter((resource) => definitionOf(before, resource) !== definitionOf(after, resource));
  cleanUpInstances(state, instancesOf(state, corrected));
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
  cleanUpInstances(state, released);
}

/** Selects the instances of globally unique clones that are not unique in `after`. */
const losesNumber =
  (after: ClusterConfiguration) =>
  ({ resource }: InstanceKey): boolean => {
    const placed = primitiveOf(after, resource);
    return placed !== undefined && !placed.clone?.unique && resource !== placed.primitive.id;
  };

/**
 * Refuses a change that makes a clone anonymous while a numbered instance may be running. Nyx could no longer pass the
 * number to the agent, so it could not stop that instance.
 */
export function numberRefusal(state: ClusterState, after: ClusterConfiguration): Refusal | null {
  const running = state.instances.filter(losesNumber(after)).find(mayRun);
  if (!running) return null;
  const id = withoutNumber(running.resource);
  return refusalFor('unique-clone-in-use', { id, instance: running.resource, node: running.node });
}

/** Deletes blank instance records, and all records of each removed resource that has stopped everywhere. */
export function dropRemovedResources(state: ClusterState, configuration: ClusterConfiguration): void {
  for (const { resource, ownership } of state.instances) {
    if (!primitiveOf(configuration, resource)) Object.assign(ownership, { start: 'none', promote: 'none' });
  }
  removeBlankInstances(state);
  for (const resource of Object.keys(state.lastNode)) {
    if (primitiveOf(configuration, resource)) continue;
    if (state.instances.some((instance) => instance.resource === resource)) continue;
    delete state.lastNode[resource];
    delete state.lastPromoted[resource];
  }
}
