/**
 * The scheduler's model of a configuration alone: every node is there, and nothing is known to run anywhere.
 */
import type { ClusterModel } from '@nyx/scheduler';
import type { ClusterConfiguration } from '../../configuration/index.ts';
import { sendNodeEvent } from '../nodes/transitions.ts';
import { nodeRecord } from '../replica/presence.ts';
import { emptyState } from '../state/cluster-state.ts';
import { clusterModel } from './cluster-model.ts';

/** What a new cluster with this configuration would plan from, at the given civil time. */
export function assumedModel(configuration: ClusterConfiguration, epochMs: number): ClusterModel {
  const state = emptyState();
  for (const { name, id } of configuration.nodes) {
    const node = nodeRecord(state, name, id);
    sendNodeEvent(state, node, 'ARRIVED');
    sendNodeEvent(state, node, 'CAUGHT_UP');
  }
  state.dc = configuration.nodes[0]?.name ?? null;
  return clusterModel({ state, configuration, epochMs, quorate: true });
}
