/**
 * Finds the waits of another scheduler's plan that ours lacks. Whether a wait is needed follows from its two steps and
 * the configuration, never from the structure of a graph.
 */
import type { Planned } from './answer.ts';
import { type Difference, fault, question } from './difference.ts';
import { primitiveOf, type Relations } from './relations.ts';
import { followersOf, type Step, type StepGraph, stepName } from './step.ts';

/** `plan` has the steps of our first plan. */
type Test = (first: Step, then: Step, relations: Relations, plan: readonly Step[]) => boolean;

const RISING = ['start', 'promote', 'migrate_to', 'migrate_from'];
export const FALLING = ['stop', 'demote'];
export const CHANGING = [...RISING, ...FALLING];

const isNotification = ({ verb }: Step): boolean => verb.endsWith('-notify');
const as = (verb: string, step: Step): Step => ({ ...step, verb });

/** The steps come from one plan, so equal numbers mean the same instance. On one node, anonymous instances are one. */
const isSameInstance = (first: Step, then: Step, relations: Relations): boolean =>
  (first.resource === then.resource && (first.resource.includes(':') || relations.cloneOf(first.resource) === null)) ||
  (first.node === then.node && relations.nameOf(first.resource) === relations.nameOf(then.resource));

/** A live migration stands for a stop and a start. */
const begunBy = (step: Step): readonly Step[] =>
  ({ migrate_to: ['start', 'stop'], migrate_from: ['start'] })[step.verb]?.map((verb) => as(verb, step)) ?? [step];

const endedBy = (step: Step): Step => (step.verb === 'migrate_from' ? as('start', step) : step);

const isOrdered = (kind: 'optional' | 'serialize', first: Step, then: Step, relations: Relations): boolean =>
  begunBy(then).some((begun) => relations.isOrdered(kind, endedBy(first), begun));

/** True if groups and mandatory orders put `then` after `first` in our plan. */
const isChained: Test = (first, then, relations, plan) =>
  !isOfOtherInstance(first, then, relations) &&
  begunBy(then).some(
    (begun) =>
      relations.isOrdered('mandatory', endedBy(first), begun) &&
      relations.isChained(endedBy(first), begun, [...plan.flatMap(begunBy), ...impliedBy(plan, relations)]),
  );

/** The members of a cloned group depend only on those of their own instance. */
const isOfOtherInstance = (first: Step, then: Step, relations: Relations): boolean =>
  relations.cloneOf(first.resource) !== null &&
  relations.cloneOf(first.resource) === relations.cloneOf(then.resource) &&
  !relations.isAnonymous(first.resource) &&
  first.resource.split(':')[1] !== then.resource.split(':')[1];

/** Fencing stands for the demotion and the stop of everything on its target. */
const impliedBy = (steps: readonly Step[], relations: Relations): readonly Step[] =>
  steps
    .filter(({ verb }) => verb === 'fence')
    .flatMap((fencing) =>
      relations.activeOn(fencing.node).flatMap((resource) => FALLING.map((verb) => ({ ...fencing, verb, resource }))),
    );

/** True if our plan stops or demotes the resource on the node, or fences that node. */
const isTakenDown = ({ resource }: Step, node: string, relations: Relations, plan: readonly Step[]): boolean =>
  [...plan, ...impliedBy(plan, relations)].some(
    (step) => FALLING.includes(step.verb) && step.node === node && primitiveOf(step.resource) === primitiveOf(resource),
  );

/** A fence device cannot wait for a fencing that it may be needed for. */
const awaitsFencing: Test = (first, then, relations) =>
  first.verb === 'fence' &&
  RISING.includes(then.verb) &&
  !relations.isFenceDevice(then.resource) &&
  (!['nothing', 'quorum'].includes(relations.requires(then.resource)) ||
    relations.activeOn(first.node).some((resource) => primitiveOf(resource) === primitiveOf(then.resource)));

const awaitsUnfencing: Test = (first, then, relations) =>
  first.verb === 'unfence' &&
  first.node === then.node &&
  ['probe', 'start', 'promote', 'migrate_from'].includes(then.verb) &&
  !['nothing', 'quorum', 'fencing'].includes(relations.requires(then.resource));

/** A probe may find an anonymous instance that makes a start needless, but it has no bearing on the stop of another. */
const awaitsOwnProbe: Test = (first, then, relations) =>
  first.verb === 'probe' &&
  CHANGING.includes(then.verb) &&
  relations.nameOf(first.resource) === relations.nameOf(then.resource) &&
  (RISING.includes(then.verb) || first.node === then.node || !relations.isAnonymous(then.resource));

const awaitsProbeOfPrerequisite: Test = (first, then, relations, plan) =>
  first.verb === 'probe' && RISING.includes(then.verb) && isChained(as('start', first), then, relations, plan);

const awaitsOldInstance: Test = (first, then, relations) =>
  FALLING.includes(first.verb) &&
  (then.verb === 'promote'
    ? primitiveOf(first.resource) === primitiveOf(then.resource)
    : then.verb === 'start' && isSameInstance(first, then, relations));

/**
 * Only a promoted copy needs a demotion, or prevents a promotion. An anonymous instance may stay beside a new one, and a
 * start that only awaits its result has no old instance on its node.
 */
const isInTheWay: Test = (first, then, relations, plan) => {
  if (then.verb === 'promote' && isWithinPromotionLimit(then, relations, plan)) return false;
  if (first.verb === 'demote' || then.verb === 'promote') return relations.mayBePromoted(first.resource, first.node);
  return first.node === then.node ? !relations.isPending(then) : !relations.isAnonymous(first.resource);
};

/** True if an anonymous clone has room for our promotions beside all copies that may stay promoted. */
function isWithinPromotionLimit(promotion: Step, relations: Relations, plan: readonly Step[]): boolean {
  const { resource } = promotion;
  const staying = relations.nodes.filter(
    (node) => relations.mayBePromoted(resource, node) && !isTakenDown(promotion, node, relations, plan),
  );
  const added = plan.filter((step) => step.verb === 'promote' && primitiveOf(step.resource) === primitiveOf(resource));
  const limit = relations.cloneOption(resource, 'promoted-max') ?? 1;
  return relations.isAnonymous(resource) && staying.length + added.length <= limit;
}

const awaitsOwnStep: Test = (first, then, relations) => {
  if (!isSameInstance(first, then, relations)) return false;
  if (first.verb === 'cancel') return first.node === then.node && ['promote', 'demote'].includes(then.verb);
  if (then.verb === 'monitor') return first.node === then.node && CHANGING.includes(first.verb);
  if (FALLING.includes(first.verb) && FALLING.includes(then.verb)) return first.node === then.node;
  return CHANGING.includes(first.verb) && CHANGING.includes(then.verb);
};

const awaitsNotification: Test = (first, then, relations, plan) => {
  const clone = relations.cloneOf(then.resource);
  if (first.verb === 'fence')
    return then.verb === 'post-notify' && relations.activeOn(first.node).some((id) => relations.cloneOf(id) === clone);
  if (clone === null || clone !== relations.cloneOf(first.resource))
    return first.verb === 'post-notify' && isChained(as(first.detail, first), then, relations, plan);
  if (isNotification(first)) return isNotification(then) ? first.node === then.node : CHANGING.includes(then.verb);
  return isNotification(then) && CHANGING.includes(first.verb);
};

const awaitsMandatoryOrder: Test = (first, then, relations, plan) =>
  first.verb === 'fence'
    ? impliedBy([first], relations).some(
        (step) => isChained(step, then, relations, plan) && !relations.isContradicted(step, then),
      )
    : isChained(first, then, relations, plan) && !isBeyondMinimum(first, then, relations, plan);

/** If `minimum` instances of a clone stay up, a dependent needs no further one on another node. */
const isBeyondMinimum: Test = (first, then, relations, plan) => {
  const minimum = relations.cloneOption(first.resource, 'clone-min');
  if (!minimum || first.verb !== 'start' || first.node === then.node) return false;
  const stays = (node: string): boolean =>
    relations.activeOn(node).some((resource) => primitiveOf(resource) === primitiveOf(first.resource)) &&
    !isTakenDown(
      first,
      node,
      relations,
      plan.filter(({ verb }) => verb !== 'demote'),
    );
  return relations.nodes.filter(stays).length >= minimum;
};

const awaitsStopBeforeShutdown: Test = (first, then) =>
  then.verb === 'shutdown' && first.node === then.node && FALLING.includes(first.verb);

const awaitsTurn: Test = (first, then, relations) =>
  isOrdered('serialize', first, then, relations) ||
  (first.verb === then.verb &&
    CHANGING.includes(first.verb) &&
    primitiveOf(first.resource) === primitiveOf(then.resource) &&
    relations.cloneOf(first.resource) !== null &&
    relations.isSet(first.resource, 'ordered'));

interface Need {
  readonly name: string;
  readonly applies: Test;
  /** True if the wait is also lost when our plan has the second step without the first. */
  readonly needsFirst?: Test;
  /** The opposite order is as good. */
  readonly isMutual?: true;
}

/** The needed waits. The first row that applies names a wait. */
const NEEDS: readonly Need[] = [
  { name: 'fencing', applies: awaitsFencing },
  { name: 'unfencing', applies: awaitsUnfencing, needsFirst: () => true },
  { name: 'a probe', applies: awaitsOwnProbe, needsFirst: () => true },
  { name: 'the old instance', applies: awaitsOldInstance, needsFirst: isInTheWay },
  { name: 'an earlier step of the instance', applies: awaitsOwnStep },
  { name: 'the probe of a prerequisite', applies: awaitsProbeOfPrerequisite },
  { name: 'a notification', applies: awaitsNotification },
  { name: 'a mandatory order', applies: awaitsMandatoryOrder },
  { name: 'a stop before a shutdown', applies: awaitsStopBeforeShutdown },
  { name: 'its turn', applies: awaitsTurn, isMutual: true },
];

/** Returns the name by which the steps of two plans are matched. */
export const keyOf = (step: Step, relations: Relations): string =>
  stepName({ ...step, resource: relations.nameOf(step.resource) });

/** Returns the keys of the steps that the first plan begins. An operation that is already running can wait for nothing. */
export const keysToBegin = ({ firstPlan, arguments: values }: Planned, relations: Relations): ReadonlySet<string> =>
  new Set(firstPlan.steps.flatMap((step, index) => (step && !values[index]?.inFlight ? [keyOf(step, relations)] : [])));

/** Returns a fault for each needed wait that our plan has lost, and a question for each other one. */
export function compareWaits(theirs: StepGraph, ours: Planned, relations: Relations): readonly Difference[] {
  const ourWaits = waitsOf(ours.firstPlan, relations);
  if (ourWaits === null) return [fault('has a cycle', 'the plan cannot finish')];
  const followers = followersOf(theirs);
  // Pacemaker answers contradictory orders with a cycle, in which everything waits for everything.
  if (hasCycle(followers)) return [];
  const keys = theirs.steps.map((step) => (step ? keyOf(step, relations) : ''));
  const toBegin = keysToBegin(ours, relations);
  const plan = ours.firstPlan.steps.filter((step) => step !== null);
  const endsMigration = (step: Step): boolean =>
    step.verb === 'stop' && ourWaits.has(keyOf(as('migrate_to', step), relations));
  return theirs.steps.flatMap((first, index) =>
    [...(followers[index] ?? [])].flatMap((later) => {
      const [then, firstKey = '', thenKey = ''] = [theirs.steps[later], keys[index], keys[later]];
      if (!first || !then || !toBegin.has(thenKey) || firstKey === thenKey) return [];
      if (ourWaits.get(firstKey)?.has(thenKey)) return [];
      const need = NEEDS.find(({ applies }) => applies(first, then, relations, plan));
      const details = `${firstKey} before ${thenKey}`;
      if (!ourWaits.has(firstKey))
        return need?.needsFirst?.(first, then, relations, plan) ? [fault(`omits ${need.name}`, details)] : [];
      if (!need) return [question(`drops another wait (${otherWait(first, then, relations)})`, details)];
      // Both resources have left their nodes by then.
      if (endsMigration(first) && endsMigration(then))
        return [question('drops another wait (after migrations)', details)];
      const isReversed = ourWaits.get(thenKey)?.has(firstKey);
      if (isReversed && need.isMutual) return [];
      if (isReversed && need.applies === awaitsMandatoryOrder && relations.isContradicted(first, then))
        return [question('follows the other of two contradictory orders', details)];
      return [fault(`does not wait for ${need.name}`, details)];
    }),
  );
}

function otherWait(first: Step, then: Step, relations: Relations): string {
  if (isOrdered('optional', first, then, relations)) return 'optional order';
  const word = (step: Step): string => (isNotification(step) ? 'notify' : step.verb);
  return `${word(first)} before ${word(then)}`;
}

const hasCycle = (followers: readonly ReadonlySet<number>[]): boolean =>
  followers.some((each, index) => each.has(index));

/** Returns the keys of the steps that wait for each key, or `null` if the graph has a cycle. */
function waitsOf(graph: StepGraph, relations: Relations): ReadonlyMap<string, ReadonlySet<string>> | null {
  const followers = followersOf(graph);
  if (hasCycle(followers)) return null;
  const keys = graph.steps.map((step) => step && keyOf(step, relations));
  const waits = new Map<string, Set<string>>();
  for (const [index, key] of keys.entries()) {
    if (key === null) continue;
    const later = [...(followers[index] ?? [])].flatMap((each) => keys[each] ?? []);
    waits.set(key, new Set([...(waits.get(key) ?? []), ...later]));
  }
  return waits;
}
