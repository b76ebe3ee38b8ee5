import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeId, nodeName, silentLog } from '@nyx/foundation';
import { previousFileOf, RotatingFile } from '@nyx/foundation/files';
import { generateKey, startRing, TIMING_PROFILES } from '@nyx/membership';
import { connectRing } from '@nyx/membership/client';
import { requestParts } from '@nyx/report';
import { COLLECTION_MS_MAX, REPORT_GROUP, recordFiles } from '@nyx/report/contract';
import { expect, onTestFinished, test } from 'vitest';
import { BlackBox } from './black-box.ts';
import { serveReports } from './collector-starter.ts';

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-report-'));
  mkdirSync(join(directory, 'log'));
  onTestFinished(async () => {
    // Rotating files take turns, so this waits for the earlier writes, which would create the directory again.
    const last = new RotatingFile(join(directory, 'last'), 1);
    last.append('.');
    await last.drained();
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  });
  return directory;
}

const contentOf = (path: string) => expect.poll(() => readFileSync(path, 'utf8'));

test('a rotating file keeps only its newest two generations', async () => {
  const path = join(temporaryDirectory(), 'new', 'file');
  const file = new RotatingFile(path, 3);
  for (const text of ['one', 'two', 'three']) {
    file.append(text);
    await contentOf(path).toBe(text);
  }
  await contentOf(previousFileOf(path)).toBe('two');
});

test('the black box only counts a flood of steps, and keeps it apart from membership changes', async () => {
  const directory = temporaryDirectory();
  const box = new BlackBox(directory);
  for (let count = 0; count < 100_000; count += 1) box.record({ type: 'messages-retransmitted', count });
  box.record({ type: 'leave-cluster' });
  box.flushAtExit();
  await contentOf(recordFiles(directory).membership).toMatch(/^\S+ {"type":"leave-cluster"}\n$/);
  await contentOf(recordFiles(directory).traffic).toMatch(/^(.*\n){20}.*"omitted".*"count":99980}\n$/);
});

/** Requests a report from a ring of one node. `nyxd` is its command line, or the reason why it does not answer. */
async function reportOf(directory: string, nyxd: readonly string[] | 'hung' | 'old') {
  const self = nodeName('one');
  const ring = await startRing({
    cluster: 'test',
    self,
    nodes: [{ id: nodeId(1), name: self, addresses: [`127.${[...randomBytes(2)].join('.')}.77`] }],
    quorum: { twoNode: false, waitForAll: false },
    port: 25_405,
    keys: [generateKey()],
    timing: TIMING_PROFILES.default,
    stateDirectory: directory,
    runDirectory: directory,
    log: silentLog,
    realtime: { active: false, reason: 'test' },
    manager: () => ({ state: 'down', restarts: 0, reason: 'test' }),
  });
  const ending = new AbortController();
  try {
    await expect.poll(() => ring.status().state).toBe('operational');
    const connect = () => connectRing({ socketPath: ring.socketPath, signal: ending.signal });
    if (nyxd !== 'old') {
      if (nyxd === 'hung') await (await connect()).join(REPORT_GROUP);
      else void serveReports(ring.socketPath, nyxd, ending.signal, silentLog);
      await expect.poll(() => ring.status().groups.map(({ group }) => group)).toContain(REPORT_GROUP);
    }
    return await requestParts(await connect(), ring.status(), {
      range: { sinceMs: 0, untilMs: 2999 },
      limitMs: nyxd === 'hung' ? 100 : COLLECTION_MS_MAX,
      examiner: null,
    });
  } finally {
    ending.abort();
    await ring.close();
  }
}

test('a large log arrives with its newest lines in the time range, and a note about the rest', {
  timeout: COLLECTION_MS_MAX,
}, async () => {
  const directory = temporaryDirectory();
  const texts = Array.from({ length: 3100 }, () => `info  ${randomBytes(20).toString('hex')}`.padEnd(1024, '.'));
  writeFileSync(
    recordFiles(directory).ring,
    texts.map((text, atMs) => `${new Date(atMs).toISOString()} ${text}\n`).join(''),
  );
  const { parts } = await reportOf(directory, [
    `--state-dir=${directory}`,
    `--run-dir=${directory}`,
    `--secrets-dir=${directory}/none`,
    `--config=${directory}/none`,
  ]);
  expect(parts[0]?.log.map(({ text }) => text)).toEqual(texts.slice(3000 - 2048, 3000));
  expect(parts[0]?.gaps).toContainEqual(expect.stringContaining('--until 1970-01-01T00:00:00.951Z'));
});

test('a node that does not answer is listed as missing when the time is up', async () => {
  const { absent } = await reportOf(temporaryDirectory(), 'hung');
  expect([...absent]).toEqual([['one', 'no response within 0.1 s']]);
});

test('a local nyxd that was not restarted after the upgrade is reported without waiting', async () => {
  const { absent } = await reportOf(temporaryDirectory(), 'old');
  expect([...absent]).toEqual([['one', 'its nyxd is starting, or is too old for reports']]);
});

test('a collector that fails is reported before the time is up', { timeout: COLLECTION_MS_MAX }, async () => {
  const directory = temporaryDirectory();
  const { absent } = await reportOf(directory, [`--run-dir=${directory}/none`]);
  expect([...absent]).toEqual([['one', 'the collector ended with exit status 1']]);
});
