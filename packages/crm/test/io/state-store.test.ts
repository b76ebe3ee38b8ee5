import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { StateStore } from '../../src/io/state-store.ts';
import { reportingOf, reusableSeq } from '../../src/replicated/reporting/journal.ts';
import { type ClusterState, emptyState } from '../../src/replicated/state/cluster-state.ts';
import { emptyReporting, sealed } from '../../src/replicated/state/reporting-data.ts';
import type { StoredEntry } from '../../src/reporting/catalog.ts';
import { areaStart, compactionWrites, labelErasure, readStateFile } from '../../src/storage/state-file.ts';
import { type Recovered, STATE_FORMAT, StateLog } from '../../src/storage/state-log.ts';

let directory = '';

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'nyx-store-'));
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

const log = (): string => join(directory, 'state.log');
const entry = (seq: number): StoredEntry => ({
  seq,
  at: '2026-01-01T00:00:00.000Z',
  by: 'alpha',
  kind: 'command',
  code: `entry-${seq}`,
  parameters: {},
  node: null,
  resource: null,
  cause: null,
  data: {},
});
const stateWith = (revision: number): ClusterState => ({
  ...emptyState(),
  revision,
  reporting: sealed({ ...emptyReporting(), lastSeq: revision }),
});
const journalOf = (state?: ClusterState | null) => (state ? reportingOf(state).journal : []);
const textOf = (revision: number): string => JSON.stringify(stateWith(revision));

function endOfLog(): number {
  const current = readStateFile(readFileSync(log()), 'log');
  return areaStart(current.layout) + current.log.length;
}

async function recovered(): Promise<Recovered> {
  const opened = await StateStore.open(directory);
  await opened.store.close();
  return opened.recovered;
}

describe('the state directory', () => {
  it('recovers the last state and the journal up to that state', async () => {
    const { store } = await StateStore.open(directory);
    await store.writeJournal([entry(1), entry(2)]);
    await store.writeState(textOf(2));
    await store.writeJournal([entry(3)]);
    await store.close();
    const { state } = await recovered();
    expect(state?.revision).toBe(2);
    expect(journalOf(state).map(({ seq }) => seq)).toEqual([1, 2]);
  });

  it("ignores another member's entries for good if the state that they belong to was not written", async () => {
    const own = [entry(1), entry(2), entry(3)];
    const { store } = await StateStore.open(directory);
    await store.writeJournal(own);
    await store.writeState(textOf(3));
    await store.writeJournal([{ ...entry(2), by: 'beta' }]);
    await store.close();
    const again = await StateStore.open(directory);
    await again.store.writeState(textOf(3));
    await again.store.close();
    for (const { state } of [again.recovered, await recovered()])
      expect(journalOf(state).map(({ by }) => by)).toEqual(['alpha', 'alpha', 'alpha']);
  });

  it('recovers exactly the adopted event log, whichever numbers it or the previous log skips', () => {
    const logs = Array.from({ length: 16 }, (_, bits) => [
      1,
      ...[2, 3, 4, 5].filter((seq) => (bits << 2) & (1 << seq)),
    ]);
    for (const written of logs) {
      for (const adopted of logs) {
        const kept = reusableSeq(written.map(entry), adopted.map(entry));
        const records = [
          new StateLog().journal(written.map(entry)),
          new StateLog().journal(adopted.filter((seq) => seq > kept).map(entry)),
          new StateLog().state(textOf(5)),
        ];
        const bytes = Buffer.concat([StateLog.header(), ...records.map((record) => record.bytes)]);
        expect(journalOf(new StateLog().recover(bytes, 'log')?.state).map(({ seq }) => seq)).toEqual(adopted);
      }
    }
  });

  it('keeps an acknowledged write if a crash truncates the next one at any point', async () => {
    const { store } = await StateStore.open(directory);
    await store.writeState(textOf(1));
    const whole = endOfLog();
    await store.writeState(textOf(2));
    await store.close();
    const bytes = readFileSync(log());
    for (let length = whole, end = endOfLog(); length < end; length += 97) {
      writeFileSync(log(), Buffer.from(bytes).fill(0, length));
      const { state, tornBytes } = await recovered();
      expect(state?.revision).toBe(1);
      expect(tornBytes).toBe(length - whole);
    }
  });

  it('appends correctly after an incomplete last record', async () => {
    const { store } = await StateStore.open(directory);
    await store.writeState(textOf(1));
    await store.close();
    writeFileSync(log(), readFileSync(log()).fill('garbage', endOfLog(), endOfLog() + 9000));
    const again = await StateStore.open(directory);
    await again.store.writeState(textOf(5));
    await again.store.close();
    expect(await recovered()).toMatchObject({ state: { revision: 5 }, tornBytes: 0 });
  });

  it('ignores a last record with a checksum error', async () => {
    const { store } = await StateStore.open(directory);
    await store.writeState(textOf(1));
    const whole = endOfLog();
    await store.writeState(textOf(2));
    await store.close();
    const bytes = readFileSync(log());
    bytes[whole + 20] = (bytes[whole + 20] ?? 0) ^ 1;
    writeFileSync(log(), bytes);
    expect((await recovered()).state?.revision).toBe(1);
  });

  it('reads the records after a corrupt one, wherever the corruption is', async () => {
    const { store } = await StateStore.open(directory);
    await store.writeState(textOf(1));
    const whole = endOfLog();
    await store.writeJournal([entry(1), entry(2)]);
    const damaged = endOfLog();
    await store.writeJournal([entry(3)]);
    await store.writeState(textOf(3));
    await store.close();
    const bytes = readFileSync(log());
    for (let at = whole; at < damaged; at += 13) {
      const copy = Buffer.from(bytes);
      copy[at] = (copy[at] ?? 0) ^ 0x55;
      writeFileSync(log(), copy);
      const { state, damagedBytes } = await recovered();
      expect([state?.revision, journalOf(state).map(({ seq }) => seq)]).toEqual([3, [3]]);
      expect(damagedBytes).toBe(damaged - whole);
    }
  });

  it('includes the journal entries of a failed write in the next write', () => {
    const known = new StateLog();
    const first = known.state(textOf(1));
    known.flushed(first);
    known.journal([entry(2)]);
    const second = known.state(textOf(2));
    const read = new StateLog().recover(Buffer.concat([StateLog.header(), first.bytes, second.bytes]), 'a log');
    expect(journalOf(read?.state).map(({ seq }) => seq)).toEqual([2]);
  });

  it('opens on an unwritable disk, and fails each write', async () => {
    const { store, recovered: found } = await StateStore.open('/sys/nyx');
    expect(found.state).toBeNull();
    for (const revision of [1, 2]) await expect(store.writeState(textOf(revision))).rejects.toThrow();
    await store.close();
  });

  it('compacts the log and keeps the latest state and the journal', async () => {
    const { store } = await StateStore.open(directory);
    const ballast = 'x'.repeat(1_000_000);
    await store.writeJournal([entry(1)]);
    for (let revision = 1; revision <= 20; revision++) {
      const state = stateWith(revision);
      await store.writeState(JSON.stringify({ ...state, committed: { ...state.committed, document: ballast } }));
    }
    await store.close();
    expect(readFileSync(log()).length).toBeLessThan(11_000_000);
    const { state } = await recovered();
    expect(state?.revision).toBe(20);
    expect(journalOf(state).map(({ seq }) => seq)).toEqual([1]);
  });

  it('ignores a record of which only the end was written', async () => {
    const { store } = await StateStore.open(directory);
    await store.writeState(textOf(1));
    const whole = endOfLog();
    await store.writeState(textOf(2));
    await store.close();
    writeFileSync(log(), readFileSync(log()).fill(0, whole, whole + 64));
    expect(await recovered()).toMatchObject({ state: { revision: 1 }, damagedBytes: 0 });
  });

  it('has the old or the new state, whichever write of a compaction is torn', async () => {
    const { store } = await StateStore.open(directory);
    await store.writeState(textOf(1));
    await store.close();
    const file = readFileSync(log());
    const revision = () => new StateLog().recover(readStateFile(file, 'log').log, 'log')?.state?.revision;
    for (const next of [2, 3, 4]) {
      const { layout } = readStateFile(file, 'log');
      const compacted = new StateLog().rewritten(textOf(next));
      const writes = compactionWrites({ ...layout, generation: layout.generation + 1 }, compacted);
      const seen = [...writes, labelErasure(layout)].map(({ bytes, atByte }) => {
        file.fill('torn', atByte, atByte + bytes.length);
        const torn = revision();
        bytes.copy(file, atByte);
        return [torn, revision()];
      });
      expect(seen.flat()).toEqual([...Array(5).fill(next - 1), next, next, next]);
    }
  });

  it('does not fall back to an old state if the current label is damaged', async () => {
    const { store } = await StateStore.open(directory);
    for (const revision of [1, 2, 3, 4]) await store.writeState(textOf(revision).padEnd(1_200_000));
    await store.close();
    const file = readFileSync(log());
    const { layout } = readStateFile(file, 'log');
    expect(layout.generation).toBe(1);
    file.write('x', labelErasure(layout).atByte);
    expect(() => readStateFile(file, 'log')).toThrow('damaged header');
  });

  it('tests the disk without creating or changing a state', async () => {
    const { store } = await StateStore.open(directory);
    await store.test();
    expect(readdirSync(directory)).toEqual([]);
    await store.writeState(textOf(1));
    const before = await recovered();
    await store.test();
    await store.close();
    expect(await recovered()).toEqual(before);
  });

  it.each([STATE_FORMAT - 1, STATE_FORMAT + 1])(
    'rejects a log of format %i, and leaves it untouched',
    async (format) => {
      const { store } = await StateStore.open(directory);
      await store.writeState(textOf(1));
      await store.close();
      const bytes = readFileSync(log());
      bytes[8] = format;
      writeFileSync(log(), bytes);
      await expect(StateStore.open(directory)).rejects.toMatchObject({
        code: 'NYX_CLUSTER_STATE_UNREADABLE',
        message: `${log()} has the unsupported format ${format}; this release supports format ${STATE_FORMAT}`,
        remedy: expect.stringContaining('move the file away'),
      });
      expect([readdirSync(directory), readFileSync(log()).equals(bytes)]).toEqual([['state.log'], true]);
    },
  );

  it('rejects a file that is not a state log', async () => {
    writeFileSync(log(), 'something else altogether');
    await expect(StateStore.open(directory)).rejects.toMatchObject({ code: 'NYX_CLUSTER_STATE_UNREADABLE' });
  });

  it('saves a diverged history in separate files', async () => {
    const { store } = await StateStore.open(directory);
    const path = await store.writeDiverged('3-abc.yaml', textOf(3), 'cluster: nyx\n');
    await store.close();
    expect(readFileSync(path, 'utf8')).toBe('cluster: nyx\n');
    expect(JSON.parse(readFileSync(`${path}.json`, 'utf8'))).toMatchObject({ revision: 3 });
  });
});
