/** Builds the `dispatch` message that the DC multicasts for the ready actions of a plan. */

import { type CloneConfiguration, defaultTimeoutMs, type PrimitiveConfiguration, primitiveOf } from '@nyx/config';
import type { GraphAction, Schedule } from '@nyx/scheduler';
import type { Dispatch, DispatchedOperation } from '../../replicated/messages/messages.ts';
import { isNotified } from '../../replicated/model/clone-model.ts';
import { SECRET_PREFIX } from '../../replicated/model/whole-model.ts';
import { guarded } from '../../replicated/reporting/guard.ts';
import { MONITOR_SETTINGS_PARAMETER, operationModels } from '../../replicated/rules/operation-settings.ts';
import type { ConfiguredState } from '../../replicated/state/cluster-state.ts';
import { findInstance, type InstanceKey } from '../../replicated/state/instance.ts';
import { startParametersOf } from '../../replicated/state/instance-queries.ts';
import { isRetried } from '../../replicated/state/retries.ts';
import type { ChangedAttributes, PlanAnnouncement } from '../../reporting/plan-events.ts';
import { cloneFacts } from './instance-lists.ts';
import { announcementOf } from './next-steps.ts';
import type { InstanceNotification, NotificationStep } from './notifications.ts';

const OPERATION_KINDS: ReadonlySet<GraphAction['kind']> = new Set([
  'probe',
  'start',
  'stop',
  'monitor',
  'promote',
  'demote',
  'migrateTo',
  'migrateFrom',
]);

export interface DispatchInput extends ConfiguredState {
  readonly epoch: string;
  readonly plan: Schedule;
  /** The actions that may begin, and the clone notifications to send. */
  readonly step: NotificationStep;
  /** The instances to probe again. Their recorded results are discarded. */
  readonly unconfirmed: readonly InstanceKey[];
  /** The attribute changes since the previous plan, for the event log. */
  readonly attributeChanges: ChangedAttributes | null;
  /** True if a move no longer waits for its destination. No announced plan has had that move. */
  readonly endsWait?: boolean;
  /** Returns a new operation id that is unique in the cluster. */
  readonly nextOperationId: () => string;
}

/** Returns the dispatch for `step`, or `null` if there is nothing to send. `fencing/` handles fencing separately. */
export function dispatchOf(input: DispatchInput): Dispatch | null {
  const { state, step } = input;
  const { ready, notifications, toSend } = step;
  const operations = [
    ...ready.filter(({ kind }) => OPERATION_KINDS.has(kind)).flatMap((action) => operationOf(input, action) ?? []),
    ...toSend.flatMap((notification) => notificationOf(input, notification) ?? []),
  ];
  const onNode = (kind: GraphAction['kind']) =>
    ready.flatMap(({ kind: own, recordedAs: resource, node, operation, intervalMs }) =>
      own === kind && resource !== null && node !== null ? [{ resource, node, operation, intervalMs }] : [],
    );
  const place = ({ resource, node }: { resource: string; node: string }) => ({ resource, node });
  const dispatch: Dispatch = {
    type: 'dispatch',
    epoch: input.epoch,
    announce: null,
    because: null,
    operations,
    cancels: onNode('cancel'),
    clearFailCounts: onNode('clearFailCount').map(place),
    reprobes: [...onNode('deleteHistory').map(place), ...input.unconfirmed],
    shutdowns: ready.flatMap((action) => (action.kind === 'shutdown' && action.node !== null ? [action.node] : [])),
    notifications: [...notifications],
  };
  const { cancels, clearFailCounts, reprobes, shutdowns } = dispatch;
  const parts: readonly (readonly unknown[])[] = [operations, cancels, clearFailCounts, reprobes, shutdowns];
  const notificationsChanged = JSON.stringify(notifications) !== JSON.stringify(state.transition.notifications);
  if (parts.every((part) => part.length === 0) && !notificationsChanged) return null;
  const announce = announcement(input, operations);
  // If another event triggered this plan, that event is a better cause to show than the attribute changes.
  const isTriggered = state.transition.triggers !== state.transition.announcedTriggers;
  return { ...dispatch, announce, because: announce === null || isTriggered ? null : input.attributeChanges };
}

/** Announces the plan's changes once per trigger or ended wait, when work other than probes and monitors begins. */
function announcement(
  { state, plan, configuration, attributeChanges, endsWait }: DispatchInput,
  operations: readonly DispatchedOperation[],
): PlanAnnouncement | null {
  const { triggers, announcedTriggers } = state.transition;
  const isNew = endsWait || attributeChanges !== null || triggers === 0 || announcedTriggers !== triggers;
  const changes = operations.some(({ kind }) => kind !== 'probe' && kind !== 'monitor');
  if (!isNew || !changes) return null;
  return guarded(state, 'describing a plan', () => announcementOf(plan, configuration));
}

const PARAMETER_CHECK_LEVEL = 'OCF_CHECK_LEVEL';

function operationOf(input: DispatchInput, action: GraphAction): DispatchedOperation | null {
  const { recordedAs: resource, node } = action;
  if (resource === null || node === null) return null;
  const placed = primitiveOf(input.configuration, resource);
  if (!placed) return null;
  const instance = findInstance(input.state, resource, node);
  const start = startParametersOf(instance) ?? instance?.mayHaveReceived ?? null;
  const configured = asConfigured(placed.primitive, action);
  const isOther = start !== null && !(start.agent === configured.agent && start.digest === configured.digest);
  // An observer has started nothing, and Pacemaker restarts a resource whose definition changes.
  const asStarted = action.kind === 'probe' && isOther && !input.configuration.observing;
  const definition = start && (asStarted || KINDS_AS_STARTED.has(action.kind)) ? start : configured;
  const isAttempt = action.kind === 'start' && isRetried(input.state, resource);
  return {
    operationId: input.nextOperationId(),
    kind: action.kind as DispatchedOperation['kind'],
    resource,
    node,
    agent: definition.agent,
    operation: action.kind === 'probe' ? 'monitor' : action.operation,
    intervalMs: action.intervalMs,
    timeoutMs: action.timeoutMs,
    expectedExitCode: action.expectedExitCode,
    parameters: { ...definition.parameters },
    secrets: { ...definition.secrets },
    meta: { ...definition.meta, ...action.meta, ...(isAttempt && { 'retry-attempt': 'true' }) },
    checkLevel: checkLevelOf(placed.primitive, action),
    ...optionsOf(operationModels(input.configuration, placed, null), action.operation, action.intervalMs),
    // A migrated resource keeps its start digest, so it restarts if its parameters change during or after the
    // migration.
    digest: (asStarted || action.migrateTarget !== null ? definition : configured).digest,
    asStarted,
    migration:
      action.migrateSource !== null && action.migrateTarget !== null
        ? { source: action.migrateSource, target: action.migrateTarget }
        : null,
    ...cloneContext(input, placed.clone, { resource: action.resource ?? resource, node }, null),
  };
}

/** Returns the clone details that are passed to the agent, if any. `notification` is set if the operation is one. */
function cloneContext(
  { state, configuration, plan, step }: DispatchInput,
  clone: CloneConfiguration | null,
  place: InstanceKey,
  notification: InstanceNotification | null,
): Pick<DispatchedOperation, 'clone' | 'notify'> {
  if (clone === null) return { clone: null, notify: null };
  const lists = (notification ?? step.notifications.find((notice) => notice.clone === clone.id))?.lists;
  const event = notification && { type: notification.type, operation: notification.operation };
  return {
    clone: cloneFacts(configuration, clone, isNotified({ state, configuration }, clone), place, plan),
    notify: lists ? { lists, event } : null,
  };
}

/** A notification uses the agent and parameters that the instance was started with. */
function notificationOf(input: DispatchInput, notification: InstanceNotification): DispatchedOperation | null {
  const { clone, resource, node } = notification;
  const { state, configuration } = input;
  const start = startParametersOf(findInstance(state, resource, node));
  const placed = primitiveOf(configuration, resource);
  if (!start || !placed) return null;
  const settings = operationModels(configuration, placed, state.agents[start.agent] ?? null);
  return {
    operationId: input.nextOperationId(),
    kind: 'notify',
    resource,
    node,
    agent: start.agent,
    operation: 'notify',
    intervalMs: 0,
    timeoutMs: settings.find(({ name }) => name === 'notify')?.timeoutMs ?? defaultTimeoutMs(configuration.defaults),
    expectedExitCode: 0,
    parameters: start.parameters,
    secrets: start.secrets,
    meta: start.meta,
    checkLevel: null,
    ...optionsOf(settings, 'notify', 0),
    digest: null,
    asStarted: false,
    migration: null,
    ...cloneContext(input, clone, { resource, node }, notification),
  };
}

function optionsOf(
  operations: ReturnType<typeof operationModels>,
  name: string,
  intervalMs: number,
): Pick<DispatchedOperation, 'options'> {
  const options = operations.find((each) => each.name === name && each.intervalMs === intervalMs)?.options;
  return options ? { options } : {};
}

/** These operations use the agent and parameters that the instance was started with. */
const KINDS_AS_STARTED: ReadonlySet<GraphAction['kind']> = new Set([
  'stop',
  'promote',
  'demote',
  'notify',
  'migrateTo',
  'migrateFrom',
]);

function asConfigured(
  primitive: PrimitiveConfiguration,
  action: GraphAction,
): Pick<DispatchedOperation, 'agent' | 'parameters' | 'secrets' | 'meta' | 'digest'> {
  const { [PARAMETER_CHECK_LEVEL]: _, [MONITOR_SETTINGS_PARAMETER]: _settings, ...plain } = action.parameters;
  const secrets: Record<string, string> = {};
  const parameters: Record<string, string> = {};
  for (const [name, value] of Object.entries(plain)) {
    const secret = secretIn(primitive, name, value);
    if (secret === null) parameters[name] = value;
    else secrets[name] = secret;
  }
  const digest = action.digests === null ? null : JSON.stringify(action.digests);
  return { agent: primitive.agent, parameters, secrets, meta: { ...action.meta }, digest };
}

/** Returns the name of the secret that a planned value refers to, or `null` for a literal value. */
function secretIn({ parameters, parametersOn }: PrimitiveConfiguration, name: string, value: string): string | null {
  const written = [parameters, ...Object.values(parametersOn)].map((each) => each[name]);
  const secret = written.find((each) => typeof each === 'object' && SECRET_PREFIX + each.secret === value);
  return typeof secret === 'object' ? secret.secret : null;
}

function checkLevelOf(primitive: PrimitiveConfiguration, action: GraphAction): number | null {
  const level = action.parameters[PARAMETER_CHECK_LEVEL];
  if (level !== undefined) return /^\d{1,9}$/.test(level) ? Number(level) : null;
  if (action.kind !== 'monitor') return null;
  const monitor = primitive.operations.monitors?.find((candidate) => candidate.intervalMs === action.intervalMs);
  return monitor && monitor.checkLevel > 0 ? monitor.checkLevel : null;
}
