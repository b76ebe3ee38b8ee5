/** Keeps the stories of outages in a file of this node, for longer than the journal does. Which ones, `server/outages.ts` decides. */
import { type ClusterQueries, JournalEntry } from '@nyx/crm/contract';
import type { Log } from '@nyx/foundation';
import { Type } from 'typebox';
import { entriesOfOutages, OUTAGES_MAX, outagesToKeep } from '../server/outages.ts';
import { openListFile } from './list-file.ts';

export interface OutageStore {
  entries(): JournalEntry[];
  /** Follows the journal no more, and resolves once nothing is being written. */
  close(): Promise<void>;
}

const FORM = { key: 'outages', entry: Type.Array(JournalEntry), entriesMax: OUTAGES_MAX };

/** Never rejects: without its file the store has the outages that the journal has. */
export async function openOutageStore(
  path: string,
  service: Pick<ClusterQueries, 'eventsAfter' | 'onEvent'>,
  log: Log,
): Promise<OutageStore> {
  const warn = (error: unknown): undefined => void log.log('warn', 'Outages are not kept', { reason: String(error) });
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
    if (wanted().some((story) => !file?.entries().includes(story))) keep();
  };
  keepWhatIsNew();
  const stop = service.onEvent(({ kind }) => {
    if (kind === 'service-back') keep();
    // A node that joins has been given the journal of the time when it was away.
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
