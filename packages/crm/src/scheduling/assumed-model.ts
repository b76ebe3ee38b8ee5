/** Builds the scheduler's model from a configuration alone: all nodes are online and no resource is known to run. */

import type { ClusterConfiguration } from '@nyx/config';
import type { ClusterModel, OverrideModel } from '@nyx/scheduler';
import { nodeRecord } from '../replicated/apply/nodes/presence.ts';
import { sendNodeEvent } from '../replicated/apply/nodes/transitions.ts';
import { emptyState, withCommitted } from '../replicated/state/cluster-state.ts';
import { clusterModel } from './cluster-model.ts';

export { MONITOR_SETTINGS_PARAMETER } from '../replicated/rules/operation-settings.ts';

/** Returns the model of a new cluster with this configuration, at the given wall-clock time. */
export function assumedModel(
  configuration: ClusterConfiguration,
  epochMs: number,
  overrides: readonly OverrideModel[] = [],
): ClusterModel {
  const state = withCommitted(emptyState(), { overrides });
  for (const { name, id } of configuration.nodes) {
    const node = nodeRecord(state, name, id);
    sendNodeEvent(state, node, 'ARRIVED');
    sendNodeEvent(state, node, 'CAUGHT_UP');
  }
  state.dc = configuration.nodes[0]?.name ?? null;
  return clusterModel({ state, configuration, epochMs, quorate: true });
}
