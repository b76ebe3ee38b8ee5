/** Applies what checks and tests show of fence devices: whether they work, and whether they are believed (decision 0052). */
import { type ClusterConfiguration, powerLevels } from '../../configuration/index.ts';
import type { MessageOf } from '../messages.ts';
import { CHECK_DURATIONS_MAX, type ClusterState, counts, type DeviceRecord } from '../state/cluster-state.ts';
import type { ApplyContext } from './context.ts';

/** The record of the device, which is made where there is none. */
export function deviceRecord(state: ClusterState, device: string): DeviceRecord {
  const known = state.devices[device];
  if (known) return known;
  const made: DeviceRecord = {
    state: 'unknown',
    trouble: null,
    offDurationsMs: [],
    checkDurationsMs: [],
    disproof: null,
  };
  state.devices[device] = made;
  return made;
}

/** Whether something stands against the device that a true answer about `target` would end. */
export const isInDoubt = (device: DeviceRecord | undefined, target: string): boolean =>
  [...(device?.callsOff ?? []), ...(device?.failedTestFor ?? [])].includes(target);

/** Whether the device is asked for the target's power after its checks. */
const isAskedAbout = (configuration: ClusterConfiguration | null, device: string, target: string): boolean =>
  configuration !== null &&
  powerLevels(configuration, target).some(({ level }) => level.some(({ id }) => id === device));

function noteTrouble(device: DeviceRecord, trouble: string | null): void {
  if (device.failsDespiteChecks) return;
  device.state = trouble === null ? 'working' : 'failing';
  device.trouble = trouble;
}

function noteCallsOff(device: DeviceRecord, id: string, targets: readonly string[]): void {
  device.callsOff = targets;
  const said = targets.map((target) => `${target} as off while ${target} is running`);
  device.disproof = said.length === 0 ? null : `${id} reports ${said.join(', and ')}`;
}

/** Notes how a check of a fence device went. One that it passes does not undo a failed test, which has asked for more. */
export function applyDeviceChecked({ state, configuration }: ApplyContext, check: MessageOf<'device-checked'>): void {
  const device = deviceRecord(state, check.device);
  if (device.failsDespiteChecks) return;
  if (device.failedTestFor) {
    const standing = device.state === 'failing' ? device.failedTestFor : [];
    device.failedTestFor = standing.filter((target) => isAskedAbout(configuration, check.device, target));
  }
  if (!check.working) return noteTrouble(device, check.reason || 'no reason was given');
  if (!device.failedTestFor?.length) noteTrouble(device, null);
  device.checkDurationsMs = [...(device.checkDurationsMs ?? []), check.durationMs].slice(-CHECK_DURATIONS_MAX);
}

/** A test is a check. It disproves nothing: the host that answered may have been switched off since. */
export function applyDeviceTested(context: ApplyContext, test: MessageOf<'device-tested'>): void {
  const device = deviceRecord(context.state, test.device);
  for (const target of test.onFor) noteOn(context, test.device, target);
  device.failedTestFor = test.failedFor;
  noteTrouble(device, test.failedFor.length === 0 ? null : test.reason);
}

/**
 * A level is disproved once the target itself has answered its *off* among the same members as when it was asked: then that start of it ran before
 * the question and after the answer. A host that was losing its power does not answer, however late the others notice that.
 */
export function applyPowerChecked(context: ApplyContext, check: MessageOf<'power-checked'>): void {
  const { state, configuration } = context;
  const { target } = check;
  const asked = configuration && powerLevels(configuration, target).find(({ device }) => device === check.device);
  if (!asked) return;
  if (check.word === 'on') for (const { id } of asked.level) noteOn(context, id, target);
  if (check.word === 'off') context.consequences.push({ type: 'called-off', node: target, device: check.device });
  if (check.word !== 'runs') return;
  const device = deviceRecord(state, check.device);
  const callsOff = device.callsOff ?? [];
  // What an isolation has disproved, no answer makes good.
  if (device.disproof !== null && callsOff.length === 0) return;
  if (!callsOff.includes(target)) noteCallsOff(device, check.device, [...callsOff, target]);
}

function noteOn({ state, configuration }: ApplyContext, id: string, target: string): void {
  const device = deviceRecord(state, id);
  const isLeft = (name: string): boolean => name !== target && isAskedAbout(configuration, id, name);
  if (device.callsOff?.length) noteCallsOff(device, id, device.callsOff.filter(isLeft));
  if (!device.failedTestFor?.includes(target)) return;
  device.failedTestFor = device.failedTestFor.filter(isLeft);
  if (device.failedTestFor.length === 0) noteTrouble(device, null);
}

/**
 * A person has seen to the devices. One that calls a member off is not believed for that: cleanups are typed for many reasons, and its next answer
 * tells. Of a node that is away no answer can.
 */
export function trustDevicesAgain(state: ClusterState, configuration: ClusterConfiguration): void {
  const members = state.nodes.filter(counts).map(({ name }) => name);
  for (const [id, device] of Object.entries(state.devices)) {
    const isAsked = (target: string): boolean => members.includes(target) && isAskedAbout(configuration, id, target);
    noteCallsOff(device, id, device.callsOff?.filter(isAsked) ?? []);
    if (!device.failsDespiteChecks && !device.failedTestFor?.length) continue;
    device.failsDespiteChecks = false;
    device.failedTestFor = [];
    device.state = 'unknown';
    device.trouble = null;
  }
}
