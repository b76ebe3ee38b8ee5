/** The language of the page. Whatever the cluster itself says (journal, reasons, warnings) is in English in every language. */
import { computed, signal } from '@preact/signals';
import { english, type Wording } from './english.ts';

export const LANGUAGES = { en: 'English', ja: '日本語' } as const;
export type Language = keyof typeof LANGUAGES;

const KEY = 'nyx-language';
const known = (word: string | null): Language | null => (word === 'en' || word === 'ja' ? word : null);

const loaded = signal<{ readonly language: Language; readonly texts: Wording }>({ language: 'en', texts: english });
export const language = computed(() => loaded.value.language);

/** The texts in the language that is chosen. */
export const texts = (): Wording => loaded.value.texts;

export async function speak(wanted: Language): Promise<void> {
  localStorage.setItem(KEY, wanted);
  const spoken = wanted === 'ja' ? (await import('./japanese.ts')).japanese : english;
  loaded.value = { language: wanted, texts: spoken };
  document.documentElement.lang = wanted;
}

/** Resolves once the texts are there in the language that was chosen here before, or that the browser asks for. */
export const speakAsBefore = (): Promise<void> =>
  speak(known(localStorage.getItem(KEY)) ?? known(navigator.language.slice(0, 2)) ?? 'en');
