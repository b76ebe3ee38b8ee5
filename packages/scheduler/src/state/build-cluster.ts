/** Builds the scheduler's working state from the model: first nodes, then resources, then history. */
import { withPendingRecords } from '../actions/in-flight.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { PrimitiveModel, ResourceModel } from '../model/resource.ts';
import { buildBundle } from './build-bundle.ts';
import { buildNodes, judgeNodes } from './build-nodes.ts';
import { addRemoteNodes, linkConnections } from './build-remote.ts';
import { buildClone, buildGroup, buildPrimitive, giveInitialNodes, withOperationDefaults } from './build-resources.ts';
import type { Cluster, PlacementRules, Resource } from './cluster.ts';
import { indexFailCounts } from './failures.ts';
import { applyHistory } from './history-apply.ts';
import { indexHistory } from './history-index.ts';
import { PLACEMENT_RULES } from './placement-rules.ts';
import { nextSettingsChange, withPresentSettings } from './present-settings.ts';

function primitivesIn(resource: ResourceModel): readonly PrimitiveModel[] {
  switch (resource.kind) {
    case 'primitive':
      return [resource];
    case 'group':
      return resource.members;
    case 'clone':
      return primitivesIn(resource.child);
    default:
      return resource.primitive ? [resource.primitive] : [];
  }
}

/** True if any fence device provides unfencing or any resource requires it. */
function usesUnfencing(model: ClusterModel, fenceDevices: readonly PrimitiveModel[]): boolean {
  const requires = (resource: ResourceModel): boolean =>
    resource.meta.requires === 'unfencing' ||
    (resource.kind === 'group' && resource.members.some(requires)) ||
    (resource.kind === 'clone' && requires(resource.child)) ||
    (resource.kind === 'bundle' && resource.primitive !== undefined && requires(resource.primitive));
  return (
    fenceDevices.some((device) => /\bunfencing\b/.test(device.meta.provides ?? '')) ||
    model.fenceDevices.some(({ provides }) => provides === 'unfencing') ||
    model.resourceDefaults?.requires === 'unfencing' ||
    model.resources.some(requires)
  );
}

function buildResource(cluster: Cluster, model: ResourceModel): Resource {
  switch (model.kind) {
    case 'primitive':
      return buildPrimitive(cluster, model, null, {}, '');
    case 'group':
      return buildGroup(cluster, model, null, {}, '');
    case 'clone':
      return buildClone(cluster, model, null, {});
    default:
      return buildBundle(cluster, model);
  }
}

/** Returns the working state with the configuration and history applied, before any resource is assigned. */
export function buildCluster(written: ClusterModel, placementRules: PlacementRules = PLACEMENT_RULES): Cluster {
  const model = withPresentSettings(written);
  const primitives = model.resources.flatMap(primitivesIn);
  const fenceDevices = primitives.filter((primitive) => primitive.agent.class === 'stonith');
  const cluster: Cluster = {
    model,
    placementRules,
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
    tickets: new Map(model.tickets.map((ticket) => [ticket.id, ticket])),
    orderings: [],
    actions: [],
    singletons: new Map(),
    containersToStop: [],
    lastFailures: [],
    digests: new Map(),
    recheckAtMs: nextSettingsChange(written),
    resourceCount: 0,
    scoreSteps: 0,
    actionCount: 0,
    haveRemoteNodes: false,
    dcNode: null,
  };
  buildNodes(cluster);
  const connections = addRemoteNodes(cluster);
  for (const resource of model.resources) cluster.resources.push(buildResource(cluster, resource));
  for (const connection of connections) {
    cluster.resources.push(buildPrimitive(cluster, withOperationDefaults(cluster, connection), null, {}, ''));
  }
  for (const resource of cluster.resources) {
    giveInitialNodes(cluster, resource);
    linkConnections(cluster, resource);
  }
  judgeNodes(cluster);
  applyHistory(cluster);
  return cluster;
}
