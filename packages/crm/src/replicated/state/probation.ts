/** The probation of a host that Nyx has powered on. During it, Nyx does not power that host on again. */
import type { NodeRecord } from './cluster-state.ts';

/** How long a host that Nyx powered on must stay in the cluster before Nyx would power it on again. */
export const PROBATION_MS = 600_000;

const isOnProbation = ({ probation }: NodeRecord, nowMs: number): boolean =>
  probation !== undefined && (probation.joinedMs === null || nowMs - probation.joinedMs < PROBATION_MS);

/** Whether the node was on probation at `atMs`, after it was fenced with a failed stop of the resource. */
export const isOnProbationFor = (node: NodeRecord | undefined, resource: string, atMs: number): boolean =>
  node?.probation?.failedStops.includes(resource) === true && isOnProbation(node, atMs);

/** The node has joined. If Nyx powered it on, its probation begins. Fencing the node restarts the probation. */
export function beginProbation(node: NodeRecord, nowMs: number): void {
  if (node.probation?.joinedMs === null) node.probation = { ...node.probation, joinedMs: nowMs };
}

/** The node was fenced, by any means. A probation that it had completed is over; any other begins again when it joins. */
export function interruptProbation(node: NodeRecord, nowMs: number): void {
  if (node.probation && isOnProbation(node, nowMs)) node.probation = { ...node.probation, joinedMs: null };
  else delete node.probation;
}
