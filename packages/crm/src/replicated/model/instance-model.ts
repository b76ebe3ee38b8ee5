/** Translates the instance records into the scheduler's model. See `docs/internals/scheduler/model.md`. */

import { type ClusterConfiguration, primitiveOf } from '@nyx/config';
import { assert, indexBy, isNyxError, parseAgentName, RecentResults } from '@nyx/foundation';
import type { ClusterModel, FailCount, OperationRecord, ResourceAgent, ResourceHistory } from '@nyx/scheduler';
import { type Moment, toEpochMs } from '../messages/moment.ts';
import { type AgingStart, agingStartIn, isMissingSoftware } from '../rules/failure-expiry.ts';
import { type ClusterState, onlineNames } from '../state/cluster-state.ts';
import {
  findInstance,
  type Instance,
  type InstanceKey,
  type OperationInFlight,
  PENDING_EXIT_CODE,
  proofFor,
  readDigests,
} from '../state/instance.ts';
import { isSuspected, launchFailures, makesRun } from '../state/instance-queries.ts';
import { isInAttempt } from '../state/retries.ts';

/** Thousands of instances share a few agents. */
const agents = new RecentResults<ResourceAgent>(64);

/** Parses the agent of a resource. Its name was validated when the configuration was read. */
export function resourceAgent(name: string): ResourceAgent {
  const known = agents.get(name);
  if (known) return known;
  const agent = parseAgentName(name);
  assert(!isNyxError(agent), 'a configured resource must have a valid agent name');
  return agents.keep(name, agent);
}

/** All times in the result are by the wall clock of `now`, so each record has its true age in a model for that time. */
export function instanceModels(
  state: ClusterState,
  configuration: ClusterConfiguration,
  now: Moment,
): Pick<ClusterModel, 'history' | 'suspected' | 'unlaunchable' | 'unfinished' | 'failCounts' | 'attempts'> {
  const online = new Set(onlineNames(state));
  const agingStart = agingStartIn({ state, configuration });
  return {
    history: state.instances.flatMap(
      (instance) => historyModel(configuration, instance, online, now, agingStart) ?? [],
    ),
    suspected: state.instances.filter(isSuspected).map(({ resource, node }) => ({ resource, node })),
    unlaunchable: launchFailures(state).map(({ resource, node }) => ({ resource, node })),
    unfinished: state.instances
      .filter(({ node }) => !online.has(node))
      .flatMap(({ resource, node, pending }) => pending.map(({ operation }) => ({ resource, node, operation }))),
    failCounts: state.instances.flatMap((instance) => failCountModels(instance, now, agingStart)),
    attempts: state.instances.flatMap((instance) =>
      instance.failures.length > 0 ? attemptModels(state, instance) : [],
    ),
  };
}

/**
 * A probe can find the instance in the wanted role, which proves as much as the operation. A success counts only once the whole
 * attempt has ended, because the service may yet come up beside its running prerequisites.
 */
function attemptModels(cluster: ClusterState, instance: Instance): NonNullable<ClusterModel['attempts']> {
  const { resource, node, state, failures } = instance;
  const isInProgress = isInAttempt(cluster, resource);
  const isOpen = (failure: Instance['failures'][number]): boolean => {
    if (isInProgress) return failure.isWaived === true;
    if (state === 'promoted' || (state === 'started' && proofFor(failure) === 'start')) return false;
    return failure.isUnproven === true;
  };
  const operations = new Set(failures.filter(isOpen).map(proofFor));
  return [...operations].map((operation) => ({ resource, node, operation, isInProgress }));
}

function historyModel(
  configuration: ClusterConfiguration,
  instance: Instance,
  online: ReadonlySet<string>,
  now: Moment,
  agingStart: AgingStart,
): ResourceHistory | null {
  const { resource, node, startedWith, failures, pending } = instance;
  const dated = ({ epochMs: _, lastChangeMs = 0, ...record }: Instance['history'][number]): OperationRecord => {
    // Any other failed record lasts as long as its fail count.
    const fromMs = isMissingSoftware(record) ? agingStart(instance, lastChangeMs) : lastChangeMs;
    return fromMs === null ? record : { ...record, lastChangeMs: toEpochMs(now, fromMs) };
  };
  const history = instance.history.map(dated);
  const primitive = primitiveOf(configuration, resource)?.primitive;
  const earlierFailures = failures.filter(({ predatesProbe }) => predatesProbe).map(({ latest }) => dated(latest));
  // The plan must not wait for an operation on an offline node, but has to know what it may have started there.
  const unfinished = online.has(node) ? [] : pending.filter(({ kind }) => makesRun(kind) || kind === 'migrateTo');
  if (history.length + earlierFailures.length + unfinished.length === 0) return null;
  const agent = startedWith?.agent ?? primitive?.agent;
  return {
    node,
    resource,
    operations: unfinished.length === 0 ? history : [...history, ...unfinished.map(pendingRecord)],
    ...(agent !== undefined && { agent: resourceAgent(agent) }),
    ...(earlierFailures.length > 0 && { earlierFailures }),
    ...(startedWith?.digest && { startDigests: readDigests(startedWith.digest) }),
  };
}

const pendingRecord = ({ operationId: id, operation, migration }: OperationInFlight): OperationRecord => ({
  id,
  operation,
  intervalMs: 0,
  callId: -1,
  status: 'pending',
  exitCode: PENDING_EXIT_CODE,
  expectedExitCode: 0,
  ...(migration && { migrateSource: migration.source, migrateTarget: migration.target }),
});

const failCountModels = (instance: Instance, now: Moment, agingStart: AgingStart): readonly FailCount[] =>
  instance.failures
    .filter(({ count }) => count > 0)
    .map(({ count, isWaived, latest: { operation, intervalMs, lastChangeMs = 0 } }) => {
      const fromMs = agingStart(instance, lastChangeMs);
      return {
        resource: instance.resource,
        node: instance.node,
        operation,
        intervalMs,
        count,
        ...(fromMs === null
          ? { lastFailureMs: 0, isExpirySuspended: true }
          : { lastFailureMs: toEpochMs(now, fromMs) }),
        ...(isWaived && { isWaived }),
      };
    });

const entriesOf = indexBy(({ resource }: InstanceKey): string | undefined => resource);

/** Returns the model in which the probes of `instances` have found each in the role that it last had. */
export function assumingUnchanged(
  model: ClusterModel,
  state: ClusterState,
  instances: readonly InstanceKey[],
): ClusterModel {
  const isAssumed = ({ resource, node }: Partial<InstanceKey>): boolean =>
    entriesOf(instances, resource).some((key) => key.node === node);
  const assumed = instances.map(({ resource, node }): ResourceHistory => {
    const entry = entriesOf(model.history, resource).find((each) => each.node === node);
    const assumedRole = findInstance(state, resource, node)?.wasPromoted ? 'Promoted' : 'Started';
    return { ...entry, resource, node, operations: [], assumedRole };
  });
  return {
    ...model,
    history: [...model.history.filter((entry) => !isAssumed(entry)), ...assumed],
    inFlight: model.inFlight.filter((action) => action.kind !== 'probe' || !isAssumed(action)),
  };
}

/** Returns `model` as it would be if the nodes with these names had returned. */
export const assumingReturned = (model: ClusterModel, names: readonly string[]): ClusterModel => ({
  ...model,
  nodes: model.nodes.map((node) => (names.includes(node.name) ? { ...node, presence: 'member' } : node)),
});
