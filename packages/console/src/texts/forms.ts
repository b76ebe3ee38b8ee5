/** The texts of the configuration forms, which are loaded together with the forms. */
import { englishForms, type FormWording } from './forms-english.ts';
import { japaneseForms } from './forms-japanese.ts';
import { language } from './index.ts';

export const formTexts = (): FormWording => (language.value === 'ja' ? japaneseForms : englishForms);
