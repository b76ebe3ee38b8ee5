/** The differences that a comparison finds, and their count over many inputs. */

export interface Difference {
  /** What sort of difference it is, without names. It describes this build, as in `runs less`. */
  readonly kind: string;
  readonly details: string;
  /** True if the difference is a fault in any case. Otherwise it is a question. */
  readonly isFault: boolean;
}

export const question = (kind: string, details: string): Difference => ({ kind, details, isFault: false });
export const fault = (kind: string, details: string): Difference => ({ kind, details, isFault: true });

export const describeDifference = ({ kind, details, isFault }: Difference): string =>
  `${isFault ? 'FAULT ' : ''}${kind}: ${details}`;

/** Returns the items that `others` does not have. An item that occurs twice needs two partners. */
export function without(items: readonly string[], others: readonly string[]): readonly string[] {
  const partners = Map.groupBy(others, (item) => item);
  return items.filter((item) => partners.get(item)?.pop() === undefined);
}

/** Returns a line for each kind of difference, faults first, with the number of inputs and the names of the first ones. */
export function describeKinds(found: ReadonlyMap<string, readonly Difference[]>, namesMax: number): readonly string[] {
  const rows = [...found].flatMap(([name, differences]) =>
    [...new Set(differences.map(({ kind, isFault }) => `${isFault ? 'FAULT' : '     '} ${kind}`))].map((kind) => ({
      kind,
      name,
    })),
  );
  return [...Map.groupBy(rows, ({ kind }) => kind)]
    .sort(([one], [other]) => Number(one[0] === ' ') - Number(other[0] === ' ') || one.localeCompare(other))
    .map(([kind, inputs]) => {
      const names = inputs.slice(0, namesMax).map(({ name }) => name);
      return `${String(inputs.length).padStart(5)} ${kind}: ${names.join(', ')}`;
    });
}
