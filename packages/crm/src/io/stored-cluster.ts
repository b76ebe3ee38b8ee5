/** Reads a manager's state log from another process, whether or not the manager is running. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { JournalEntry } from '@nyx/contract';
import { forPrograms } from '@nyx/foundation';
import type { ClusterModel } from '@nyx/scheduler';
import { readDocument } from '../environment.ts';
import { configurationOf } from '../replicated/apply/commands/changes.ts';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { documentRevisions, type KeptDocument } from '../replicated/state/document-revisions.ts';
import { renderEntry } from '../reporting/catalog.ts';
import { clusterModel } from '../scheduling/cluster-model.ts';
import { readStateFile } from '../storage/state-file.ts';
import { StateLog, unreadable } from '../storage/state-log.ts';
import { StateStore } from './state-store.ts';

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

/** Reads the last state that was written to `directory`, and changes nothing. Rejects if there is no usable state. */
export async function readStoredCluster(directory: string): Promise<StoredCluster> {
  const path = join(directory, 'state.log');
  const { log } = readStateFile(await readFile(path), path);
  const state = forPrograms(new StateLog().recover(log, path)?.state);
  if (!state) throw unreadable(`${path} contains no state yet`);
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
