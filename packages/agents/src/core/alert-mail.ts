/** Formats an event as an RFC 5322 email in UTF-8. The Auto-Submitted header (RFC 3834) prevents automatic replies. */
import type { AlertPayload } from '../contract.ts';
import { isSelfExplanatory } from './self-explanatory-alert.ts';

const SUBJECT_MAX = 120;
/** An RFC 2047 encoded word may have at most 75 characters, including its delimiters. */
const ENCODED_BYTES_MAX = 45;

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Formats `text` as a one-line header value, with RFC 2047 encoding if it is not ASCII. */
function headerText(text: string): string {
  const line = text.replaceAll(/\s+/g, ' ').slice(0, SUBJECT_MAX);
  if (/^[\x20-\x7e]*$/.test(line)) return line;
  const words: string[] = [];
  let word = '';
  for (const character of line) {
    if (bytesOf(word + character).length > ENCODED_BYTES_MAX) {
      words.push(word);
      word = '';
    }
    word += character;
  }
  return [...words, word].map((each) => `=?UTF-8?B?${btoa(String.fromCharCode(...bytesOf(each)))}?=`).join('\n ');
}

/** Returns the complete email with Unix line endings, to be passed to sendmail on stdin. */
export function alertMail(payload: AlertPayload, recipients: readonly string[]): string {
  const facts: readonly (readonly [string, string | null])[] = [
    ['cluster', payload.cluster],
    ['event', `${payload.seq} (${payload.event})`],
    ['time', payload.at],
    ['node', payload.node],
    ['resource', payload.resource],
  ];
  return [
    `To: ${recipients.join(', ')}`,
    `Subject: ${headerText(`Nyx ${payload.cluster}: ${isSelfExplanatory(payload) ? '' : `${payload.kind}: `}${payload.text}`)}`,
    'Auto-Submitted: auto-generated',
    'MIME-Version: 1.0',
    'Content-Type: text/plain; charset=utf-8',
    'Content-Transfer-Encoding: 8bit',
    '',
    payload.text,
    '',
    ...facts.flatMap(([name, value]) => (value === null ? [] : [`${name}: ${value}`])),
    '',
    'For earlier events, run: nyxctl events',
    '',
  ].join('\n');
}
