/**
 * The normalized form in which plans are compared: the summary, the actions and their ordering. Pseudo-actions are
 * omitted because they are specific to each scheduler. Instances of anonymous clones are interchangeable, so their
 * numbers are dropped.
 */
import type { SummaryEntry } from '../../src/index.ts';
import type { Element } from './element.ts';
import { walk } from './element.ts';

export interface PlanFacts {
  readonly summary: readonly string[];
  readonly actions: readonly string[];
  /** `first < then` for every pair of actions that the graph orders, directly or transitively. */
  readonly orders: readonly string[];
  /** True if the graph has a cycle and therefore cannot be executed. */
  readonly looped: boolean;
}

export interface PlanDifference {
  readonly summary: Difference;
  readonly actions: Difference;
  readonly orders: Difference;
}

export interface Difference {
  readonly missing: readonly string[];
  readonly extra: readonly string[];
}

type Anonymous = (id: string) => string;

/** Returns a function that strips the instance number from the id of an anonymous clone instance. */
export function anonymousNames(root: Element): Anonymous {
  const unique = new Set<string>();
  for (const clone of walk(root)) {
    if (clone.name !== 'clone' && clone.name !== 'master') continue;
    const meta = clone.children.filter((child) => child.name === 'meta_attributes').flatMap((child) => child.children);
    const value = meta.find((pair) => pair.attributes.name === 'globally-unique')?.attributes.value;
    if (!/^(true|on|yes|y|1)$/i.test(value ?? '')) continue;
    for (const inside of walk(clone)) if (inside.attributes.id !== undefined) unique.add(inside.attributes.id);
  }
  return (id) => {
    const match = /^(.*?)((?::\d+)+)$/.exec(id);
    return match && !unique.has(match[1] as string) ? (match[1] as string) : id;
  };
}

/** Formats a summary entry in the normalized form used for both schedulers. */
export function summaryLine(entry: SummaryEntry, anonymous: Anonymous): string {
  if (entry.verb === 'Fence') return `Fence (${entry.fenceOperation}) ${entry.node}`;
  const from = `${entry.fromRole ?? ''} ${entry.fromNode ?? ''}`.trim();
  const to = `${entry.toRole ?? ''} ${entry.toNode ?? ''}`.trim();
  const blocked = entry.blocked ? ' (blocked)' : '';
  return `${entry.verb} ${anonymous(entry.resource ?? '')} ( ${from} -> ${to} )${blocked}`;
}

/**
 * Returns the transitive closure of `edges`, which are pairs of indexes into `names`, without the pairs that involve a
 * pseudo-action. `looped` is true if the edges form a cycle.
 */
export function impliedOrders(
  names: readonly string[],
  edges: readonly (readonly [number, number])[],
): Pick<PlanFacts, 'orders' | 'looped'> {
  const after: number[][] = names.map(() => []);
  for (const [first, then] of edges) after[first]?.push(then);
  const orders: string[] = [];
  let looped = false;
  for (const [start, name] of names.entries()) {
    const reached = new Set<number>();
    const open = [...(after[start] ?? [])];
    for (let place = open.pop(); place !== undefined; place = open.pop()) {
      if (reached.has(place)) continue;
      reached.add(place);
      open.push(...(after[place] ?? []));
    }
    looped ||= reached.has(start);
    if (name.startsWith('pseudo ')) continue;
    for (const place of reached) {
      const other = names[place] ?? '';
      if (!other.startsWith('pseudo ')) orders.push(`${name} < ${other}`);
    }
  }
  return { orders: orders.sort(), looped };
}

/** Returns the lines that are only in `wanted` (`missing`) and only in `found` (`extra`), counting duplicates. */
export function differenceOf(wanted: readonly string[], found: readonly string[]): Difference {
  const left = [...found];
  const missing = wanted.filter((line) => {
    const place = left.indexOf(line);
    if (place >= 0) left.splice(place, 1);
    return place < 0;
  });
  return { missing, extra: left };
}

export const comparePlans = (wanted: PlanFacts, found: PlanFacts): PlanDifference => ({
  summary: differenceOf(wanted.summary, found.summary),
  actions: differenceOf(wanted.actions, found.actions),
  // With contradictory orderings, Pacemaker emits a cyclic graph that can never complete, so its ordering is not
  // compared.
  orders: wanted.looped ? { missing: [], extra: [] } : orderDifference(wanted.orders, found.orders),
});

function orderDifference(wanted: readonly string[], found: readonly string[]): Difference {
  const wantedSet = new Set(wanted);
  const foundSet = new Set(found);
  return {
    missing: [...wantedSet].filter((order) => !foundSet.has(order)),
    extra: [...foundSet].filter((order) => !wantedSet.has(order)),
  };
}

export const isEmpty = ({ missing, extra }: Difference): boolean => missing.length === 0 && extra.length === 0;

/** True if both plans have the same summary and actions. Ordering is ignored. */
export const agrees = (difference: PlanDifference): boolean =>
  isEmpty(difference.summary) && isEmpty(difference.actions);
