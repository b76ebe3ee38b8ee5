/** Makes text safe to print. */
import { toEnglish } from './language/message.ts';

/** Returns one line without control characters. The messages in it can still be translated. */
export const printableMessage = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ').trim();

/**
 * Sanitizes untrusted text from callers, agents or peers for logs and terminals. Returns one line without control
 * characters, in which nothing can pass for a message.
 */
export const printable = (text: string): string => printableMessage(toEnglish(text));

/** An arrow begins a next step in the terminal, so text that quotes a user or an agent must have none. */
export const withoutArrows = (text: string): string =>
  text.replace(/[\u2190-\u21ff\u2794-\u27bf\u27f0-\u27ff\u2900-\u297f\u2b00-\u2bff]/g, '->');

/** Quotes the words of a user or an agent, which have lost their marks where they entered Nyx. They cannot end the quotation. */
export const quoted = (text: string): string =>
  `“${withoutArrows(printableMessage(text)).replace(/\s+/g, ' ').replace(/[“”]/g, '"')}”`;

/** Quotes text for a POSIX shell, if needed, so that a printed command passes it as one argument. */
export const shellWord = (text: string): string =>
  /^[\w.,:/=@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
