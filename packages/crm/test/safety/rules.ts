/** Declares a table of tests whose rows are grouped by the rule that they check. */
import { it } from 'vitest';

/**
 * Like `it.each`, but names each test after its rule. If a row fails and its rule is still wanted, the code is wrong.
 * Otherwise, change the rule together with the row.
 */
export const rules =
  <Row extends readonly unknown[]>(table: Readonly<Record<string, readonly Row[]>>) =>
  (check: (...row: Row) => void): void => {
    for (const [rule, rows] of Object.entries(table))
      for (const [index, row] of rows.entries())
        it(rows.length > 1 ? `${rule} (${index + 1} of ${rows.length})` : rule, () => check(...row));
  };
