/**
 * Deletes the records of objects that a configuration change has removed or replaced, so that a new object with the
 * same name does not inherit them.
 */

import { type ClusterConfiguration, devicesFor, fencingLevelOf, placedPrimitives } from '@nyx/config';
import { withoutUnconfigured } from '../../state/agent-attributes.ts';
import { type ClusterState, type DeviceRecord, isGone, isNodeFabricFenced } from '../../state/cluster-state.ts';
import { updateOrderTimes } from '../nodes/order-times.ts';
import { nodeRecord } from '../nodes/presence.ts';

/** Creates a record for each configured node, and deletes the records of removed nodes. */
export function updateNodeRecords(state: ClusterState, { nodes }: ClusterConfiguration): void {
  for (const node of nodes) nodeRecord(state, node.name, node.id);
  const names = nodes.map((node) => node.name as string);
  const removedNodes = state.nodes.filter(
    (node) => !names.includes(node.name) && ['fenced', 'left'].includes(node.condition),
  );
  state.formerNodes = [
    ...state.formerNodes,
    ...removedNodes.map(({ name, id }) => ({ name, id, isFabricFenced: isNodeFabricFenced(state, name) })),
  ]
    .map((former) => (names.includes(former.name) ? { ...former, isFabricFenced: false } : former))
    .filter((former) => former.isFabricFenced || !nodes.some(({ id }) => id === former.id));
  // Keep the record of a removed node that may still be running resources.
  state.nodes = state.nodes.filter((node) => names.includes(node.name) || !isGone(node));
}

/** Deletes the agent attributes of nodes and resources that are no longer configured. */
export function dropUnconfiguredAttributes(state: ClusterState, configuration: ClusterConfiguration): void {
  const nodes = configuration.nodes.map(({ name }) => name as string);
  const resources = placedPrimitives(configuration).map(({ primitive }) => primitive.id as string);
  state.agentAttributes = withoutUnconfigured(state.agentAttributes, nodes, resources);
}

/**
 * Deletes the records of removed fence devices, and the measured speed of changed ones. A turn in the fence race that
 * was sized for the previous device could end before the new one cuts the power, and both nodes would be powered off.
 */
export function updateDeviceRecords(
  state: ClusterState,
  before: ClusterConfiguration,
  after: ClusterConfiguration,
): void {
  const hardwareOf = (configuration: ClusterConfiguration, id: string): string | undefined => {
    const device = configuration.fencing.devices.find((each) => each.id === id);
    // The time of a whole fencing level is recorded for its first device.
    const level = device && fencingLevelOf(configuration, device);
    return (
      level && JSON.stringify(level.map(({ agent, parameters, plugs, targets }) => [agent, parameters, plugs, targets]))
    );
  };
  for (const [id, record] of Object.entries(state.devices)) {
    const hardware = hardwareOf(after, id);
    if (hardware === undefined) delete state.devices[id];
    else if (hardware !== hardwareOf(before, id)) forgetSpeed(record);
  }
  updateOrderTimes(state, after);
}

/** Deletes the measured speed of the devices that fence a node. Its new host may have another BMC at the same address. */
export function forgetFencingSpeedOf(state: ClusterState, configuration: ClusterConfiguration, node: string): void {
  for (const { id } of devicesFor(configuration, node)) {
    const record = state.devices[id];
    if (record) forgetSpeed(record);
  }
}

function forgetSpeed(record: DeviceRecord): void {
  record.offDurationsMs = [];
  record.checkDurationsMs = [];
}
