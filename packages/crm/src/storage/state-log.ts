/**
 * The format of the state log, and its recovery after a crash at any byte.
 *
 * This module does no I/O; `io/state-store.ts` and the simulator's disks do. A log starts with a magic string and the
 * format version. Each record has a 4-byte length, a 4-byte CRC-32 (both big-endian) and a UTF-8 JSON body:
 * `{"kind":"state"|"journal", ...}`.
 */

import { crc32 } from 'node:zlib';
import { NyxError } from '@nyx/foundation';
import { reportingOf } from '../replicated/reporting/journal.ts';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import { JOURNAL_MAX } from '../replicated/state/reporting-data.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import { readStoredState, validReporting } from './state-reader.ts';

const MAGIC = 'nyxstate';
export const STATE_FORMAT = 5;
const HEADER_BYTES = MAGIC.length + 1;
const RECORD_HEADER_BYTES = 8;
const RECORD_BYTES_MAX = 64 * 1024 * 1024;

type StoredRecord =
  | { readonly kind: 'state'; readonly state: ClusterState }
  | { readonly kind: 'journal'; readonly entries: readonly StoredEntry[] };

const STATE_START = Buffer.from('{"kind":"state",', 'latin1');

const isStateRecord = (body: Buffer): boolean => STATE_START.equals(body.subarray(0, STATE_START.length));

/** Bytes to write to the log, and their offset. */
export interface LogWrite {
  readonly bytes: Buffer;
  readonly atByte: number;
}

export interface Recovered {
  readonly state: ClusterState | null;
  /** The size of an incomplete update at the end of the log, left by a crash during a write. */
  readonly tornBytes: number;
  /** The size of corrupt data between valid records. Its content is lost unless a later record supersedes it. */
  readonly damagedBytes: number;
  /** Why the runtime part of the stored state was discarded (`salvage.ts`), or `null` if it was not. */
  readonly convertedBecause: string | null;
}

export class StateLog {
  #sizeBytes = HEADER_BYTES;
  #journal: StoredEntry[] = [];
  /**
   * Event log entries that have not been flushed to disk yet. The next write to the state log includes them, whatever
   * else it writes.
   */
  #unflushed: StoredEntry[] = [];

  /** The offset of the next record, which is the end of the last complete one. */
  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Returns the header that starts every log. */
  static header(): Buffer {
    return Buffer.concat([Buffer.from(MAGIC, 'latin1'), Buffer.from([STATE_FORMAT])]);
  }

  /**
   * Parses a log, and positions further writes after its last complete state. Returns `null` if there is no complete
   * header. Throws `NYX_CLUSTER_STATE_UNREADABLE` for an unknown format or an unusable state; `name` is the file name for that message.
   */
  recover(bytes: Buffer, name: string): Recovered | null {
    if (bytes.length < HEADER_BYTES) return null;
    checkHeader(bytes, name);
    const { bodies, end, damagedBytes } = readRecords(bytes);
    this.#sizeBytes = end;
    return { ...this.#adopt(bodies, name), tornBytes: bytes.length - end, damagedBytes };
  }

  #adopt(bodies: readonly Buffer[], name: string): Pick<Recovered, 'state' | 'convertedBecause'> {
    let state: ClusterState | null = null;
    // Most of a log consists of superseded states, which need not be parsed.
    const lastState = bodies.findLast(isStateRecord);
    for (const body of bodies.filter((each) => each === lastState || !isStateRecord(each))) {
      const record = JSON.parse(body.toString('utf8')) as StoredRecord;
      if (record.kind === 'state') state = record.state;
      else this.#keepEntries(record.entries);
    }
    if (!state) return { state, convertedBecause: null };
    const { lastSeq } = reportingOf({ reporting: validReporting(state.reporting) });
    // Drop event log entries that are newer than the last stored state, because the state changes that they describe
    // were lost.
    const journal = this.#journal.filter((entry) => entry.seq <= lastSeq);
    try {
      return readStoredState({ ...state, reporting: { ...state.reporting, journal } });
    } catch (error) {
      throw unreadable(`${name} contains an unusable state: ${String(error)}`, error);
    }
  }

  #keepEntries(entries: readonly StoredEntry[]): void {
    const first = entries[0]?.seq ?? 0;
    // Entries adopted from another member replace the local entries with the same sequence numbers.
    this.#journal = [...this.#journal.filter((entry) => entry.seq < first), ...entries].slice(-JOURNAL_MAX);
  }

  /** Returns the write that appends a state. `text` is the state as JSON. */
  state(text: string): LogWrite {
    return this.#append(stateBody(text));
  }

  /** Returns the write that appends new journal entries. */
  journal(entries: readonly StoredEntry[]): LogWrite {
    this.#keepEntries(entries);
    const first = entries[0]?.seq ?? 0;
    this.#unflushed = [...this.#unflushed.filter((entry) => entry.seq < first), ...entries];
    return this.#append(null);
  }

  #append(text: string | null): LogWrite {
    const entries = this.#unflushed;
    const journal = entries.length === 0 ? [] : [encodeRecord(JSON.stringify({ kind: 'journal', entries }))];
    const bytes = Buffer.concat([...journal, ...(text === null ? [] : [encodeRecord(text)])]);
    return { bytes, atByte: this.#sizeBytes };
  }

  /**
   * Marks a write as fully flushed, so that the next record follows it. Until then, the next write starts at the same
   * offset and repeats the unflushed journal entries.
   */
  flushed({ bytes, atByte }: LogWrite): void {
    this.#sizeBytes = atByte + bytes.length;
    this.#unflushed = [];
  }

  /** Returns a new log with only the journal and the state `text`. */
  rewritten(text: string): Buffer {
    const journal = encodeRecord(JSON.stringify({ kind: 'journal', entries: this.#journal }));
    return Buffer.concat([StateLog.header(), journal, encodeRecord(stateBody(text))]);
  }

  /** Records that the result of {@link rewritten} has replaced the old log. */
  replaced(bytes: Buffer): void {
    this.#sizeBytes = bytes.length;
    this.#unflushed = [];
  }
}

/** Throws `NYX_CLUSTER_STATE_UNREADABLE` unless `bytes` start with the header of this release's format. */
export function checkHeader(bytes: Buffer, name: string): void {
  const format = bytes[MAGIC.length];
  if (bytes.toString('latin1', 0, MAGIC.length) !== MAGIC) throw unreadable(`${name} is not a Nyx state log`);
  if (format !== STATE_FORMAT) {
    throw unreadable(`${name} has the unsupported format ${format}; this release supports format ${STATE_FORMAT}`);
  }
}

const stateBody = (text: string): string => `{"kind":"state","state":${text}}`;

function encodeRecord(text: string): Buffer {
  const body = Buffer.from(text, 'utf8');
  const header = Buffer.alloc(RECORD_HEADER_BYTES);
  header.writeUInt32BE(body.length, 0);
  header.writeUInt32BE(crc32(body), 4);
  return Buffer.concat([header, body]);
}

/** The prefix of every record body. Used to find the next record after corrupt data. */
const RECORD_START = Buffer.from('{"kind":"', 'latin1');

/** Reads the record at offset `at`. Returns `null` if there is no valid record. */
function readRecord(bytes: Buffer, at: number): { readonly body: Buffer; readonly end: number } | null {
  if (at + RECORD_HEADER_BYTES > bytes.length) return null;
  const length = bytes.readUInt32BE(at);
  const start = at + RECORD_HEADER_BYTES;
  // Zeros that a torn write has left would pass as an empty record, whose checksum is 0.
  if (length === 0 || length > RECORD_BYTES_MAX || start + length > bytes.length) return null;
  const body = bytes.subarray(start, start + length);
  if (crc32(body) !== bytes.readUInt32BE(at + 4)) return null;
  return { body, end: start + length };
}

/**
 * Returns the bodies of the valid records up to the last state, and the end of that state. After a corrupt record, it
 * searches for the next valid one.
 *
 * Later event log entries belong to a state that was never written. They may be from another member's history, and
 * would then replace entries that the last state refers to.
 */
function readRecords(bytes: Buffer): {
  readonly bodies: readonly Buffer[];
  readonly end: number;
  readonly damagedBytes: number;
} {
  const bodies: Buffer[] = [];
  let end = HEADER_BYTES;
  let damagedBytes = 0;
  let lastState = { count: 0, end };
  for (let at = end; at < bytes.length;) {
    const found = readRecord(bytes, at);
    if (found) {
      bodies.push(found.body);
      damagedBytes += at - end;
      end = found.end;
      at = end;
      if (isStateRecord(found.body)) lastState = { count: bodies.length, end };
      continue;
    }
    const next = bytes.indexOf(RECORD_START, at + RECORD_HEADER_BYTES + 1);
    if (next < 0) break;
    at = next - RECORD_HEADER_BYTES;
  }
  return { bodies: bodies.slice(0, lastState.count), end: lastState.end, damagedBytes };
}

export const unreadable = (message: string, cause?: unknown): NyxError =>
  new NyxError('NYX_CLUSTER_STATE_UNREADABLE', message, { cause });
