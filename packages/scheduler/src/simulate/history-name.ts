/**
 * Determines the name under which a node's history records a resource. Anonymous clone instances are recorded without
 * an instance number, unless the history already uses a numbered name.
 */
import type { ClusterModel } from '../model/cluster-model.ts';
import { isUniqueClone } from '../state/build-resources.ts';
import { stripInstance } from '../state/names.ts';
import { findPrimitive } from './model-names.ts';

export function historyName(model: ClusterModel, id: string, node: string): string {
  const found = findPrimitive(model, id);
  if (!found || (!found.clone && found.primitive.id === id)) return id;
  if (found.clone && isUniqueClone(found.clone, { ...model.resourceDefaults, ...found.clone.meta })) return id;
  const base = stripInstance(id);
  const known = model.history.filter((entry) => entry.node === node && stripInstance(entry.resource) === base);
  const exact = known.find((entry) => entry.resource === id);
  return (exact ?? known[0])?.resource ?? base;
}
