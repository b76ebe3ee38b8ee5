/**
 * Stores the timelines of outages in a file on this node, for longer than the event log keeps them. `server/outages.ts`
 * decides which ones to keep.
 */
import { type ClusterQueries, JournalEntry } from '@nyx/crm/contract';
import type { Log } from '@nyx/foundation';
import { Type } from 'typebox';
import { entriesOfOutages, OUTAGES_MAX, outagesToKeep } from '../server/outages.ts';
import { openListFile } from './list-file.ts';

export interface OutageStore {
  entries(): JournalEntry[];
  /** Stops following the event log, and resolves once pending writes have finished. */
  close(): Promise<void>;
}

const FORM = { key: 'outages', entry: Type.Array(JournalEntry), entriesMax: OUTAGES_MAX };

/**
 * Opens the outage store. Never rejects: if the file is unusable, the store contains only the outages in the event log.
 */
export async function openOutageStore(
  path: string,
  service: Pick<ClusterQueries, 'eventsAfter' | 'onEvent'>,
  log: Log,
): Promise<OutageStore> {
  const warn = (error: unknown): undefined =>
    void log.log('warn', 'Cannot store the outage history', { reason: String(error) });
  const file = await openListFile(path, FORM).catch(warn);
  const wanted = () => outagesToKeep(file?.entries() ?? [], service.eventsAfter(0));
  let written: Promise<void> | undefined;
  let isQueued = false;
  const keep = (): void => {
    if (isQueued) return;
    isQueued = true;
    written = file
      ?.change(() => {
        isQueued = false;
        return wanted();
      })
      .catch(warn);
  };
  const keepWhatIsNew = (): void => {
    if (wanted().some((timeline) => !file?.entries().includes(timeline))) keep();
  };
  keepWhatIsNew();
  const stop = service.onEvent(({ kind }) => {
    if (kind === 'service-back') keep();
    // A rejoining node has just received the event log entries that it missed, so check them for outages to store.
    if (kind === 'node-joined') keepWhatIsNew();
  });
  return {
    entries: () => entriesOfOutages(wanted()),
    async close() {
      stop();
      await written;
    },
  };
}
