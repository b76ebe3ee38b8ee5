/** Makes text safe to print. */
import { toEnglish } from './language/message.ts';

/** Returns one line without control characters. The messages in it can still be translated. */
export const printableMessage = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ').trim();

/**
 * Sanitizes untrusted text from callers, agents or peers for logs and terminals. Returns one line without control
 * characters, in which nothing can pass for a message.
 */
export const printable = (text: string): string => printableMessage(toEnglish(text));

/** Quotes text for a POSIX shell, if needed, so that a printed command passes it as one argument. */
export const shellWord = (text: string): string =>
  /^[\w.,:/=@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
