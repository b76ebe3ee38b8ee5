/** Aggregates the audit records that a client can cause at will: the first is written at once, and the rest are counted. */
import type { AuditRecord } from '@nyx/contract';

const SEVERAL = '*';

/**
 * The ways to group records, from the finest to the coarsest. When one has too many groups, the next is used. So one client
 * that varies its requests does not hide another, and many addresses still make a bounded number of groups.
 */
const GROUPINGS: readonly { readonly fields: readonly (keyof AuditRecord)[]; readonly groupsMax: number }[] = [
  { fields: ['result', 'user', 'address', 'credential', 'action', 'object'], groupsMax: 16 },
  { fields: ['result', 'user', 'address'], groupsMax: 16 },
  { fields: ['result', 'user'], groupsMax: 8 },
  // The error catalog limits these groups.
  { fields: ['result'], groupsMax: Number.POSITIVE_INFINITY },
];

function merged(sum: AuditRecord, next: AuditRecord): AuditRecord {
  const common = <Field extends keyof AuditRecord>(field: Field, otherwise: AuditRecord[Field]): AuditRecord[Field] =>
    JSON.stringify(sum[field]) === JSON.stringify(next[field]) ? sum[field] : otherwise;
  return {
    ...sum,
    at: next.at,
    user: common('user', SEVERAL),
    credential: common('credential', { kind: SEVERAL, id: '' }),
    address: common('address', SEVERAL),
    action: common('action', SEVERAL),
    object: common('object', {}),
    count: sum.count + next.count,
  };
}

/** Counts the records of one period. */
export class RepeatCounter {
  /** Each group has the sum of its records after the first, or `null` if there are none. */
  readonly #levels = GROUPINGS.map((grouping) => ({ ...grouping, groups: new Map<string, AuditRecord | null>() }));

  /** Returns true if the record is the first of its group, which the caller must write. Otherwise counts it. */
  admit(record: AuditRecord): boolean {
    for (const { fields, groupsMax, groups } of this.#levels) {
      const key = JSON.stringify(fields.map((field) => record[field]));
      const sum = groups.get(key);
      if (sum !== undefined) {
        groups.set(key, sum === null ? record : merged(sum, record));
        return false;
      }
      if (groups.size >= groupsMax) continue;
      groups.set(key, null);
      break;
    }
    return true;
  }

  /** Returns one record for the counted requests of each group. */
  sums(): AuditRecord[] {
    return this.#levels.flatMap(({ groups }) => [...groups.values()].filter((sum) => sum !== null));
  }
}
