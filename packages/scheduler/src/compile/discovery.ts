/** Finds the nodes on which a resource is probed. See "Location constraints" in `docs/reference/configuration.md`. */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { LocationConstraint } from '../model/constraint.ts';
import type { PrimitiveModel } from '../model/resource.ts';
import type { Settings } from '../model/settings.ts';
import { holds } from '../rules/evaluate.ts';
import { metaAttributes } from '../settings/meta-attributes.ts';
import { attributesOf } from './node-attributes.ts';

/** Returns the nodes that may be probed for a primitive. `parents` are the IDs of its group and its clone. */
export type Discovery = (
  primitive: PrimitiveModel,
  settings: Settings,
  parents: readonly string[],
) => ReadonlySet<string>;

export function discoveryIn(model: ClusterModel): Discovery {
  const everywhere = new Set(model.nodes.map(({ name }) => name));
  // A location of the promoted role does not keep an instance off a node.
  const limiting = model.constraints.locations.filter(
    ({ discovery = 'always', role }) => discovery !== 'always' && role !== 'Promoted',
  );
  if (limiting.length === 0) return () => everywhere;
  const byResource = Map.groupBy(limiting, ({ resource }) => resource);
  const nodes = model.nodes.map((node) => ({ name: node.name, attributes: attributesOf(model, node) }));
  const { nowMs, timeZone } = model;

  return ({ id, parameters }, settings, parents) => {
    const locations = [id, ...parents].flatMap((each) => byResource.get(each) ?? []);
    if (locations.length === 0) return everywhere;
    const isExclusive = locations.some(({ discovery }) => discovery === 'exclusive');
    const probed = nodes.filter(({ name, attributes }) => {
      const nodeAttribute = (attribute: string): string | null => attributes.get(attribute) ?? null;
      const context = { nowMs, timeZone, nodeAttribute, parameters, meta: metaAttributes(settings) };
      const matching = locations.filter(
        ({ node, rules = [] }) => node === name || rules.some(({ condition }) => holds(condition, context)),
      );
      return isProbed(matching, isExclusive);
    });
    return new Set(probed.map(({ name }) => name));
  };
}

/** A configured `exclusive` overrides a configured `never`. It cannot override the manager's, which says that no probe can run. */
function isProbed(matching: readonly LocationConstraint[], isExclusive: boolean): boolean {
  if (!isExclusive) return matching.length === 0;
  return (
    matching.some(({ discovery }) => discovery === 'exclusive') &&
    !matching.some(({ discovery, origin }) => discovery === 'never' && origin !== undefined)
  );
}
