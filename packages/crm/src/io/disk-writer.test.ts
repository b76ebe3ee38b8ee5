import { silentLog } from '@nyx/foundation';
import { expect, test } from 'vitest';
import { DiskWriter } from './disk-writer.ts';
import type { StateStore } from './state-store.ts';

test('a slow disk gets the first and the last state, and each one that an acknowledgment waits for', async () => {
  const written: string[] = [];
  const store: Pick<StateStore, 'writeState' | 'writeJournal'> = {
    writeState: async (text) => void written.push(text),
    writeJournal: async () => void written.push('events'),
  };
  const writer = new DiskWriter(store as StateStore, () => {}, silentLog);
  for (const text of ['a', 'b', 'c', 'd', 'e']) {
    writer.write({ type: 'journal', entries: [] });
    writer.write({ type: 'state', text, token: text === 'c' ? '1' : null });
  }
  await writer.settled();
  expect(written.join(' ')).toBe('events a events events c events events e');
});
