/** Turns the bytes that a user supplies into text. Every file, standard input and request body is decoded here. */
import { NyxError } from './errors/nyx-error.ts';
import { t } from './language/message.ts';

/** Returns the error for input that is not UTF-8. `origin` is the file name, or a description of the input. */
export const notUtf8 = (origin: string): NyxError =>
  new NyxError('NYX_CONFIG_NOT_TEXT', t`${origin} is not UTF-8 text`, {
    remedy: t`Save the text as UTF-8. Convert UTF-16 with \`iconv -f UTF-16 -t UTF-8\`, and Shift_JIS with \`iconv -f CP932 -t UTF-8\`.`,
  });

/**
 * Decodes UTF-8, and drops a leading byte order mark. Throws `NYX_CONFIG_NOT_TEXT` for any other encoding, and for a NUL
 * byte: UTF-16 without a byte order mark would otherwise pass as UTF-8.
 */
export function decodeText(bytes: Uint8Array, origin: string): string {
  if (bytes.includes(0)) throw notUtf8(origin);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw notUtf8(origin);
  }
}
