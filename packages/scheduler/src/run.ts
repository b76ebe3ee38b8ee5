/** Observes the cluster and places its resources, on the working state. Each phase is documented in its own file. */

import { assignAll } from './assign/assignment-order.ts';
import { compareNumbers } from './assign/instance-order.ts';
import { addColocationConstraints, colocateGroupMembers } from './constraints/colocation.ts';
import { applyCriteria } from './constraints/criteria.ts';
import { applyFabricFencing } from './constraints/fabric-fencing.ts';
import { applyHealth } from './constraints/health.ts';
import type { ClusterModel } from './model/cluster-model.ts';
import { buildCluster } from './replay/build-cluster.ts';
import { type Cluster, primitivesOf, type Resource, ROLE } from './state/cluster.ts';
import { fenceIfUnreachable } from './state/fencing-need.ts';

/** Returns the working state in which every primitive has its next node and role. */
export function run(model: ClusterModel): Cluster {
  const cluster = buildCluster(model);
  for (const node of cluster.nodes) {
    applyHealth(cluster, node);
    applyFabricFencing(cluster, node);
  }
  addColocationConstraints(cluster);
  applyCriteria(cluster);
  colocateGroupMembers(cluster);
  assignAll(cluster);
  for (const { clone, children } of cluster.resources) if (clone) children.sort(compareNumbers);
  for (const primitive of cluster.resources.flatMap(primitivesOf)) {
    if (primitive.nextRole === ROLE.unknown) primitive.nextRole = primitive.assignedTo ? ROLE.started : ROLE.stopped;
    if (isDemotedForQuorum(cluster, primitive)) primitive.nextRole = ROLE.unpromoted;
    for (const node of primitive.dangling) fenceIfUnreachable(primitive, node);
  }
  return cluster;
}

/** True if the quorum policy `demote` keeps a running instance from the promoted role. */
const isDemotedForQuorum = ({ quorate, model }: Cluster, { role, nextRole, needsQuorum }: Resource): boolean =>
  !quorate &&
  model.options.noQuorumPolicy === 'demote' &&
  needsQuorum &&
  role >= ROLE.unpromoted &&
  nextRole === ROLE.promoted;
