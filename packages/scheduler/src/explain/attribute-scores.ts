/** Says how the attributes of a node weigh for a service, so that the manager can tell a fault from a standing preference. */

import { compile } from '../compile/compile.ts';
import { compileLocations } from '../compile/locations.ts';
import { attributesOf } from '../compile/node-attributes.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import type { NodeModel } from '../model/node.ts';
import { parseScore } from '../model/score.ts';
import { healthOf } from '../place/nodes.ts';

export interface AttributeScores {
  /** The sum of the node's health and of the service's locations there. */
  readonly placement: number;
  /** The sum of the promotion scores that the service's agents have set there. */
  readonly promotion: number;
}

/** Returns a function that rates a node for the top-level resources `tops`. Only differences between its results have a meaning. */
export function attributeScores(written: ClusterModel, tops: readonly string[]): (node: NodeModel) => AttributeScores {
  const { model, resources } = compile(written);
  const own = resources.filter(({ definition }) => tops.includes(definition.id));
  const slots = own.flatMap(({ members }) => members);
  const promotable = new Set(
    own.flatMap(({ clone, members }) =>
      clone?.isPromotable ? members.map(({ primitive }) => `master-${primitive.id}`) : [],
    ),
  );
  return (node) => {
    const attributes = attributesOf(model, node);
    const locations = [...compileLocations(model, slots, new Map([[node.name, { attributes }]])).values()];
    return {
      placement: locations
        .flatMap((byNode) => byNode.get(node.name) ?? [])
        .reduce((sum, { score }) => sum + score, healthOf(model.options, attributes)),
      promotion: [...attributes]
        .filter(([name]) => promotable.has(stripInstance(name)))
        .reduce((sum, [, value]) => sum + (parseScore(value) ?? 0), 0),
    };
  };
}
