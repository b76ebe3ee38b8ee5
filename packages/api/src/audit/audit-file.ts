/** The files of the audit trail, which the manager shares with `nyxctl`: one JSON record on each line. */
import { join } from 'node:path';
import type { AuditRecord } from '@nyx/contract';
import { RotatingFile } from '@nyx/foundation/files';

/**
 * Each class has its own files, so that no caller displaces the records of a more trusted one. `host` is for invitations and
 * peers. `nyxctl` writes `offline` while the manager is down.
 */
export const AUDIT_CLASSES = ['administrator', 'operator', 'viewer', 'host', 'anonymous', 'offline'] as const;
export type AuditClass = (typeof AUDIT_CLASSES)[number];

const FILE_BYTES_MAX = 4 * 1_048_576;

export class AuditFile extends RotatingFile {
  readonly path: string;

  constructor(directory: string, auditClass: AuditClass, bytesMax = FILE_BYTES_MAX) {
    const path = join(directory, `${auditClass}.jsonl`);
    super(path, bytesMax);
    this.path = path;
  }

  /** The line break comes first, so that a record that a full disk or a power failure cut short cannot damage the next. */
  add(record: AuditRecord, { sync = false } = {}): void {
    this.append(`\n${JSON.stringify(record)}`, { sync });
  }
}
