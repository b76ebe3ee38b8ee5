/** Joins words and clauses in the selected language. */
import { t } from './language/message.ts';

/** Joins words as a list: `a`, `a and b`, `a, b and c`. */
export const listed = (words: readonly string[]): string =>
  words.length < 2 ? words.join('') : t`${words.slice(0, -1).join(', ')} and ${words.at(-1) ?? ''}`;

/** Joins complete clauses with semicolons. */
export const joinClauses = (clauses: readonly string[]): string =>
  clauses.length === 0 ? '' : clauses.reduce((text, clause) => t`${text}; ${clause}`);

/** Ends a clause with a period, unless it has one. Does not capitalize it, because it may start with a name. */
export const withPeriod = (clause: string): string => (/[.?。]$/.test(clause) ? clause : t`${clause}.`);
