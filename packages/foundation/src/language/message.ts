/**
 * Marks messages for translation. As in gettext, the English text stays in the code and is the key of its translations.
 *
 * This module imports no translations, so programs that print only English do not load them.
 */

export type MessageLanguage = 'en' | 'ja';

/** A language other than English. */
export interface Translator {
  readonly language: MessageLanguage;
  /** The text between two sentences of a paragraph. */
  readonly sentenceGap: string;
  /** Returns the translation of a key, or `null`. In both, `{0}`, `{1}`, ... stand for the values of the message. */
  render(key: string, values: readonly string[]): string | null;
  /** See {@link translated}. */
  translate(english: string): string;
}

let selected: Translator | null = null;

/** Returns the key of a message from the literal parts of its template: `{0} is running on {1}`. */
export const messageKey = (parts: readonly string[]): string =>
  parts.reduce((key, part, index) => `${key}{${index - 1}}${part}`);

/**
 * Renders a message in the language that `inLanguage` has selected. The result is English outside `inLanguage`, and if
 * the translation is missing. Each value passes through {@link translated}.
 *
 * Tag whole sentences, because word order differs between languages. A translation may reorder the values, and omit
 * those that only English grammar needs.
 */
export function t(parts: TemplateStringsArray, ...values: readonly (string | number | null)[]): string {
  const translation = selected?.render(messageKey(parts), values.map(String).map(translated));
  return translation ?? parts.reduce((text, part, index) => `${text}${values[index - 1]}${part}`);
}

/**
 * Translates a message that `t` rendered in English before its reader was known, such as an error, a stored reason or
 * the answer of another node. Returns any other text unchanged. The result is for display only.
 */
export const translated = (english: string): string => selected?.translate(english) ?? english;

/** Joins complete sentences into a paragraph, and omits those that are empty or null. */
export const joinSentences = (sentences: readonly (string | null)[]): string =>
  sentences.flatMap((each) => (each ? [translated(each)] : [])).join(selected?.sentenceGap ?? ' ');

export const selectedLanguage = (): MessageLanguage => selected?.language ?? 'en';

/** Calls `render` with a language selected, or with English for `null`. The selection ends when it returns. */
export function withTranslator<Result>(translator: Translator | null, render: () => Result): Result {
  const outer = selected;
  selected = translator;
  try {
    return render();
  } finally {
    selected = outer;
  }
}

/** Calls `compute` with English selected, because its result is stored or cached. */
export const inEnglish = <Result>(compute: () => Result): Result => withTranslator(null, compute);
