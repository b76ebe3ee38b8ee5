/**
 * The record of one resource instance on one node, and the only functions that change its state or clear it. A missing
 * record is the same as a blank one: the state is `unknown`, and Nyx has never started the resource there.
 */

import { AgentImplementation } from '@nyx/contract';
import { indexBy } from '@nyx/foundation';
import type { OperationRecord, ParameterDigests } from '@nyx/scheduler';
import { forgetFailures, judgeResult } from '@nyx/scheduler/replay';
import Type, { type Static } from 'typebox';
import {
  Flag,
  Nullable,
  Num,
  OneOf,
  ReadonlyFields,
  ReadonlyList,
  Text,
  TextOrNull,
  Texts,
} from '../../schema-parts.ts';
import { INSTANCE_STATES, type InstanceEvent, isBusy, nextState } from '../machines/instance-machine.ts';
import { CloneFacts, type DispatchedOperation, NotifiedEvent, Operation } from '../messages/messages.ts';

/** Identifies an instance. For a globally unique clone, `resource` includes the instance number (`web:1`). */
export interface InstanceKey {
  readonly resource: string;
  readonly node: string;
}

/** An operation that was dispatched and has no result yet. */
export const OperationInFlight = ReadonlyFields(Operation.properties);
export type OperationInFlight = Static<typeof OperationInFlight>;

/** The scheduler's `OperationRecord`, but with `lastChangeMs` in cluster time. */
const HistoryRecord = ReadonlyFields({
  id: Text,
  operation: Text,
  intervalMs: Num,
  callId: Num,
  status: OneOf('pending', 'done', 'cancelled', 'timed-out', 'error', 'not-installed'),
  exitCode: Num,
  expectedExitCode: Num,
  exitReason: Type.Optional(Text),
  lastChangeMs: Type.Optional(Num),
  /** The same time by the reporting node's wall clock, as in its logs. Only for display. */
  epochMs: Type.Optional(Num),
  digests: Type.Optional(ReadonlyFields({ all: Type.Optional(Text) })),
  migrateSource: Type.Optional(Text),
  migrateTarget: Type.Optional(Text),
});

/**
 * The agent and parameters that an instance was started with, or that the probe used that found it running. The instance
 * is stopped with the same ones, even if the configuration has changed: the node still has the old IP address.
 */
export const StartParameters = ReadonlyFields({
  agent: Text,
  parameters: Texts,
  secrets: Texts,
  meta: Texts,
  digest: TextOrNull,
  clone: Nullable(CloneFacts),
  /**
   * True if nothing suggests that the instance runs: its host has rebooted, its probe could not be launched before its
   * node shut down, or an unrecorded live migration may have arrived. It counts as possibly running only until the node is
   * online again.
   */
  isAssumed: Flag,
});
export type StartParameters = Static<typeof StartParameters>;

/** The failures of one operation and interval since the last cleanup. */
const InstanceFailure = ReadonlyFields({
  latest: HistoryRecord,
  /** The fail count. 0 if the failures did not count, for example because the resource was unmanaged. */
  count: Num,
  /**
   * The failure has left the history, because the state became `unknown` or the monitor succeeded again. The scheduler
   * then gets it separately, so that an `on-fail` policy such as `block` stays in effect.
   */
  predatesProbe: Flag,
  /** A retry or a fallback has lifted the ban that the count causes. The next failure of the instance restores it. */
  isWaived: Type.Optional(Flag),
  /** A retry has lifted the ban, and no instance has been started since, or promoted if a promotion has failed. */
  isUnproven: Type.Optional(Type.Literal(true)),
  /** The stop or demotion was part of a fallback, so it blocks the resource whatever its `on-fail` says. */
  isFromFallback: Type.Optional(Type.Literal(true)),
  /** For a promotion: the attributes of other nodes that have changed since. See `earlier-attributes.ts`. */
  earlierAttributes: Type.Optional(ReadonlyList(ReadonlyFields({ node: Text, name: Text, value: TextOrNull }))),
});

/** Whether the node may restart (or promote) the instance while a peer is unreachable. See `rules/ownership.ts`. */
const Ownership = OneOf('none', 'active', 'released');

/** Why the node could not launch the instance's agent. See `apply/instances/launch-failures.ts`. */
const LaunchFailure = ReadonlyFields({
  reason: Text,
  /** The operation, if it was a probe. */
  probe: Nullable(OperationInFlight),
});

export const Instance = Type.Object({
  resource: Type.Readonly(Text),
  node: Type.Readonly(Text),
  state: OneOf(...INSTANCE_STATES),
  /** Set from `started` or `stopped` on, until anything happens that could promote the instance. */
  isConfirmedUnpromoted: Flag,
  /** Whether the instance was promoted when its role was last known. A guess for use while it is probed again. */
  wasPromoted: Flag,
  /** The state is `unknown` only because of a cleanup, and a monitor had confirmed the instance until then. For the status. */
  isRechecked: Flag,
  /** `null` once the instance is confirmed stopped, and if it has never run on the node. */
  startedWith: Nullable(StartParameters),
  /** While the state is `unknown`: the parameters of an unrecorded live migration that may have arrived. For its probe. */
  mayHaveReceived: Nullable(StartParameters),
  /** At most one operation that is not recurring, and the recurring monitors that await their first result. */
  pending: ReadonlyList(OperationInFlight),
  /** The latest result of each operation since the state was last `unknown`. This is the scheduler's input. */
  history: ReadonlyList(HistoryRecord),
  failures: ReadonlyList(InstanceFailure),
  /** The cluster time at which the default `failure-timeout` last began again. See `rules/failure-expiry.ts`. */
  expiryFromMs: Type.Optional(Type.Union([Num, Type.Literal('suspended')])),
  /** Whether the resource may still return to this node if its failover fails. See `rules/fallbacks.ts`. */
  fallback: Type.Optional(OneOf('possible', 'running', 'over')),
  /** The DC's plan ends this primary, or the latest change has no plan yet. See `dc/planning/ending-primaries.ts`. */
  mayEnd: Type.Optional(Type.Literal(true)),
  /** The failures are cleared once the cluster settles with a primary. See `rules/stale-replicas.ts`. */
  awaitsPrimary: Type.Optional(Type.Literal(true)),
  launchFailure: Nullable(LaunchFailure),
  /** While the instance is busy: what to restore if the operation never reaches its agent. */
  beforeOperation: Nullable(
    ReadonlyFields({
      state: OneOf(...INSTANCE_STATES),
      isConfirmedUnpromoted: Flag,
      startedWith: Nullable(StartParameters),
    }),
  ),
  ownership: Type.Object({ start: Ownership, promote: Ownership }),
  /** The operations that the fencing of its node counts as, until the other instances of its clone are notified. */
  fencingNotifications: ReadonlyList(OneOf('demote', 'stop')),
  /** The operation that the other instances are notified of if it succeeds. See `rules/post-notifications.ts`. */
  unannounced: Nullable(NotifiedEvent),
  /** The post-notifications that the running instance has yet to get, oldest first. */
  dueNotifications: ReadonlyList(NotifiedEvent),
  /** How the node detects a crash between monitors, and whether the OCF script or the built-in agent runs the resource. */
  detection: TextOrNull,
  implementation: Nullable(AgentImplementation),
});
export type Instance = Static<typeof Instance>;

/** The `detection` of an instance whose crash the kernel reports. */
export const DETECTION_BY_KERNEL = 'kernel-event';

/** The `detection` of an instance that is down while its monitor waits for work that the cluster did not order. */
export const DETECTION_SUSPENDED = 'suspended';

/** The part of the replicated state that holds the records. The list is indexed: append to it, or replace it. */
interface WithInstances {
  instances: Instance[];
}

const recordsOf = indexBy(({ resource }: Instance) => resource);

/** Returns the records, on all nodes, of the resources with these names. */
export const instancesOf = (state: WithInstances, names: readonly string[]): readonly Instance[] =>
  names.flatMap((name) => recordsOf(state.instances, name));

export const findInstance = (state: WithInstances, resource: string, node: string): Instance | undefined =>
  recordsOf(state.instances, resource).find((instance) => instance.node === node);

export const instancesOn = (state: WithInstances, node: string): readonly Instance[] =>
  state.instances.filter((instance) => instance.node === node);

/** Returns the record of an instance, and creates a blank one if there is none. */
export function instanceRecord(state: WithInstances, { resource, node }: InstanceKey): Instance {
  const known = findInstance(state, resource, node);
  if (known) return known;
  const instance: Instance = {
    resource,
    node,
    state: 'unknown',
    isConfirmedUnpromoted: false,
    wasPromoted: false,
    isRechecked: false,
    startedWith: null,
    mayHaveReceived: null,
    pending: [],
    history: [],
    failures: [],
    launchFailure: null,
    beforeOperation: null,
    ownership: { start: 'none', promote: 'none' },
    fencingNotifications: [],
    unannounced: null,
    dueNotifications: [],
    detection: null,
    implementation: null,
  };
  state.instances.push(instance);
  return instance;
}

/** Removes the blank records. */
export function removeBlankInstances(state: WithInstances): void {
  state.instances = state.instances.filter(
    (instance) =>
      instance.state !== 'unknown' ||
      instance.startedWith !== null ||
      instance.mayHaveReceived !== null ||
      instance.launchFailure !== null ||
      instance.pending.length + instance.failures.length > 0 ||
      instance.ownership.start !== 'none' ||
      instance.ownership.promote !== 'none' ||
      instance.fencingNotifications.length > 0,
  );
}

/** After these events, the result of a pending operation either never arrives or is out of date. */
const ENDS_PENDING: readonly InstanceEvent[] = ['RESULTS_MISSED', 'NODE_JOINED', 'NODE_FENCED', 'NODE_FABRIC_FENCED'];

const isConfirmedByMonitor = ({ state, history, detection }: Instance): boolean =>
  (state === 'started' || state === 'promoted') &&
  detection !== DETECTION_SUSPENDED &&
  history.some(({ intervalMs }) => intervalMs > 0);

/** Applies an event to the instance: changes its state, and drops what no longer holds in the new state. */
export function sendEvent(instance: Instance, event: InstanceEvent): void {
  const state = nextState(instance.state, event);
  const { isConfirmedUnpromoted, startedWith } = instance;
  instance.beforeOperation = isBusy(state)
    ? (instance.beforeOperation ?? { state: instance.state, isConfirmedUnpromoted, startedWith })
    : null;
  // The next probe shows whether the agent can be launched.
  if (event === 'REPROBE' || ENDS_PENDING.includes(event)) instance.launchFailure = null;
  instance.isRechecked = event === 'REPROBE' && (instance.isRechecked || isConfirmedByMonitor(instance));
  instance.state = state;
  // A start or a stop cannot promote the instance.
  if (state !== 'starting' && state !== 'stopping') {
    instance.isConfirmedUnpromoted = state === 'started' || state === 'stopped';
  }
  instance.wasPromoted = state === 'promoted' || (instance.wasPromoted && !instance.isConfirmedUnpromoted);
  if (state !== 'unknown' || event === 'NODE_FENCED') instance.mayHaveReceived = null;
  if (ENDS_PENDING.includes(event)) instance.pending = [];
  if (state === 'stopped' || event === 'NODE_FENCED') instance.startedWith = null;
  // On an online node, the state `unknown` blocks a start elsewhere by itself.
  if (event === 'NODE_JOINED' && instance.startedWith?.isAssumed) instance.startedWith = null;
  // A busy instance gets its next state from the result, but a cleanup still has to discard the failures before it.
  if (state === 'unknown' || state === 'fabricFenced' || (event === 'REPROBE' && isBusy(state))) resetHistory(instance);
  if (state === 'stopped' || event === 'NODE_FENCED') instance.dueNotifications = [];
  if (event === 'NODE_FENCED' || event === 'NODE_FABRIC_FENCED') {
    endOnFailPolicies(instance);
    instance.unannounced = null;
  }
}

/** Returns the instance to its state before `operation`, which never reached its agent. */
export function revertOperation(instance: Instance, { kind }: OperationInFlight): void {
  const before = instance.beforeOperation;
  if (before === null || kind === 'monitor' || kind === 'probe') return;
  instance.beforeOperation = null;
  instance.unannounced = null;
  instance.state = before.state;
  instance.isConfirmedUnpromoted = before.isConfirmedUnpromoted;
  if (kind === 'start') instance.startedWith = before.startedWith;
  // Meanwhile a cleanup may have discarded the evidence for that state, or a live migration may have arrived.
  const isDoubtful = instance.history.length === 0 || (instance.state === 'stopped' && instance.startedWith !== null);
  if (isDoubtful || instance.state === 'unknown') sendEvent(instance, 'REPROBE');
}

/** Whether a probe verifies the operation if its failure is ignored. See `rules/ignored-failures.ts`. */
export const isVerifiedByProbe = (operation: string): boolean => operation === 'stop' || operation === 'demote';

function resetHistory(instance: Instance): void {
  const failed = instance.history.filter((record) => judgeResult(record) === 'failed');
  instance.failures = instance.failures.map((failure) =>
    (failure.count > 0 || isVerifiedByProbe(failure.latest.operation)) &&
    failed.some((record) => isSameOperation(record, failure.latest))
      ? { ...failure, predatesProbe: true }
      : failure,
  );
  instance.history = [];
  instance.detection = null;
}

type OperationName = Pick<OperationRecord, 'operation' | 'intervalMs'>;

export const isSameOperation = (one: OperationName, other: OperationName): boolean =>
  one.operation === other.operation && one.intervalMs === other.intervalMs;

/** Ends the `on-fail` policies of failures from before the latest probe. Their fail counts stay. */
export function endOnFailPolicies(instance: Instance): void {
  if (instance.failures.length === 0) return;
  instance.failures = instance.failures.map((failure) => ({ ...failure, predatesProbe: false }));
}

/** Allows the instance on its node until it fails again. Its fail counts stay. Only a fallback may move other resources there. */
export function waiveFailures(instance: Instance, by: 'retry' | 'fallback'): void {
  instance.failures = instance.failures.map(({ isUnproven: _, ...failure }) => ({
    ...failure,
    isWaived: true,
    ...(by === 'retry' && { isUnproven: true }),
  }));
}

/** Returns the operation whose success shows that a retry has overcome the failure. */
export const proofFor = ({ latest }: Instance['failures'][number]): 'start' | 'promote' =>
  latest.operation === 'promote' ? 'promote' : 'start';

/** Records that `operation` has succeeded for the instance's resource, on any node. */
export function noteProof(instance: Instance, operation: string): void {
  const isProven = (failure: Instance['failures'][number]) => failure.isUnproven && proofFor(failure) === operation;
  if (!instance.failures.some(isProven)) return;
  instance.failures = instance.failures.map((failure) => {
    const { isUnproven: _, ...proven } = failure;
    return isProven(failure) ? proven : failure;
  });
}

/** Clears the failures and fail counts. The state stays: a failed start may have left the resource partly active. */
export function clearFailures(instance: Instance): void {
  const { resource, node, history: operations } = instance;
  const { history } = forgetFailures({ history: [{ resource, node, operations }], failCounts: [] }, {});
  instance.history = history[0]?.operations ?? [];
  instance.failures = [];
  delete instance.awaitsPrimary;
  delete instance.fallback;
}

/** Records the parameters that the instance runs with from now on. */
export function setStartParameters(
  instance: Instance,
  source: DispatchedOperation | StartParameters,
  isAssumed = false,
): void {
  const { agent, parameters, secrets, meta, digest, clone } = source;
  instance.startedWith = { agent, parameters, secrets, meta, digest, clone, isAssumed };
}

/** The exit code in the history record of an operation that has not finished. */
export const PENDING_EXIT_CODE = 193;

/** Parses the digests of an operation. They are sent as text, because only the scheduler interprets them. */
export function readDigests(text: string): ParameterDigests {
  try {
    return JSON.parse(text) as ParameterDigests;
  } catch {
    return {};
  }
}
