/**
 * What resources were started with, which is what they must be stopped with: an address that the configuration has changed since is still
 * the old one on its node, and a resource that is gone from the configuration runs until somebody who knows its parameters stops it.
 */
import { hasSurelyStopped, type ParameterDigests } from '@nyx/scheduler';
import {
  type ClusterConfiguration,
  type PlacedPrimitive,
  placedPrimitives,
  primitiveOf,
  stoppingBefore,
  withoutNumber,
} from '../../configuration/index.ts';
import type { DispatchedOperation } from '../messages.ts';
import { operationModels } from '../planning/operation-settings.ts';
import type { ClusterState, OperationInFlight, StartRecord } from '../state/cluster-state.ts';
import type { ApplyContext } from './context.ts';

interface Place {
  readonly resource: string;
  readonly node: string;
}

const isAt =
  ({ resource, node }: Place) =>
  (other: Place): boolean =>
    other.resource === resource && other.node === node;

export const startOf = (state: ClusterState, resource: string, node: string): StartRecord | undefined =>
  state.starts.find(isAt({ resource, node }));

/** Digests travel as the text that the DC made of them; only the scheduler looks inside. */
export const readDigests = (text: string): ParameterDigests => {
  try {
    return JSON.parse(text) as ParameterDigests;
  } catch {
    return {};
  }
};

/** From now on the resource may run on the node as this operation says. */
export function noteStart(state: ClusterState, operation: DispatchedOperation | StartRecord): void {
  const { resource, node, agent, parameters, secrets, meta, digest, clone } = operation;
  const start = {
    resource,
    node,
    agent,
    parameters,
    secrets,
    meta,
    digest,
    stopTimeoutMs: null,
    ...(clone && { clone }),
  };
  state.starts = [...state.starts.filter((other) => !isAt(operation)(other)), start];
}

/** Draws the conclusions from a result that is on record already. */
export function noteWhatRuns(
  { state, configuration }: ApplyContext,
  operation: OperationInFlight,
  hasSucceeded: boolean,
): void {
  const isHere = isAt(operation);
  const records = state.history.find(isHere)?.operations ?? [];
  if (!hasSurelyStopped(records)) {
    if ((operation.kind === 'reload' && hasSucceeded) || !state.starts.some(isHere)) noteStart(state, operation);
    return;
  }
  state.starts = state.starts.filter((start) => !isHere(start));
  const isConfigured = configuration !== null && primitiveOf(configuration, operation.resource) !== undefined;
  // Of a resource as it was nothing is left; whether it runs as it is configured now has yet to be looked at.
  if (operation.asStarted || !isConfigured) state.history = state.history.filter((entry) => !isHere(entry));
}

/** The resources of `before` that `after` has no more. */
export const removedFrom = (before: ClusterConfiguration, after: ClusterConfiguration): readonly PlacedPrimitive[] =>
  placedPrimitives(before).filter(({ primitive }) => primitiveOf(after, primitive.id) === undefined);

/** Resources are gone from the configuration: what of them may run has yet to be stopped, and what failed counts no more. */
export function noteRemovals(state: ClusterState, before: ClusterConfiguration, after: ClusterConfiguration): void {
  const stoppingFirst = stoppingBefore(before);
  for (const placed of removedFrom(before, after)) {
    const { primitive } = placed;
    const operations = operationModels(before, placed, state.agents[primitive.agent] ?? null);
    const stopTimeoutMs = operations.find(({ name }) => name === 'stop')?.timeoutMs ?? null;
    const isOfIt = ({ resource }: { readonly resource: string }): boolean => withoutNumber(resource) === primitive.id;
    const asRemoved = (start: StartRecord): StartRecord =>
      isOfIt(start) ? { ...start, stopTimeoutMs, stopsAfter: stoppingFirst(primitive.id) } : start;
    state.starts = state.starts.map(asRemoved);
    state.leftRunning = state.leftRunning.map(asRemoved);
    state.history = state.history.filter((entry) => !isOfIt(entry) || state.starts.some(isAt(entry)));
    state.failCounts = state.failCounts.filter((count) => !isOfIt(count));
    state.failures = state.failures.filter((failure) => !isOfIt(failure));
    state.failuresAside = state.failuresAside.filter((entry) => !isOfIt(entry));
  }
}
