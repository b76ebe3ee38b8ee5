/** The files that a manager leaves for the next one. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { CheckpointFiles } from '../../src/io/checkpoint-files.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'nyx-checkpoint-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const HOUR_MS = 3_600_000;

const manager = (clockAheadMs = 0): CheckpointFiles =>
  new CheckpointFiles(directory, { nowMs: () => performance.now() + clockAheadMs }, silentLog);

test('the next manager reads the remaining files, and can convert times to its own clock', () => {
  const first = manager(HOUR_MS);
  first.write({ file: 'note', text: 'a note' });
  first.write({ file: 'state', text: 'two\nlines' });
  for (const id of ['a.b-1', 'a.b-2']) first.write({ file: `operation-${id}`, text: id });
  first.write({ file: 'operation-a.b-1', text: null });
  const { clockShiftMs, ...files } = manager().read();
  expect(files).toEqual({ note: 'a note', state: 'two\nlines', operations: ['a.b-2'] });
  expect(Math.round(clockShiftMs / HOUR_MS)).toBe(-1);
});

test('a file that cannot be replaced is removed', () => {
  const first = manager();
  first.write({ file: 'state', text: 'outdated' });
  mkdirSync(join(directory, 'checkpoint-state.new'));
  first.write({ file: 'state', text: 'current' });
  expect(manager().read().state).toBeNull();
});

test('a copy of the state that has not fitted leaves its space to the agents while the directory is full', () => {
  const first = manager();
  const afterWriting = (text: string): string | null => {
    first.write({ file: 'state', text });
    return manager().read().state;
  };
  first.isDirectoryFull = true;
  expect(afterWriting('fits')).toBe('fits');
  mkdirSync(join(directory, 'checkpoint-state.new'));
  expect(afterWriting('fails')).toBeNull();
  rmSync(join(directory, 'checkpoint-state.new'), { recursive: true });
  expect(afterWriting('would fit again')).toBeNull();
  first.isDirectoryFull = false;
  expect(afterWriting('has room')).toBe('has room');
});

test('a file in another format counts as missing', () => {
  writeFileSync(join(directory, 'checkpoint-note'), '2 0\n{}');
  expect(manager().read().note).toBeNull();
});
