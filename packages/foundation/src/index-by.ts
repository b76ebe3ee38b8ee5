/** Finds the items of a list by a key, so that a query for each resource does not scan the records of all resources. */

interface Index<Item, Key> {
  readonly groups: Map<Key, Item[]>;
  readonly first: Item | undefined;
  last: Item | undefined;
  length: number;
}

/**
 * Returns a function that equals `items.filter((item) => keyOf(item) === key)`, but reads each list only once. Its
 * result is valid until the list changes.
 *
 * The index lives as long as the list. Items may be appended to the list, and removed from its ends. They must not be
 * replaced or reordered in place, and their keys must not change.
 */
export function indexBy<Item extends object, Key = string>(
  keyOf: (item: Item) => Key,
): <Each extends Item>(items: readonly Each[], key: Key) => readonly Each[] {
  const indexes = new WeakMap<readonly Item[], Index<Item, Key>>();
  return <Each extends Item>(items: readonly Each[], key: Key) => {
    if (items.length === 0) return items;
    let index = indexes.get(items);
    if (!index || index.first !== items[0] || index.last !== items[index.length - 1]) {
      index = { groups: new Map(), first: items[0], last: undefined, length: 0 };
      indexes.set(items, index);
    }
    for (; index.length < items.length; index.length++) {
      const item = items[index.length] as Item;
      const group = index.groups.get(keyOf(item));
      if (group) group.push(item);
      else index.groups.set(keyOf(item), [item]);
      index.last = item;
    }
    return (index.groups.get(key) ?? []) as readonly Item[] as readonly Each[];
  };
}
