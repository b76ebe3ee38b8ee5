/** Detects cycles in mandatory order constraints. No resource in such a cycle could ever start. */
import { t } from '@nyx/foundation';
import { listedNames, orderedStep, stagesOf } from '../document/text-forms.ts';
import type { PartialDocument } from '../schema/document-schema.ts';
import { type CheckContext, pathName, readItems } from './check-context.ts';
import { membersOf } from './found-resources.ts';

/** An ordering between two starts or promotions. `constraint` is the constraint's index, or null if it is implicit. */
interface Order {
  readonly first: string;
  readonly then: string;
  readonly constraint: number | null;
}

/** Reports each constraint that completes a cycle. Earlier constraints are assumed to be correct. */
export function checkOrderLoops({ document, places, problems }: CheckContext): void {
  const within = [...ordersWithinGroups(document), ...promotions(document)];
  // Skip the check if the implicit orderings of groups and clones already form a cycle. That happens only with a
  // duplicate member ID, which is reported separately.
  if (hasCycle(within)) return;
  let orders = [...within, ...ordersOfConstraints(document)];
  while (hasCycle(orders)) {
    const closing = firstClosing(orders, within.length);
    const { first, then, constraint } = orders[closing] as Order;
    const loop = [...wayBetween(orders.slice(0, closing), then, first), then];
    problems.report(places.value(['constraints', constraint ?? 0]), {
      code: 'NYX_CONFIG_ORDER_LOOP',
      message: t`${pathName(['constraints', constraint ?? 0])} creates an ordering cycle: ${listedNames(loop, t` before `)}`,
      allowed: t`order constraints without a cycle`,
      remedy: t`Remove one of these order constraints, or give it \`kind: optional\`.`,
    });
    orders = orders.toSpliced(closing, 1);
  }
}

const ordersWithinGroups = (document: PartialDocument): readonly Order[] =>
  Object.keys(document.resources ?? {}).flatMap((id) => {
    const members = membersOf(document, id);
    return members.slice(1).map((then, index) => ({ first: members[index] ?? then, then, constraint: null }));
  });

/** The implicit orderings of promotable clones: start comes before promote. */
const promotions = (document: PartialDocument): readonly Order[] =>
  Object.entries(document.resources ?? {}).flatMap(([id, resource]) =>
    resource !== undefined && 'promotable' in resource
      ? [{ first: membersOf(document, id).at(-1) ?? id, then: promotionOf(id), constraint: null }]
      : [],
  );

const promotionOf = (id: string): string => t`promotion of ${id}`;

function ordersOfConstraints(document: PartialDocument): readonly Order[] {
  const orders: Order[] = [];
  for (const [constraint, value] of readItems(document.constraints)) {
    if (!('order' in value) || (value.kind ?? 'mandatory') !== 'mandatory') continue;
    const stages = stagesOf(value.order ?? []);
    for (const [position, { steps }] of stages.entries()) {
      const before = stages[position - 1];
      // Ignore the ordering after an `any` stage with several alternatives: the next stage does not depend on any
      // particular one, so it cannot be part of a definite cycle.
      if (before === undefined || (before.isOneEnough && before.steps.length > 1)) continue;
      const ends = before.steps.flatMap((text) => endOf(document, orderedStep(text)) ?? []);
      const beginnings = steps.flatMap((text) => beginningOf(document, orderedStep(text)) ?? []);
      for (const first of ends) {
        for (const then of beginnings) if (first !== then) orders.push({ first, then, constraint });
      }
    }
  }
  return orders;
}

type Step = ReturnType<typeof orderedStep>;

/**
 * Returns the action that completes a step of an order constraint: the promotion, or the start of the resource (of its
 * last member, for a group). Returns null for a stop or demote step.
 */
function endOf(document: PartialDocument, step: Step): string | null {
  if (step === null) return null;
  const { action, resource } = step;
  if (action === 'promote') return promotionOf(resource);
  return action === 'start' ? (membersOf(document, resource).at(-1) ?? resource) : null;
}

function beginningOf(document: PartialDocument, step: Step): string | null {
  if (step === null) return null;
  const { action, resource } = step;
  if (action === 'promote') return promotionOf(resource);
  return action === 'start' ? (membersOf(document, resource)[0] ?? resource) : null;
}

function orderGraph(orders: readonly Order[]): ReadonlyMap<string, readonly string[]> {
  const successors = new Map<string, string[]>();
  for (const { first, then } of orders) {
    const known = successors.get(first);
    if (known) known.push(then);
    else successors.set(first, [then]);
  }
  return successors;
}

/** Detects a cycle with Kahn's algorithm: repeatedly remove steps without predecessors, and see whether any remain. */
function hasCycle(orders: readonly Order[]): boolean {
  const successors = orderGraph(orders);
  const waitsFor = new Map<string, number>();
  for (const { then } of orders) waitsFor.set(then, (waitsFor.get(then) ?? 0) + 1);
  const free = [...successors.keys()].filter((id) => !waitsFor.has(id));
  for (const id of free) {
    for (const then of successors.get(id) ?? []) {
      const left = (waitsFor.get(then) ?? 0) - 1;
      waitsFor.set(then, left);
      if (left === 0) free.push(then);
    }
  }
  return [...waitsFor.values()].some((left) => left > 0);
}

/**
 * Finds the first ordering in the list that completes a cycle, by binary search. `sound` is the number of leading
 * orderings that are known to have no cycle.
 */
function firstClosing(orders: readonly Order[], sound: number): number {
  let without = sound;
  let having = orders.length;
  while (having - without > 1) {
    const middle = Math.floor((without + having) / 2);
    if (hasCycle(orders.slice(0, middle))) having = middle;
    else without = middle;
  }
  return having - 1;
}

/** Returns the shortest chain of orderings from one step to another. */
function wayBetween(orders: readonly Order[], from: string, to: string): readonly string[] {
  const successors = orderGraph(orders);
  const reachedFrom = new Map<string, string | null>([[from, null]]);
  for (const id of reachedFrom.keys()) {
    if (id === to) break;
    for (const next of successors.get(id) ?? []) if (!reachedFrom.has(next)) reachedFrom.set(next, id);
  }
  const way: string[] = [];
  for (let id: string | null = to; id !== null; id = reachedFrom.get(id) ?? null) way.unshift(id);
  return way;
}
