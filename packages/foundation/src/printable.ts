/**
 * Sanitizes untrusted text from callers, agents or peers for logs and terminals. Returns one line without control
 * characters.
 */
export const printable = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ').trim();

/** Quotes text for a POSIX shell, if needed, so that a printed command passes it as one argument. */
export const shellWord = (text: string): string =>
  /^[\w.,:/=@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
