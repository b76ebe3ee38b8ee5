/**
 * Decodes the configuration file and converts offsets to lines and columns.
 *
 * Offsets are in UTF-16 code units, as the YAML parser counts them.
 */

import { codePointName, decodeText, isNyxError, NyxError, notUtf8, t } from '@nyx/foundation';
import { LIMITS } from '../model/limits.ts';

/** A range of the text. `end` is exclusive and not less than `start`. */
export interface Place {
  readonly start: number;
  readonly end: number;
}

/** An encoding or size problem that prevents the file from being parsed. */
export interface TextProblem {
  readonly code: 'NYX_CONFIG_NOT_TEXT' | 'NYX_CONFIG_TOO_LARGE';
  readonly message: string;
  readonly remedy: string;
  readonly place: Place;
}

export interface DecodedText {
  readonly text: string;
  readonly problem: TextProblem | null;
}

const BYTE_ORDER_MARK = '\uFEFF';
const START: Place = { start: 0, end: 0 };

/** Returns the text without a byte order mark, and its encoding or size problem, if any. Never throws. */
export function decodeDocument(document: string | Uint8Array): DecodedText {
  try {
    const whole = documentText(document, t`the file`);
    const text = whole.startsWith(BYTE_ORDER_MARK) ? whole.slice(1) : whole;
    return { text, problem: controlCharacter(text) };
  } catch (error) {
    if (!isNyxError(error)) throw error;
    const { code, message, remedy } = error;
    return { text: '', problem: { code: code as TextProblem['code'], message, remedy, place: START } };
  }
}

/** Returns the text of a configuration file. Throws `NYX_CONFIG_TOO_LARGE` or `NYX_CONFIG_NOT_TEXT`. */
export function documentText(document: string | Uint8Array, origin: string): string {
  if (document.length > LIMITS.characters) {
    const message =
      typeof document === 'string'
        ? t`the configuration has ${document.length} characters, but the limit is ${LIMITS.characters}`
        : t`${origin} is larger than the limit of ${LIMITS.characters} bytes for a configuration`;
    throw new NyxError('NYX_CONFIG_TOO_LARGE', message, { remedy: t`Check that this is the right file.` });
  }
  if (typeof document !== 'string') return decodeText(document, origin);
  if (document.includes('\0')) throw notUtf8(origin);
  return document;
}

function controlCharacter(text: string): TextProblem | null {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    const endsLine = code === 0x0a || (code === 0x0d && text.charCodeAt(index + 1) === 0x0a);
    // Messages use some of these as marks, and the API would drop them from the document.
    const isNoncharacter = code >= 0xfdd0 && code <= 0xfdef;
    if (endsLine || code === 0x09 || (code >= 0x20 && code < 0x7f) || (code >= 0xa0 && !isNoncharacter)) continue;
    const [message, remedy] =
      code === 0x0d
        ? [t`the line ends with a carriage return (U+000D) alone`, t`Save the file with LF or CRLF line endings.`]
        : [
            t`the file contains the control character ${codePointName(text.charAt(index))}`,
            t`Save the file as UTF-8 text without control characters.`,
          ];
    return { code: 'NYX_CONFIG_NOT_TEXT', message, remedy, place: { start: index, end: index + 1 } };
  }
  return null;
}

/** A position for display: the line and column, starting at 1, and the text of the line. */
export interface LinePosition {
  readonly line: number;
  readonly column: number;
  readonly lineText: string;
}

/** The offset of the first character of the line that `offset` is on. */
export const lineStart = (text: string, offset: number): number =>
  // `lastIndexOf` treats a negative position as 0, so it would find a newline at offset 0.
  offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;

export function linePosition(text: string, offset: number): LinePosition {
  const start = lineStart(text, offset);
  const end = text.indexOf('\n', start);
  const lineText = text.slice(start, end === -1 ? text.length : end).replace(/\r$/, '');
  let line = 1;
  for (let index = text.indexOf('\n'); index !== -1 && index < start; index = text.indexOf('\n', index + 1)) line++;
  return { line, column: offset - start + 1, lineText };
}
