/** The languages in which Nyx can render its messages. */
import { CatalogTranslator, type Grammar } from './catalog-translator.ts';
import japanese from './ja.json' with { type: 'json' };
import { type MessageLanguage, type Translator, withTranslator } from './message.ts';

export { messageKey } from './message.ts';
export { translatedResponse } from './translated-response.ts';

const JAPANESE: Grammar = {
  sentenceGap: '',
  clause: /です|でした|ます|ません|ました|ください/,
  beforeClause: /(^|[。、「(]|: )$/,
  afterClause: /^($|[。、」):]| \()/,
};

let japaneseTranslator: CatalogTranslator | undefined;

function translatorOf(language: MessageLanguage): Translator | null {
  if (language === 'en') return null;
  japaneseTranslator ??= new CatalogTranslator(language, japanese, JAPANESE);
  japaneseTranslator.beginResponse();
  return japaneseTranslator;
}

/**
 * Calls `render`, and renders the messages that it creates in `language`.
 *
 * The selection does not extend past an `await`, so it cannot affect other requests or the state machine. `render` must
 * not change state or fill a cache that outlives the call.
 */
export const inLanguage = <Result>(language: MessageLanguage, render: () => Result): Result =>
  withTranslator(translatorOf(language), render);
