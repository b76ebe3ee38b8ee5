/**
 * Translates the configuration and the replicated state into the scheduler's model, as specified in
 * `docs/internals/scheduler/model.md`. All translation between the two goes through here. It does not decide placement.
 */

import {
  allowsRetry,
  type CloneConfiguration,
  type ClusterConfiguration,
  type ConfiguredParameters,
  DEFAULT_FAILURE_TIMEOUT_MS,
  defaultTimeoutMs,
  forbidsMigration,
  nodesNamed,
  type PlacedPrimitive,
  type PrimitiveConfiguration,
  pauseAllowanceMs,
  placedPrimitive,
  placedPrimitives,
  primitiveOf,
  type SettingsWhile,
  type WrittenMeta,
  withHonoredRequirements,
} from '@nyx/config';
import { assert, memoized } from '@nyx/foundation';
import type {
  CloneModel,
  ClusterModel,
  Condition,
  ConditionalSettings,
  InFlightAction,
  NodeModel,
  PrimitiveModel,
  ResourceModel,
  Settings,
} from '@nyx/scheduler';
import { DEFAULT_OPTIONS } from '@nyx/scheduler/replay';
import { renderPhrase } from '../../reporting/phrases.ts';
import { isLeaving } from '../machines/node-machine.ts';
import { type Moment, toEpochMs } from '../messages/moment.ts';
import { accessDefinitionOf, accessRecord, hasAccess, isBeingUnfenced, unfencingError } from '../rules/access.ts';
import { databaseScores } from '../rules/database-copies.ts';
import { withoutFutileIgnores } from '../rules/ignored-failures.ts';
import { operationModels } from '../rules/operation-settings.ts';
import { staleReplicas } from '../rules/stale-replicas.ts';
import { plannedNumbers, plannedValues } from '../state/agent-attributes.ts';
import {
  type ClusterState,
  type ConfiguredState,
  findNode,
  isInStandby,
  type NodeRecord,
} from '../state/cluster-state.ts';
import { fencingOperations } from '../state/fencing-operation.ts';
import { isUnfit } from '../state/fitness.ts';
import { findInstance, type OperationInFlight } from '../state/instance.ts';
import { type KnownNode, knownNodes, mayRunOn, operationsOnOnlineNodes } from '../state/instance-queries.ts';
import { effectiveOverrides, hasClusterMaintenance } from '../state/overrides.ts';
import { nextAttemptMs, retriesOf } from '../state/retries.ts';
import { restartedScores } from '../state/volume-standing.ts';
import { usesWitness } from '../state/witness-terms.ts';
import { cloneOptions } from './clone-model.ts';
import { constraintModels, isNode } from './constraint-models.ts';
import { instanceModels, resourceAgent } from './instance-model.ts';
import { withResourceOverrides } from './override-model.ts';

export interface ModelInput extends ConfiguredState {
  readonly epochMs: number;
  /** The cluster time at `epochMs`. By default, that of the state's latest message. */
  readonly clusterMs?: number;
  /** Whether this partition may act for the cluster. */
  readonly quorate: boolean;
}

/** Marks a parameter value as the name of a secret. Plans and messages never contain the secret's value. */
export const SECRET_PREFIX = 'secret:';

/** Returns the full model, including the resources that fabric-fenced nodes still run. */
export function wholeModel(input: ModelInput): ClusterModel {
  const { state, epochMs, clusterMs = state.clusterMs, quorate } = input;
  const now = { epochMs, clusterMs };
  const configuration = withHonoredRequirements(input.configuration);
  const cluster = { state, configuration };
  const { defaults, fencing, placement } = configuration;
  const overrides = effectiveOverrides(state, configuration);
  return {
    nowMs: epochMs,
    ...(configuration.timeZone !== undefined && { timeZone: configuration.timeZone }),
    quorate,
    options: {
      ...DEFAULT_OPTIONS,
      fencingEnabled: fencing.enabled,
      startFailureIsFatal: defaults.startFailureIsFatal,
      // The node that loses at the witness keeps its replicas, so that they stay current if only the heartbeats failed.
      noQuorumPolicy: usesWitness(state) && defaults.withoutQuorum === 'stop' ? 'demote' : defaults.withoutQuorum,
      symmetricCluster: !placement.optIn,
      placementStrategy: placement.strategy,
      nodeHealthStrategy: placement.health.strategy,
      nodeHealthBase: placement.health.base,
      nodeHealthGreen: placement.health.green,
      nodeHealthYellow: placement.health.yellow,
      nodeHealthRed: placement.health.red,
      defaultOperationTimeoutMs: defaultTimeoutMs(defaults) + pauseAllowanceMs(configuration.timing),
      maintenanceMode: hasClusterMaintenance(overrides),
    },
    nodes: knownNodes(state, configuration).map((node) => nodeModel(cluster, node)),
    clusterName: configuration.cluster,
    ...(state.dc === null ? {} : { dc: state.dc }),
    fenceDevices: [
      ...fencing.devices.map(({ id, agent, targets, unfence }) => ({
        id,
        agent,
        targets,
        ...(unfence ? { provides: 'unfencing' as const } : {}),
      })),
      ...selfFencing(configuration),
    ],
    resources: configuration.resources.map((resource) =>
      withResourceOverrides(state, resourceModel(cluster, resource)),
    ),
    ...defaultsOf(configuration),
    constraints: constraintModels(state, configuration),
    justStopped: state.transition.stopped,
    overrides: state.committed.overrides,
    restarting: state.transition.restarts.map(({ resource }) => resource),
    ...(configuration.observing && { isObserved: true }),
    ...(state.removal && { retired: state.removal.retired }),
    ...(state.retries.length > 0 && { retries: retryModels(state, now) }),
    withoutRetry: withoutRetry(configuration),
    ...staleReplicaModels(cluster),
    ...instanceModels(state, configuration, now),
    inFlight: inFlight(state),
  };
}

function staleReplicaModels(cluster: ConfiguredState): Pick<ClusterModel, 'staleReplicas'> {
  const stale = staleReplicas(cluster).map(({ heldBy, node }) => ({ resource: heldBy, node }));
  return stale.length === 0 ? {} : { staleReplicas: stale };
}

const withoutRetry = memoized((configuration: ClusterConfiguration): readonly string[] =>
  placedPrimitives(configuration).flatMap((placed) => (allowsRetry(configuration, placed) ? [] : placed.primitive.id)),
);

const retryModels = (state: ClusterState, now: Moment): NonNullable<ClusterModel['retries']> =>
  [...new Set(state.retries.flatMap(({ resources }) => resources))].flatMap((resource) => {
    const atMs = nextAttemptMs(state, resource);
    const untried = retriesOf(state, resource).flatMap((retry) => retry.untried);
    const untriedOn = untried.flatMap((place) => (place.resource === resource ? place.node : []));
    return atMs === null ? [] : { resource, atMs: toEpochMs(now, atMs), untriedOn };
  });

/** With self-fencing or a witness, the scheduler sees the nodes' watchdogs as one device that can fence every node. */
const selfFencing = ({ watchdog, witness, nodes }: ClusterConfiguration): ClusterModel['fenceDevices'] =>
  watchdog?.selfFencing || witness
    ? [{ id: 'watchdog', agent: 'watchdog', targets: nodes.map(({ name }) => name) }]
    : [];

function presenceOf(state: ClusterState, node: NodeRecord): NodeModel['presence'] {
  switch (node.condition) {
    case 'online':
    case 'leaving':
      return 'member';
    case 'joining':
    case 'manager-gone':
    case 'pending':
      return 'joining';
    case 'lost':
      return 'lost';
    case 'left':
      // Resources that the node was not allowed to stop keep running there, and the node accepts no operations.
      return mayRunOn(state, node.name).length > 0 ? 'joining' : 'left';
    case 'fenced':
    // This cluster cannot have started a resource on a node that was never a member.
    case 'never-seen':
      return 'left';
  }
}

function nodeModel({ state, configuration }: ConfiguredState, { name, id, isConfigured }: KnownNode): NodeModel {
  const node = findNode(state, name);
  const configured = configuration.nodes.find((each) => each.name === name);
  const request = node?.fenceRequests[0];
  return {
    id: String(id),
    name,
    presence: node ? presenceOf(state, node) : 'left',
    standby: !isConfigured || isInStandby(state, name),
    ...(node?.condition === 'left' && { runsNothingElse: true }),
    shutdownRequested: isLeaving(node),
    ...(node && isUnfit(node) && { isUnfit: true }),
    ...(request ? { fenceRequested: { code: 'stated', text: renderPhrase(request.reason) } } : {}),
    maintenance: effectiveOverrides(state, configuration).some(
      (hold) => hold.kind === 'maintenance' && hold.node === name,
    ),
    // Values written by agents override the configuration, because they are newer.
    attributes: { ...configured?.attributes, ...plannedValues(state.agentAttributes, 'permanent', name) },
    transientAttributes: {
      ...(node && restartedScores({ state, configuration }, node)),
      ...plannedValues(state.agentAttributes, 'transient', name),
      ...databaseScores({ state, configuration }, name),
    },
    ...accessModel(state, configuration, name),
    utilization: { ...configured?.capacity, ...plannedNumbers(state.agentAttributes, 'capacity', name) },
  };
}

/** Whether unfencing of the node is pending, done or failing. A node with no fabric fence device counts as unfenced. */
function accessModel(
  state: ClusterState,
  configuration: ClusterConfiguration,
  name: string,
): Pick<NodeModel, 'unfencedAt' | 'fabricFencedReason'> {
  if (!configuration.fencing.devices.some(({ unfence }) => unfence)) return {};
  if (configuration.observing || accessDefinitionOf(configuration, name) === '') return { unfencedAt: 1 };
  const { phase, unfencedMs } = accessRecord(state, name);
  if (unfencedMs !== null) return { unfencedAt: Math.floor(unfencedMs / 1000) };
  // A fabric-fenced node must still be probed, or its resources could not be started elsewhere.
  if (phase === 'fabric-fenced') return { unfencedAt: 1 };
  const fabricFencedReason = unfencingError(state, configuration, name);
  return fabricFencedReason === null ? {} : { unfencedAt: 1, fabricFencedReason };
}

/** Leaves out `retry`: the DC decides on retries, and the scheduler sees only the failures that they have waived. */
function settingsOf({ when: _, retry: __, failureTimeoutMs: timeout, requires, ...same }: WrittenMeta): Settings {
  return {
    ...same,
    ...(timeout !== undefined && { failureTimeoutMs: timeout === 'default' ? DEFAULT_FAILURE_TIMEOUT_MS : timeout }),
    ...(requires && { requires }),
  };
}

function defaultsOf({
  defaults,
}: ClusterConfiguration): Pick<ClusterModel, 'resourceDefaults' | 'conditionalDefaults'> {
  const {
    operationTimeoutMs,
    fencingGracePeriodMs,
    startFailureIsFatal,
    concurrentStarts,
    acceptsDataLoss,
    withoutQuorum,
    ...meta
  } = defaults;
  return { resourceDefaults: settingsOf(meta), ...(meta.when && { conditionalDefaults: conditionalOf(meta.when) }) };
}

/** The order is reversed because the scheduler uses the first entry whose condition is true. */
const conditionalOf = (when: readonly SettingsWhile[]): readonly ConditionalSettings[] =>
  when.toReversed().map(({ condition, settings }) => ({ condition, settings: settingsOf(settings) }));

const ownSettings = (
  meta: WrittenMeta,
  options: Settings = {},
): Pick<ResourceModel, 'settings' | 'conditionalSettings'> => ({
  settings: { ...settingsOf(meta), ...options },
  ...(meta.when && { conditionalSettings: conditionalOf(meta.when) }),
});

function resourceModel(cluster: ConfiguredState, resource: ClusterConfiguration['resources'][number]): ResourceModel {
  if (resource.kind !== 'clone') return singleModel(cluster, resource);
  return {
    kind: 'clone',
    id: resource.id,
    ...ownSettings(resource.meta, cloneOptions(cluster, resource)),
    child: singleModel(cluster, resource.copied),
  };
}

/** Translates a primitive or a group, either at the top level or inside a clone. */
function singleModel(cluster: ConfiguredState, resource: CloneConfiguration['copied']): CloneModel['child'] {
  if (resource.kind === 'primitive') return primitiveModel(cluster, resource);
  return {
    kind: 'group',
    id: resource.id,
    ...ownSettings(resource.meta),
    members: resource.members.map((member) => primitiveModel(cluster, member)),
  };
}

const withoutMigration = ({ when, ...meta }: WrittenMeta): WrittenMeta => ({
  ...meta,
  liveMigration: false,
  ...(when && { when: when.map((each) => ({ ...each, settings: { ...each.settings, liveMigration: false } })) }),
});

/** The part of each primitive's model that does not depend on the state, by ID. */
const configuredModels = memoized(
  (configuration: ClusterConfiguration) =>
    new Map(
      placedPrimitives(configuration).map((placed) => [placed.primitive.id, configuredModel(configuration, placed)]),
    ),
);

function configuredModel(
  configuration: ClusterConfiguration,
  placed: PlacedPrimitive,
): Omit<PrimitiveModel, 'operations' | 'utilization'> {
  const { primitive } = placed;
  const meta = forbidsMigration(configuration, placed) ? withoutMigration(primitive.meta) : primitive.meta;
  return {
    kind: 'primitive',
    id: primitive.id,
    agent: resourceAgent(primitive.agent),
    parameters: parameterTexts(primitive.parameters),
    conditionalParameters: Object.entries(primitive.parametersOn)
      .toReversed()
      .map(([nodes, parameters]) => ({ parameters: parameterTexts(parameters), condition: conditionFor(nodes) })),
    ...ownSettings(meta),
  };
}

function primitiveModel({ state, configuration }: ConfiguredState, primitive: PrimitiveConfiguration): PrimitiveModel {
  const placed = placedPrimitive(configuration, primitive.id);
  const configured = configuredModels(configuration).get(primitive.id);
  assert(placed && configured, 'every configured primitive must be found by its ID');
  return {
    ...configured,
    operations: withoutFutileIgnores(
      operationModels(configuration, placed, state.agents[primitive.agent] ?? null),
      () =>
        state.instances.filter(({ resource }) => primitiveOf(configuration, resource)?.primitive.id === primitive.id),
    ),
    utilization: { ...primitive.utilization, ...plannedNumbers(state.agentAttributes, 'utilization', primitive.id) },
  };
}

/** Converts a `parameters-on` key, which is a node name or a validated condition. */
function conditionFor(written: string): Condition {
  const nodes = nodesNamed(written);
  assert(nodes !== null, 'a `parameters-on` key that passed validation must be a node name or a condition');
  return 'node' in nodes ? isNode(nodes.node) : nodes.condition;
}

const parameterTexts = (written: ConfiguredParameters): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(written).map(([name, value]) => [
      name,
      typeof value === 'string' ? value : `${SECRET_PREFIX}${value.secret}`,
    ]),
  );

const migrationEnds = ({ migration }: OperationInFlight) =>
  migration ? { migrateSource: migration.source, migrateTarget: migration.target } : {};

function inFlight(state: ClusterState): readonly InFlightAction[] {
  const operations = operationsOnOnlineNodes(state).map((operation): InFlightAction => {
    const { kind, node, resource, intervalMs } = operation;
    return { kind, node, resource, intervalMs, ...migrationEnds(operation) };
  });
  const fencing = fencingOperations(state)
    .filter((operation) => operation.phase === 'running')
    .map((operation): InFlightAction => ({ kind: 'fence', node: operation.target, fenceOperation: operation.action }));
  const unfencing = state.nodes
    .filter(({ name }) => isBeingUnfenced(state, name) && !hasAccess(state, name))
    .map(({ name }): InFlightAction => ({ kind: 'fence', node: name, fenceOperation: 'on' }));
  return [...operations, ...awaitingPostNotification(state), ...fencing, ...unfencing];
}

/** Reports finished operations as in flight until their post-notifications end, so that later actions wait too. */
const awaitingPostNotification = (state: ClusterState): readonly InFlightAction[] =>
  state.transition.notifications.flatMap(({ round }) =>
    round === null || round.phase === 'before'
      ? []
      : round.instances
          .filter(
            ({ resource, node }) =>
              !findInstance(state, resource, node)?.pending.some(({ kind }) => kind === round.operation),
          )
          .map(({ resource, node }): InFlightAction => ({ kind: round.operation, resource, node, hasEnded: true })),
  );
