/**
 * The attributes that agents write down, and what of them plans are made with.
 *
 * They are replicated and have no version: agents write them many times a minute, without a person's word, and nobody wants them
 * back as they were. What people configure is versioned (`replica/changes.ts`).
 */
import type { AttributeChange, MessageOf } from '../messages.ts';

/**
 * Whose an attribute is, and for how long.
 *
 * - `permanent`: of a node, kept over its restarts.
 * - `transient`: of a node, until it leaves, was isolated, or starts anew.
 * - `private`: as transient, and no plan knows of it.
 * - `capacity`: of a node, what it has for resources to use.
 * - `utilization`: of a resource, what it uses of that.
 * - `ban`: of a node, which may not run the resource that is its name until a cleanup.
 * - `cluster`: of the whole cluster; the owner is the name of the set that it is in.
 * - `ticket`: of a ticket, such as whether it is granted.
 */
export type AttributeScope = AttributeChange['scope'];

export interface AgentAttribute {
  readonly scope: AttributeScope;
  /** A node, a resource or a set, by the scope. */
  readonly owner: string;
  readonly name: string;
  /** What was written last. Null where it was deleted, and plans do not know that yet. */
  readonly value: string | null;
  /** What plans are made with: the value, once its delay is over. */
  readonly planned: string | null;
  /** How long a new value waits for others, so that nodes that see the same are planned with together. */
  readonly delayMs: number;
}

export type AttributeTable = readonly AgentAttribute[];

export const findAttribute = (
  table: AttributeTable,
  { scope, owner, name }: Pick<AgentAttribute, 'scope' | 'owner' | 'name'>,
): AgentAttribute | undefined =>
  table.find((entry) => entry.name === name && entry.owner === owner && entry.scope === scope);

/** The table after a change; the same one where it changes nothing. */
export function withChange(table: AttributeTable, change: AttributeChange): AttributeTable {
  const { scope, owner, name, value } = change;
  const known = findAttribute(table, change);
  const delayMs = change.delayMs ?? known?.delayMs ?? 0;
  const planned = delayMs === 0 || scope === 'private' ? value : (known?.planned ?? null);
  if (value === null && planned === null) return known ? table.filter((entry) => entry !== known) : table;
  if (known?.value === value && known.planned === planned && known.delayMs === delayMs) return table;
  const next: AgentAttribute = { scope, owner, name, value, planned, delayMs };
  return known ? table.map((entry) => (entry === known ? next : entry)) : [...table, next];
}

/** Whether plans are still made with an older value. */
export const isDampened = ({ value, planned }: AgentAttribute): boolean => value !== planned;

/** The table once plans may know all values of the attributes with this name, on whichever node. */
export const withoutDelay = (table: AttributeTable, name: string): AttributeTable =>
  table.flatMap((entry) => {
    if (entry.name !== name || !isDampened(entry)) return [entry];
    return entry.value === null ? [] : [{ ...entry, planned: entry.value }];
  });

/** What ends with a start of its node. */
const endsWithNode = ({ scope }: AgentAttribute): boolean => scope === 'transient' || scope === 'private';

export const withoutTransientOf = (table: AttributeTable, node: string): AttributeTable =>
  table.filter((entry) => entry.owner !== node || !endsWithNode(entry));

export const isOfNode = ({ scope }: Pick<AgentAttribute, 'scope'>): boolean =>
  !['cluster', 'utilization', 'ticket'].includes(scope);

/** The table without the attributes of nodes and resources that are not configured any more. */
export const withoutOthers = (
  table: AttributeTable,
  nodes: readonly string[],
  resources: readonly string[],
): AttributeTable =>
  table.filter((entry) => {
    if (entry.scope === 'cluster' || entry.scope === 'ticket') return true;
    if (entry.scope === 'ban' && !resources.includes(entry.name)) return false;
    return (isOfNode(entry) ? nodes : resources).includes(entry.owner);
  });

/** The changes that make the attributes of `node` in `theirs` what they are in `ours`. */
export function changesToRestore(ours: AttributeTable, theirs: AttributeTable, node: string): AttributeChange[] {
  const isOwn = (entry: AgentAttribute): boolean => isOfNode(entry) && entry.owner === node;
  const gone = theirs.filter((entry) => isOwn(entry) && !findAttribute(ours, entry));
  const other = ours.filter((entry) => isOwn(entry) && findAttribute(theirs, entry)?.value !== entry.value);
  return [...gone.map((entry) => ({ ...entry, value: null })), ...other].map(
    ({ scope, owner, name, value, delayMs }) => ({ scope, owner, name, value, delayMs }),
  );
}

/** Which node may not run which resource, by the word of an agent. */
export const bansIn = (table: AttributeTable): readonly { readonly node: string; readonly resource: string }[] =>
  table.filter(({ scope }) => scope === 'ban').map(({ owner, name }) => ({ node: owner, resource: name }));

export const withoutBan = (table: AttributeTable, resource: string, node: string): AttributeTable =>
  table.filter((entry) => entry.scope !== 'ban' || entry.owner !== node || entry.name !== resource);

const REACH = '#service-network';
/**
 * A cable that is put back at once moves nothing, nor does a switch that both nodes lose: they look every second, and not at the same time.
 * A node that is reached again may be moved to at once.
 */
const UNREACHED_DELAY_MS = 3000;

/** A node tells whether clients reach the service through it, as an agent that watches the network would. */
export const clientsReach = (node: string, isReached: boolean): MessageOf<'attributes'> => ({
  type: 'attributes',
  writeId: null,
  changes: [
    {
      scope: 'transient',
      owner: node,
      name: REACH,
      value: isReached ? null : 'broken',
      delayMs: isReached ? 0 : UNREACHED_DELAY_MS,
    },
  ],
});

/** Whether plans are to know that clients do not reach the service through the node. */
export const isHidden = (table: AttributeTable, node: string): boolean =>
  plannedValues(table, 'transient', node)[REACH] !== undefined;

/** What plans know of the attributes in a scope of an owner. */
export const plannedValues = (
  table: AttributeTable,
  scope: AttributeScope,
  owner: string,
): Readonly<Record<string, string>> =>
  Object.fromEntries(
    table.flatMap((entry) =>
      entry.scope === scope && entry.owner === owner && entry.planned !== null ? [[entry.name, entry.planned]] : [],
    ),
  );

/** The same as numbers; what is none is left out. */
export const plannedNumbers = (
  table: AttributeTable,
  scope: AttributeScope,
  owner: string,
): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(plannedValues(table, scope, owner)).flatMap(([name, value]) => {
      const number = value.trim() === '' ? Number.NaN : Number(value);
      return Number.isFinite(number) ? [[name, number]] : [];
    }),
  );
