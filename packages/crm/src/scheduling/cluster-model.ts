/**
 * The scheduler's input for a plan. It refines the model of the replicated state by asking the scheduler what would happen,
 * so no replica may depend on it.
 */

import type { ClusterConfiguration } from '@nyx/config';
import { type ClusterModel, utcOffsetMs } from '@nyx/scheduler';
import { withoutDrainingNodes } from '../replicated/model/draining.ts';
import { type ModelInput, wholeModel } from '../replicated/model/whole-model.ts';
import type { WallClock } from '../replicated/state/writer.ts';
import { withAvoidedNodes } from './avoided-nodes.ts';
import { withFallbackBlocks } from './fallback-blocks.ts';
import { withPinnedInstances } from './pinned-instances.ts';
import { withSparedNodes } from './spared-nodes.ts';
import { volumeSets } from './volume-sets.ts';

/** Returns the model from which the DC plans, and from which the status and all predictions are derived. */
export function clusterModel(input: ModelInput): ClusterModel {
  const promotedTogether = volumeSets(input.configuration);
  const whole = { ...wholeModel(input), ...(promotedTogether.length > 0 && { promotedTogether }) };
  const model = withFallbackBlocks(input, withAvoidedNodes(input, withoutDrainingNodes(input.state, whole)));
  return withPinnedInstances(input, withSparedNodes(input.state, input.configuration, model));
}

/** Adds the offset of the configured time zone, by this node's time zone data, to a time. */
export function wallClock(configuration: ClusterConfiguration | null, epochMs: number): WallClock {
  const zone = configuration?.timeZone;
  return zone === undefined ? { epochMs } : { epochMs, utcOffsetMs: utcOffsetMs(epochMs, zone) };
}
