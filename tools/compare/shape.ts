/** The resources and constraints of a scenario, in a form from which each product's configuration is derived. */

/** The two nodes. Resources start on A unless they say otherwise. */
export const A = 'nyx-primary';
export const B = 'nyx-secondary';
export const NODES: readonly string[] = [A, B];

type Operation = 'start' | 'stop' | 'promote' | 'demote' | 'monitor';

export interface Resource {
  readonly id: string;
  /** The members, if the resource is a group or a cloned group. */
  readonly group?: readonly string[];
  readonly mode?: 'clone' | 'promotable';
  /** Clone options. By default a clone is interleaved, unordered and not notified. */
  readonly options?: { readonly notify?: boolean; readonly interleave?: boolean; readonly ordered?: boolean };
  /** The node that the resource, or its promoted role, prefers. Default: A. */
  readonly prefers?: string;
  readonly migrationThreshold?: number;
  readonly onFail?: Readonly<Partial<Record<Operation, string>>>;
  /** The operation that gets a short timeout, because the scenario makes it hang. */
  readonly hangs?: Operation;
}

/** Constraints are written as in Nyx's configuration, such as `promote db` in an order and `promoted db` in a colocation. */
export type Constraint =
  | {
      readonly order: readonly [string, string];
      readonly kind?: 'optional' | 'serialize';
      readonly symmetrical?: false;
    }
  | { readonly colocate: string; readonly with: string }
  | { readonly separate: string; readonly from: string }
  | { readonly locate: string; readonly prefer: string; readonly score: number };

export interface Shape {
  readonly resources: readonly Resource[];
  readonly constraints: readonly Constraint[];
}

/** Returns a resource's ID in the cluster. Each run has its own IDs, so that it inherits no history from an earlier run. */
export type Naming = (name: string) => string;

/** Splits a reference such as `promote db` into its action or role, if any, and its resource. */
export function splitReference(reference: string): readonly [prefix: string | undefined, resource: string] {
  const [first = '', second] = reference.split(' ');
  return second === undefined ? [undefined, first] : [first, second];
}

export const primitivesOf = ({ id, group }: Resource): readonly string[] => group ?? [id];

/** Returns all clone options, because the products have different defaults. */
export const cloneOptionsOf = ({ options }: Resource): Required<NonNullable<Resource['options']>> => ({
  notify: false,
  interleave: true,
  ordered: false,
  ...options,
});

/** Returns the settings of each operation, with the key names that both products use. */
export function operationsOf({
  mode,
  onFail,
  hangs,
}: Resource): readonly (readonly [Operation, Record<string, string>])[] {
  const operation = (name: Operation, settings: Record<string, string> = {}) => {
    const policy = onFail?.[name];
    return [
      name,
      { timeout: hangs === name ? '6s' : '60s', ...(policy && { 'on-fail': policy }), ...settings },
    ] as const;
  };
  const always = [operation('start'), operation('stop')];
  if (mode !== 'promotable') return [...always, operation('monitor', { interval: '2s' })];
  return [
    ...always,
    operation('promote'),
    operation('demote'),
    operation('monitor', { interval: '2s', role: 'Promoted' }),
    // Pacemaker accepts `on-fail: demote` only for the promoted role.
    ['monitor', { timeout: '60s', interval: '3s', role: 'Unpromoted' }],
  ];
}

/** Returns the shape's constraints, and the preferences that leave the products no tie to break. */
export function constraintsOf({ resources, constraints }: Shape): readonly Constraint[] {
  const preferences = resources.flatMap(({ id, mode, prefers = A }): readonly Constraint[] => {
    if (mode === 'clone') return [];
    if (mode === undefined) return [{ locate: id, prefer: prefers, score: 10 }];
    // The agent sets no promotion score, so only these constraints make an instance eligible.
    return NODES.map((node) => ({ locate: `promoted ${id}`, prefer: node, score: node === prefers ? 20 : 10 }));
  });
  return [...constraints, ...preferences];
}
