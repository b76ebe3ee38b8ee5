/**
 * Marks messages for translation. As in gettext, the English text stays in the code and is the key of its translations.
 *
 * This module imports no translations, so programs that print only English do not load them.
 */

/** Translations by English text. In both, `{0}`, `{1}`, ... stand for the values of the message. */
export type Translations = ReadonlyMap<string, string>;

let selected: Translations | null = null;

/** Returns the key of a message from the literal parts of its template: `{0} is running on {1}`. */
export const messageKey = (parts: readonly string[]): string =>
  parts.reduce((key, part, index) => `${key}{${index - 1}}${part}`);

/**
 * Renders a message in the language that `inLanguage` has selected. The result is English outside `inLanguage`, and if
 * the translation is missing.
 *
 * Tag whole sentences, because word order differs between languages. A translation may reorder the values, and omit
 * those that only English grammar needs.
 */
export function t(parts: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  const translation = selected?.get(messageKey(parts));
  return translation
    ? translation.replace(/\{(\d+)\}/g, (_, index) => String(values[index]))
    : parts.reduce((text, part, index) => `${text}${values[index - 1]}${part}`);
}

/** Calls `render` with the translations selected, or with English for `null`. The selection ends when it returns. */
export function withTranslations<Result>(translations: Translations | null, render: () => Result): Result {
  const outer = selected;
  selected = translations;
  try {
    return render();
  } finally {
    selected = outer;
  }
}
