import { execFileSync } from 'node:child_process';
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import { afterEach, describe, expect, it } from 'vitest';
import { KeptLog, reached } from '../../test/real-rings.ts';
import { RingStore } from './ring-store.ts';
import { writeSequence } from './sequence-file.ts';

/** The wall clock of all stores. */
let epochMs = 0;
const directories: string[] = [];
afterEach(() => {
  epochMs = 0;
  for (const directory of directories.splice(0)) rmSync(directory, { recursive: true });
});

function newStore(base = mkdtempSync(join(tmpdir(), 'nyx-store-'))): { store: RingStore; base: string } {
  if (!directories.includes(base)) directories.push(base);
  const stateDirectory = join(base, 'state');
  return {
    store: new RingStore({
      stateDirectory,
      runDirectory: join(base, 'run'),
      log: silentLog,
      wallClock: { epochMs: () => epochMs },
    }),
    base,
  };
}

describe('the ring store', () => {
  it('starts empty and keeps the highest reservation across restarts', async () => {
    const { store, base } = newStore();
    expect(store.load()).toEqual({ reservedRingSeq: 0, waitForAllSatisfied: false });
    const durable: number[] = [];
    for (const upTo of [64, 128, 192]) store.reserveRingSeq(upTo, (reserved) => durable.push(reserved));
    await reached(
      () => durable.at(-1) === 192,
      () => durable,
    );
    expect(newStore(base).store.load().reservedRingSeq).toBe(192);
    expect(durable).toEqual([...durable].sort((a, b) => a - b));
  });

  it('warns while a write hangs', async () => {
    const { base } = newStore();
    const log = new KeptLog();
    const store = new RingStore({ stateDirectory: base, runDirectory: base, log });
    // Opening a FIFO for writing blocks until it has a reader. These calls occupy all threads that do file I/O.
    const fifo = join(base, 'fifo');
    execFileSync('mkfifo', [fifo]);
    const blocked = Array.from({ length: 64 }, () => open(fifo, 'w').then((file) => file.close()));
    const written = new Promise((resolve) => store.reserveRingSeq(64, resolve));
    try {
      await expect.poll(() => log.lines).toEqual([expect.stringMatching(/^warn: .* is slow/)]);
    } finally {
      const reader = openSync(fifo, 'r+');
      await Promise.all([...blocked, written]);
      closeSync(reader);
      store.close();
    }
  });

  it('keeps the wait-for-all and quorate flags until a reboot or graceful shutdown', () => {
    const { store, base } = newStore();
    const remembered = (): readonly boolean[] => {
      const next = newStore(base).store;
      return [next.load().waitForAllSatisfied, next.loadQuorate()];
    };
    store.load();
    expect(remembered()).toEqual([false, false]);
    store.rememberAllNodesSeen();
    expect(remembered()).toEqual([true, false]);
    store.rememberQuorate();
    expect(remembered()).toEqual([true, true]);
    store.forgetBoot();
    expect(remembered()).toEqual([false, false]);
    writeFileSync(join(base, 'run', 'all-nodes-seen'), 'nyx-all-nodes-seen 1\nan earlier boot\n');
    expect(newStore(base).store.load().waitForAllSatisfied).toBe(false);
  });

  it('retries a failed write and confirms it only once it is durable', async () => {
    const { store, base } = newStore();
    store.load();
    const state = join(base, 'state');
    rmSync(state, { recursive: true });
    writeFileSync(state, 'in the way');
    const durable: number[] = [];
    store.reserveRingSeq(64, (reserved) => durable.push(reserved));
    await reached(
      () => durable.length > 0,
      () => durable,
    );
    expect(durable).not.toContain(64);
    rmSync(state);
    newStore(base).store.load();
    await reached(
      () => durable.includes(64),
      () => durable,
    );
    expect(newStore(base).store.load().reservedRingSeq).toBe(64);
    store.close();
  });

  it('lets the clock stand in for an unwritable disk, and never hands out those numbers again', async () => {
    const { store, base } = newStore();
    epochMs = 5000;
    store.load();
    mkdirSync(join(base, 'state', 'ring-sequence.new'));
    const reserved = await new Promise<number>((resolve) => store.reserveRingSeq(7000, resolve));
    store.close();
    expect(reserved).toBe(5000);
    expect(newStore(base).store.load().reservedRingSeq).toBe(5000);
  });

  it('reports that a restart would fail only if neither the disk nor the clock covers the reservation', async () => {
    const { store, base } = newStore();
    store.load();
    await new Promise((resolve) => store.reserveRingSeq(100_000, resolve));
    expect(await store.restartProblem()).toBeNull();
    rmSync(join(base, 'state'), { recursive: true });
    expect(await store.restartProblem()).toContain('cannot write');
    epochMs = 100_000;
    expect(await store.restartProblem()).toBeNull();
  });

  it.each([0, 4096])('keeps the reservation if a torn write damages the copy at byte %i', async (atByte) => {
    const { store, base } = newStore();
    store.load();
    const path = join(base, 'state', 'ring-sequence');
    for (const upTo of [64, 128]) await writeSequence(path, upTo);
    writeFileSync(path, readFileSync(path).fill('é', atByte + 21, atByte + 512));
    expect(newStore(base).store.load().reservedRingSeq).toBe(128);
  });

  it.each(['', 'nyx-ring-sequence 1\n', 'nyx-ring-sequence 2\n64\n', 'nyx-ring-sequence 1\n-4\n', '\0\0\0\0'])(
    'refuses to start with a corrupt reservation file: %j',
    (text) => {
      const { store, base } = newStore();
      store.load();
      writeFileSync(join(base, 'state', 'ring-sequence'), text);
      expect(() => newStore(base).store.load()).toThrow(expect.objectContaining({ code: 'NYX_RING_STATE_UNUSABLE' }));
    },
  );
});
