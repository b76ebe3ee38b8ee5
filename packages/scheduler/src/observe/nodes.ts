/** Says what each node may do, and whether it must be fenced. `docs/internals/scheduler/observation.md` has the table. */

import { attributesOf } from '../compile/node-attributes.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { NodeModel } from '../model/node.ts';
import type { PlanReason } from '../model/plan-reason.ts';
import type { ObservedNode } from './observation.ts';

export const contactWith = ({ presence }: NodeModel): ObservedNode['contact'] =>
  presence === 'member' ? 'online' : presence === 'joining' ? 'joining' : 'absent';

/** False for an absent node in a cluster without fencing. It counts as running nothing. */
export const isHistoryValid = ({ options }: ClusterModel, node: NodeModel): boolean =>
  contactWith(node) !== 'absent' || options.fencingEnabled;

/** What the resources' states add to the state of a node. */
export interface NodeFindings {
  /** A resource whose failure demands fencing. */
  readonly failed?: string;
  /** A managed resource that the node's history shows as active. */
  readonly active?: string;
  readonly hasStandbyFailure?: boolean;
}

function reasonToFence(model: ClusterModel, node: NodeModel, { failed, active }: NodeFindings): PlanReason | null {
  if (!isHistoryValid(model, node)) return null;
  // Such a node should have no history. If it has, its departure has not proved that the resource is off.
  if (node.presence === 'left') return active === undefined ? null : { code: 'active-there', resource: active };
  if (node.fenceRequested) return node.fenceRequested;
  if (node.presence === 'lost') return { code: 'node-lost' };
  return failed === undefined ? null : { code: 'failed-there', resource: failed };
}

/** A partition without quorum may fence its own members. Any other node may belong to the majority. */
const mayFence = ({ quorate, options }: ClusterModel, node: NodeModel): boolean =>
  quorate || options.noQuorumPolicy === 'ignore' || contactWith(node) !== 'absent';

/** `canFence` is true if the cluster has the means to fence, and a resource that could gain from it. */
export function observeNode(
  model: ClusterModel,
  node: NodeModel,
  findings: NodeFindings,
  canFence: boolean,
): ObservedNode {
  const contact = contactWith(node);
  const reason = reasonToFence(model, node, findings);
  const standby = node.standby ? 'requested' : findings.hasStandbyFailure ? 'on-fail' : null;
  const { shutdownRequested: isShuttingDown = false, maintenance: isInMaintenance = false } = node;
  return {
    name: node.name,
    contact,
    fencing: reason && { reason, isPossible: canFence && mayFence(model, node) },
    isAvailable: contact === 'online' && reason === null && standby === null && !isShuttingDown && !isInMaintenance,
    standby,
    isShuttingDown,
    isInMaintenance,
    attributes: attributesOf(model, node),
  };
}
