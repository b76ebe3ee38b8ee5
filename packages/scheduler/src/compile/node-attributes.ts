/** Collects the attributes of a node that conditions can test. */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { NodeModel } from '../model/node.ts';

/** Returns the permanent, the transient and the built-in attributes. Each kind overrides the ones before it. */
export function attributesOf({ clusterName, dc }: ClusterModel, node: NodeModel): ReadonlyMap<string, string> {
  const written = { ...node.attributes, ...node.transientAttributes };
  const siteName = written['site-name'] ?? clusterName;
  return new Map(
    Object.entries({
      ...written,
      '#uname': node.name,
      '#id': node.id,
      '#kind': 'cluster',
      '#is_dc': String(node.name === dc),
      ...(clusterName !== undefined && { '#cluster-name': clusterName }),
      ...(siteName !== undefined && { '#site-name': siteName }),
    }),
  );
}
