/** Joins words and clauses in the selected language. */
import { PARAGRAPH, STEP } from './language/commands.ts';
import { t, toEnglish, translated } from './language/message.ts';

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
export const withPeriod = (clause: string): string => (/[.?。]$/.test(toEnglish(clause)) ? clause : t`${clause}.`);

/** Removes the final period of a sentence that is quoted at the end of another one. */
export const withoutPeriod = (sentence: string): string =>
  sentence.replace(/[.。](\p{Noncharacter_Code_Point}*)$/u, '$1');

/** Capitalizes the first letter of a clause, unless it begins a marked command. */
export const capitalized = (clause: string): string =>
  clause.replace(/^[\ufdd0-\ufdd2]*[a-z]/, (start) => start.toUpperCase());

/** Joins complete sentences into a paragraph, and omits those that are empty or null. */
export const joinSentences = (sentences: readonly (string | null)[]): string =>
  sentences.reduce<string>((text, next) => (text && next ? t`${text} ${next}` : text || translated(next ?? '')), '');

/** Joins the steps of a procedure, which screens number. Alternatives belong in one step. */
export const inSteps = (steps: readonly string[]): string =>
  joinSentences(steps.map((step, index) => (index === 0 ? step : translated(STEP + step))));

/** Like {@link joinSentences}, but a chat shows each part as a paragraph. So a procedure does not take in the text around it. */
export const inParagraphs = (parts: readonly (string | null)[]): string =>
  joinSentences(parts.filter(Boolean).map((part, index) => (index === 0 ? part : translated(PARAGRAPH + part))));
