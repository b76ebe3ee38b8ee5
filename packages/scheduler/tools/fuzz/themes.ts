/**
 * Fuzzer themes. A theme makes a few related features frequent and the others rare, which exercises combinations that
 * seldom occur otherwise.
 */

/** The percentage of clusters that have each feature. */
type Rates = Readonly<Record<string, number>>;

const PROMOTION: Rates = { 'promotable clone': 100, 'chain of promotions': 100, 'target role': 30, failure: 20 };

export const THEMES = {
  /** A fuzzer theme with chains of promotable clones, each ordered after or colocated with the previous one. */
  promotion: { ...PROMOTION, 'long chain': 50, interleave: 70, notify: 30, 'node offline': 20, unmanaged: 20 },
  /** A fuzzer theme with many pending operations, including recurring ones. */
  pending: {
    'operation in flight': 100,
    'pending anywhere': 100,
    'pending after failure': 100,
    failure: 50,
    'failure timeout': 30,
    'node unclean': 25,
    'promotable clone': 50,
    'live migration': 50,
    notify: 30,
  },
  /** A fuzzer theme with nodes that are joining or must be fenced, and devices that provide unfencing. */
  joining: {
    'node pending': 80,
    'node about to join': 60,
    'any presence': 60,
    'node unclean': 40,
    'node terminate': 20,
    unfencing: 50,
    requires: 30,
    clone: 50,
  },
  /** A fuzzer theme with node capacities, and colocated resources that must fit on a node together. */
  capacity: { 'placement strategy': 100, colocation: 70, group: 35, clone: 35 },
} satisfies Readonly<Record<string, Rates>>;

export type Theme = keyof typeof THEMES;

/** When a fuzzer theme is selected, features that it does not list are generated this many times less often. */
const OTHERS_RARER = 3;

/** Returns the percentage of clusters that have the feature. `usual` is the percentage without a theme. */
export function rateOf(theme: Theme | null, feature: string, usual: number): number {
  if (theme === null) return usual;
  const rates: Rates = THEMES[theme];
  return rates[feature] ?? usual / OTHERS_RARER;
}
