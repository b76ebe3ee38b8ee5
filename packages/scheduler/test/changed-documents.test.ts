/**
 * Tests the fuzzer's CIB mutations: they depend only on the seed, do not modify the original CIB, and can be scheduled.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readCib, schedule } from '../src/index.ts';
import { changedCluster, findDocuments, readDocument } from '../tools/fuzz/documents.ts';
import { write } from '../tools/fuzz/element.ts';
import { generateCluster } from '../tools/fuzz/generate.ts';

const directory = mkdtempSync(join(tmpdir(), 'nyx-documents-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
const newer = (cib: string): string =>
  cib.replaceAll('stonith-enabled', 'fencing-enabled').replace('pacemaker-3.9', 'pacemaker-4.0');
for (const seed of [1, 2, 3, 4]) writeFileSync(join(directory, `${seed}.xml`), newer(generateCluster(seed).cib));
mkdirSync(join(directory, 'case'));
writeFileSync(join(directory, 'case', 'cib.xml'), newer(generateCluster(5).cib));
writeFileSync(join(directory, 'case', 'expected.json'), '{"now": {"value": 1000000000}}');
const documents = findDocuments(directory);
const SEEDS = Array.from({ length: 100 }, (_, index) => index);

it('finds XML files and conformance cases, and uses the time recorded in a case', () => {
  expect(documents.map((path) => readDocument(path).name)).toEqual(['1', '2', '3', '4', 'case']);
  expect(readDocument(documents.at(-1) ?? '').nowMs).toBe(1_000_000_000_000);
});

it('converts CIBs to the option names and schema of the older Pacemaker version', () => {
  for (const path of documents) {
    const text = write(readDocument(path).root);
    expect(text).not.toContain('fencing-enabled');
    expect(text).toContain('validate-with="pacemaker-3.9"');
  }
});

it('mutates a CIB deterministically from the seed and leaves the original unchanged', () => {
  for (const seed of SEEDS) {
    const { cib, changes, original } = changedCluster(documents, seed);
    expect(changedCluster(documents, seed).cib).toBe(cib);
    expect(changes.length).toBeGreaterThan(0);
    expect(write(original.root)).toBe(write(readDocument(documents[seed % documents.length] ?? '').root));
  }
});

it('produces CIBs that can be scheduled', () => {
  for (const seed of SEEDS) {
    const { cib, nowMs } = changedCluster(documents, seed);
    expect(() => schedule(readCib(cib, { nowMs })), `seed ${seed}`).not.toThrow();
  }
});
