/**
 * The attributes that agents write, and the values of them that plans use.
 *
 * They are replicated but not versioned: agents write them many times a minute without an operator, and they are never
 * rolled back. Operators' changes are versioned (`apply/commands/changes.ts`).
 */
import type { Static } from 'typebox';
import { Num, ReadonlyFields, Text, TextOrNull } from '../../schema-parts.ts';
import { AttributeChange, endsWithNode } from '../messages/messages.ts';

/**
 * The owner and lifetime of an attribute.
 *
 * - `permanent`: a node attribute that survives restarts.
 * - `transient`: a node attribute that lasts until the node reboots, is fenced, or leaves with all resources stopped.
 * - `private`: like `transient`, but invisible to plans.
 * - `capacity`: the capacity that a node offers to resources.
 * - `utilization`: the capacity that a resource uses.
 * - `ban`: bans the resource in `name` from the node until a cleanup.
 * - `cluster`: a cluster-wide attribute. The owner is the name of its attribute set.
 */
export type AttributeScope = AttributeChange['scope'];

export const AgentAttribute = ReadonlyFields({
  scope: AttributeChange.properties.scope,
  /** A node, resource or attribute set, depending on the scope. */
  owner: Text,
  name: Text,
  /** The latest value. Null if the attribute was deleted but plans still use its old value. */
  value: TextOrNull,
  /** The value that plans use. It becomes `value` when the delay expires. */
  planned: TextOrNull,
  /** The dampening delay. It lets one plan see the new values of all nodes that observe the same event. */
  delayMs: Num,
});
export type AgentAttribute = Static<typeof AgentAttribute>;

export type AttributeTable = readonly AgentAttribute[];

export const findAttribute = (
  table: AttributeTable,
  { scope, owner, name }: Pick<AgentAttribute, 'scope' | 'owner' | 'name'>,
): AgentAttribute | undefined =>
  table.find((entry) => entry.name === name && entry.owner === owner && entry.scope === scope);

/** Returns the table after a change, or the same object if the change has no effect. */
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

/** Whether plans still use an older value. */
export const isDampened = ({ value, planned }: AgentAttribute): boolean => value !== planned;

/** Returns the table with the dampening of all attributes with this name ended, on every node. */
export const withoutDelay = (table: AttributeTable, name: string): AttributeTable =>
  table.flatMap((entry) => {
    if (entry.name !== name || !isDampened(entry)) return [entry];
    return entry.value === null ? [] : [{ ...entry, planned: entry.value }];
  });

export const withoutTransientOf = (table: AttributeTable, node: string): AttributeTable =>
  table.filter((entry) => entry.owner !== node || !endsWithNode(entry));

export const isOfNode = ({ scope }: Pick<AgentAttribute, 'scope'>): boolean =>
  !['cluster', 'utilization'].includes(scope);

/** The table without the attributes of nodes and resources that are not configured any more. */
export const withoutUnconfigured = (
  table: AttributeTable,
  nodes: readonly string[],
  resources: readonly string[],
): AttributeTable =>
  table.filter((entry) => {
    if (entry.scope === 'cluster') return true;
    if (entry.scope === 'ban' && !resources.includes(entry.name)) return false;
    return (isOfNode(entry) ? nodes : resources).includes(entry.owner);
  });

/** The tables of a member that adopts the state of another partition. */
export interface MergedTables {
  readonly ours: AttributeTable;
  readonly theirs: AttributeTable;
  /** This member's table when it last knew that a primary partition had all its writes, or adopted a state. */
  readonly base: AttributeTable;
}

/**
 * Returns the changes that bring the own values of `node` into `theirs`.
 *
 * Only the node knows its transient attributes. Any other attribute is restored only if it has changed since `base`,
 * because an operator may have cleared a ban meanwhile, or a primary database may have marked this replica as stale.
 */
export function changesToRestore({ ours, theirs, base }: MergedTables, node: string): AttributeChange[] {
  const isOwn = (entry: AgentAttribute): boolean => isOfNode(entry) && entry.owner === node;
  const differsIn = (table: AttributeTable, entry: AgentAttribute): boolean =>
    (findAttribute(table, entry)?.value ?? null) !== entry.value;
  const gone = theirs.filter((entry) => !findAttribute(ours, entry)).map((entry) => ({ ...entry, value: null }));
  return [...gone, ...ours]
    .filter((entry) => isOwn(entry) && differsIn(theirs, entry) && (endsWithNode(entry) || differsIn(base, entry)))
    .map(({ scope, owner, name, value, delayMs }) => ({ scope, owner, name, value, delayMs }));
}

/** The bans that agents have set. */
export const bansIn = (table: AttributeTable): readonly { readonly node: string; readonly resource: string }[] =>
  table.filter(({ scope }) => scope === 'ban').map(({ owner, name }) => ({ node: owner, resource: name }));

export const withoutBan = (table: AttributeTable, resource: string, node: string): AttributeTable =>
  table.filter((entry) => entry.scope !== 'ban' || entry.owner !== node || entry.name !== resource);

/** The transient attribute that a node has while clients cannot reach it. See `member/client-reach.ts`. */
export const UNREACHED = '#service-network';
/** The transient attribute that a node has once clients have reached another node but not this one for some time. */
export const AVOIDED = '#service-network-avoided';

/** Whether clients have been unable to reach the node for longer than a replugged cable takes. */
export const isUnreachableForClients = (table: AttributeTable, node: string): boolean =>
  plannedValues(table, 'transient', node)[UNREACHED] !== undefined;

/** Whether services with a floating address must prefer the other nodes. */
export const isAvoidedForClients = (table: AttributeTable, node: string): boolean =>
  plannedValues(table, 'transient', node)[AVOIDED] !== undefined;

/** The values that plans use for one owner's attributes in a scope. */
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

/** Like `plannedValues`, but as numbers. Values that are not numeric are omitted. */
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
