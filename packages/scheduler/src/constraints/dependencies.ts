/**
 * Translates groups, ordered clones and order constraints into relations between primitives, with the meaning that
 * `docs/reference/configuration.md` gives them. `ordering/keep-order.ts` enforces the relations.
 */

import { indexBy } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OrderConstraint, OrderedOperation, OrderSetConstraint, ResourceSet } from '../model/constraint.ts';
import { INFINITY } from '../model/score.ts';
import { type Cluster, primitivesOf, type Resource, topOf, wholeTree } from '../state/cluster.ts';
import { metaFlag } from '../state/meta.ts';
import { namedResource } from './named-resource.ts';
import { invert, isRising, isSymmetric } from './order.ts';

/** The operation that gives a resource the role which it needs or provides. */
export type RisingOperation = 'start' | 'promote';

/** The dependents may have their role only while one alternative of the prerequisite has its role. */
export interface Dependency {
  /** Each alternative is a primitive or the members of a group. A clone has one alternative for each instance. */
  readonly alternatives: readonly (readonly Resource[])[];
  readonly first: RisingOperation;
  readonly dependents: readonly Resource[];
  /** The dependents that a failure has made unmanaged. They are not among `dependents`. */
  readonly blocked: readonly Resource[];
  readonly then: RisingOperation;
  /** True if only an alternative on the dependent's own node counts. */
  readonly isLocal: boolean;
  /** False if a dependent needs the prerequisite only to begin its role, and not to keep it. */
  readonly isSymmetric: boolean;
  /** The instances of a clone whose start or promotion restarts a dependent even if another instance stays up. */
  readonly follows: 'none' | 'own-node' | 'all';
}

/** One operation of some primitives. */
export interface Step {
  readonly primitives: readonly Resource[];
  readonly operation: OrderedOperation;
}

/** Two steps that never run at the same time. `isSerialized` is true if no other ordering decides which comes first. */
export interface Exclusion {
  readonly steps: readonly [Step, Step];
  readonly isSerialized: boolean;
}

/** One ordering of a constraint. Any one of `firsts` is enough. */
interface Link {
  readonly constraint: OrderConstraint | OrderSetConstraint;
  readonly firsts: readonly Resource[];
  readonly firstAction: OrderedOperation;
  readonly dependent: Resource;
  readonly thenAction: OrderedOperation;
  /** True if any one instance of a clone is enough too. */
  readonly needsOne: boolean;
}

function linksOf(cluster: Cluster, constraint: Link['constraint']): readonly Link[] {
  const named = (ids: readonly string[]): readonly Resource[] => ids.flatMap((id) => namedResource(cluster, id) ?? []);
  return stagePairs(constraint).flatMap(([before, after]) => {
    const actions = { firstAction: before.action ?? 'start', thenAction: after.action ?? 'start' };
    const needsOne = !before.requireAll;
    const all = named(before.resources);
    return (needsOne ? [all] : all.map((each) => [each])).flatMap((firsts) =>
      named(after.resources).map((dependent) => ({ constraint, firsts, dependent, needsOne, ...actions })),
    );
  });
}

type Stage = Pick<ResourceSet, 'resources' | 'action' | 'requireAll'>;
type StagePair = readonly [before: Stage, after: Stage];

function stagePairs(constraint: Link['constraint']): readonly StagePair[] {
  if (!('sets' in constraint)) {
    const { first, firstAction, then, thenAction, requireAll } = constraint;
    const before = { resources: [first], action: firstAction, requireAll: requireAll !== false };
    return [[before, { resources: [then], action: thenAction, requireAll: true }]];
  }
  const isSerialized = constraint.kind === 'serialize';
  const pairsOf = (stages: readonly Stage[], reach: number): readonly StagePair[] =>
    stages.flatMap((before, index) =>
      stages.slice(index + 1, index + 1 + reach).map((after): StagePair => [before, after]),
    );
  // Serialization is not transitive, because the member in between may have nothing to do.
  const within = constraint.sets
    .filter(({ sequential }) => sequential || isSerialized)
    .map((set) => set.resources.map((id) => ({ ...set, resources: [id], requireAll: true })))
    .flatMap((members) => pairsOf(members, isSerialized ? members.length : 1));
  return [...within, ...pairsOf(constraint.sets, 1)];
}

const allLinks = (cluster: Cluster): readonly Link[] =>
  cluster.model.constraints.orders.flatMap((constraint) => linksOf(cluster, constraint));

/** Returns the dependencies of groups and mandatory orders. Those on unmanaged resources are left out. */
export const dependenciesOf = (cluster: Cluster): readonly Dependency[] => [
  ...cluster.resources.flatMap(wholeTree).flatMap(withinGroup),
  ...allLinks(cluster).flatMap(ofLink),
];

function withinGroup(group: Resource): readonly Dependency[] {
  if (group.kind !== 'group' || !metaFlag(group.meta, 'ordered', true)) return [];
  const members = group.children.filter(({ managed }) => managed);
  const operations: readonly RisingOperation[] = topOf(group).clone?.promotable ? ['start', 'promote'] : ['start'];
  const on = (prerequisite: readonly Resource[], rest: Pick<Dependency, 'dependents' | 'blocked' | 'isLocal'>) =>
    operations.map(
      (first): Dependency => ({
        alternatives: [prerequisite],
        first,
        then: first,
        isSymmetric: true,
        follows: 'none',
        ...rest,
      }),
    );
  const ofNeighbors = members
    .slice(1)
    .flatMap((member, index) =>
      on(members.slice(index, index + 1), { dependents: [member], blocked: [], isLocal: false }),
    );
  // A member in between may be stopped, and then has no stop that would pass the block on.
  const ofBlocked = group.children.flatMap((member, index) =>
    (member.blocked ? group.children.slice(0, index) : [])
      .filter(({ managed }) => managed)
      .flatMap((earlier) => on([earlier], { dependents: [], blocked: [member], isLocal: true })),
  );
  return [...ofNeighbors, ...ofBlocked];
}

function ofLink(link: Link): readonly Dependency[] {
  const { constraint, firsts, firstAction: first, dependent, thenAction: then, needsOne } = link;
  if (constraint.kind !== 'mandatory' || !isRising(first) || !isRising(then)) return [];
  const alternatives = firsts.flatMap((each) => (each.clone ? each.children : [each])).map(membersThatCount);
  if (!alternatives.flat().some(({ managed }) => managed)) return [];
  const needsEach = !needsOne && firsts.every(({ clone }) => clone?.min === 0);
  // Only some nodes have a promoted instance, so a promotion is never paired by node.
  const isLocal = needsEach && first === 'start' && (dependent.clone?.interleave ?? runsBeside(dependent, firsts));
  const follows = !needsEach ? 'none' : dependent.clone?.interleave === false ? 'all' : 'own-node';
  const dependents = primitivesOf(dependent).filter(({ managed }) => managed);
  const blocked = primitivesOf(dependent).filter((each) => each.blocked);
  return [{ alternatives, first, dependents, blocked, then, isLocal, isSymmetric: isSymmetric(constraint), follows }];
}

/** True if a mandatory colocation confines a primitive or a group to the nodes of one of the clones. */
const runsBeside = (resource: Resource, clones: readonly Resource[]): boolean =>
  wholeTree(topOf(resource))
    .flatMap(({ colocationsAsDependent }) => colocationsAsDependent)
    .some(
      ({ primary, score, nodeAttribute }) =>
        score >= INFINITY && nodeAttribute === '#uname' && clones.includes(primary),
    );

const orderedThen = indexBy((order: ClusterModel['constraints']['orders'][number]) =>
  'sets' in order ? null : order.then,
);

/** Returns the orders, other than those of sets, that name the clone or a resource in it second. */
const ordersBefore = (cluster: Cluster, clone: Resource) =>
  [...new Set(wholeTree(clone).map(({ baseId }) => baseId))]
    .filter((id) => namedResource(cluster, id) === clone)
    .flatMap((id) => orderedThen(cluster.model.constraints.orders, id));

/**
 * Returns the dependencies by which an instance of the clone is placed only beside an instance of another clone. As in
 * Pacemaker, a symmetrical order does that even if it names only the promotion of the instance.
 */
export const pairingsOf = (cluster: Cluster, clone: Resource): readonly (Dependency & { readonly id: string })[] =>
  ordersBefore(cluster, clone).flatMap((order) =>
    linksOf(cluster, order)
      .flatMap(ofLink)
      .filter(({ isLocal, isSymmetric, then }) => isLocal && (isSymmetric || then === 'start'))
      .map((dependency) => ({ ...dependency, id: order.id })),
  );

/** The cluster starts a group without its unmanaged members, so they count only if there are no others. */
function membersThatCount(resource: Resource): readonly Resource[] {
  const members = primitivesOf(resource);
  return members.some(({ managed }) => managed) ? members.filter(({ managed }) => managed) : members;
}

/** Returns the exclusions of ordered clones, of `serialize`, and of mandatory orders that name a stop or demotion. */
export const exclusionsOf = (cluster: Cluster): readonly Exclusion[] => [
  ...cluster.resources.filter(({ clone }) => clone?.ordered).flatMap(withinClone),
  ...allLinks(cluster).flatMap(exclusionsOfLink),
];

function withinClone(clone: Resource): readonly Exclusion[] {
  const whole = (['start', 'stop', 'promote', 'demote'] as const).map((operation): Exclusion => {
    const step = { primitives: primitivesOf(clone), operation };
    return { steps: [step, step], isSerialized: false };
  });
  // An instance is ordered after the start of a whole group, which has no effect if one member cannot start.
  const starts = clone.children
    .filter(({ kind }) => kind === 'group')
    .map(({ children }): Step => ({ primitives: children, operation: 'start' }));
  const pairs = starts.flatMap((then, index) =>
    starts.slice(0, index).map((first): Exclusion => ({ steps: [first, then], isSerialized: true })),
  );
  return [...whole, ...pairs];
}

function exclusionsOfLink({ constraint, firsts, firstAction, dependent, thenAction }: Link): readonly Exclusion[] {
  const isSerialized = constraint.kind === 'serialize';
  if (constraint.kind === 'optional' || (!isSerialized && isRising(firstAction) && isRising(thenAction))) return [];
  const between = (first: OrderedOperation, then: OrderedOperation): Exclusion => ({
    steps: [
      { primitives: firsts.flatMap(primitivesOf), operation: first },
      { primitives: primitivesOf(dependent), operation: then },
    ],
    isSerialized,
  });
  const inverse = isSymmetric(constraint) ? [between(invert(firstAction), invert(thenAction))] : [];
  return [between(firstAction, thenAction), ...inverse];
}
