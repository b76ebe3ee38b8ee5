/**
 * Keeps the state of a live migration's target correct.
 *
 * Every other operation affects only its own node. A migration is run by its source, so the resource can arrive after a
 * stop or probe on the target has reported it stopped. Such a result holds only if no node could be sending at the time.
 * Earlier results are discarded when a sender goes away, and the next plan probes the target again.
 */

import { type ClusterConfiguration, isNeverProbedOn, mayMigrate, placedPrimitives, primitiveOf } from '@nyx/config';
import { OCF } from '@nyx/scheduler/replay';
import { phraseText } from '../../../reporting/phrases.ts';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import { isOnline } from '../../machines/node-machine.ts';
import type { DispatchedOperation, Result } from '../../messages/messages.ts';
import { isDiscoveryDisabled } from '../../rules/discovery.ts';
import { operationModels } from '../../rules/operation-settings.ts';
import { maySafelyBegin, possibleSenders } from '../../rules/safety.ts';
import { type ClusterState, findNode, isGone, isNodeOnline } from '../../state/cluster-state.ts';
import {
  findInstance,
  type Instance,
  type InstanceKey,
  instanceRecord,
  instancesOn,
  type OperationInFlight,
  type StartParameters,
  sendEvent,
  setStartParameters,
} from '../../state/instance.ts';
import { mayRun, operationsInFlight, startParametersOf } from '../../state/instance-queries.ts';
import type { ApplyContext } from '../context.ts';
import { endedOperation, recordInterruption } from './operations.ts';

/** The nodes that may be sending a resource. */
export interface Senders {
  readonly migrations: readonly OperationInFlight[];
  /**
   * The nodes that may run agents without this state knowing, with the resources that they may be running. A node that
   * catches up reports the migrations that it is still sending.
   */
  readonly unobserved: ReadonlyMap<string, ReadonlyMap<string, StartParameters | null>>;
}

export const sendersIn = (state: ClusterState): Senders => ({
  migrations: operationsInFlight(state).filter(({ kind }) => kind === 'migrateTo'),
  unobserved: new Map(
    state.nodes
      .filter((node) => !isOnline(node) && !isGone(node))
      .map(({ name }) => [
        name,
        new Map(instancesOn(state, name).map((each) => [each.resource, startParametersOf(each)])),
      ]),
  ),
});

/** Requests a probe on each node that may have received a resource from a node that is no longer sending. */
export function probeAfterSenders(context: ApplyContext, before: Senders): void {
  if (before.migrations.length > 0 || before.unobserved.size > 0) followSenders(context, before);
  const { state } = context;
  for (const instance of state.instances) {
    if (instance.state !== 'receiving' || !isNodeOnline(state, instance.node) || hasSource(context, instance)) continue;
    sendEvent(instance, 'REPROBE');
    state.settled = false;
  }
}

/**
 * Whether the source still has the migration to this target in flight or in its history. The scheduler takes a target
 * without one for stopped, and would start the resource there without a probe or a stop.
 */
function hasSource({ state, configuration }: ApplyContext, { resource, node, history }: Instance): boolean {
  const sender = history.findLast(({ operation }) => operation === 'migrate_from')?.migrateSource;
  const source = sender === undefined ? undefined : findInstance(state, resource, sender);
  if (!source) return false;
  // Without fencing, the scheduler ignores the records of a lost node, and no fencing ever ends its migration.
  if (configuration?.fencing.enabled === false && findNode(state, source.node)?.condition === 'lost') return false;
  return (
    source.pending.some(({ migration }) => migration?.target === node) ||
    source.history.some(({ operation, migrateTarget }) => operation === 'migrate_to' && migrateTarget === node)
  );
}

function followSenders(context: ApplyContext, before: Senders): void {
  const { state, configuration } = context;
  const now = sendersIn(state);
  for (const operation of before.migrations) {
    const { operationId, resource, migration } = operation;
    if (migration === null || now.migrations.some((each) => each.operationId === operationId)) continue;
    expectArrival(state, { resource, node: migration.target }, operation);
    if (findNode(state, migration.source)?.condition === 'fenced') failReception(context, operation, migration);
  }
  const quiet = [...before.unobserved].filter(([name]) => !now.unobserved.has(name)).map(([, running]) => running);
  if (configuration === null || quiet.length === 0) return;
  const online = state.nodes.filter(isOnline).map(({ name }) => name);
  // Without fencing, a lost node counts as running nothing.
  const absent = [...now.unobserved.keys()].filter(
    (name) => configuration.fencing.enabled || findNode(state, name)?.condition !== 'lost',
  );
  const unlocated = placedPrimitives(configuration)
    .filter((placed) => mayMigrate(configuration, placed))
    .map(({ primitive }) => primitive.id)
    .filter((resource) => !isLocated(state, resource));
  for (const resource of unlocated) {
    const mayHaveIt = (node: string): boolean => !isDiscoveryDisabled(state, configuration, resource, node);
    const [sent] = quiet.flatMap((running) => running.get(resource) ?? []);
    for (const node of [...online, ...(sent ? absent : [])].filter(mayHaveIt)) {
      discardStop(state, resource, node);
      if (sent) allowForArrival(state, { resource, node }, sent);
    }
  }
}

/**
 * Nothing suggests that the resource has arrived, but it may have. It is probed with the parameters that it was started
 * with, because its agent may not find it with newer ones. An absent node counts as running it until it is online.
 */
function allowForArrival(state: ClusterState, key: InstanceKey, sent: StartParameters): void {
  const instance = instanceRecord(state, key);
  if (instance.state !== 'unknown' || instance.startedWith !== null) return;
  instance.mayHaveReceived = sent;
  if (!isNodeOnline(state, key.node)) setStartParameters(instance, sent, true);
}

/**
 * Returns the `migrate_from` that follows a successful operation, or `null`. A migration is completed even if the resource
 * is wanted elsewhere by now, because it can migrate again from there, while a new plan would stop it on both nodes.
 */
export function receptionOf(
  { state, configuration, partitionRole }: ApplyContext,
  sent: OperationInFlight,
): DispatchedOperation | null {
  const { resource, migration } = sent;
  const placed = configuration && primitiveOf(configuration, resource);
  if (sent.kind !== 'migrateTo' || migration === null || !placed) return null;
  const { source: migrateSource, target: node } = migration;
  const action = { kind: 'migrateFrom', recordedAs: resource, node, migrateSource, migrateTarget: node } as const;
  const isExpected = startParametersOf(findInstance(state, resource, node)) !== null;
  if (!isExpected || !maySafelyBegin({ state, configuration, partitionRole }, action)) return null;
  const operation = 'migrate_from';
  const settings = operationModels(configuration, placed, state.agents[sent.agent] ?? null);
  const timeoutMs = settings.find(({ name }) => name === operation)?.timeoutMs ?? sent.timeoutMs;
  return { ...sent, operationId: `${sent.operationId}-from`, kind: action.kind, node, operation, timeoutMs };
}

/**
 * Refuses to remove a migratable resource, or to turn off its live migration or probes, while a node may be sending it. If
 * the record of the migration were then lost, the target would not be probed for the resource.
 */
export function migrationRefusal(
  state: ClusterState,
  before: ClusterConfiguration,
  after: ClusterConfiguration,
): Refusal | null {
  const sender = possibleSenders(state, before).find(({ resource }) => {
    const [placed, changed] = [primitiveOf(before, resource), primitiveOf(after, resource)];
    if (!placed || !changed || !mayMigrate(after, changed)) return true;
    return before.nodes.some(
      ({ name }) => isNeverProbedOn(after, changed, name) && !isNeverProbedOn(before, placed, name),
    );
  });
  return sender ? refusalFor('migration-in-progress', { resource: sender.resource, node: sender.node }) : null;
}

/** Applies the end of a migration that the sender ran, even if this state no longer has it in flight. */
export function noteSent({ state, sender }: ApplyContext, { resource, target }: NonNullable<Result['sent']>): void {
  const sent = startParametersOf(findInstance(state, resource, sender));
  if (sent) expectArrival(state, { resource, node: target }, sent);
  else discardStop(state, resource, target);
}

/** The resource may have arrived. It is probed and stopped with the parameters that it was sent with. */
function expectArrival(state: ClusterState, key: InstanceKey, sent: OperationInFlight | StartParameters): void {
  const node = findNode(state, key.node);
  if (!node || isGone(node)) return;
  discardStop(state, key.resource, key.node);
  const instance = instanceRecord(state, key);
  if (instance.startedWith === null) setStartParameters(instance, sent);
}

/**
 * The source was fenced while it was sending. An agent may mistake the half-received resource for a running one, in a
 * probe and in a start alike, so the pending `migrate_from` fails and the instance is stopped first.
 */
function failReception(
  context: ApplyContext,
  sent: OperationInFlight,
  { source, target }: NonNullable<OperationInFlight['migration']>,
): void {
  const instance = findInstance(context.state, sent.resource, target);
  if (!instance || !mayRun(instance)) return;
  const reception = { ...sent, node: target, operation: 'migrate_from', digest: null };
  const exitReason = phraseText('source-fenced', { source });
  recordInterruption(
    context,
    instance,
    endedOperation(context, reception, { status: 'error', exitCode: OCF.error, exitReason }),
  );
}

/** Whether the resource is on an online node and not still arriving there. Then no other node has it to send. */
const isLocated = (state: ClusterState, resource: string): boolean =>
  state.nodes.filter(isOnline).some(({ name }) => {
    const instance = findInstance(state, resource, name);
    if (!instance || !mayRun(instance) || instance.history.length === 0) return false;
    return instance.state !== 'starting' && instance.history.every(({ status }) => status !== 'pending');
  });

/** Discards the result that the resource is stopped on a node, and any stop or probe that is about to report that. */
function discardStop(state: ClusterState, resource: string, node: string): void {
  const instance = findInstance(state, resource, node);
  const isReporting = instance?.pending.some(({ kind }) => kind === 'probe' || kind === 'stop');
  if (!instance || (!isReporting && instance.state !== 'stopped')) return;
  sendEvent(instance, 'RESULTS_MISSED');
  sendEvent(instance, 'REPROBE');
  state.settled = false;
}
