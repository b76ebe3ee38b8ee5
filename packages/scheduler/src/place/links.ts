/** The links between the placeables, and the services that they form. */

import type { Affinity } from '../compile/affinities.ts';
import { INFINITY } from '../model/score.ts';
import type { Link, Placeable } from './placeable.ts';

/** Returns the links of each promoted role to its instances, and then those of the affinities. */
export function linksBetween(placeables: readonly Placeable[], affinities: readonly Affinity[]): readonly Link[] {
  const named = (isRole: boolean) =>
    new Map(placeables.filter(({ promotes }) => (promotes !== null) === isRole).map((each) => [each.id, each]));
  const [resources, roles] = [named(false), named(true)];
  const configured = affinities.flatMap(({ dependent: own, primary: other, ...rest }): Link | [] => {
    const dependent = (own.role === null ? resources : roles).get(own.top);
    const primary = (other.role === null ? resources : roles).get(other.top);
    if (!dependent || !primary) return [];
    const member = other.role === 'Promoted' ? 0 : other.member;
    return { ...rest, dependent, primary, member, isUnpromoted: other.role === 'Unpromoted' };
  });
  return [...placeables.flatMap(instanceLink), ...configured];
}

/** A cloned group is promoted only where all its members run. */
function instanceLink(dependent: Placeable): Link | [] {
  if (!dependent.promotes) return [];
  const primary = dependent.promotes.clone;
  return { ...PLAIN, kind: 'instance', source: primary.id, dependent, primary, member: primary.parts.length - 1 };
}

const PLAIN = { score: INFINITY, attribute: null, hasInfluence: true, isForStartOnly: false, isUnpromoted: false };

/** Returns a link that only makes the dependent yield to the primary in the order of decisions, and for capacity. */
export const yieldingLink = (dependent: Placeable, primary: Placeable): Link =>
  ({ ...PLAIN, kind: 'colocation', source: primary.id, dependent, primary, member: 0, score: 0 }) as const;

export const isMandatory = ({ score }: Link): boolean => Math.abs(score) >= INFINITY;

/** True if the dependent cannot run without the primary. */
export const isNeed = ({ score }: Link): boolean => score >= INFINITY;

/** True if the link puts both ends on one and the same node, which makes them parts of one service. */
export const isJoining = (link: Link): boolean =>
  isNeed(link) &&
  link.attribute === null &&
  !link.isUnpromoted &&
  !link.isForStartOnly &&
  link.dependent.units.length === 1 &&
  link.primary.units.length === 1;

/** Finds the links of a placeable in either direction. */
export class Links {
  readonly #byDependent: ReadonlyMap<Placeable, readonly Link[]>;
  readonly #byPrimary: ReadonlyMap<Placeable, readonly Link[]>;

  constructor(links: readonly Link[]) {
    this.#byDependent = Map.groupBy(links, ({ dependent }) => dependent);
    this.#byPrimary = Map.groupBy(links, ({ primary }) => primary);
  }

  get isEmpty(): boolean {
    return this.#byDependent.size === 0;
  }

  toPrimaries(dependent: Placeable): readonly Link[] {
    return this.#byDependent.get(dependent) ?? NONE;
  }

  toDependents(primary: Placeable): readonly Link[] {
    return this.#byPrimary.get(primary) ?? NONE;
  }

  /** Returns the placeables that share a joining link with this one. */
  partners(placeable: Placeable): readonly Placeable[] {
    const partners: Placeable[] = [];
    for (const link of this.toPrimaries(placeable)) if (isJoining(link)) partners.push(link.primary);
    for (const link of this.toDependents(placeable)) if (isJoining(link)) partners.push(link.dependent);
    return partners;
  }
}

const NONE: readonly Link[] = [];
