/** Starts and cancels recurring monitors, so that each node watches the role that a slot has there at the end of the plan. */

import type { Slot } from '../compile/slot.ts';
import { OCF } from '../history/result-meaning.ts';
import type { OperationRecord } from '../model/history.ts';
import type { OperationModel, Role } from '../model/resource.ts';
import type { ObservedNode } from '../observe/observation.ts';
import { hasOtherParameters } from '../settings/digests.ts';
import type { Situation } from './situation.ts';
import type { SlotPlan } from './slot-plan.ts';
import { isInService, sharedName } from './slot-state.ts';
import { ofKind, onNode, planned, type SlotStep } from './step.ts';

/** The slots in each list of `byName` share their entries in the history. */
export function monitorSteps(situation: Situation, byName: readonly (readonly SlotPlan[])[]): readonly SlotStep[] {
  const nodes = [...situation.observation.nodes.values()].filter(isInService);
  const steps: SlotStep[] = [];
  for (const instances of byName) {
    for (const { state } of instances) steps.push(...ofKind(state.inFlight, 'monitor'));
    for (const node of nodesToWatch(instances, nodes)) steps.push(...monitorsOn(situation, instances, node));
  }
  return steps;
}

/** Leaves out the nodes on which the instances neither have nor need a monitor, which are nearly all. */
function nodesToWatch(instances: readonly SlotPlan[], nodes: readonly ObservedNode[]): readonly ObservedNode[] {
  if (instances[0]?.state.slot.primitive.operations.some(({ role }) => role === 'Stopped')) return nodes;
  const names = new Set<string>();
  for (const { outcome, state } of instances) {
    for (const { node } of outcome) names.add(node);
    for (const [node, { monitors }] of state.records) if (monitors.length > 0) names.add(node);
  }
  return nodes.filter(({ name }) => names.has(name));
}

const EXIT_CODES: Readonly<Record<Role, number>> = {
  Stopped: OCF.notRunning,
  Started: OCF.ok,
  Unpromoted: OCF.ok,
  Promoted: OCF.promoted,
};

/** A monitor without a role, or with `Started`, runs wherever the slot is active and not promoted. */
const appliesTo = ({ role: own = 'Started' }: OperationModel, role: Role): boolean =>
  own === role || (own === 'Started' && role === 'Unpromoted');

/** Returns the monitors that the slot needs on the node, given its role there at the end of the plan. */
function wantedMonitors(slot: Slot, role: Role, node: ObservedNode): readonly OperationModel[] {
  if (slot.control === 'maintenance' || node.isInMaintenance) return [];
  // A stopped instance of an anonymous clone has no identity that a monitor could watch.
  const isWatched = slot.discoverableOn.has(node.name) && !node.isShuttingDown && sharedName(slot) === slot.id;
  if (role === 'Stopped' && !isWatched) return [];
  return slot.primitive.operations.filter((operation) => operation.intervalMs > 0 && appliesTo(operation, role));
}

/** Starts the monitors that the final role needs, and cancels the others. `instances` share one entry in the node's history. */
function monitorsOn({ model }: Situation, instances: readonly SlotPlan[], node: ObservedNode): readonly SlotStep[] {
  const { name, attributes } = node;
  const occupant = instances.find(({ outcome }) => outcome.some((each) => each.node === name));
  const monitored = instances.find(({ state }) => state.records.get(name)?.monitors.length);
  const { slot, control, inFlight } = (occupant ?? monitored ?? (instances[0] as SlotPlan)).state;
  const final = occupant?.outcome.find((each) => each.node === name);
  const role = final?.role ?? 'Stopped';
  const wanted = wantedMonitors(slot, role, node);
  if (wanted.length === 0 && !monitored) return [];
  // A failure that the plan does not recover stays visible. A new monitor would replace its record.
  const isFailed = final?.isHealthy === false;
  if (isFailed && (control === 'managed' || (monitored && wanted.length > 0))) return [];

  const running = monitored?.state.records.get(name)?.monitors ?? [];
  // A change ends the monitors on its node.
  const changes: SlotStep[] = [];
  for (const plan of instances) changes.push(...onNode(plan.changes, name), ...onNode(plan.migration, name));
  const isCurrent = (record: OperationRecord): boolean =>
    changes.length === 0 && !hasOtherParameters(model, slot.primitive, attributes, record);
  const isRunning = (monitor: OperationModel): boolean =>
    onNode(ofKind(inFlight, 'monitor'), name).some(({ intervalMs }) => intervalMs === monitor.intervalMs) ||
    running.some((record) => isOf(record, monitor) && isCurrent(record));
  const starts = wanted
    .filter((monitor) => !isRunning(monitor))
    .map(({ name: operation, intervalMs }): SlotStep => {
      return { ...planned('monitor', slot, name), operation, intervalMs, expectedExitCode: EXIT_CODES[role] };
    });
  if (!monitored || ofKind(changes, 'stop').length > 0) return starts;
  const cancels = running
    .filter((record) => !wanted.some((monitor) => isOf(record, monitor)) && mayCancel(slot, record))
    .map(({ operation, intervalMs }) => ({ ...planned('cancel', monitored.state.slot, name), operation, intervalMs }));
  return [...cancels, ...starts];
}

const isOf = (record: OperationRecord, { name, intervalMs }: OperationModel): boolean =>
  record.operation === name && record.intervalMs === intervalMs;

/** The cancellation would remove the only evidence that an unmanaged slot has stopped. */
const mayCancel = ({ control }: Slot, { exitCode, expectedExitCode }: OperationRecord): boolean =>
  control === 'managed' || exitCode !== OCF.notRunning || expectedExitCode === OCF.notRunning;
