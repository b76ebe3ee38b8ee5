/**
 * The layout of the file that holds the state log. The file is written in full when it is created and then only
 * overwritten, so neither a new record nor a compaction needs free space (decision 0095). This module does no I/O.
 *
 *     header | label 0 | label 1 | test block | area 0 | area 1
 *
 * Each area holds a log (`state-log.ts`), followed by zeros. The valid label with the higher generation marks the current
 * area. A label has a generation, the size of an area and a CRC-32, each in 4 bytes, big-endian.
 */

import { crc32 } from 'node:zlib';
import { checkHeader, type LogWrite, StateLog, unreadable } from './state-log.ts';

/** Each part has its own blocks, so that a torn write cannot damage another part. */
const BLOCK_BYTES = 4096;
const ZEROS = Buffer.alloc(BLOCK_BYTES);
const HEAD_BYTES = 4 * BLOCK_BYTES;
const AREA_BYTES_MIN = 4 * 1024 * 1024;

export interface Layout {
  /** Counts the compactions. Even generations use area 0. */
  readonly generation: number;
  readonly areaBytes: number;
}

/** A write that changes nothing that is ever read. */
export const TEST_WRITE: LogWrite = { bytes: Buffer.alloc(BLOCK_BYTES, '\n'), atByte: 3 * BLOCK_BYTES };

export const fileBytes = ({ areaBytes }: Layout): number => HEAD_BYTES + 2 * areaBytes;
export const areaStart = ({ generation, areaBytes }: Layout): number => HEAD_BYTES + (generation % 2) * areaBytes;
const labelStart = (generation: number): number => (1 + (generation % 2)) * BLOCK_BYTES;

/** Returns the size of an area in which a compacted log can grow to three times its size. */
export const areaBytesFor = (log: Buffer): number => Math.ceil((3 * log.length) / AREA_BYTES_MIN) * AREA_BYTES_MIN;

function labelOf({ generation, areaBytes }: Layout): LogWrite {
  const bytes = Buffer.alloc(BLOCK_BYTES);
  bytes.writeUInt32BE(generation, 0);
  bytes.writeUInt32BE(areaBytes, 4);
  bytes.writeUInt32BE(crc32(bytes.subarray(0, 8)), 8);
  return { bytes, atByte: labelStart(generation) };
}

function readLabel(label: Buffer): Layout | null {
  if (label.length < BLOCK_BYTES || crc32(label.subarray(0, 8)) !== label.readUInt32BE(8)) return null;
  const layout = { generation: label.readUInt32BE(0), areaBytes: label.readUInt32BE(4) };
  return layout.areaBytes % BLOCK_BYTES === 0 ? layout : null;
}

export const labelErasure = ({ generation }: Layout): LogWrite => ({ bytes: ZEROS, atByte: labelStart(generation) });

/** Returns the content of a new file that holds `log`. */
export function newStateFile(layout: Layout, log: Buffer): Buffer {
  const file = Buffer.alloc(fileBytes(layout));
  const label = labelOf(layout);
  StateLog.header().copy(file);
  label.bytes.copy(file, label.atByte);
  log.copy(file, areaStart(layout));
  return file;
}

/**
 * Returns the writes that make `log` current in the generation `next`. Each must be flushed before the next one begins.
 * The label is erased first, because an earlier attempt may have stored it although that write failed.
 */
export const compactionWrites = (next: Layout, log: Buffer): readonly LogWrite[] => [
  labelErasure(next),
  { bytes: Buffer.concat([log], next.areaBytes), atByte: areaStart(next) },
  labelOf(next),
];

/** Returns the current log of a file. Throws `NYX_CLUSTER_STATE_UNREADABLE`; `name` is the file name for that message. */
export function readStateFile(file: Buffer, name: string): { readonly layout: Layout; readonly log: Buffer } {
  checkHeader(file, name);
  const [layout] = [0, 1]
    .flatMap((area) => readLabel(file.subarray(labelStart(area))) ?? [])
    .sort((one, other) => other.generation - one.generation);
  if (!layout) throw unreadable(`${name} has a damaged header`);
  const area = file.subarray(areaStart(layout), areaStart(layout) + layout.areaBytes);
  checkHeader(area, name);
  let end = area.length;
  while (end >= BLOCK_BYTES && ZEROS.equals(area.subarray(end - BLOCK_BYTES, end))) end -= BLOCK_BYTES;
  while (area[end - 1] === 0) end--;
  return { layout, log: area.subarray(0, end) };
}
