/** What the replicated state says about the two copies of a database, from the side of one node. */

import type { DatabaseContext } from '@nyx/agents/contract';
import { databaseNamed, databasePeer, placedPrimitive, type ReplicatedDatabase, withoutNumber } from '@nyx/config';
import { t } from '@nyx/foundation';
import { copyFlaw, isHeld, keepsDatabaseRecords } from '../../replicated/rules/database-copies.ts';
import { findAttribute, UNREACHED } from '../../replicated/state/agent-attributes.ts';
import {
  type ConfiguredState,
  findNode,
  isGone,
  isNodeOnline,
  isRestartingInPlace,
} from '../../replicated/state/cluster-state.ts';
import { type DatabaseRecord, isCurrentReplica } from '../../replicated/state/database-record.ts';
import { recordOf, reportOf } from '../../replicated/state/databases.ts';
import { stateOf } from '../../replicated/state/instance-queries.ts';
import { unmanagedBy } from '../../replicated/state/overrides.ts';
import { mixedContext } from './mixed-versions.ts';
import type { ReplicaView } from './primary-steps.ts';

export interface Pair extends ConfiguredState {
  readonly database: ReplicatedDatabase;
  readonly self: string;
  readonly peer: string | null;
}

/** Returns `null` unless the resource instance is a replicated database. */
export function pairOf({ state, configuration }: ConfiguredState, self: string, resource: string): Pair | null {
  const database = databaseNamed(configuration, withoutNumber(resource));
  return database ? { state, configuration, database, self, peer: databasePeer(database, self) } : null;
}

export function isManaged({ state, configuration, database, self }: Pair): boolean {
  const placed = placedPrimitive(configuration, database.primitive);
  return placed !== undefined && unmanagedBy(state, configuration, placed, self) === null;
}

/** Whether the peer's host is down or unreachable. Its database runs on through a restart of Nyx. */
export function isPeerAway({ state, configuration, peer }: Pair): boolean {
  const node = peer === null ? undefined : findNode(state, peer);
  if (!node || isGone(node)) return true;
  return node.condition === 'lost' && !isRestartingInPlace(node, configuration.fencing.enabled, state.clusterMs);
}

export const isPeerPromoted = ({ state, database, peer }: Pair): boolean =>
  peer !== null && isNodeOnline(state, peer) && stateOf(state, database.primitive, peer) === 'promoted';

/** Whether the peer runs as the primary, with the data that is on record. */
export function hasPrimary(pair: Pair, { primary }: DatabaseRecord): boolean {
  const report = reportOf(pair.state, pair.database.primitive, pair.peer);
  return (
    primary.node === pair.peer && isPeerPromoted(pair) && report?.role === 'primary' && report.data === primary.data
  );
}

/** Whether clients reach the peer but not this node, and Nyx may move the database. */
export function prefersPeer(pair: Pair): boolean {
  const { state, self, peer } = pair;
  const isReached = (owner: string): boolean =>
    findAttribute(state.agentAttributes, { scope: 'transient', owner, name: UNREACHED })?.value == null;
  return peer !== null && isNodeOnline(state, peer) && isReached(peer) && !isReached(self) && isManaged(pair);
}

export function replicaView(pair: Pair, record: DatabaseRecord): ReplicaView {
  const { state, database, peer } = pair;
  const report = peer !== null && isNodeOnline(state, peer) ? reportOf(state, database.primitive, peer) : undefined;
  const isAllowed = peer !== null && !record.isRebuilding && !isHeld(state, record, peer);
  return {
    isCurrent: peer !== null && isCurrentReplica(record, peer),
    isDown: isPeerAway(pair) || report?.role === 'stopped',
    isStreaming: isAllowed && report?.link === 'streaming' && report.fault === null,
    isDisconnected: report?.role === 'replica' && report.link !== 'streaming',
    received: report?.position ?? null,
    isPreferred: peer !== null && prefersPeer(pair) && copyFlaw(state, database, peer) === null,
  };
}

function recordedContext({ state, database, self }: Pair): Pick<DatabaseContext, 'rejoins' | 'promotable'> {
  const record = recordOf(state, database.primitive);
  if (!record) return { rejoins: false, promotable: null };
  const { primary, replica, hold } = record;
  if (primary.node === self) return { rejoins: false, promotable: { data: primary.data } };
  const run = replica?.node === self ? replica.run : null;
  return { rejoins: hold === 'never', promotable: replica && run !== null ? { data: replica.data, run } : null };
}

/** Returns what the driver must know for an operation or an order. */
export function databaseContext(pair: Pair): DatabaseContext {
  const { state, configuration, database } = pair;
  const peer = configuration.nodes.find(({ name }) => name === pair.peer);
  const isMixed = !keepsDatabaseRecords(state);
  return {
    peer: peer ? { name: peer.name, addresses: peer.links } : null,
    isMixed,
    startRefusal:
      database.nodes.length > 2
        ? t`a database has exactly two copies, so ban ${database.resource} from the other nodes`
        : null,
    ...(isMixed ? mixedContext(pair) : recordedContext(pair)),
  };
}
