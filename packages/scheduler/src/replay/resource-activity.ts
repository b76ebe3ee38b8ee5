/**
 * Derives where each resource is active from the operation history. All code that needs the current resource state
 * should use this module.
 *
 * It replays the history with the scheduler's own code, so that live status, simulations and plans always agree on the
 * current state. Safety checks use the stricter `history/surely-stopped.ts`.
 */
import { changesResource, judgeResult, sortRecords } from '../history/result.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord } from '../model/history.ts';
import type { AssignedRole } from '../plan/schedule.ts';
import { assignedRole, type Cluster, type Node, primitivesOf, type Resource } from '../state/cluster.ts';
import { historyOf } from '../state/history-index.ts';
import { failureHandling, HANDLING } from '../state/operations.ts';
import { buildCluster } from './build-cluster.ts';

/** A failure that has not been recovered and still determines the resource's current state. */
export interface PresentFailure {
  readonly node: string;
  readonly operation: OperationRecord;
  /** True if the operation has `on-fail=ignore`, so the failure causes no recovery. */
  readonly ignored: boolean;
}

/** The current state of one primitive or clone instance (`id:N`). */
export interface ResourceActivity {
  readonly resource: string;
  /** `Stopped` if the resource is not active on any node. */
  readonly role: AssignedRole;
  /** The nodes where the resource is active, even if failed. A lost node is included until it is confirmed down. */
  readonly activeOn: readonly string[];
  readonly failure: PresentFailure | null;
  readonly managed: boolean;
  /** True if a failure blocks all actions on the resource until an operator cleans it up. */
  readonly blocked: boolean;
}

/**
 * Returns the current state of all resources in configuration order. In-flight operations are ignored until they
 * finish.
 */
export function resourceActivity(model: ClusterModel): readonly ResourceActivity[] {
  const cluster = buildCluster(model.inFlight.length === 0 ? model : { ...model, inFlight: [] });
  return cluster.resources.flatMap(primitivesOf).map((resource) => ({
    resource: resource.id,
    role: assignedRole(resource.role),
    activeOn: namesOf(resource.runningOn),
    failure: presentFailure(cluster, resource),
    managed: resource.managed,
    blocked: resource.blocked,
  }));
}

const namesOf = (nodes: Iterable<Node>): readonly string[] => Array.from(nodes, ({ name }) => name);

function presentFailure(cluster: Cluster, resource: Resource): PresentFailure | null {
  const present = resource.failedOperations.findLast(
    ({ node, record }) =>
      resource.runningOn.includes(node) && (resource.failed || !isSuperseded(cluster, resource, node, record)),
  );
  if (!present) return null;
  const { node, record } = present;
  const { handling } = failureHandling(cluster, resource, record.operation, record.intervalMs);
  return { node: node.name, operation: record, ignored: handling === HANDLING.ignore };
}

/**
 * True if a failure with `on-fail=ignore` should no longer be shown. A failed one-time operation is superseded by any
 * later success, but a failed recurring monitor only by a successful operation that changes the resource's state.
 */
function isSuperseded(cluster: Cluster, resource: Resource, node: Node, failed: OperationRecord): boolean {
  const records = sortRecords(historyOf(cluster, node.name, resource.historyName ?? resource.id));
  return records
    .slice(records.indexOf(failed) + 1)
    .some(
      (later) => judgeResult(later) === 'expected' && (failed.intervalMs === 0 || changesResource(later.operation)),
    );
}
