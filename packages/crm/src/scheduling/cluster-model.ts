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
import { withImpairedNodes } from './impaired-nodes.ts';
import { withPinnedInstances } from './pinned-instances.ts';
import { withSparedNodes } from './spared-nodes.ts';
import { type Writer, withUnfinishedWrites } from './unfinished-writes.ts';

/** Returns the model from which the DC plans, and from which the status and all predictions are derived. */
export function clusterModel(input: ModelInput & { readonly writers?: readonly Writer[] }): ClusterModel {
  const present = withoutDrainingNodes(input.state, wholeModel(input));
  const model = withFallbackBlocks(input, withAvoidedNodes(input, withImpairedNodes(input, present)));
  const pinned = withPinnedInstances(input, withSparedNodes(input.state, input.configuration, model));
  return withUnfinishedWrites(pinned, input.writers);
}

/** Adds the offset of the configured time zone, by this node's time zone data, to a time. */
export function wallClock(configuration: ClusterConfiguration | null, epochMs: number): WallClock {
  const zone = configuration?.timeZone;
  return zone === undefined ? { epochMs } : { epochMs, utcOffsetMs: utcOffsetMs(epochMs, zone) };
}
