/** Finds the node on which a configuration is validated, and the resources that cannot run there. */

import type { Path } from '../document/places.ts';
import { toConfiguration } from '../document/to-configuration.ts';
import type { ClusterConfiguration } from '../model/cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from '../model/effective-meta.ts';
import { nodeOfHost } from '../model/host-identity.ts';
import { isExcludedFrom, isNeverProbedOn, unrunnableOn } from '../model/node-exclusion.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import { type CheckContext, type LocalNeeds, readItems } from './check-context.ts';

/** Returns the name of this host's node, or `null` if the host is unknown or is no node. */
export function localNode({ document, surroundings: { host } }: CheckContext): string | null {
  const nodes = Object.entries(document.nodes ?? {}).map(([name, node]) => ({
    name,
    links: readItems(node?.links).map(([, link]) => link),
  }));
  return (host && nodeOfHost(nodes, host)?.name) ?? null;
}

/** If the configuration has errors, its constraints cannot be evaluated, and the host needs everything. */
export function localNeeds(context: CheckContext): LocalNeeds {
  const node = localNode(context);
  if (node === null || context.problems.hasErrors())
    return { software: () => true, secrets: () => true, probes: () => true };
  const configuration: ClusterConfiguration = toConfiguration(context.document as DocumentValue);
  const allBut = (excluded: readonly PlacedPrimitive[]) => {
    const ids = new Set<unknown>(excluded.map(({ primitive }) => primitive.id));
    return ([section, top, key, member]: Path): boolean =>
      section !== 'resources' || !ids.has(key === 'group' ? member : top);
  };
  return {
    software: allBut(unrunnableOn(configuration, node)),
    probes: allBut(placedPrimitives(configuration).filter((placed) => isNeverProbedOn(configuration, placed, node))),
    secrets: allBut(placedPrimitives(configuration).filter((placed) => isExcludedFrom(configuration, placed, node))),
  };
}
