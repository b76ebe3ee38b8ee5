/** Joins words and clauses in the selected language. */
import { t } from './language/message.ts';

const NAMES_MAX = 3;

/** Lists at most three names in a sentence, and counts the rest: `a and b`, `a, b, c and 2 more`. */
export const listed = (names: readonly string[]): string =>
  names.length <= NAMES_MAX
    ? listedInFull(names)
    : t`${names.slice(0, NAMES_MAX).join(', ')} and ${names.length - NAMES_MAX} more`;

/** Lists all words. Use it only where the reader needs each: in a table, or for what to choose from or to confirm. */
export const listedInFull = (words: readonly string[]): string =>
  words.length < 2 ? words.join('') : t`${words.slice(0, -1).join(', ')} and ${words.at(-1) ?? ''}`;

/** Joins complete clauses with semicolons. */
export const joinClauses = (clauses: readonly string[]): string =>
  clauses.length === 0 ? '' : clauses.reduce((text, clause) => t`${text}; ${clause}`);

/** Ends a clause with a period, unless it has one. Does not capitalize it, because it may start with a name. */
export const withPeriod = (clause: string): string => (/[.?。]$/.test(clause) ? clause : t`${clause}.`);
