/** Tests that an outage can still be read a week later, even if the event log has overflowed since. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JournalEntry } from '@nyx/contract';
import { expect, it, onTestFinished } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import { apiFixture } from './fixtures.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

function recovery(endMs: number, downtimeMs: number | null, causeSeq: number | null = null) {
  const outcome = { downtimeMs, isEstimated: false };
  const period = { ...outcome, service: 'shop', causeSeq, startMs: endMs - (downtimeMs ?? 0), endMs };
  return { ...outcome, services: ['shop'], nodes: [], periods: [period] };
}

it.each([
  ['is not JSON', 'garbage'],
  ['has another format version', '{"formatVersion":2,"outages":[]}'],
  ['has invalid entries', '{"formatVersion":1,"outages":[{"seq":1}]}'],
])('does not overwrite a file that %s', async (_, text) => {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  await (await fixture.start({ tls: null })).close();
  const path = join(fixture.directory, 'lib', 'outages.json');
  writeFileSync(path, text);
  const api = await fixture.start({ tls: null });
  fixture.service.append('service-back', 'shop is back', { resource: 'shop', parameters: recovery(0, 1000) });
  await api.close();
  expect(readFileSync(path, 'utf8')).toBe(text);
});

it('keeps an outage and its causes after the event log has dropped them and the manager has restarted', async () => {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  const api = await fixture.start({ tls: null });
  fixture.service.append('node-lost', 'alpha is unreachable', { node: 'alpha' });
  fixture.service.append('link-down', 'something else');
  fixture.service.append('fencing-succeeded', 'alpha is off', { cause: 1 });
  fixture.service.append('service-back', 'shop is back', {
    cause: 1,
    resource: 'shop',
    parameters: recovery(0, 1000, 1),
  });
  await api.close();
  fixture.service.oldest = 5;
  await fixture.start({ tls: null });
  const client = createApiClient({ socketPath: fixture.socketPath });
  expect((await client.events(0)).events).toEqual([]);
  expect((await client.incident(4)).events.map(({ seq }) => seq)).toEqual([1, 3, 4]);
  expect(await client.incidents({ resource: 'shop' })).toMatchObject([{ id: 1, outage: { services: ['shop'] } }]);
});

const back = (seq: number, day: number, awayMs: number | null): JournalEntry => ({
  seq,
  at: new Date(Date.UTC(2026, 0, day, 0, seq)).toISOString(),
  by: 'beta',
  kind: 'service-back',
  code: 'service-back',
  parameters: recovery(Date.UTC(2026, 0, day, 0, seq), awayMs),
  message: 'shop is back',
  node: null,
  resource: 'shop',
  cause: null,
  data: { awayMs },
});

it('serves an event of a later release, and keeps it when the saved outages are written again', async () => {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  await (await fixture.start({ tls: null })).close();
  const path = join(fixture.directory, 'lib', 'outages.json');
  const later = { ...back(1, 1, 0), kind: 'later', code: 'later', parameters: {}, data: { list: [1] }, later: true };
  const ended = { ...back(2, 1, 1000), cause: 1, parameters: recovery(Date.UTC(2026, 0, 1, 0, 2), 1000, 1) };
  for (const message of ['first', 'second']) fixture.service.append('command', message);
  fixture.service.oldest = 3;
  writeFileSync(path, JSON.stringify({ formatVersion: 1, outages: [[later, ended]] }));
  const api = await fixture.start({ tls: null });
  const { message: _, ...kept } = later;
  expect((await createApiClient({ socketPath: fixture.socketPath }).incident(2)).events[0]).toMatchObject(kept);
  fixture.service.append('service-back', 'shop is back', { resource: 'shop', parameters: recovery(0, 1000) });
  await api.close();
  const { outages } = JSON.parse(readFileSync(path, 'utf8'));
  expect(outages).toHaveLength(2);
  expect(outages.flat()).toContainEqual(expect.objectContaining(kept));
});

const OUTAGES_MAX = 40;
const keptOf = (entries: JournalEntry[]) => new ScriptedCluster().history([entries]).outagesToSave(OUTAGES_MAX).flat();

it.each([
  ['a week', 8, true],
  ['a month', 31, false],
])('chooses between a long outage and a hundred short ones %s later', (_, day, isKept) => {
  const short = Array.from({ length: 100 }, (_each, index) => back(index + 2, day, 200));
  const kept = keptOf([back(1, 1, 60_000), ...short]);
  expect([kept.length, kept.some(({ seq }) => seq === 1)]).toEqual([OUTAGES_MAX, isKept]);
});

it('keeps an outage of all nodes with the restart of the cluster, in preference to outages of known duration', () => {
  const journal: JournalEntry[] = [
    { ...back(1, 1, 0), kind: 'quorum', data: { fromDisk: true } },
    { ...back(2, 1, 0), kind: 'node-joined', cause: 1, data: {} },
    { ...back(3, 1, null), parameters: recovery(Date.UTC(2026, 0, 1, 0, 3), null, 1) },
    ...Array.from({ length: 100 }, (_each, index) => back(index + 4, 2, 200)),
  ];
  const kept = keptOf(journal);
  expect(kept.slice(0, 3).map(({ seq }) => seq)).toEqual([1, 2, 3]);
});
