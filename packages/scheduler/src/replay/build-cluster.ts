/** Builds the scheduler's working state from the model: first nodes, then resources, then history. */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { PrimitiveModel, ResourceModel } from '../model/resource.ts';
import { configuredTree, primitivesIn } from '../model/resource-tree.ts';
import type { Cluster, Resource } from '../state/cluster.ts';
import { indexFailCounts } from '../state/failures.ts';
import { indexHistory } from '../state/history-index.ts';
import { PLACEMENT_RULES } from '../state/placement-rules.ts';
import { nextSettingsChange, withPresentSettings } from '../state/present-settings.ts';
import { buildNodes, judgeNodes } from './build-nodes.ts';
import { buildClone, buildGroup, buildPrimitive, giveInitialNodes } from './build-resources.ts';
import { applyHistory } from './history-apply.ts';
import { withPendingRecords } from './in-flight.ts';

/** True if any fence device provides unfencing or any resource requires it. */
function usesUnfencing(model: ClusterModel, fenceDevices: readonly PrimitiveModel[]): boolean {
  return (
    fenceDevices.some((device) => /\bunfencing\b/.test(device.meta.provides ?? '')) ||
    model.fenceDevices.some(({ provides }) => provides === 'unfencing') ||
    model.resourceDefaults?.requires === 'unfencing' ||
    model.resources.flatMap(configuredTree).some(({ meta }) => meta.requires === 'unfencing')
  );
}

function buildResource(cluster: Cluster, model: ResourceModel): Resource {
  switch (model.kind) {
    case 'primitive':
      return buildPrimitive(cluster, model, null, {}, '');
    case 'group':
      return buildGroup(cluster, model, null, {}, '');
    case 'clone':
      return buildClone(cluster, model);
  }
}

/** Returns the working state with the configuration and history applied, before any resource is assigned. */
export function buildCluster(written: ClusterModel): Cluster {
  const model = withPresentSettings(written);
  const primitives = model.resources.flatMap(primitivesIn);
  const fenceDevices = primitives.filter((primitive) => primitive.agent.class === 'stonith');
  const cluster: Cluster = {
    model,
    placementRules: PLACEMENT_RULES,
    nowMs: model.nowMs,
    quorate: model.quorate,
    haveFencing:
      fenceDevices.length > 0 ||
      model.fenceDevices.length > 0 ||
      model.options.haveWatchdog ||
      // A fence device that was removed from the configuration still counts as present until its operation history is
      // deleted.
      model.history.some((entry) => entry.agent?.class === 'stonith' && entry.operations.length > 0),
    haveUnfencing: usesUnfencing(model, fenceDevices),
    nodes: [],
    nodeByName: new Map(),
    nodeById: new Map(),
    resources: [],
    byId: new Map(),
    history: indexHistory(withPendingRecords(model)),
    failCounts: indexFailCounts({ model }),
    lastFailures: [],
    recheckAtMs: nextSettingsChange(written),
    resourceCount: 0,
    scoreSteps: 0,
  };
  buildNodes(cluster);
  for (const resource of model.resources) cluster.resources.push(buildResource(cluster, resource));
  for (const resource of cluster.resources) giveInitialNodes(cluster, resource);
  judgeNodes(cluster);
  applyHistory(cluster);
  return cluster;
}
