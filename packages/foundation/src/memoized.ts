/** Remembers results that depend only on an immutable object, such as a configuration. */

/** Returns a function that calls `compute` once for each object. A result lives as long as its object. */
export function memoized<Key extends object, Result>(compute: (key: Key) => Result): (key: Key) => Result {
  const results = new WeakMap<Key, Result>();
  return (key) => {
    const known = results.get(key);
    if (known !== undefined) return known;
    const result = compute(key);
    results.set(key, result);
    return result;
  };
}
