/**
 * Decodes the configuration file and converts offsets to lines and columns.
 *
 * Offsets are in UTF-16 code units, as the YAML parser counts them.
 */

import { t } from '@nyx/foundation';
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
  if (document.length > LIMITS.characters) {
    const message =
      typeof document === 'string'
        ? t`the configuration has ${document.length} characters, but the limit is ${LIMITS.characters}`
        : t`the configuration has ${document.length} bytes, but the limit is ${LIMITS.characters}`;
    const remedy = t`Check that this is the right file.`;
    return { text: '', problem: { code: 'NYX_CONFIG_TOO_LARGE', message, remedy, place: START } };
  }
  const decoded = typeof document === 'string' ? { text: document, problem: null } : decodeBytes(document);
  const text = decoded.text.startsWith(BYTE_ORDER_MARK) ? decoded.text.slice(1) : decoded.text;
  return { text, problem: decoded.problem ?? controlCharacter(text) };
}

function decodeBytes(bytes: Uint8Array): DecodedText {
  const utf16 = (bytes[0] === 0xff && bytes[1] === 0xfe) || (bytes[0] === 0xfe && bytes[1] === 0xff);
  const text = new TextDecoder('utf-8').decode(bytes);
  if (utf16) return { text: '', problem: notText(t`the file is encoded in UTF-16`, START) };
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return { text, problem: null };
  } catch {
    const start = Math.max(0, text.indexOf('\uFFFD'));
    return { text, problem: notText(t`the file contains a byte that is not valid UTF-8`, { start, end: start + 1 }) };
  }
}

function controlCharacter(text: string): TextProblem | null {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    const endsLine = code === 0x0a || (code === 0x0d && text.charCodeAt(index + 1) === 0x0a);
    // Messages use some of these as marks, and the API would drop them from the document.
    const isNoncharacter = code >= 0xfdd0 && code <= 0xfdef;
    const allowed = endsLine || code === 0x09 || (code >= 0x20 && code < 0x7f) || (code >= 0xa0 && !isNoncharacter);
    if (!allowed) {
      const name = `U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
      return notText(t`the file contains the control character ${name}`, { start: index, end: index + 1 });
    }
  }
  return null;
}

const notText = (message: string, place: Place): TextProblem => ({
  code: 'NYX_CONFIG_NOT_TEXT',
  message,
  remedy: t`Save the file as UTF-8 text without control characters.`,
  place,
});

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
