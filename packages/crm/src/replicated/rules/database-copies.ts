/**
 * The rule for the two copies of a database, as far as the replicated state decides it: which copy may be promoted,
 * which stays disconnected, and when the record may change. `member/databases` has the steps of each node.
 */

import { databasePeer, type ReplicatedDatabase, replicatedDatabases } from '@nyx/config';
import type { CopyFlaw } from '../../reporting/database-phrases.ts';
import { type Phrase, phrase } from '../../reporting/phrases.ts';
import { isMember, isOnline } from '../machines/node-machine.ts';
import { type ClusterState, type ConfiguredState, findNode, isNodeOnline } from '../state/cluster-state.ts';
import { DATABASE_LEVEL, type DatabaseRecord, isCurrentReplica } from '../state/database-record.ts';
import { recordOf, reportOf } from '../state/databases.ts';
import { findInstance } from '../state/instance.ts';
import { usesWitness } from '../state/witness-terms.ts';
import { inheritedPrimary } from './database-attributes.ts';
import { peerWaitOf } from './peer-wait.ts';

/** A replica with a longer backlog first applies it, because a promotion that times out would restart the server. */
export const PROMOTABLE_LAG_SECONDS = 30;

/** Whether every node knows the record. Until then, attributes take its place; see `database-attributes.ts`. */
export const keepsDatabaseRecords = ({ nodes }: ClusterState): boolean =>
  nodes.every(({ featureLevel }) => featureLevel === null || featureLevel >= DATABASE_LEVEL);

/** Whether the copy must not replicate, because that could erase acknowledged writes which only it has. */
export function isHeld(state: ClusterState, record: DatabaseRecord, node: string): boolean {
  const { resource, primary, replica, hold } = record;
  const report = reportOf(state, resource, node);
  if (node === primary.node || hold === 'never' || !report?.data || report.isEmpty) return false;
  // An operator has put other files in its place. Unknown files follow only if they lose nothing.
  if (replica?.node === node && replica.data !== report.data) return false;
  return hold !== 'if-promoted' || report.wasPrimary;
}

/** Returns why the node's copy must not be promoted, or `null`. */
export function copyFlaw(state: ClusterState, database: ReplicatedDatabase, node: string): CopyFlaw | null {
  const { primitive } = database;
  const [record, report] = [recordOf(state, primitive), reportOf(state, primitive, node)];
  const isServing = findInstance(state, primitive, node)?.wasPromoted === true;
  if (!record) return isServing && inheritedPrimary(state, database) === node ? null : 'unchosen';
  if (node === record.primary.node) {
    if (report && report.data !== record.primary.data) return 'replaced';
    if (isServing) return null;
    if (record.hold === 'disputed') return 'disputed';
    // A held replica that is still pointed at this node would copy its data as soon as it is promoted.
    const peer = databasePeer(database, node);
    const isLinked = peer !== null && isNodeOnline(state, peer) && reportOf(state, primitive, peer)?.link !== 'none';
    return isLinked && isHeld(state, record, peer) ? 'peer-connected' : null;
  }
  if (!isCurrentReplica(record, node)) return isHeld(state, record, node) ? 'held' : 'behind';
  if (!report || report.role === 'stopped' || report.role === 'silent') return 'stopped';
  if (report.fault !== null && report.fault.kind !== 'link') return 'broken';
  return report.lagSeconds > PROMOTABLE_LAG_SECONDS ? 'lagging' : null;
}

/** Returns the copies on online nodes that must not be promoted. */
export function unpromotableDatabases({ state, configuration }: ConfiguredState) {
  if (!keepsDatabaseRecords(state)) return [];
  return replicatedDatabases(configuration).flatMap((database) =>
    database.nodes.flatMap((node) => {
      const { resource, primitive } = database;
      const flaw = isNodeOnline(state, node) && copyFlaw(state, database, node);
      return flaw ? { resource, primitive, node, why: phrase('database-unfit', { resource, node, flaw }) } : [];
    }),
  );
}

/**
 * Returns the node's promotion scores by attribute name. The last promoted copy has the higher one, so that a crashed
 * primary restarts in place. They replace any score in an attribute.
 */
export function databaseScores({ state, configuration }: ConfiguredState, node: string): Record<string, string> {
  if (!keepsDatabaseRecords(state)) return {};
  const scores = replicatedDatabases(configuration).map((database) => {
    const { primitive } = database;
    const score = state.lastPromoted[primitive] === node ? '1001' : '1000';
    // On an online node, the ban of a flawed copy gives the reason. A prediction may assume that another node returns.
    const isBarred = !isNodeOnline(state, node) && copyFlaw(state, database, node) !== null;
    return [`master-${primitive}`, isBarred ? '-INFINITY' : score];
  });
  return Object.fromEntries(scores);
}

/**
 * Returns the node that becomes the primary of a database without a record, or `null` if an operator must choose. That is
 * the last primary before an upgrade, or the original of a pair that has never run in a cluster.
 */
export function firstPrimary(state: ClusterState, database: ReplicatedDatabase): string | null {
  const { primitive, nodes } = database;
  const reports = nodes.map((node) => reportOf(state, primitive, node));
  if (nodes.some((node, index) => isNodeOnline(state, node) && !reports[index])) return null;
  const inherited = inheritedPrimary(state, database);
  if (inherited !== null) return inherited;
  const [one, other] = reports;
  if (nodes.length !== 2 || !one?.unused || one.unused.lineage !== other?.unused?.lineage) return null;
  if (one.unused.isCopy !== other.unused.isCopy) return nodes[one.unused.isCopy ? 1 : 0] ?? null;
  return !one.unused.isCopy && one.description === other.description ? (nodes[0] ?? null) : null;
}

/**
 * Returns the peer of `node` if it is lost, and could be promoted without learning of a change of the record. It must first
 * be fenced, confirmed off, or beaten at the witness. A partition that has not won there may commit nothing anyway.
 */
export function unsettledPeer(state: ClusterState, database: ReplicatedDatabase, node: string): string | null {
  const peer = databasePeer(database, node);
  return peer !== null && findNode(state, peer)?.condition === 'lost' && !usesWitness(state) ? peer : null;
}

/** Returns where and why the commits of the database `resource` wait, or `null` if they do not. */
export function waitingCommits(cluster: ConfiguredState, resource: string) {
  const { state, configuration } = cluster;
  const database = replicatedDatabases(configuration).find((each) => each.resource === resource);
  const node = database?.nodes.find(
    (name) => isNodeOnline(state, name) && reportOf(state, database.primitive, name)?.commitsWait,
  );
  if (!database || node === undefined) return null;
  const waiting = (why: Phrase, remedy: Phrase, lostNode: string | null = null) => ({ node, why, remedy, lostNode });
  const lost =
    state.nodes.find((each) => !isOnline(each) && peerWaitOf(cluster, each) === 'witness')?.name ??
    unsettledPeer(state, database, node);
  if (lost !== null) {
    const why = phrase('commits-await-peer', { resource, node, lost, hasWitness: usesWitness(state) });
    return waiting(why, phrase('recover-if-off', { lost }), lost);
  }
  const why = phrase('commits-await-record', { resource, node });
  const unwritable = state.nodes.find((each) => isMember(each) && each.diskError !== null)?.name;
  return waiting(
    why,
    unwritable ? phrase('repair-state-disk', { node: unwritable }) : phrase('await-record', { node }),
  );
}
