/** Looks up nodes and resources by name in a cluster model, and rejects unknown names. */

import { NyxError, nearestWord, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import type { CloneModel, PrimitiveModel } from '../model/resource.ts';
import { primitivesIn } from '../model/resource-tree.ts';

/** A configured primitive, and the clone that contains it, if any. */
export interface ConfiguredPrimitive {
  readonly primitive: PrimitiveModel;
  readonly clone: CloneModel | null;
}

/** Returns all configured primitives in order. */
export function configuredPrimitives(model: ClusterModel): readonly ConfiguredPrimitive[] {
  return model.resources.flatMap((resource) =>
    primitivesIn(resource).map((primitive) => ({ primitive, clone: resource.kind === 'clone' ? resource : null })),
  );
}

/** Returns the primitive with the given ID, which may have an instance number, or `null`. */
export function findPrimitive(model: ClusterModel, id: string): ConfiguredPrimitive | null {
  const all = configuredPrimitives(model);
  const base = stripInstance(id);
  return all.find(({ primitive }) => primitive.id === id) ?? all.find(({ primitive }) => primitive.id === base) ?? null;
}

const UNKNOWN_CODES = {
  node: 'NYX_CLUSTER_UNKNOWN_NODE',
  resource: 'NYX_CLUSTER_UNKNOWN_RESOURCE',
  'primitive resource': 'NYX_CLUSTER_UNKNOWN_RESOURCE',
  'resource or node': 'NYX_SCHEDULER_ASSUMPTION',
  constraint: 'NYX_SCHEDULER_ASSUMPTION',
} as const;

/** Creates the error for an unknown name. It suggests the closest known name or lists the known names. */
export function unknownName(what: keyof typeof UNKNOWN_CODES, name: string, known: readonly string[]): NyxError {
  const nearest = nearestWord(name, known);
  const listed = known.length === 0 ? t`none is configured` : t`known: ${known.slice(0, 20).join(', ')}`;
  return new NyxError(UNKNOWN_CODES[what], t`there is no ${what} "${name}"`, {
    data: { what, name },
    remedy: nearest === null ? t`Use an existing name (${listed}).` : t`Did you mean "${nearest}"?`,
  });
}

/** Throws `NYX_CLUSTER_UNKNOWN_NODE` if the model has no such node. */
export function requireNode(model: ClusterModel, name: string): void {
  const known = model.nodes.map((node) => node.name);
  if (!known.includes(name)) throw unknownName('node', name, known);
}

/** Throws `NYX_CLUSTER_UNKNOWN_RESOURCE` if the primitive is neither configured nor in the history. */
export function requirePrimitive(model: ClusterModel, id: string): void {
  if (findPrimitive(model, id)) return;
  if (model.history.some((entry) => entry.resource === id)) return;
  throw unknownName(
    'primitive resource',
    id,
    configuredPrimitives(model).map(({ primitive }) => primitive.id),
  );
}
