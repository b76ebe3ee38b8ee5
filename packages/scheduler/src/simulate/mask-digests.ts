/** Removes the parameter digests from a model that is passed on to other people. */
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord, ParameterDigests, ResourceHistory } from '../model/history.ts';
import { buildCluster } from '../replay/build-cluster.ts';
import type { Cluster } from '../state/cluster.ts';
import { changeSince } from '../state/digests.ts';

/** Differs from every real digest. */
const CHANGED = 'changed';

/**
 * Returns a model with the same planned actions, whose history records only whether the parameters of an operation
 * have changed since. A digest would let its reader test guesses of a password, and would cause a restart once the
 * password is redacted. A pending reload becomes a restart.
 */
export function withMaskedDigests(model: ClusterModel): ClusterModel {
  const cluster = buildCluster(model);
  return { ...model, history: model.history.map((entry) => maskedHistory(cluster, entry)) };
}

function maskedHistory(cluster: Cluster, entry: ResourceHistory): ResourceHistory {
  const resource = cluster.byId.get(entry.resource) ?? cluster.byId.get(`${entry.resource}:0`);
  const node = cluster.nodeByName.get(entry.node);
  const mask = (record: Parameters<typeof changeSince>[3]): ParameterDigests =>
    resource?.model && node && changeSince(cluster.model, resource.model, node.attributes, record) !== 'none'
      ? { all: CHANGED }
      : {};
  const masked = (record: OperationRecord) => (record.digests ? { ...record, digests: mask(record) } : record);
  const { operations, earlierFailures, startDigests } = entry;
  return {
    ...entry,
    operations: operations.map(masked),
    ...(earlierFailures && { earlierFailures: earlierFailures.map(masked) }),
    ...(startDigests && { startDigests: mask({ operation: 'start', intervalMs: 0, digests: startDigests }) }),
  };
}
