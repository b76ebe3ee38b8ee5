/** The languages in which Nyx can render its messages. */
import japanese from './ja.json' with { type: 'json' };
import { withTranslations } from './message.ts';

export { messageKey } from './message.ts';

const TRANSLATIONS = { en: null, ja: new Map<string, string>(Object.entries(japanese)) };

export type MessageLanguage = keyof typeof TRANSLATIONS;

/**
 * Calls `render`, and renders the messages that it creates in `language`.
 *
 * The selection does not extend past an `await`, so it cannot affect other requests or the state machine. `render` must
 * not change state or fill a cache that outlives the call.
 */
export const inLanguage = <Result>(language: MessageLanguage, render: () => Result): Result =>
  withTranslations(TRANSLATIONS[language], render);
