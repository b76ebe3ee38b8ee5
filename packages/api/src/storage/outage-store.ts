/** Stores the events of outages in a file on this node, for longer than the event log keeps them. */
import { isDeepStrictEqual } from 'node:util';
import { type ClusterHistory, type ClusterQueries, JournalEntry } from '@nyx/contract';
import type { Log } from '@nyx/foundation';
import { Type } from 'typebox';
import { openListFile } from './list-file.ts';

export interface OutageStore {
  /** Returns the current history, including the stored outages. */
  history(): ClusterHistory;
  /** Stops following the event log, and resolves once pending writes have finished. */
  close(): Promise<void>;
}

const OUTAGES_MAX = 40;
const FORM = { key: 'outages', entry: Type.Array(JournalEntry), entriesMax: OUTAGES_MAX };

/**
 * Opens the outage store. Never rejects: if the file is unusable, the history contains only the event log.
 */
export async function openOutageStore(
  path: string,
  service: Pick<ClusterQueries, 'history' | 'onEvent'>,
  log: Log,
): Promise<OutageStore> {
  const warn = (error: unknown): undefined =>
    void log.log('warn', 'Cannot store the outage history', { reason: String(error) });
  const file = await openListFile(path, FORM).catch(warn);
  const history = (): ClusterHistory => service.history(file?.entries() ?? []);
  let written: Promise<void> = Promise.resolve();
  let isQueued = false;
  const write = async (): Promise<void> => {
    isQueued = false;
    const wanted = history().outagesToSave(OUTAGES_MAX);
    if (!isDeepStrictEqual(wanted, file?.entries())) await file?.change(() => wanted);
  };
  const save = (): void => {
    if (!isQueued) written = written.then(write).catch(warn);
    isQueued = true;
  };
  save();
  const stop = service.onEvent(({ kind }) => {
    // A rejoining node has just received the events that it missed.
    if (['service-down', 'service-back', 'outage', 'settled', 'node-joined'].includes(kind)) save();
  });
  return {
    history,
    async close() {
      stop();
      await written;
    },
  };
}
