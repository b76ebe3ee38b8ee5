/**
 * Applies the results of fence device checks and tests: whether a device works, and whether it is trusted (decision
 * 0052).
 */

import { type ClusterConfiguration, powerLevels } from '@nyx/config';
import { type Phrase, phrase } from '../../../reporting/phrases.ts';
import type { MessageOf } from '../../messages/messages.ts';
import { CHECK_DURATIONS_MAX, type ClusterState, type DeviceRecord, onlineNames } from '../../state/cluster-state.ts';
import type { ApplyContext } from '../context.ts';

/** Returns the record of the device, and creates it if necessary. */
export function deviceRecord(state: ClusterState, device: string): DeviceRecord {
  state.devices[device] ??= {
    state: 'unknown',
    failure: null,
    offDurationsMs: [],
    checkDurationsMs: [],
    distrustReason: null,
  };
  return state.devices[device];
}

/** Whether the device is distrusted, or has failed a test, in a way that a correct status for `target` would clear. */
export const needsStatusCheck = (device: DeviceRecord | undefined, target: string): boolean =>
  [...(device?.misreportedNodes ?? []), ...(device?.failedTestFor ?? [])].includes(target);

/** Whether the device is queried for the target's power status after each check. */
const isQueriedFor = (configuration: ClusterConfiguration | null, device: string, target: string): boolean =>
  configuration !== null &&
  powerLevels(configuration, target).some(({ level }) => level.some(({ id }) => id === device));

function setDeviceError(device: DeviceRecord, error: Phrase | null): void {
  if (device.failsDespiteChecks) return;
  device.state = error === null ? 'working' : 'failing';
  device.failure = error;
}

function setReportedOff(device: DeviceRecord, id: string, targets: readonly string[]): void {
  device.misreportedNodes = targets;
  device.distrustReason = targets.length === 0 ? null : phrase('reports-running-as-off', { device: id, targets });
}

/** Records the result of a device check. A successful check does not clear a failed test, which covers more. */
export function applyDeviceChecked({ state, configuration }: ApplyContext, check: MessageOf<'device-checked'>): void {
  const device = deviceRecord(state, check.device);
  if (device.failsDespiteChecks) return;
  if (device.failedTestFor) {
    const stillFailing = device.state === 'failing' ? device.failedTestFor : [];
    device.failedTestFor = stillFailing.filter((target) => isQueriedFor(configuration, check.device, target));
  }
  if (!check.working) return setDeviceError(device, check.reason || phrase('no-reason'));
  if (!device.failedTestFor?.length) setDeviceError(device, null);
  device.checkDurationsMs = [...device.checkDurationsMs, check.durationMs].slice(-CHECK_DURATIONS_MAX);
}

/**
 * Records a test, which also counts as a check. A test never makes a device distrusted, because the host may really
 * have been powered off since it last responded.
 */
export function applyDeviceTested(context: ApplyContext, test: MessageOf<'device-tested'>): void {
  const device = deviceRecord(context.state, test.device);
  for (const target of test.onFor) noteReportedOn(context, test.device, target);
  device.failedTestFor = test.failedFor;
  setDeviceError(device, test.failedFor.length === 0 ? null : test.reason);
}

/**
 * Applies a step of a power status check. A fencing level becomes distrusted when it reports the target as off and the
 * target replies in the same epoch. That incarnation then ran both before the query and after the report. A host that
 * was losing power cannot reply, however late the other nodes notice its failure.
 */
export function applyPowerChecked(context: ApplyContext, check: MessageOf<'power-checked'>): void {
  const { state, configuration } = context;
  const { target } = check;
  const asked = configuration && powerLevels(configuration, target).find(({ device }) => device === check.device);
  if (!asked) return;
  if (check.powerStatus === 'on') for (const { id } of asked.level) noteReportedOn(context, id, target);
  if (check.powerStatus === 'off')
    context.consequences.push({ type: 'reported-off', node: target, device: check.device });
  if (check.powerStatus !== 'runs') return;
  const device = deviceRecord(state, check.device);
  const misreportedNodes = device.misreportedNodes ?? [];
  // This device once reported a successful fencing of a node that kept running. A status reply must not clear that;
  // only `nyxctl cleanup` does.
  if (device.distrustReason !== null && misreportedNodes.length === 0) return;
  if (!misreportedNodes.includes(target)) setReportedOff(device, check.device, [...misreportedNodes, target]);
}

function noteReportedOn({ state, configuration }: ApplyContext, id: string, target: string): void {
  const device = deviceRecord(state, id);
  const remains = (name: string): boolean => name !== target && isQueriedFor(configuration, id, name);
  if (device.misreportedNodes?.length) setReportedOff(device, id, device.misreportedNodes.filter(remains));
  if (!device.failedTestFor?.includes(target)) return;
  device.failedTestFor = device.failedTestFor.filter(remains);
  if (device.failedTestFor.length === 0) setDeviceError(device, null);
}

/**
 * Clears the errors of fence devices after `nyxctl cleanup`. A device that reports an online node as off stays
 * distrusted: operators run a cleanup for many reasons, and the next status reply will show whether it was fixed. For
 * an offline node no reply can show that, so trust is restored.
 */
export function trustDevicesAgain(state: ClusterState, configuration: ClusterConfiguration): void {
  const members = onlineNames(state);
  for (const [id, device] of Object.entries(state.devices)) {
    const isQueried = (target: string): boolean => members.includes(target) && isQueriedFor(configuration, id, target);
    setReportedOff(device, id, device.misreportedNodes?.filter(isQueried) ?? []);
    if (!device.failsDespiteChecks && !device.failedTestFor?.length) continue;
    device.failsDespiteChecks = false;
    device.failedTestFor = [];
    device.state = 'unknown';
    device.failure = null;
  }
}
