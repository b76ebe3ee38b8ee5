/** Reads, filters and merges audit records. */
import { type AuditQuery, AuditRecord, type NodeAuditRecords } from '@nyx/contract';
import { readRotatedJson } from '@nyx/foundation/files';
import { Compile } from 'typebox/compile';

const LIMIT_DEFAULT = 100;
const validator = Compile(AuditRecord);

export const isFailure = ({ result }: Pick<AuditRecord, 'result'>): boolean =>
  !['ok', 'unchanged', 'started'].includes(result);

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
  return { records: all.slice(-limit), truncated: all.length > limit || parts.some((part) => part.truncated) };
}

/** Returns the newest matching records in both generations of a file, and skips damaged lines. */
export async function readRecords(path: string, query: AuditQuery): Promise<NodeAuditRecords> {
  const matches = selection(query);
  const records = new Map<string, AuditRecord>();
  for await (const record of readRotatedJson(path)) {
    if (!validator.Check(record)) continue;
    // The result of an action supersedes the record of its start.
    records.delete(record.id);
    if (matches(record)) records.set(record.id, record);
  }
  return newestOf([{ records: [...records.values()], truncated: false }], query);
}
