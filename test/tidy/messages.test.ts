/** Checks the Japanese catalog against the messages in the source code. `pnpm gen messages` updates its keys. */

import { readFileSync } from 'node:fs';
import { spansOf, withCommandMarks } from '@nyx/foundation/commands';
import { expect, test } from 'vitest';
import { commandsIn } from '../documentation/advice.ts';
import { JAPANESE_FILE, markedMessages } from './messages.ts';
import { plainTextOf } from './product-texts.ts';

const messages = markedMessages();
const japanese = new Map<string, string>(Object.entries(JSON.parse(readFileSync(JAPANESE_FILE, 'utf8'))));

/** Returns the matches of `pattern` in `text` that `other` lacks. */
const lacking = (pattern: RegExp, text: string, other: string): readonly string[] =>
  (text.match(pattern) ?? []).filter((match) => !other.includes(match));

/** Returns the commands to run, with their hosts. */
const markedIn = (template: string): readonly string[] =>
  spansOf(withCommandMarks(template)).flatMap(({ kind, marked }) => (kind === 'command' ? marked : []));

test('every message has a Japanese translation', () => {
  expect(messages.filter(({ key }) => !japanese.get(key))).toEqual([]);
});

test('every translation is used', () => {
  const keys = new Set(messages.map(({ key }) => key));
  expect([...japanese.keys()].filter((key) => !keys.has(key))).toEqual([]);
});

test('a translation uses only values that its message has', () => {
  expect([...japanese].filter(([key, text]) => lacking(/\{\d+\}/g, text, key).length > 0)).toEqual([]);
});

test('a translation keeps the commands and options of its message', () => {
  for (const [key, text] of japanese) {
    expect.soft(commandsIn(plainTextOf(text)).toSorted(), key).toEqual(commandsIn(plainTextOf(key)).toSorted());
    expect.soft(markedIn(text), key).toEqual(markedIn(key));
    expect.soft(lacking(/--[a-z-]+/g, key, text), key).toEqual([]);
  }
});

test('a message marks each nyxctl command, in both languages', () => {
  const proseOf = (template: string) => spansOf(withCommandMarks(template)).filter(({ kind }) => kind === 'prose');
  const unmarked = [...japanese].flat().filter((each) => proseOf(each).some(({ text }) => commandsIn(text).length > 0));
  expect(unmarked).toEqual([]);
});

test('a command to run ends its sentence, because screens give it a line of its own', () => {
  expect([...japanese].flat().filter((template) => /\]\](?![\].。]|$)/.test(template))).toEqual([]);
});

test('no message is rendered before a language can be selected', () => {
  expect(messages.filter(({ isInFunction }) => !isInFunction)).toEqual([]);
});
