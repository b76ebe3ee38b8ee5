/** Fences a member that has no fence device: it lets its own watchdog reset it, and its peer then takes over as usual. */
import { type ClusterConfiguration, devicesFor } from '@nyx/config';
import { type ClusterState, onlineNames } from '../state/cluster-state.ts';
import { fencingOf } from '../state/fencing-operation.ts';
import { couldContinue, reliablePromiseOf } from '../state/witness-terms.ts';

/** Whether the member has an armed watchdog instead of a fence device, and its peer could continue after a reset. */
export function canResetItself(state: ClusterState, configuration: ClusterConfiguration | null, node: string): boolean {
  if (reliablePromiseOf(state, node) === null || !configuration || devicesFor(configuration, node).length > 0)
    return false;
  const online = onlineNames(state);
  const peer = online.find((name) => name !== node);
  if (peer === undefined || !online.includes(node)) return false;
  return couldContinue(state, peer);
}

/** Whether the member must reset itself now. If both must be fenced, only the target of the older operation does. */
export function mustResetItself(
  state: ClusterState,
  configuration: ClusterConfiguration | null,
  node: string,
): boolean {
  const operation = fencingOf(state, node);
  if (operation?.phase !== 'no-device' || !canResetItself(state, configuration, node)) return false;
  return state.nodes.every(({ fencing }) => !fencing || fencing.id >= operation.id);
}
