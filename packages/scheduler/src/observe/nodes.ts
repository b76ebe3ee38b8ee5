/** Says what each node may do, and whether it must be fenced. `docs/internals/scheduler/observation.md` has the table. */

import { attributesOf } from '../compile/node-attributes.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { NodeModel, NodePresence } from '../model/node.ts';
import type { PlainReasonCode, PlanReason } from '../model/plan-reason.ts';
import type { ObservedNode } from './observation.ts';

/** `unclean` is the reason to fence a node with this presence. */
const PRESENCES: Readonly<
  Record<NodePresence, { readonly contact: ObservedNode['contact']; readonly unclean: PlainReasonCode | null }>
> = {
  member: { contact: 'online', unclean: null },
  joining: { contact: 'joining', unclean: null },
  failed: { contact: 'absent', unclean: 'manager-lost' },
  lost: { contact: 'absent', unclean: 'node-lost' },
  neverSeen: { contact: 'absent', unclean: 'never-seen' },
  left: { contact: 'absent', unclean: null },
};

export const contactWith = ({ presence }: NodeModel): ObservedNode['contact'] => PRESENCES[presence].contact;

/** False for an absent node that the configuration exempts from fencing. It counts as running nothing. */
export const isHistoryValid = ({ options }: ClusterModel, node: NodeModel): boolean =>
  contactWith(node) !== 'absent' ||
  (options.fencingEnabled && (node.presence !== 'neverSeen' || options.startupFencing));

/** What the resources' states add to the state of a node. */
export interface NodeFindings {
  /** A resource whose failure demands fencing. */
  readonly failed?: string;
  /** A managed resource that the node's history shows as active. */
  readonly active?: string;
  readonly hasStandbyFailure?: boolean;
}

/** Returns the time from which a joining node is fenced, or `Infinity`. */
export function joinDeadlineMs({ options }: ClusterModel, { presence, joiningSinceMs }: NodeModel): number {
  const isLimited = options.fencingEnabled && options.nodePendingTimeoutMs > 0 && presence === 'joining';
  return isLimited && joiningSinceMs !== undefined ? joiningSinceMs + options.nodePendingTimeoutMs : Infinity;
}

function reasonToFence(model: ClusterModel, node: NodeModel, { failed, active }: NodeFindings): PlanReason | null {
  if (!isHistoryValid(model, node)) return null;
  // Such a node should have no history. If it has, its departure has not proved that the resource is off.
  if (node.presence === 'left') return active === undefined ? null : { code: 'active-there', resource: active };
  if (node.fenceRequested) return node.fenceRequested;
  const { unclean } = PRESENCES[node.presence];
  if (unclean !== null) return { code: unclean };
  if (joinDeadlineMs(model, node) <= model.nowMs) return { code: 'join-timeout' };
  return failed === undefined ? null : { code: 'failed-there', resource: failed };
}

/** A partition without quorum may fence its own members. Any other node may belong to the majority. */
const mayFence = ({ quorate, options }: ClusterModel, node: NodeModel): boolean =>
  quorate || options.noQuorumPolicy === 'ignore' || contactWith(node) !== 'absent' || node.presence === 'failed';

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
