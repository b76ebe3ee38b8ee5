/**
 * Applies the steps of fencing operations. A success is what allows the rest of the cluster to take over, so it is
 * applied here, in the agreed order, and nowhere else.
 */

import { devicesFor, type FenceDevice } from '@nyx/config';
import type { ClusterEvent } from '../../../reporting/catalog.ts';
import { phrase } from '../../../reporting/phrases.ts';
import { isOnline } from '../../machines/node-machine.ts';
import { type Fencing, fencingStep } from '../../messages/fencing-messages.ts';
import { recordFailoverTestResult, recordFenceReason, writeEntry, writeTrigger } from '../../reporting/record.ts';
import { isFabricDevice } from '../../rules/access.ts';
import { mustResetItself } from '../../rules/self-reset.ts';
import {
  type ClusterState,
  findNode,
  isIncarnationFenced,
  type NodeRecord,
  OFF_DURATIONS_MAX,
  unsettle,
} from '../../state/cluster-state.ts';
import { failedStopsOn } from '../../state/failures.ts';
import {
  endFencing,
  type FencingOperation,
  failoverTestOf,
  fencingOf,
  isPending,
  mayFenceNow,
  sendFencingEvent,
} from '../../state/fencing-operation.ts';
import { isUnfitForAny } from '../../state/fitness.ts';
import { interruptProbation } from '../../state/probation.ts';
import { selfFencingMs } from '../../state/witness-terms.ts';
import { isoTime, type Writer } from '../../state/writer.ts';
import type { ApplyContext } from '../context.ts';
import { deviceRecord } from './device-checks.ts';
import { applyPowerOnEnded, applyPowerOnStarted, keptPowerOn, purposeOf, schedulePowerOn } from './power-on.ts';
import { determineDc } from './presence.ts';
import { noteAbsenceTriggered, sendNodeEvent } from './transitions.ts';
import { recordFencedAccess, sendAccessEvent } from './unfencing.ts';

export function applyFencing(context: ApplyContext, step: Fencing): void {
  const { state } = context;
  const record = fencingOf(state, step.target);
  if (step.step === 'settled') return applySettled(state, step, record);
  if (step.step === 'unsettled') return noteUnsettled(context, step);
  if (step.action === 'on') {
    if (step.step !== 'started') applyPowerOnEnded(context, step, record);
    else if (record) applyPowerOnStarted(context, step, record);
  } else applyStep(context, step, step.step, record && isPending(record) ? record : undefined);
  if (record) record.steps += 1;
}

function applyStep(
  context: ApplyContext,
  step: Fencing,
  name: Exclude<Fencing['step'], 'settled' | 'unsettled'>,
  operation: FencingOperation | undefined,
): void {
  switch (name) {
    case 'wanted':
      return operation ? undefined : applyWanted(context, step);
    case 'started':
      return applyStarted(context, step, operation);
    case 'no-device':
      return applyNoDevice(context, step, operation);
    case 'cancelled':
      if (operation && sendFencingEvent(operation, 'FENCING_CANCELED') === 'ended')
        endFencing(context.state, step.target);
      return;
    case 'succeeded':
      return applySucceeded(context, step, operation);
    case 'failed':
    case 'aborted':
    case 'late':
      return applyUnsuccessful(context, step, operation);
  }
}

function applyNoDevice(context: ApplyContext, step: Fencing, operation: FencingOperation | undefined): void {
  const { state, configuration, writer } = context;
  const { target } = step;
  const node = findNode(state, target);
  const isRepeated = operation?.phase === 'no-device';
  if (operation && sendFencingEvent(operation, 'NO_DEVICE') === 'no-device') operation.lastError = step.reason;
  if (node && mustResetItself(state, configuration, target)) {
    // Like a host that Nyx powers on again, it returns without its failures. Probation keeps two nodes from taking turns.
    node.probation = { joinedMs: null, failedStops: failedStopsOn(state, target) };
    const event = { code: 'self-reset-ordered', parameters: { target } } as const;
    if (!isRepeated) writeEntry(state, writer, { ...event, node: target, cause: `fence-reason ${target}` });
  } else if (isOnline(node) || selfFencingMs(state, target) === null) abortFailoverTest(context, step);
}

/** Creates the target's record. An unsettled order of the previous operation carries over. */
function createOperation({ state }: ApplyContext, node: NodeRecord, step: Fencing): FencingOperation {
  const { target, incarnation, action, delayMs } = step;
  const purpose = purposeOf(node, step);
  // An agent that is still powering the target on leaves an unsettled order.
  endFencing(state, target);
  recordFenceReason(state, step);
  node.fencing = {
    id: state.revision,
    steps: 0,
    target,
    incarnation,
    phase: 'ended',
    action,
    delayMs,
    ...purpose,
    isOfUnfitNode: isUnfitForAny(state, node) && node.fenceRequests.length === 0,
    attempt: 0,
    device: null,
    agent: null,
    by: null,
    switchesPower: true,
    sinceMs: state.clusterMs,
    lastError: null,
    triedDevices: [],
    lateResponsesMs: {},
    unsettled: node.fencing?.unsettled ?? null,
  };
  return node.fencing;
}

/** Has the sender power a fenced node on. As after a press of the power button, the node's probation is unchanged. */
export function startRequestedPowerOn(context: ApplyContext, target: string, { id, agent }: FenceDevice): void {
  const { state, epoch, sender } = context;
  const node = findNode(state, target);
  if (!node) return;
  const run = { by: sender, device: id, agent };
  const { incarnation } = node;
  const order = fencingStep({ epoch, target, incarnation, step: 'started', action: 'on', ground: 'request', ...run });
  sendFencingEvent(Object.assign(createOperation(context, node, order), run), 'POWER_ON_REQUESTED');
  context.consequences.push({ type: 'fence', node: sender, order });
}

/** An order may still take effect. The target's record says so, even if the order belongs to an earlier operation. */
function noteUnsettled(context: ApplyContext, step: Fencing): void {
  const { state } = context;
  const node = findNode(state, step.target);
  if (!node) return;
  const operation = node.fencing ?? createOperation(context, node, step);
  const action = step.action === 'on' ? 'on' : 'off';
  operation.unsettled = { action, device: step.device, hasAgentEnded: true, revision: state.revision };
}

function applySettled(state: ClusterState, step: Fencing, record: FencingOperation | undefined): void {
  if (record?.unsettled?.revision !== step.attempt) return;
  record.unsettled = null;
  if (record.phase === 'ended') endFencing(state, step.target);
}

function applyWanted(context: ApplyContext, step: Fencing): void {
  const { state, writer } = context;
  const node = findNode(state, step.target);
  if (!node) return;
  const operation = createOperation(context, node, step);
  sendFencingEvent(operation, 'FENCING_WANTED');
  if (operation.isOfUnfitNode && step.delayMs === 0) {
    const parameters = { target: step.target, reason: step.reason };
    writeEntry(state, writer, {
      code: 'unfit-fencing-decided',
      parameters,
      node: step.target,
      cause: `fence-reason ${step.target}`,
    });
  }
  if (step.delayMs === 0) return;
  writeEntry(state, writer, {
    code: 'fencing-delayed',
    parameters: { by: context.sender, target: step.target, delayMs: step.delayMs, reason: step.reason },
    node: step.target,
    cause: `fence-reason ${step.target}`,
    data: { delayMs: step.delayMs },
  });
}

const eventData = ({ agent, device, action, attempt, delayMs }: Fencing) => ({
  agent,
  device,
  action,
  attempt,
  delayMs,
});

const resultData = (step: Fencing) => ({ ...eventData(step), durationMs: step.durationMs, agentMs: step.agentMs });

function applyStarted(context: ApplyContext, step: Fencing, operation: FencingOperation | undefined): void {
  const { state, writer } = context;
  if (!operation || operation.phase === 'running' || step.by === null || step.device === null) return;
  if (step.isLost && findNode(state, step.target)?.condition !== 'lost') {
    // The target has rejoined or responded since the DC decided this. The DC tries again if fencing is still needed.
    sendFencingEvent(operation, 'ATTEMPT_REFUSED');
    operation.attempt = step.attempt;
    return;
  }
  if (!mayFenceNow(state, step.by, step.target)) return;
  sendFencingEvent(operation, 'ATTEMPT_STARTED');
  operation.switchesPower = !isFabricDevice(context.configuration, step.device);
  const { by, target, device, agent, action, attempt } = step;
  Object.assign(operation, { attempt, device, agent, action, by });
  operation.triedDevices = operation.triedDevices.includes(device) ? [device] : [...operation.triedDevices, device];
  operation.incarnation = findNode(state, step.target)?.incarnation ?? null;
  writeEntry(state, writer, () => ({
    code: 'fencing-started',
    parameters: { by, target, device, agent, action, attempt },
    node: step.target,
    cause: `fence-reason ${target}`,
    bookmark: `fence-attempt ${target}`,
    data: eventData(step),
  }));
  context.consequences.push({ type: 'fence', node: step.by, order: { ...step, incarnation: operation.incarnation } });
}

/**
 * Handles a fenced node that has returned with the same incarnation, and so was never off. The device that reported the
 * fencing becomes distrusted, because it could report falsely again while the node runs resources.
 */
export function disproveFencing(state: ClusterState, node: NodeRecord, writer: Writer): void {
  const { name } = node;
  const fencedBy = node.lastFenced?.device ?? null;
  node.lastFenced = null;
  if (fencedBy !== null) {
    const device = deviceRecord(state, fencedBy);
    device.distrustReason = phrase('kept-running', { device: fencedBy, target: name });
    device.misreportedNodes = [];
  }
  const event = { code: 'fencing-disproved', parameters: { target: name, device: fencedBy } } as const;
  unsettle(state);
  writeTrigger(state, writer, { ...event, node: name, data: { device: fencedBy } });
}

/** Whether the outcome belongs to the operation's current attempt, and not to an earlier attempt or incarnation. */
const isCurrentAttempt = (step: Fencing, operation: FencingOperation | undefined): boolean =>
  operation?.attempt === step.attempt && operation.incarnation === step.incarnation;

/**
 * Applies a report from the fence devices that a node is powered off. This counts as fencing if the node is still lost,
 * or has left. The node may only be in the middle of a power cycle, but its resources have stopped in that case too.
 */
function applyFoundOff(context: ApplyContext, step: Fencing, operation: FencingOperation | undefined): void {
  const { state, writer } = context;
  const node = findNode(state, step.target);
  if (node?.condition !== (step.isLost ? 'lost' : 'left') || node.incarnation !== step.incarnation) return;
  unsettle(state);
  writeTrigger(state, writer, () => ({
    code: 'found-powered-off',
    parameters: { target: step.target, device: step.device },
    node: step.target,
    cause: operation ? [`fence-reason ${node.name}`, `node ${node.name}`] : `node ${node.name}`,
    data: resultData(step),
  }));
  markIncarnationFenced(context, node, step);
}

/** Marks the node's current incarnation as fenced, by the latest trigger. */
function markIncarnationFenced(context: ApplyContext, node: NodeRecord, step: Fencing): void {
  const { state, writer } = context;
  node.lastFenced = { incarnation: step.incarnation, device: step.device };
  recordFencedAccess(context, node, step.device);
  node.lateFencingMs = 0;
  node.fencedMs = state.clusterMs;
  interruptProbation(node, state.clusterMs);
  // The ring treats a fenced incarnation as ended forever, so it is not notified of fabric fencing. A fabric-fenced
  // node can return with the same incarnation, and must be fenced again if it is lost again.
  if (!isFabricDevice(context.configuration, step.device)) {
    context.consequences.push({ type: 'fenced', node: context.sender, id: node.id, incarnation: step.incarnation });
  }
  sendNodeEvent(state, node, 'FENCED');
  noteAbsenceTriggered(state, node);
  determineDc(state, writer);
}

/**
 * Applies a fabric fencing that succeeded after the cluster had stopped waiting for it. The node may have been unfenced
 * meanwhile, and the order of the two is unknown. So the node does not count as fenced, but may have lost its access.
 */
function applyLateFabricFencing({ state, writer }: ApplyContext, step: Fencing): void {
  const { target, device } = step;
  const event = { code: 'fabric-fencing-late', parameters: { target, device } } as const;
  sendAccessEvent(findNode(state, target), 'FENCE_AGENT_ENDED');
  unsettle(state);
  writeTrigger(state, writer, () => ({ ...event, node: target, data: eventData(step) }));
}

function applySucceeded(context: ApplyContext, step: Fencing, operation: FencingOperation | undefined): void {
  if (step.action === 'status') return applyFoundOff(context, step, operation);
  const { state, writer } = context;
  const isAwaited = isCurrentAttempt(step, operation) && operation?.phase === 'running';
  if (!isAwaited && isFabricDevice(context.configuration, step.device)) return applyLateFabricFencing(context, step);
  if (step.device !== null) {
    const device = deviceRecord(state, step.device);
    device.state = 'working';
    device.failure = null;
    if (device.failsDespiteChecks) device.failsDespiteChecks = false;
    if (step.offMs !== null) device.offDurationsMs = [...device.offDurationsMs, step.offMs].slice(-OFF_DURATIONS_MAX);
  }
  unsettle(state);
  writeTrigger(state, writer, () => ({
    code: 'fencing-succeeded',
    parameters: { target: step.target, device: step.device },
    node: step.target,
    cause: operation ? `fence-attempt ${step.target}` : null,
    data: resultData(step),
  }));
  const isTest = failoverTestOf(state, step.target) !== undefined;
  const finished = isCurrentAttempt(step, operation) ? operation : undefined;
  if (finished) {
    sendFencingEvent(finished, 'ATTEMPT_SUCCEEDED');
    endFencing(state, step.target);
  }
  const node = findNode(state, step.target);
  if (!node) return;
  node.fenceRequests = [];
  node.fencedMs = state.clusterMs;
  if (node.incarnation === step.incarnation) {
    // Attempts can overlap after a partition. The first success schedules the power-on, and the second must not end it.
    if (node.fencing?.phase === 'powered-off') return;
    const kept = keptPowerOn(node, operation);
    markIncarnationFenced(context, node, step);
    // An operator's confirmation ends the operation, so a host that was confirmed off is never powered on.
    if (operation && (kept || step.action === 'reboot'))
      schedulePowerOn(context, node, operation, kept?.isTest ?? isTest);
    return;
  }
  // A node that has come back as another incarnation meanwhile is not covered by this result.
  node.lastFenced = { incarnation: step.incarnation, device: step.device };
  recordFencedAccess(context, node, step.device);
  node.lateFencingMs = step.agentMs;
}

/**
 * Whether a failure shows that the device passes its checks but cannot fence. Outside a failover test, a device's first
 * failure does not show that: the device may have failed together with its host after the last check.
 */
const disprovesChecks = ({ state, configuration }: ApplyContext, { target, attempt }: Fencing): boolean =>
  failoverTestOf(state, target) !== undefined ||
  (configuration !== null && attempt > devicesFor(configuration, target).length);

/** Applies an attempt that did not fence the target. The DC makes the next attempt or cancels the operation. */
function applyUnsuccessful(context: ApplyContext, step: Fencing, operation: FencingOperation | undefined): void {
  const { state, writer, configuration } = context;
  sendAccessEvent(findNode(state, step.target), 'FENCE_AGENT_ENDED');
  if (step.mayTakeEffect) noteUnsettled(context, step);
  // The target was fenced by other means, so the agent was canceled. That says nothing about the device.
  const node = findNode(state, step.target);
  const isSelfFenced = step.step === 'aborted' && node?.condition === 'fenced';
  if (!operation && (isSelfFenced || isIncarnationFenced(node, step.incarnation))) return;
  const hasFailed = step.step === 'failed';
  if (hasFailed && step.device !== null) {
    const device = deviceRecord(state, step.device);
    if (device.state !== 'failing' && disprovesChecks(context, step)) device.failsDespiteChecks = true;
    device.state = 'failing';
    device.failure = step.reason;
  }
  writeEntry(state, writer, () => ({
    ...failureEvent(step),
    node: step.target,
    cause: operation ? `fence-attempt ${step.target}` : null,
    ...(isCurrentAttempt(step, operation) && { bookmark: `fence-attempt ${step.target}` }),
    data: { ...resultData(step), outcomeUnknown: step.mayTakeEffect },
  }));
  if (!operation || !isCurrentAttempt(step, operation)) return;
  sendFencingEvent(operation, 'ATTEMPT_FAILED');
  operation.by = null;
  if (step.step === 'late' && step.device !== null)
    operation.lateResponsesMs = { ...operation.lateResponsesMs, [step.device]: step.agentMs };
  if (!hasFailed) return;
  operation.lastError = step.reason;
  const isLastLevel = configuration && step.attempt >= devicesFor(configuration, step.target).length;
  if (isLastLevel || failoverTestOf(state, step.target)?.device === step.device) abortFailoverTest(context, step);
}

function failureEvent({ step, target, device, reason, mayTakeEffect }: Fencing): ClusterEvent {
  if (step === 'failed') return { code: 'fencing-failed', parameters: { target, device, reason } };
  if (step === 'late') return { code: 'fencing-postponed', parameters: { target, device } };
  return { code: 'fencing-canceled', parameters: { target, device, mayTakeEffect } };
}

/**
 * Aborts the failover test of the step's target, if there is one. Otherwise the pending fencing would block all
 * recovery on the node, and would power it off unattended whenever the device works again.
 */
function abortFailoverTest({ state, writer }: ApplyContext, { target, reason }: Fencing): void {
  const node = findNode(state, target);
  const request = failoverTestOf(state, target);
  if (!node || !request) return;
  node.fenceRequests = node.fenceRequests.filter((each) => each !== request);
  // If there is another reason to fence the member, the next plan requests fencing again.
  if (isOnline(node)) endFencing(state, target);
  const failure = phrase('not-powered-off', { target, reason });
  const { device } = request;
  if (device === undefined)
    recordFailoverTestResult(state, {
      node: target,
      at: isoTime(writer.epochMs),
      downtimeMs: null,
      rejoined: false,
      failure,
    });
  const event: ClusterEvent =
    device === undefined
      ? { code: 'failover-test-aborted', parameters: { target, reason } }
      : { code: 'measurement-aborted', parameters: { target, device, reason } };
  const data = { endsFailoverTest: true };
  unsettle(state);
  writeTrigger(state, writer, { ...event, node: target, cause: `fence-request ${target}`, data });
}
