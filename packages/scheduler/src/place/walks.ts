/** Walks over directed graphs, in linear time and without recursion, so a chain may be of any length. */

type Next<Item> = (item: Item) => Iterable<Item>;

/** Returns `start` and everything that `next` leads to from there. */
export function closure<Item>(start: Iterable<Item>, next: Next<Item>): ReadonlySet<Item> {
  const reached = new Set(start);
  for (const item of reached) for (const other of next(item)) reached.add(other);
  return reached;
}

/**
 * Sorts the items so that each comes after its prerequisites, and otherwise as early as in `items`. The members of a cycle
 * become adjacent and keep their order. This is Kosaraju's algorithm for strongly connected components.
 */
export function prerequisitesFirst<Item>(items: readonly Item[], prerequisitesOf: Next<Item>): readonly Item[] {
  const edges: { readonly item: Item; readonly prerequisite: Item }[] = [];
  for (const item of items) for (const prerequisite of prerequisitesOf(item)) edges.push({ item, prerequisite });
  if (edges.length === 0) return items;
  const positions = new Map(items.map((item, position) => [item, position]));
  const isKept = ({ item, prerequisite }: (typeof edges)[number]): boolean =>
    (positions.get(prerequisite) ?? 0) < (positions.get(item) ?? 0);
  if (edges.every(isKept)) return items;
  const edgesTo = Map.groupBy(edges, ({ prerequisite }) => prerequisite);
  const finished = postorder(items, prerequisitesOf);
  const rankOfCycle = new Map<Item, number>();
  const openDependents = (item: Item): readonly Item[] =>
    (edgesTo.get(item) ?? []).map((edge) => edge.item).filter((dependent) => !rankOfCycle.has(dependent));
  for (const [rank, item] of [...finished.entries()].reverse()) {
    if (rankOfCycle.has(item)) continue;
    for (const member of closure([item], openDependents)) rankOfCycle.set(member, rank);
  }
  return items.toSorted((left, right) => (rankOfCycle.get(left) ?? 0) - (rankOfCycle.get(right) ?? 0));
}

function postorder<Item>(items: readonly Item[], next: Next<Item>): readonly Item[] {
  const finished: Item[] = [];
  const seen = new Set<Item>();
  const path: { readonly item: Item; readonly rest: Iterator<Item> }[] = [];
  const enter = (item: Item): void => {
    if (!seen.has(item)) path.push({ item, rest: next(item)[Symbol.iterator]() });
    seen.add(item);
  };
  for (const root of items) {
    enter(root);
    for (let top = path.at(-1); top; top = path.at(-1)) {
      const step = top.rest.next();
      if (step.done) finished.push(top.item);
      if (step.done) path.pop();
      else enter(step.value);
    }
  }
  return finished;
}
