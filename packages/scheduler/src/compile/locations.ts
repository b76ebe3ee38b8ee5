/** Evaluates the location constraints, as "Location constraints" in `docs/reference/configuration.md` defines them. */

import type { ClusterModel } from '../model/cluster-model.ts';
import type { ConstraintRole, LocationConstraint, LocationRule } from '../model/constraint.ts';
import { INFINITY, parseScore } from '../model/score.ts';
import { holds } from '../rules/evaluate.ts';
import { metaAttributes } from '../settings/meta-attributes.ts';
import type { Slot } from './slot.ts';

/** What one constraint says about one node. */
export interface Location {
  readonly constraint: LocationConstraint;
  readonly node: string;
  readonly role: ConstraintRole | undefined;
  /** `-INFINITY` is a ban. */
  readonly score: number;
}

/** The locations of one resource ID, by node. */
export type LocationsByNode = ReadonlyMap<string, readonly Location[]>;

type Attributes = ReadonlyMap<string, string>;
export type Nodes = ReadonlyMap<string, { readonly attributes: Attributes }>;

/** Returns the locations by the ID that their constraints name: that of a primitive, a group or a clone. */
export function compileLocations(
  model: ClusterModel,
  slots: readonly Slot[],
  nodes: Nodes,
): ReadonlyMap<string, LocationsByNode> {
  const constraintsOn = Map.groupBy(model.constraints.locations, ({ resource }) => resource);
  const locations = new Map<string, LocationsByNode>();
  for (const slot of slots) {
    for (const id of [slot.top, slot.group ?? slot.top, slot.primitive.id]) {
      const constraints = constraintsOn.get(id);
      if (!constraints || locations.has(id)) continue;
      const matches = constraints.flatMap((constraint) => matchesOf(model, constraint, slot, nodes));
      locations.set(
        id,
        Map.groupBy(matches, ({ node }) => node),
      );
    }
  }
  return locations;
}

/** Conditions that refer to parameters or meta attributes read those of `slot`. */
function matchesOf(
  { nowMs, timeZone }: ClusterModel,
  constraint: LocationConstraint,
  { primitive, settings }: Slot,
  nodes: Nodes,
): readonly Location[] {
  const { node, role, score = 0, rules = [] } = constraint;
  if (node !== undefined) return [{ node, constraint, role, score }];
  return [...nodes].flatMap(([name, { attributes }]) => {
    const nodeAttribute = (attribute: string): string | null => attributes.get(attribute) ?? null;
    const context = {
      nowMs,
      timeZone,
      nodeAttribute,
      parameters: primitive.parameters,
      meta: metaAttributes(settings),
    };
    return rules
      .filter(({ condition }) => holds(condition, context))
      .map((rule) => ({ node: name, constraint, role: rule.role ?? role, score: scoreOf(rule, attributes) }));
  });
}

function scoreOf({ score, scoreAttribute }: LocationRule, attributes: Attributes): number {
  if (scoreAttribute === undefined) return score;
  const value = attributes.get(scoreAttribute);
  return value === undefined ? -INFINITY : (parseScore(value) ?? 0);
}
