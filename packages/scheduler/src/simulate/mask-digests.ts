/** Removes the parameter digests from a model that is passed on to other people. */
import { attributesOf } from '../compile/node-attributes.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord, ResourceHistory } from '../model/history.ts';
import { stripInstance } from '../model/names.ts';
import { primitivesIn } from '../model/resource-tree.ts';
import { changeSince } from '../settings/digests.ts';

/** Differs from every real digest. */
const CHANGED = 'changed';

type Run = Pick<OperationRecord, 'operation' | 'intervalMs' | 'digests'>;

/**
 * Returns a model with the same planned actions, whose history records only whether the parameters of an operation
 * have changed since. A digest would let its reader test guesses of a password, and would cause a restart once the
 * password is redacted. A pending reload becomes a restart.
 */
export function withMaskedDigests(model: ClusterModel): ClusterModel {
  const primitives = new Map(model.resources.flatMap(primitivesIn).map((primitive) => [primitive.id, primitive]));
  const attributesOn = new Map(model.nodes.map((node) => [node.name, attributesOf(model, node)]));
  const history = model.history.map((entry) => {
    const [primitive, attributes] = [primitives.get(stripInstance(entry.resource)), attributesOn.get(entry.node)];
    return maskedHistory(
      entry,
      (run) => !!primitive && !!attributes && changeSince(model, primitive, attributes, run) !== 'none',
    );
  });
  return { ...model, history };
}

function maskedHistory(entry: ResourceHistory, hasChanged: (run: Run) => boolean): ResourceHistory {
  const mask = (run: Run) => (hasChanged(run) ? { all: CHANGED } : {});
  const masked = (record: OperationRecord) => (record.digests ? { ...record, digests: mask(record) } : record);
  const { operations, earlierFailures, startDigests } = entry;
  return {
    ...entry,
    operations: operations.map(masked),
    ...(earlierFailures && { earlierFailures: earlierFailures.map(masked) }),
    ...(startDigests && { startDigests: mask({ operation: 'start', intervalMs: 0, digests: startDigests }) }),
  };
}
