/** Reads log records from journald and from the files that the daemons write. */
import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { previousFileOf } from '@nyx/foundation/files';
import type { LogRecord, TimeRange } from './part.ts';

/** A report contains at most this much of each log. The newest records are kept. */
export const LOG_CHARACTERS_MAX = 2 * 2 ** 20;
const TIME_LENGTH = '2000-01-01T00:00:00.000Z'.length;
const LEVELS = ['fatal', 'fatal', 'fatal', 'error', 'warn', 'info', 'info', 'debug'];

export const byRecordTime = (one: LogRecord, other: LogRecord): number => one.atMs - other.atMs;

/** Returns an error handler that turns a missing file into `fallback`. */
export const ifAbsent =
  <Fallback>(fallback: Fallback) =>
  (error: NodeJS.ErrnoException): Fallback => {
    if (error.code === 'ENOENT') return fallback;
    throw error;
  };

/** Returns the records of the files and their predecessors, oldest first. A record can have several lines. */
export async function readRecordFiles(paths: readonly string[]): Promise<LogRecord[]> {
  const texts = await Promise.all(
    paths.flatMap((path) => [previousFileOf(path), path]).map((path) => readFile(path, 'utf8').catch(ifAbsent(''))),
  );
  return (
    texts
      // A power failure can leave zeros in place of the last writes.
      .flatMap((text) => text.replace(/\0+/g, '\n').split(/\n(?=\d{4}-\d\d-\d\dT)/))
      .map((record) => ({ atMs: Date.parse(record.slice(0, TIME_LENGTH)), text: record.slice(TIME_LENGTH).trim() }))
      .filter(({ atMs }) => !Number.isNaN(atMs))
      .sort(byRecordTime)
  );
}

/**
 * Returns the journal entries that match, from all boots and oldest first. Stops reading just beyond
 * {@link LOG_CHARACTERS_MAX}. Rejects if journalctl fails.
 */
export async function readSystemJournal(
  matches: readonly string[],
  { sinceMs, untilMs }: TimeRange,
  limitMs: number,
): Promise<LogRecord[]> {
  const range = [
    `--since=@${Math.floor(sinceMs / 1000)}`,
    ...(untilMs === null ? [] : [`--until=@${Math.ceil(untilMs / 1000)}`]),
  ];
  const format = [
    '--output=json',
    '--output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER',
    '--all',
    '--reverse',
    '--quiet',
  ];
  const child = spawn('journalctl', [...format, ...range, ...matches], {
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: Math.ceil(limitMs),
  });
  const ended = new Promise((resolve) =>
    child.on('error', resolve).on('exit', (code, signal) => resolve(signal ?? code)),
  );
  const records: LogRecord[] = [];
  let characters = 0;
  try {
    for await (const line of createInterface({ input: child.stdout })) {
      const record = journalRecord(JSON.parse(line));
      records.push(record);
      characters += record.text.length;
      if (characters > LOG_CHARACTERS_MAX) return records.reverse();
    }
    if ((await ended) !== 0) throw new Error(`journalctl ended with ${await ended}`);
    return records.reverse();
  } finally {
    child.kill();
  }
}

function journalRecord(entry: Readonly<Record<string, unknown>>): LogRecord {
  const { MESSAGE, PRIORITY, SYSLOG_IDENTIFIER = 'nyxd', __REALTIME_TIMESTAMP } = entry;
  // journalctl prints a message with control characters as an array of bytes.
  const message = Array.isArray(MESSAGE) ? Buffer.from(MESSAGE).toString('utf8') : String(MESSAGE);
  const program = SYSLOG_IDENTIFIER === 'nyxd' ? '' : `${SYSLOG_IDENTIFIER}: `;
  return {
    atMs: Math.floor(Number(__REALTIME_TIMESTAMP) / 1000),
    text: `${(LEVELS[Number(PRIORITY)] ?? 'info').padEnd(5)} ${program}${message}`,
  };
}
