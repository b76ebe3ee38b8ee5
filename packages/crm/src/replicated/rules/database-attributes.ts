/**
 * The attributes in which the agents of feature level 1 keep what they know about a database. They stand in for the record
 * while the versions are mixed, and name the last primary when the first record is made.
 */

import type { ReplicatedDatabase } from '@nyx/config';
import type { AttributeChange } from '../messages/messages.ts';
import { findAttribute } from '../state/agent-attributes.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { reportOf } from '../state/databases.ts';

export type AttributePlace = Pick<AttributeChange, 'scope' | 'owner' | 'name'>;

/** Has `NODE:MARK`, where the mark is the birth time of a file in the primary's data. MariaDB has none. */
export const primaryAttribute = ({ primitive }: ReplicatedDatabase): AttributePlace => ({
  scope: 'cluster',
  owner: 'cib-bootstrap-options',
  name: `${primitive}-primary`,
});

/** Has the node from which a MariaDB or Redis replica replicates. */
export const sourceAttribute = ({ primitive, kind }: ReplicatedDatabase): AttributePlace => ({
  scope: 'cluster',
  owner: kind === 'redis' ? 'redis_replication' : 'mysql_replication',
  name: `${primitive}_REPL_INFO`,
});

/** Is `yes` for a PostgreSQL copy that is not current. The constraint of the earlier recipe reads it at every level. */
export const outdatedAttribute = ({ primitive }: ReplicatedDatabase, node: string): AttributePlace => ({
  scope: 'permanent',
  owner: node,
  name: `${primitive}-outdated`,
});

export const scoreAttribute = ({ primitive, kind }: ReplicatedDatabase, node: string): AttributePlace => ({
  scope: kind === 'postgresql' ? 'permanent' : 'transient',
  owner: node,
  name: `master-${primitive}`,
});

export const valueAt = (state: ClusterState, place: AttributePlace): string | null =>
  findAttribute(state.agentAttributes, place)?.value ?? null;

export const setting = (place: AttributePlace, value: string | null): AttributeChange => ({
  ...place,
  value,
  delayMs: 0,
});

/** Returns the node that the attributes name as the last primary, and the mark that its files must have. */
export function namedPrimary(state: ClusterState, database: ReplicatedDatabase) {
  if (database.kind === 'mariadb') {
    const node = valueAt(state, sourceAttribute(database)) && state.lastPromoted[database.primitive];
    return node ? { node, mark: null } : null;
  }
  const [node, mark = ''] = valueAt(state, primaryAttribute(database))?.split(':') ?? [];
  return node ? { node, mark } : null;
}

/** Returns that node, unless its report shows that its files were replaced. A restored cluster has no such attributes. */
export function inheritedPrimary(state: ClusterState, database: ReplicatedDatabase): string | null {
  const named = namedPrimary(state, database);
  const report = named && reportOf(state, database.primitive, named.node);
  if (!named || !report || report.role === 'primary') return named?.node ?? null;
  if (named.mark !== null) return report.promotionMark === named.mark ? named.node : null;
  // Without a mark, only the running servers can show that the files were erased.
  const others = database.nodes.flatMap((node) => reportOf(state, database.primitive, node) ?? []);
  return report.role === 'replica' && (!report.isEmpty || others.every(({ isEmpty }) => isEmpty)) ? named.node : null;
}
