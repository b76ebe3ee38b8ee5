/**
 * An event as a mail: RFC 5322, in UTF-8, with the mark of RFC 3834 that keeps holiday notices from answering.
 */
import type { AlertNews } from '../contract.ts';
import { isForPeople } from './for-people.ts';

const SUBJECT_MAX = 120;
/** A word of RFC 2047 has at most 75 characters, its frame included. */
const ENCODED_BYTES_MAX = 45;

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

/** A header's text: one line, encoded as RFC 2047 says where it is not ASCII. */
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

/** The whole message, with the host's ends of lines, for a program that takes it on its standard input. */
export function alertMail(news: AlertNews, recipients: readonly string[]): string {
  const facts: readonly (readonly [string, string | null])[] = [
    ['cluster', news.cluster],
    ['event', `${news.seq} (${news.event})`],
    ['time', news.at],
    ['node', news.node],
    ['resource', news.resource],
  ];
  return [
    `To: ${recipients.join(', ')}`,
    `Subject: ${headerText(`Nyx ${news.cluster}: ${isForPeople(news) ? '' : `${news.kind}: `}${news.text}`)}`,
    'Auto-Submitted: auto-generated',
    'MIME-Version: 1.0',
    'Content-Type: text/plain; charset=utf-8',
    'Content-Transfer-Encoding: 8bit',
    '',
    news.text,
    '',
    ...facts.flatMap(([name, value]) => (value === null ? [] : [`${name}: ${value}`])),
    '',
    'What led to it: nyxctl events',
    '',
  ].join('\n');
}
