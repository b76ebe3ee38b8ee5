/**
 * Finds the characters that are invisible, or that look like ASCII. Word processors, web pages and input methods insert
 * them, and no parser treats them like the character that the reader sees.
 */
import { t } from './language/message.ts';

/** The distance between a full-width form and its ASCII character. */
const FULL_WIDTH_OFFSET = 0xfee0;

/** The first kind that matches names the character. */
const KINDS: readonly (readonly [pattern: string, name: (character: string) => string])[] = [
  ['\\u3000', () => t`full-width space`],
  ['[\\u00A0\\u2007\\u202F]', () => t`no-break space`],
  ['\\u200B', () => t`zero-width space`],
  ['\\uFEFF', () => t`zero-width no-break space or byte order mark`],
  ['[\\p{Zs}--[ ]]', () => t`typographic space`],
  ['[\\u2028\\u2029]', () => t`Unicode line separator`],
  ['\\u00AD', () => t`soft hyphen`],
  ['[\\u2018-\\u201F\\u2032\\u2033\\u00AB\\u00BB\\u00B4]', () => t`typographic quote`],
  ['[\\u2010-\\u2015\\u2212]', () => t`typographic dash`],
  ['\\uFF1A', () => t`full-width colon`],
  ['\\uFF0C', () => t`full-width comma`],
  ['[\\uFF01-\\uFF5E]', (wide) => t`full-width form of ${String.fromCharCode(wide.charCodeAt(0) - FULL_WIDTH_OFFSET)}`],
  ['\\uFFFD', () => t`replacement character for text that was not UTF-8`],
  ['[\\p{Default_Ignorable_Code_Point}--[\\p{Join_Control}\\p{Variation_Selector}]]', () => t`invisible character`],
  // The remaining kinds are normal within the words of other scripts, and suspicious only next to ASCII.
  ['(?<![^\\s!-~])[\\p{Join_Control}\\p{Variation_Selector}]', () => t`invisible character`],
  ['(?<=[!-~])\\u3001', () => t`ideographic comma`],
  ['(?<=[!-~])\\u3002', () => t`ideographic full stop`],
  ['(?<=[A-Za-z])\\p{Script=Cyrillic}|\\p{Script=Cyrillic}(?=[A-Za-z])', () => t`Cyrillic letter in a Latin word`],
];

/** Compiled at the first use, because the Unicode classes would slow the start of every program. */
let anyKind: RegExp | undefined;

export interface LookAlike {
  /** The offset in UTF-16 code units. */
  readonly index: number;
  /** The name and the code point, such as `no-break space (U+00A0)`. */
  readonly name: string;
}

/** Returns the first invisible or look-alike character in `text`, or `null` if there is none. */
export function firstLookAlike(text: string): LookAlike | null {
  if (!/[\u0080-\uFFFF]/.test(text)) return null;
  anyKind ??= new RegExp(KINDS.map(([pattern]) => `(${pattern})`).join('|'), 'v');
  const found = anyKind.exec(text);
  const kind = found && KINDS.find((_, index) => found[index + 1] !== undefined);
  if (!found || !kind) return null;
  const [character] = found;
  return { index: found.index, name: t`${kind[1](character)} (${codePointName(character)})` };
}

/** Returns the standard notation of a character, such as `U+00A0`. */
export const codePointName = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
