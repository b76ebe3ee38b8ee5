/** Removes the parameter digests from a model that is passed on to other people. */
import { attributesOf } from '../compile/node-attributes.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord, ParameterDigests, ResourceHistory } from '../model/history.ts';
import { stripInstance } from '../model/names.ts';
import { primitivesIn } from '../model/resource-tree.ts';
import { digestsFor } from '../settings/digests.ts';

/** Differs from every real digest. */
const CHANGED = 'changed';

type Run = Pick<OperationRecord, 'operation' | 'intervalMs' | 'digests'>;

/**
 * Returns `redacted`, which is `model` without its secrets, with a history that shows only whether the parameters of an
 * operation have changed since. The real digest would let its reader test guesses of a password, and would cause a restart
 * once the password is redacted.
 */
export function withMaskedDigests(model: ClusterModel, redacted: ClusterModel): ClusterModel {
  const [real, shown] = [digestsIn(model), digestsIn(redacted)];
  const history = redacted.history.map((entry) => {
    const mask = (run: Run) => {
      const { all } = real(entry, run);
      return all === undefined || all === (run.digests?.all ?? all) ? shown(entry, run) : { all: CHANGED };
    };
    const masked = (record: OperationRecord) => (record.digests ? { ...record, digests: mask(record) } : record);
    const { operations, earlierFailures, startDigests } = entry;
    return {
      ...entry,
      operations: operations.map(masked),
      ...(earlierFailures && { earlierFailures: earlierFailures.map(masked) }),
      ...(startDigests && { startDigests: mask({ operation: 'start', intervalMs: 0, digests: startDigests }) }),
    };
  });
  return { ...redacted, history };
}

/** Returns the digests that an operation would have now. Those of a resource that is not configured are empty. */
function digestsIn(model: ClusterModel): (entry: ResourceHistory, run: Run) => ParameterDigests {
  const primitives = new Map(model.resources.flatMap(primitivesIn).map((primitive) => [primitive.id, primitive]));
  const attributesOn = new Map(model.nodes.map((node) => [node.name, attributesOf(model, node)]));
  return ({ resource, node }, { operation, intervalMs }) => {
    const [primitive, attributes] = [primitives.get(stripInstance(resource)), attributesOn.get(node)];
    return primitive && attributes ? digestsFor(model, primitive, attributes, operation, intervalMs) : {};
  };
}
