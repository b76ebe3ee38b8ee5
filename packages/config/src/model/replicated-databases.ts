/** Finds the databases in a configuration that Nyx replicates between two nodes. */
import { memoized } from '@nyx/foundation';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { placedPrimitives } from './effective-meta.ts';
import { isExcludedFrom } from './node-exclusion.ts';

export type DatabaseKind = 'postgresql' | 'mariadb' | 'redis';

const KINDS: Readonly<Record<string, DatabaseKind>> = {
  'ocf:nyx:pgsqlms': 'postgresql',
  'ocf:nyx:mariadb': 'mariadb',
  'ocf:nyx:redis': 'redis',
};

export interface ReplicatedDatabase {
  /** The resource ID shown to operators, which is the clone's. */
  readonly resource: string;
  /** The ID of the primitive that runs the server. */
  readonly primitive: string;
  readonly kind: DatabaseKind;
  /** The nodes that may have a copy. More than two are an error. */
  readonly nodes: readonly string[];
}

export const replicatedDatabases = memoized((configuration: ClusterConfiguration): readonly ReplicatedDatabase[] =>
  placedPrimitives(configuration).flatMap((placed) => {
    const kind = KINDS[placed.primitive.agent];
    if (kind === undefined || !placed.clone?.promotion) return [];
    const all = configuration.nodes.map(({ name }) => name as string);
    // Of two nodes, a banned one still has its copy.
    const nodes = all.length > 2 ? all.filter((name) => !isExcludedFrom(configuration, placed, name)) : all;
    return { resource: placed.clone.id, primitive: placed.primitive.id, kind, nodes };
  }),
);

/** Finds a database by the ID of its clone or of its primitive. */
export const databaseNamed = (configuration: ClusterConfiguration, id: string): ReplicatedDatabase | undefined =>
  replicatedDatabases(configuration).find(({ resource, primitive }) => id === resource || id === primitive);

/** Returns the other node of the pair, or `null` unless `node` is one of exactly two. */
export const databasePeer = ({ nodes }: ReplicatedDatabase, node: string): string | null =>
  (nodes.length === 2 && nodes.includes(node) && nodes.find((name) => name !== node)) || null;
