/** The color theme: light, dark, or the system's setting. The choice is stored in the browser. */
import { signal } from '@preact/signals';

export const LOOKS = ['system', 'light', 'dark'] as const;
export type Look = (typeof LOOKS)[number];

const KEY = 'nyx-look';
export const look = signal<Look>(LOOKS.find((each) => each === localStorage.getItem(KEY)) ?? 'system');

export function setTheme(wanted: Look): void {
  localStorage.setItem(KEY, wanted);
  look.value = wanted;
}

look.subscribe((worn) => {
  document.documentElement.dataset.look = worn;
});
