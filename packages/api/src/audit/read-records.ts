/** Reads, filters and merges audit records. */
import { open } from 'node:fs/promises';
import { type AuditQuery, AuditRecord, type NodeAuditRecords } from '@nyx/crm/contract';
import { previousFileOf } from '@nyx/foundation/files';
import { Compile } from 'typebox/compile';

const LIMIT_DEFAULT = 100;
const validator = Compile(AuditRecord);

export const isFailure = ({ result }: Pick<AuditRecord, 'result'>): boolean => result !== 'ok' && result !== 'started';

/** Returns the predicate for the records that match the query. */
export const selection =
  ({ user, since, until, failed }: AuditQuery) =>
  (record: AuditRecord): boolean =>
    (user === undefined || record.user === user) &&
    (failed === undefined || isFailure(record) === failed) &&
    (since === undefined || Date.parse(record.at) >= Date.parse(since)) &&
    (until === undefined || Date.parse(record.at) <= Date.parse(until));

/** Merges lists by time, and keeps as many of the newest records as the query allows. */
export function newestOf(parts: readonly NodeAuditRecords[], { limit = LIMIT_DEFAULT }: AuditQuery): NodeAuditRecords {
  const all = parts
    .flatMap(({ records }) => records)
    .sort((one, other) => Number(one.at > other.at) - Number(one.at < other.at));
  return { records: all.slice(-limit), isTruncated: all.length > limit || parts.some((part) => part.isTruncated) };
}

function parseRecord(line: string): AuditRecord | null {
  try {
    const record: unknown = JSON.parse(line);
    return validator.Check(record) ? record : null;
  } catch {
    return null;
  }
}

/**
 * Returns the newest matching records in both generations of a file, and skips damaged lines. Reads in chunks, so that the
 * manager's own work continues in between.
 */
export async function readRecords(path: string, query: AuditQuery): Promise<NodeAuditRecords> {
  const matches = selection(query);
  const records = new Map<string, AuditRecord>();
  for (const generation of [previousFileOf(path), path]) {
    const file = await open(generation).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
    });
    for await (const line of file?.readLines() ?? []) {
      const record = parseRecord(line);
      if (record === null) continue;
      // The result of an action supersedes the record of its start.
      records.delete(record.id);
      if (matches(record)) records.set(record.id, record);
    }
  }
  return newestOf([{ records: [...records.values()], isTruncated: false }], query);
}
