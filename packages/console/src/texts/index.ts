/** Language selection. The API renders the cluster's messages in the same language. */
import { computed, signal } from '@preact/signals';
import { english, type Wording } from './english.ts';

export const LANGUAGES = { en: 'English', ja: '日本語' } as const;
export type Language = keyof typeof LANGUAGES;

const KEY = 'nyx-language';
const known = (word: string | null): Language | null => (word === 'en' || word === 'ja' ? word : null);

const loaded = signal<{ readonly language: Language; readonly texts: Wording }>({ language: 'en', texts: english });
export const language = computed(() => loaded.value.language);

/** Returns the texts in the selected language. */
export const texts = (): Wording => loaded.value.texts;

export async function setLanguage(wanted: Language): Promise<void> {
  localStorage.setItem(KEY, wanted);
  const spoken = wanted === 'ja' ? (await import('./japanese.ts')).japanese : english;
  loaded.value = { language: wanted, texts: spoken };
  document.documentElement.lang = wanted;
}

/** Loads the language last selected in this browser, or else the browser's preferred language. */
export const restoreLanguage = (): Promise<void> =>
  setLanguage(known(localStorage.getItem(KEY)) ?? known(navigator.language.slice(0, 2)) ?? 'en');
