/** Reads and changes the records and reports of the databases in the replicated state. */

import type { DatabaseReport } from '../messages/database-messages.ts';
import { type ClusterState, findNode } from './cluster-state.ts';
import type { DatabaseRecord } from './database-record.ts';

export const recordOf = ({ databases }: ClusterState, primitive: string): DatabaseRecord | undefined =>
  databases?.find(({ resource }) => resource === primitive);

/** The record on which the next proposal builds. */
export const proposedRecordOf = (state: ClusterState, primitive: string): DatabaseRecord | undefined =>
  state.proposals.findLast(({ database }) => database?.resource === primitive)?.database ?? recordOf(state, primitive);

/** The node's last report, which outlasts its absence. */
export const reportOf = (state: ClusterState, primitive: string, node: string | null): DatabaseReport | undefined =>
  node === null ? undefined : findNode(state, node)?.databases?.find(({ resource }) => resource === primitive);

/** Whether the state has content that a node at feature level 1 cannot read. */
export const hasDatabaseContent = ({ databases, proposals, nodes }: ClusterState): boolean =>
  databases !== undefined || proposals.some(({ database }) => database) || nodes.some((node) => node.databases);

/**
 * Changes every record, or deletes it with `null`. That includes the proposed records, or the commit of one would undo
 * the change.
 */
export function updateRecords(state: ClusterState, update: (record: DatabaseRecord) => DatabaseRecord | null): void {
  const records = state.databases?.flatMap((record) => update(record) ?? []) ?? [];
  if (records.length > 0) state.databases = records;
  else delete state.databases;
  if (!state.proposals.some(({ database }) => database)) return;
  state.proposals = state.proposals.map(({ database: before, ...proposal }) => {
    const database = before && update(before);
    return database ? { ...proposal, database } : proposal;
  });
}

export function storeRecord(state: ClusterState, record: DatabaseRecord): void {
  state.databases = [...(state.databases ?? []).filter(({ resource }) => resource !== record.resource), record];
}
