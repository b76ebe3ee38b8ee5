/**
 * The scheduler's input for a plan. It refines the model of the replicated state by asking the scheduler what would happen,
 * so no replica may depend on it.
 */
import type { ClusterModel } from '@nyx/scheduler';
import { withoutDrainingNodes } from '../replicated/model/draining.ts';
import { type ModelInput, wholeModel } from '../replicated/model/whole-model.ts';
import { withPinnedInstances } from './pinned-instances.ts';
import { withSparedNodes } from './spared-nodes.ts';

/** Returns the model from which the DC plans, and from which the status and all predictions are derived. */
export function clusterModel(input: ModelInput): ClusterModel {
  const model = withoutDrainingNodes(input.state, wholeModel(input));
  return withPinnedInstances(input, withSparedNodes(input.state, input.configuration, model));
}
