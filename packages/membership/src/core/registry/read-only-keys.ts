/**
 * Derives the registry's read-only keys from the ring's views. There is no list of keys: a field that is added to a view
 * becomes a key. No view contains a secret, because read-only API users can already read them all.
 */
import type { MembershipView, RingStatus } from '../../contract.ts';
import type { RegistryValue } from '../../registry-contract.ts';
import { asRegistryKey, VALUE_LENGTH_MAX } from './values.ts';

/** The first component of every read-only key. */
export const READ_ONLY_ROOTS = ['config', 'runtime', 'stats'] as const;
export type ReadOnlyRoot = (typeof READ_ONLY_ROOTS)[number];

/** True if a key can start with both prefixes. */
export const prefixesOverlap = (one: string, other: string): boolean => one.startsWith(other) || other.startsWith(one);

/** Returns the tree under `runtime.`: the members and the quorum. */
export function runtimeTree({ configuration, absent, guards, ...rest }: MembershipView): object {
  const nodes = [...configuration.members.map((member) => ({ ...member, state: 'joined' })), ...absent];
  return {
    ...rest,
    ring: { ...configuration.ring, kind: configuration.kind },
    members: new Map(nodes.map(({ name, node, ...member }) => [name, { id: node, ...member }])),
    guards: new Map(guards.map(({ node, ...guard }) => [node, guard])),
  };
}

/** Returns the tree under `stats.`: every part of the status that is not under `config.` or `runtime.`. */
export function statisticsTree(status: RingStatus, uptimeMs: number): object {
  const { cluster: _cluster, timing: _timing, membership: _membership, statistics, state, groups, ...rest } = status;
  return {
    ...rest,
    uptimeMs,
    // Clients and groups are only counted, because a client could otherwise create any number of keys.
    ring: { ...statistics, state, clients: statistics.clients.length, groups: groups.length },
    links: new Map(status.links.map(({ peer, link, ...view }) => [`${peer}.${link}`, view])),
    supervised: new Map(status.supervised.map(({ name, ...view }) => [name, view])),
  };
}

const kebabCase = (field: string): string => field.replace(/(?<=[a-z])[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

function leafValue(value: unknown): RegistryValue | null {
  if (typeof value === 'boolean') return { type: 'bool', value };
  if (typeof value === 'string') return { type: 'str', value: value.slice(0, VALUE_LENGTH_MAX).toWellFormed() };
  // A type that depended on the current value would change whenever a measurement happens to be a whole number.
  return typeof value === 'number' && Number.isFinite(value) ? { type: 'dbl', value } : null;
}

/**
 * Returns the leaves of `tree` whose keys start with `prefix`. Field names become kebab-case, the keys of a `Map` keep
 * their case, array elements are numbered from 0, and `null` has no key.
 */
export function flattenTree(root: ReadOnlyRoot, tree: object, prefix = ''): ReadonlyMap<string, RegistryValue> {
  const leaves = new Map<string, RegistryValue>();
  const visit = (path: string, content: unknown): void => {
    const key = asRegistryKey(path);
    if (!prefixesOverlap(key, prefix)) return;
    if (content instanceof Map) {
      for (const [name, child] of content) visit(`${key}.${name}`, child);
    } else if (typeof content === 'object' && content !== null) {
      for (const [field, child] of Object.entries(content)) visit(`${key}.${kebabCase(field)}`, child);
    } else {
      const value = leafValue(content);
      if (value !== null && key.startsWith(prefix)) leaves.set(key, value);
    }
  };
  visit(root, tree);
  return leaves;
}
