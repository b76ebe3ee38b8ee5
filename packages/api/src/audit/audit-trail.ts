/** This node's audit trail: writes each record to a file and to the log, and answers queries. See decision 0067. */
import { randomBytes } from 'node:crypto';
import type { AuditQuery, AuditRecord, NodeAuditRecords, NodeProblem } from '@nyx/contract';
import {
  type Log,
  NyxError,
  printable,
  t,
  toEnglish,
  type WallClock,
  within,
  withoutCredentials,
} from '@nyx/foundation';
import { AUDIT_CLASSES, type AuditClass, AuditFile } from './audit-file.ts';
import { isFailure, newestOf, readRecords, selection } from './read-records.ts';
import { RepeatCounter } from './repeat-counter.ts';

const COUNT_PERIOD_MS = 600_000;
/** How long a slow disk may delay a request or the manager's exit. */
const DISK_WAIT_MS = 500;
const TEXT_MAX = 256;

export type AuditEvent = Omit<AuditRecord, 'id' | 'at' | 'node' | 'count'>;

interface AuditTrailOptions {
  readonly directory: string;
  readonly node: string;
  readonly log: Log;
  readonly wallClock: WallClock;
  readonly fileBytesMax?: number;
}

const sanitized = (event: AuditEvent): AuditEvent =>
  JSON.parse(
    JSON.stringify(event, (_key, value) =>
      typeof value === 'string' ? printable(withoutCredentials(toEnglish(value)).slice(0, TEXT_MAX)) : value,
    ),
  );

/** No method that writes throws or blocks the thread. A record that cannot be stored is still logged. */
export class AuditTrail {
  readonly #options: AuditTrailOptions;
  readonly #files: ReadonlyMap<AuditClass, AuditFile>;
  readonly #counters = new Map<AuditClass, RepeatCounter>();
  #periodTimer: NodeJS.Timeout | undefined;

  constructor(options: AuditTrailOptions) {
    this.#options = options;
    const { directory, fileBytesMax } = options;
    this.#files = new Map(AUDIT_CLASSES.map((name) => [name, new AuditFile(directory, name, fileBytesMax)]));
  }

  /**
   * Records an action before it runs, because it may power off this node. Resolves to the record's ID when the record is on
   * disk, or after {@link DISK_WAIT_MS}.
   */
  async begin(auditClass: AuditClass, event: AuditEvent): Promise<string> {
    const record = this.#recordOf(event);
    this.#write(auditClass, record, true);
    await this.#drained([auditClass]);
    return record.id;
  }

  /** Records an event. With the ID from {@link begin}, it supersedes that record. */
  record(auditClass: AuditClass, event: AuditEvent, id?: string): void {
    this.#write(auditClass, this.#recordOf(event, id));
  }

  /** Records an event that a client can repeat at will. Repetitions are written as a count at the end of the period. */
  count(auditClass: AuditClass, event: AuditEvent): void {
    if (this.#counters.size === 0) this.#periodTimer = setTimeout(() => this.#endPeriod(), COUNT_PERIOD_MS).unref();
    const counter = this.#counters.get(auditClass) ?? new RepeatCounter();
    this.#counters.set(auditClass, counter);
    const record = this.#recordOf(event);
    if (counter.admit(record)) this.#write(auditClass, record);
  }

  /** Returns the newest matching records, including the counts of the current period. Rejects if a file is unreadable. */
  async read(query: AuditQuery): Promise<NodeAuditRecords> {
    await this.#drained(AUDIT_CLASSES);
    const parts: NodeAuditRecords[] = [];
    for (const { path } of this.#files.values()) parts.push(await readRecords(path, query));
    const sums = [...this.#counters.values()].flatMap((counter) => counter.sums());
    return newestOf([...parts, { records: sums.filter(selection(query)), truncated: false }], query);
  }

  /** Warns while the last write to one of the files has failed. */
  problems(): NodeProblem[] {
    const file = [...this.#files.values()].find(({ failure }) => failure !== null);
    if (!file) return [];
    // An empty line tests the disk, so that the warning ends without another record of that class.
    file.append('\n');
    const { code, message, remedy } = new NyxError(
      'NYX_API_AUDIT_NOT_STORED',
      t`${this.#options.node} cannot write its audit trail (${file.failure}).`,
    );
    return [{ code, message, remedy, nodes: [this.#options.node] }];
  }

  /** Writes the counts of the current period, and waits briefly for the disk. */
  async close(): Promise<void> {
    this.#endPeriod();
    await this.#drained(AUDIT_CLASSES);
  }

  #drained(classes: readonly AuditClass[]): Promise<unknown> {
    return within(Promise.all(classes.map((name) => this.#files.get(name)?.drained())), DISK_WAIT_MS);
  }

  #endPeriod(): void {
    clearTimeout(this.#periodTimer);
    for (const [auditClass, counter] of this.#counters) for (const sum of counter.sums()) this.#write(auditClass, sum);
    this.#counters.clear();
  }

  #recordOf(event: AuditEvent, id = randomBytes(8).toString('hex')): AuditRecord {
    const { node, wallClock } = this.#options;
    return { id, at: new Date(wallClock.epochMs()).toISOString(), node, ...sanitized(event), count: 1 };
  }

  #write(auditClass: AuditClass, record: AuditRecord, sync = false): void {
    this.#files.get(auditClass)?.add(record, { sync });
    const { id, user, credential, address, action, object, result, count } = record;
    this.#options.log.log(isFailure(record) ? 'warn' : 'info', 'audit', {
      address,
      result,
      action,
      user,
      credential: credential && `${credential.kind}:${credential.id}`,
      ...Object.fromEntries(Object.entries(object).map(([field, value]) => [`object_${field}`, value])),
      count,
      id,
    });
  }
}
