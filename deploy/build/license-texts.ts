/** Reads the license texts of bundled software. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns the text of `files`, or of `deploy/licenses/KEPT_AS.txt` if there are none. Throws, naming `subject`, if there
 * is no file or if any file is blank.
 */
export function licenseTextOf(subject: string, files: readonly string[], keptAs: string): string {
  const textOf = (file: string): string => {
    const text = existsSync(file) ? readFileSync(file, 'utf8').trim() : '';
    if (text !== '') return text;
    throw new Error(`${subject} has no license text. Copy it from the library's source to ${file}.`);
  };
  const kept = join(import.meta.dirname, '../licenses', `${keptAs}.txt`);
  return (files.length > 0 ? files : [kept]).map(textOf).join('\n\n');
}
