/** Maps the keys and values of a configuration to their positions in the file. */
import type { Place } from './document-text.ts';
import { printableInPlace, shortened } from './text-forms.ts';

/** The path from the root of the configuration to a value: mapping keys and list indices. */
export type Path = readonly (string | number)[];

/** Formats a path for messages, such as `fencing.power-primary.targets[0]`. Unprintable characters are replaced. */
export function showPath(path: Path): string {
  const shown = path.reduce<string>((before, step) => {
    if (typeof step === 'number') return `${before}[${step}]`;
    return before === '' ? shortened(step) : `${before}.${shortened(step)}`;
  }, '');
  return printableInPlace(shown);
}

interface Entry {
  readonly key: Place | null;
  readonly value: Place;
}

export interface Places {
  record(path: Path, key: Place | null, value: Place): void;
  /** True if the file has an entry at this path, even an invalid one. */
  has(path: Path): boolean;
  /** The position of the value, or of its nearest ancestor if the value is missing. */
  value(path: Path): Place;
  /** The position of the entry's key, or of its value if it has no key. */
  key(path: Path): Place;
}

export function placesOf(): Places {
  const entries = new Map<string, Entry>();
  const nearest = (path: Path): Entry => {
    for (let length = path.length; length >= 0; length--) {
      const entry = entries.get(JSON.stringify(path.slice(0, length)));
      if (entry) return entry;
    }
    return { key: null, value: { start: 0, end: 1 } };
  };
  return {
    record(path, key, value) {
      entries.set(JSON.stringify(path), { key, value });
    },
    has: (path) => entries.has(JSON.stringify(path)),
    value: (path) => nearest(path).value,
    key(path) {
      const entry = nearest(path);
      return entry.key ?? entry.value;
    },
  };
}
