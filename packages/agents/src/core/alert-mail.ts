/** Formats an event as an RFC 5322 email in UTF-8. The Auto-Submitted header (RFC 3834) prevents automatic replies. */

import { t } from '@nyx/foundation';
import type { AlertPayload } from '../contract.ts';
import { alertLabel } from './alert-label.ts';

const SUBJECT_MAX = 120;
/** A line with an RFC 2047 encoded word may have at most 76 characters, including the name of the header. */
const ENCODED_BYTES_MAX = 39;

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);
const base64Of = (text: string): string =>
  btoa(Array.from(bytesOf(text), (byte) => String.fromCharCode(byte)).join(''));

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
  return [...words, word].map((each) => `=?UTF-8?B?${base64Of(each)}?=`).join('\n ');
}

/** Returns the complete email with Unix line endings, to be passed to sendmail on stdin. */
export function alertMail(payload: AlertPayload, recipients: readonly string[]): string {
  const facts: readonly (readonly [string, string | null])[] = [
    [t`cluster`, payload.cluster],
    [t`event`, `${payload.seq} (${payload.kind})`],
    [t`time`, payload.at],
    [t`node`, payload.node],
    [t`resource`, payload.resource],
    [t`console`, payload.consoleUrl ?? null],
  ];
  const body = [
    payload.text,
    '',
    ...facts.flatMap(([name, value]) => (value === null ? [] : [`${name}: ${value}`])),
    '',
    t`For earlier events, run: [[nyxctl events]]`,
    '',
  ].join('\n');
  // Not every relay passes 8-bit text, and a Japanese paragraph can exceed the line limit of 998 bytes.
  const isAscii = /^\p{ASCII}*$/u.test(body);
  const label = alertLabel(payload);
  return [
    `To: ${recipients.join(', ')}`,
    `Subject: ${headerText(`Nyx ${payload.cluster}: ${label === null ? '' : `${label}: `}${payload.text}`)}`,
    'Auto-Submitted: auto-generated',
    'MIME-Version: 1.0',
    'Content-Type: text/plain; charset=utf-8',
    `Content-Transfer-Encoding: ${isAscii ? '8bit' : 'base64'}`,
    '',
    isAscii ? body : base64Of(body.replaceAll('\n', '\r\n')).replace(/.{1,76}/g, '$&\n'),
  ].join('\n');
}
