/** The languages in which Nyx can render its messages. */
import { withCommandMarks } from './commands.ts';
import japanese from './ja.json' with { type: 'json' };
import { ENGLISH_READER, type MessageLanguage, type Reader, withReader } from './message.ts';

export { messageKey } from './message.ts';

let translations: ReadonlyMap<string, string> | undefined;

/** A sentence is still the same message after `capitalized` or `withoutPeriod`. */
function japaneseOf(key: string): string | undefined {
  translations ??= new Map(
    Object.entries(japanese).map(([key, text]) => [withCommandMarks(key), withCommandMarks(text)]),
  );
  return (
    translations.get(key) ||
    translations.get(key.charAt(0).toLowerCase() + key.slice(1)) ||
    translations.get(`${key}.`)?.replace(/。$/, '')
  );
}

/** Translations put spaces around a value, as a Latin name needs. Between two Japanese words, they are dropped. */
const fill = (template: string, values: readonly string[]): string =>
  template.replace(/( ?)\{(\d+)\}( ?)/g, (match, before, index, after, offset) => {
    const value = values[index] ?? '';
    const gap = (space: string, left = '', right = ''): string =>
      /^[\u3000-\u9fff]{2}$/.test(left + right) ? '' : space;
    return (
      gap(before, template[offset - 1], value[0]) + value + gap(after, value.at(-1), template[offset + match.length])
    );
  });

const READERS: Readonly<Record<MessageLanguage, Reader>> = {
  en: ENGLISH_READER,
  ja: {
    language: 'ja',
    render(key, values) {
      const translation = japaneseOf(key);
      return translation ? fill(translation, values) : null;
    },
  },
};

/**
 * Calls `render`, and renders the messages that it creates in `language`. `null` selects no reader.
 *
 * The selection does not extend past an `await`, so it cannot affect other requests or the state machine. `render` must
 * not change state or fill a cache that outlives the call.
 */
export const inLanguage = <Result>(language: MessageLanguage | null, render: () => Result): Result =>
  withReader(language && READERS[language], render);
