/**
 * Expands configured ordering constraints, including those with resource sets, into orderings between operations.
 *
 * The implicit orderings of a resource are created in `actions/`. `ordering/propagate.ts` applies the effects of each
 * ordering.
 */

import type {
  OrderConstraint,
  OrderedOperation,
  OrderKind,
  OrderSetConstraint,
  ResourceSet,
} from '../model/constraint.ts';
import { INFINITY } from '../model/score.ts';
import { setFlag } from '../state/action.ts';
import { ACTION, ORDER } from '../state/action-flags.ts';
import { type Action, type Cluster, type Colocation, type OrderedEnd, type Resource, ROLE } from '../state/cluster.ts';
import { pseudoAction } from '../state/obtain-action.ts';
import { namedResource } from './named-resource.ts';

type Symmetry = 'symmetric' | 'asymmetric' | 'inverse';

const INVERSE: Readonly<Record<OrderedOperation, OrderedOperation>> = {
  start: 'stop',
  stop: 'start',
  promote: 'demote',
  demote: 'promote',
};

/** Returns the operation that undoes `operation`. */
export const invert = (operation: OrderedOperation): OrderedOperation => INVERSE[operation];

/** True if the operation gives a resource a role. */
export const isRising = (operation: OrderedOperation): operation is 'start' | 'promote' =>
  operation === 'start' || operation === 'promote';

/** Adds an ordering, plus the equivalent orderings for the case that either resource is live-migrated. */
export function order(cluster: Cluster, first: OrderEnd, then: OrderEnd, flags: number, id = 'internal'): void {
  if (flags === ORDER.none) return;
  addOrdering(cluster, first, then, flags, id);
  const firstResource = first.resource ?? first.action?.resource;
  const thenResource = then.resource ?? then.action?.resource;
  const firstTask = first.task ?? first.action?.task;
  const thenTask = then.task ?? then.action?.task;
  if (firstResource && thenResource && firstTask !== undefined && thenTask !== undefined) {
    addMigrationOrders(cluster, firstResource, firstTask, thenResource, thenTask);
  }
}

/** Adds an ordering between an operation of one resource and an operation of another. */
export function orderOperations(
  cluster: Cluster,
  first: Resource,
  firstTask: string,
  then: Resource,
  thenTask: string,
  flags: number,
  id = 'internal',
): void {
  order(cluster, { resource: first, task: firstTask }, { resource: then, task: thenTask }, flags, id);
}

/** Returns the ordering flags for a constraint's kind, first action and symmetry. */
function flagsOf(kind: OrderKind, firstAction: OrderedOperation, symmetry: Symmetry): number {
  let flags: number = ORDER.ordered;
  if (kind === 'optional') return flags;
  if (symmetry === 'asymmetric') flags |= ORDER.asymmetric;
  if (symmetry === 'inverse') {
    // In the reverse direction of an ordering constraint, if the `then` action is not a live migration, the `first`
    // action cannot be one either.
    flags |= ORDER.thenImpliesFirst;
  } else if (symmetry === 'symmetric') {
    flags |= ORDER.firstImpliesThen;
    if (firstAction === 'start' || firstAction === 'promote') flags |= ORDER.unrunnableFirstBlocks;
  }
  return flags;
}

/**
 * Returns the flags for the reverse (stop) direction of an ordering after a clone with `clone-min`. Stopping one clone
 * instance does not force the dependent resource to stop. But if the dependent is moving anyway, it is stopped and
 * started instead of live-migrated, because the stopping instance may be the one on its new node.
 */
const flagsDown = (kind: OrderKind): number =>
  kind === 'mandatory' ? ORDER.ordered | ORDER.thenForbidsMigration : ORDER.ordered;

/** True if the constraint also orders the opposite operations, in reverse. */
export const isSymmetric = (constraint: OrderConstraint | OrderSetConstraint): boolean =>
  constraint.kind !== 'serialize' && (constraint.symmetrical ?? true);

export function addOrderConstraints(cluster: Cluster): void {
  for (const constraint of cluster.model.constraints.orders) {
    // `keep-order.ts` serializes the primitives in either direction. The fixed direction here could contradict a
    // mandatory order, and the cycle would then be broken at any of its orderings.
    if (constraint.kind === 'serialize') continue;
    if ('sets' in constraint) addSets(cluster, constraint);
    else addSimple(cluster, constraint);
  }
}

function addSimple(cluster: Cluster, constraint: OrderConstraint): void {
  const { id, kind, firstAction, thenAction } = constraint;
  const first = namedResource(cluster, constraint.first);
  const then = namedResource(cluster, constraint.then);
  if (!first || !then) return;
  const symmetric = isSymmetric(constraint);
  let flags = flagsOf(kind, firstAction, symmetric ? 'symmetric' : 'asymmetric');
  // Propagation restarts `then` even if the first action is blocked, and would do so again in every plan.
  if (flags & ORDER.firstImpliesThen) {
    // A stop or demotion is not a state that a later plan could see, so such an order only defines a sequence.
    if (!isRising(firstAction) || !isRising(thenAction))
      flags = (flags & ~ORDER.firstImpliesThen) | ORDER.thenImpliesFirst;
    // `keep-order.ts` restarts the dependents of a clone.
    else if (first.clone) flags &= ~ORDER.firstImpliesThen;
  }
  // A clone without instances has no stop to count, so a minimum would block `then` forever.
  const minimum = isRising(firstAction) ? minimumInstances(first, constraint) : 0;
  if (minimum > 0) orderAfterSome(cluster, id, first, firstAction, then, thenAction, flags, minimum);
  else orderOperations(cluster, first, firstAction, then, thenAction, flags, id);
  if (!symmetric) return;
  const inverseFirst = invert(firstAction);
  const inverse = minimum > 0 ? flagsDown(kind) : flagsOf(kind, inverseFirst, 'inverse');
  orderOperations(cluster, then, invert(thenAction), first, inverseFirst, inverse, id);
}

/**
 * Returns how many instances of a clone must be started before the dependent resource can start. 0 means that it waits
 * for all starting instances.
 */
function minimumInstances(first: Resource, constraint: OrderConstraint): number {
  if (!first.clone) return 0;
  if (first.clone.min > 0) return first.clone.min;
  return constraint.requireAll === false ? 1 : 0;
}

function orderAfterSome(
  cluster: Cluster,
  id: string,
  first: Resource,
  firstAction: OrderedOperation,
  then: Resource,
  thenAction: OrderedOperation,
  flags: number,
  minimum: number,
): void {
  const met = pseudoAction(cluster, `clone-one-or-more:${id}`);
  met.requiredRunnableBefore = minimum;
  setFlag(met, ACTION.minRunnable);
  for (const instance of first.children) {
    const toMet = ORDER.minRunnable | ORDER.firstImpliesThenGraphed;
    order(cluster, { resource: instance, task: firstAction }, { action: met }, toMet, id);
  }
  order(cluster, { action: met }, { resource: then, task: thenAction }, flags | ORDER.unrunnableFirstBlocks, id);
}

const resourcesOf = (cluster: Cluster, set: ResourceSet): readonly Resource[] =>
  set.resources.flatMap((id) => namedResource(cluster, id) ?? []);

function addSets(cluster: Cluster, constraint: OrderSetConstraint): void {
  const symmetric = isSymmetric(constraint);
  let last: ResourceSet | null = null;
  for (const set of constraint.sets) {
    addWithinSet(cluster, constraint, set, symmetric);
    if (last) {
      if (symmetric) addBetweenSets(cluster, constraint, set, last, 'inverse');
      addBetweenSets(cluster, constraint, last, set, symmetric ? 'symmetric' : 'asymmetric');
    }
    last = set;
  }
}

function addWithinSet(cluster: Cluster, { id, kind }: OrderSetConstraint, set: ResourceSet, symmetric: boolean): void {
  if (!set.sequential) return;
  const action = set.action ?? 'start';
  const flags = flagsOf(kind, action, symmetric ? 'symmetric' : 'asymmetric');
  const resources = resourcesOf(cluster, set);
  resources.forEach((resource, index) => {
    if (index > 0) orderOperations(cluster, resources[index - 1] as Resource, action, resource, action, flags, id);
  });
  if (!symmetric) return;
  const inverse = invert(action);
  const inverseFlags = flagsOf(kind, inverse, 'inverse');
  resources.forEach((resource, index) => {
    if (index > 0)
      orderOperations(cluster, resource, inverse, resources[index - 1] as Resource, inverse, inverseFlags, id);
  });
}

function addBetweenSets(
  cluster: Cluster,
  { id, kind }: OrderSetConstraint,
  first: ResourceSet,
  then: ResourceSet,
  symmetry: Symmetry,
): void {
  let firstAction = first.action ?? 'start';
  let thenAction = then.action ?? 'start';
  if (symmetry === 'inverse') {
    firstAction = invert(firstAction);
    thenAction = invert(thenAction);
  }
  const inverse = symmetry === 'inverse';
  const flags = inverse && !then.requireAll ? flagsDown(kind) : flagsOf(kind, firstAction, symmetry);
  const firsts = resourcesOf(cluster, first);
  const thens = resourcesOf(cluster, then);
  if (!inverse && !first.requireAll) {
    const met = pseudoAction(cluster, `one-or-more:${first.id}`);
    met.requiredRunnableBefore = 1;
    setFlag(met, ACTION.minRunnable);
    const toMet = ORDER.minRunnable | ORDER.firstImpliesThenGraphed;
    for (const each of firsts) order(cluster, { resource: each, task: firstAction }, { action: met }, toMet, id);
    const fromMet = flags | ORDER.unrunnableFirstBlocks;
    for (const each of thens) order(cluster, { action: met }, { resource: each, task: thenAction }, fromMet, id);
    return;
  }
  const chosenFirsts = first.orderedMembers !== 'outermost' ? firsts : inverse ? firsts.slice(0, 1) : firsts.slice(-1);
  const chosenThens = then.orderedMembers !== 'outermost' ? thens : inverse ? thens.slice(-1) : thens.slice(0, 1);
  for (const one of chosenFirsts) {
    for (const other of chosenThens) orderOperations(cluster, one, firstAction, other, thenAction, flags, id);
  }
}

/** The operations by which a resource leaves (`LEAVES`) and enters (`TAKES`) each role. */
const LEAVES = { promoted: ['demote'], unpromoted: ['stop', 'promote'], any: ['stop'] } as const;
const TAKES = { promoted: ['promote'], unpromoted: ['start', 'demote'], any: ['start'] } as const;
const roleWord = (role: number): keyof typeof LEAVES =>
  role === ROLE.promoted ? 'promoted' : role === ROLE.unpromoted ? 'unpromoted' : 'any';

/** Orders resources with a mandatory anti-colocation so that one leaves a node before the other starts there. */
export function orderAntiColocated(cluster: Cluster): void {
  const seen = new Set<Colocation>();
  const add = (first: Resource, firstRole: number, then: Resource, thenRole: number): void => {
    for (const leave of LEAVES[roleWord(firstRole)]) {
      for (const take of TAKES[roleWord(thenRole)]) {
        orderOperations(cluster, first, leave, then, take, ORDER.ifRequiredOnSameNode);
      }
    }
  };
  for (const resource of cluster.byId.values()) {
    for (const colocation of resource.colocationsAsDependent) {
      if (colocation.score > -INFINITY || seen.has(colocation)) continue;
      seen.add(colocation);
      const { dependent, dependentRole, primary, primaryRole } = colocation;
      add(dependent, dependentRole, primary, primaryRole);
      add(primary, primaryRole, dependent, dependentRole);
    }
  }
}

/** One side of an ordering: an existing action, or a resource operation whose actions are looked up later. */
interface OrderEnd {
  readonly resource?: Resource | null;
  readonly task?: string;
  readonly intervalMs?: number;
  readonly action?: Action | null;
}

const orderedEnd = (end: OrderEnd, resource: Resource | null): OrderedEnd => ({
  resource,
  task: end.resource ? (end.task ?? null) : null,
  intervalMs: end.intervalMs ?? 0,
  action: end.action ?? null,
});

/** Queues an ordering to be applied after all actions have been created. */
function addOrdering(cluster: Cluster, first: OrderEnd, then: OrderEnd, flags: number, id: string): void {
  cluster.orderings.push({
    id,
    first: orderedEnd(first, first.resource ?? first.action?.resource ?? null),
    then: orderedEnd(then, then.resource ?? then.action?.resource ?? null),
    flags,
  });
}

function contains(outer: Resource, inner: Resource): boolean {
  for (let parent = inner.parent; parent; parent = parent.parent) if (parent === outer) return true;
  return false;
}

/** Extends an ordering between two resources to their live migration actions, which replace a stop and a start. */
function addMigrationOrders(
  cluster: Cluster,
  first: Resource,
  firstTask: string,
  then: Resource,
  thenTask: string,
): void {
  if (first === then || contains(first, then) || contains(then, first)) return;
  if (!first.migratable && !then.migratable) return;
  const add = (from: string, to: string, flags: number): void =>
    addOrdering(cluster, { resource: first, task: from }, { resource: then, task: to }, flags, 'internal');
  const unlessFirstMigrates = ORDER.ordered | (first.migratable ? ORDER.ifFirstUnmigratable : 0);
  if (firstTask === 'start' && thenTask === 'start') {
    if (first.migratable && then.migratable) add('migrate_from', 'migrate_to', ORDER.ordered);
    if (then.migratable) add('start', 'migrate_to', unlessFirstMigrates);
  } else if (!then.migratable) {
    return;
  } else if (firstTask === 'stop' && thenTask === 'stop') {
    add('stop', 'migrate_to', unlessFirstMigrates);
    if (then.partialTarget) add('stop', 'migrate_from', unlessFirstMigrates);
  } else if (firstTask === 'promote' && thenTask === 'start') {
    add('promote', 'migrate_to', ORDER.ordered);
  } else if (firstTask === 'demote' && thenTask === 'stop') {
    add('demote', 'migrate_to', ORDER.ordered);
    if (then.partialTarget) add('demote', 'migrate_from', ORDER.ordered);
  }
}
