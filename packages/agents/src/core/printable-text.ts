/**
 * Sanitizes agent output for display. For any input bytes, the result has a bounded length and contains no secrets, no
 * terminal escape sequences and no characters that change the text direction.
 */
import { KnownSecrets, replaceMatches, toEnglish, truncated, withoutDrbdSecret } from '@nyx/foundation';

const ESCAPE_SEQUENCE = new RegExp(
  [
    '\\u001b\\[[0-9;?]*[ -/]*[@-~]', // Matches the terminal escape sequences for colors and cursor movement.
    '\\u001b\\][^\\u0007\\u001b]*(?:\\u0007|\\u001b\\\\)', // Matches the terminal escape sequences for window titles and links.
    '\\u001b[@-_]?',
  ].join('|'),
  'g',
);
// Control characters, line separators, and bidirectional text controls.
const CONTROL = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;
const PRINTABLE_CONTROL: ReadonlySet<string> = new Set(['\n', '\t']);
const BLANK = '********';
const EXIT_REASON_PREFIX = 'ocf-exit-reason:';
const EXIT_REASON_MAX = 300;

/** Removes terminal escape sequences from `text` and replaces other unprintable characters with U+FFFD. */
export const printableOutput = (text: string): string =>
  text
    .replaceAll('\r\n', '\n')
    .replace(ESCAPE_SEQUENCE, '')
    .replace(CONTROL, (mark) => (PRINTABLE_CONTROL.has(mark) ? mark : '\ufffd'));

/**
 * Redacts `secrets` in `text`, also where they are encoded or truncated. Secrets shorter than four characters are not
 * redacted, because they would match too much ordinary text. DRBD's secret is no parameter, so its option marks it.
 */
export function withoutSecrets(text: string, secrets: readonly string[]): string {
  if (text === '' || secrets.length === 0) return withoutDrbdSecret(text);
  const known = new KnownSecrets();
  for (const secret of secrets) known.add(secret);
  const redact = (each: string): string => replaceMatches(each, known.findIn(each), BLANK);
  const redacted = withoutDrbdSecret(redact(text));
  // The marks of a message can split a secret. Such a message gives up its translation.
  const english = toEnglish(redacted);
  return english === redacted || redact(english) === english ? redacted : redact(english);
}

/** Drops the marks of messages first, so that an agent can neither forge a message nor split a secret with them. */
const decodeOutput = (output: Uint8Array, secrets: readonly string[]): string =>
  printableOutput(withoutSecrets(toEnglish(new TextDecoder().decode(output)), secrets));

/** Returns the last `charactersMax` characters of an agent's output, trimmed, printable and with `secrets` redacted. */
export function printableTail(output: Uint8Array, charactersMax: number, secrets: readonly string[] = []): string {
  // Redact before truncating: a secret that is cut in half would no longer match.
  const text = decodeOutput(output, secrets).trim();
  return text.length <= charactersMax ? text : `…${text.slice(text.length - charactersMax + 1)}`;
}

/** Truncates `text` to the maximum length of an exit reason. */
export const oneLine = (text: string): string =>
  text.length <= EXIT_REASON_MAX ? text : truncated(text, EXIT_REASON_MAX - 1, '…');

/**
 * Returns an OCF agent's exit reason: the rest of the line after the last `ocf-exit-reason:` on stderr. Empty if there
 * is none.
 */
export function ocfExitReason(stderr: Uint8Array, secrets: readonly string[] = []): string {
  const text = decodeOutput(stderr, secrets);
  const start = text.lastIndexOf(EXIT_REASON_PREFIX);
  if (start < 0) return '';
  const [line = ''] = text.slice(start + EXIT_REASON_PREFIX.length).split('\n', 1);
  return oneLine(line.trim());
}
