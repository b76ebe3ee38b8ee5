/** Runs the scheduler's phases in order on the working state. Each phase is documented in its own file. */

import { addActions, addInternalOrders } from './actions/by-kind.ts';
import { forgetRemovedFailures, handleConfigChanges } from './actions/config-changes.ts';
import { addFencingAndShutdowns } from './actions/fencing.ts';
import { addProbes } from './actions/probes.ts';
import { assignAll } from './assign/assignment-order.ts';
import { addColocationConstraints } from './constraints/colocation.ts';
import { applyCriteria } from './constraints/criteria.ts';
import { applyFabricFencing } from './constraints/fabric-fencing.ts';
import { applyHealth } from './constraints/health.ts';
import { addOrderConstraints, orderAntiColocated } from './constraints/order.ts';
import type { ClusterModel } from './model/cluster-model.ts';
import { applyOrderings } from './ordering/apply.ts';
import { keepOrder } from './ordering/keep-order.ts';
import { orderProbes } from './ordering/probes.ts';
import { propagateOrders } from './ordering/propagate.ts';
import { buildCluster } from './replay/build-cluster.ts';
import { markInFlight } from './replay/in-flight.ts';
import type { Cluster, PlacementRules } from './state/cluster.ts';

/** Runs all phases and returns the final working state, with assignments, actions and orderings. */
export function run(model: ClusterModel, placementRules?: PlacementRules): Cluster {
  const cluster = buildCluster(model, placementRules);
  for (const node of cluster.nodes) {
    applyHealth(cluster, node);
    applyFabricFencing(cluster, node);
  }
  addColocationConstraints(cluster);
  orderAntiColocated(cluster);
  addOrderConstraints(cluster);
  applyCriteria(cluster);
  for (const resource of cluster.resources) addInternalOrders(cluster, resource);
  handleConfigChanges(cluster);
  assignAll(cluster);
  forgetRemovedFailures(cluster);
  addProbes(cluster);
  for (const resource of cluster.resources) addActions(cluster, resource);
  addFencingAndShutdowns(cluster);
  markInFlight(cluster);
  applyOrderings(cluster);
  orderProbes(cluster);
  propagateOrders(cluster);
  keepOrder(cluster);
  return cluster;
}
