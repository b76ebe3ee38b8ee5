/** Reads a manager's state log from another process, whether or not the manager is running, and builds that of a restore. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { JournalEntry } from '@nyx/contract';
import { forPrograms, NyxError } from '@nyx/foundation';
import type { ClusterModel } from '@nyx/scheduler';
import { readDocument, sha256 } from '../environment.ts';
import { configurationOf } from '../replicated/apply/commands/changes.ts';
import { eventsWithOutages, reportingOf } from '../replicated/reporting/journal.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import { documentRevisions, type KeptDocument } from '../replicated/state/document-revisions.ts';
import { commitVersion } from '../replicated/state/lineage.ts';
import { renderEntry } from '../reporting/catalog.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { type Restoration, restoredLog, type SavedCluster, savedCluster } from '../storage/saved-cluster.ts';
import { areaBytesFor, newStateFile, readStateFile } from '../storage/state-file.ts';
import { StateLog, unreadable } from '../storage/state-log.ts';
import { StateStore } from './state-store.ts';

export { isSavedCluster, nothingSaved, type SavedCluster } from '../storage/saved-cluster.ts';

export interface StoredCluster {
  /** The committed configuration. */
  readonly document: string;
  readonly events: readonly JournalEntry[];
  /** The stored versions of the configuration, newest first. */
  readonly revisions: readonly KeptDocument[];
  /** The users' password hashes and session secrets. */
  readonly credentials: readonly string[];
  /** Returns the scheduler's input. Throws if this release cannot read the configuration. */
  model(epochMs: number, quorate: boolean): ClusterModel;
}

async function readState(path: string): Promise<ClusterState> {
  const { log } = readStateFile(await readFile(path), path);
  const state = new StateLog().recover(log, path)?.state;
  if (!state) throw unreadable(`${path} contains no state yet`);
  return state;
}

/** Reads the part of the state in `directory` that a backup has. Rejects if there is no usable state of a cluster. */
export async function readSavedCluster(directory: string): Promise<SavedCluster> {
  const path = join(directory, 'state.log');
  const state = await readState(path);
  // A change is acknowledged before its commit is written.
  for (const proposal of state.proposals) commitVersion(state, proposal, sha256);
  if (state.committed.version === null) throw unreadable(`${path} contains no state yet`);
  const saved = savedCluster(state, eventsWithOutages(state));
  return { ...saved, witnessIdentity: saved.witnessIdentity ?? state.proposals[0]?.witnessIdentity ?? null };
}

/** Returns the content of the state log of a restored host. Throws the refusal of `document` if that is invalid. */
export function restoredStateFile(saved: SavedCluster, document: string, restoration: Restoration): Buffer {
  const reading = readDocument(document, restoration.origin);
  if (!reading.ok) throw new NyxError(reading.refusal.code, reading.refusal.message, reading.refusal);
  const bytes = restoredLog(saved, reading, restoration);
  return newStateFile({ generation: 0, areaBytes: areaBytesFor(bytes) }, bytes);
}

/** Reads the last state that was written to `directory`, and changes nothing. Rejects if there is no usable state. */
export async function readStoredCluster(directory: string): Promise<StoredCluster> {
  const path = join(directory, 'state.log');
  const state = forPrograms(await readState(path));
  return {
    document: state.committed.document,
    events: reportingOf(state).journal.map(renderEntry),
    revisions: [...documentRevisions(state.committed)],
    credentials: state.committed.users
      .flatMap((user) => [user.passwordDigest, user.sessionSecret])
      .filter((text) => text !== ''),
    model(epochMs, quorate) {
      const reading = readDocument(state.committed.document, path);
      if (!reading.ok) throw unreadable(`${path} contains no valid configuration`);
      return clusterModel({ state, configuration: configurationOf(state, { readDocument }), epochMs, quorate });
    },
  };
}

/**
 * Throws `NYX_CLUSTER_STATE_UNREADABLE` unless this release can start from the state in `directory`, with its current and
 * proposed configurations. Changes nothing.
 */
export async function checkStoredState(directory: string): Promise<void> {
  const { state } = (await StateStore.open(directory)).recovered;
  if (!state) return;
  const read = (document: string) => {
    const reading = readDocument(document, 'the stored configuration');
    if (reading.ok) return reading;
    throw unreadable(`this version cannot read a configuration in ${directory}:\n${reading.refusal.message}`);
  };
  for (const { document } of state.proposals) read(document);
  if (state.committed.version !== null) configurationOf(state, { readDocument: read });
}
