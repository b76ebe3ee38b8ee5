import { getSystemErrorMap } from 'node:util';
import { expect, test } from 'vitest';
import { inLanguage, translatedResponse } from './index.ts';
import japanese from './ja.json' with { type: 'json' };
import { inEnglish, t, translated } from './message.ts';

const late = (english: string): string => inLanguage('ja', () => translated(english));
const joined = (): string => t`${'alpha'} joined the cluster`;

test('a language ends with its call, even after an exception or at an await', async () => {
  expect(inLanguage('ja', () => [inEnglish(joined), joined()])).toEqual([
    'alpha joined the cluster',
    'alpha がクラスタに参加しました',
  ]);
  expect(() => inLanguage('ja', () => JSON.parse(''))).toThrow();
  expect(await inLanguage('ja', () => Promise.resolve().then(joined))).toBe('alpha joined the cluster');
});

test('every sentence of the catalog is recognized after it was rendered in English', () => {
  const sentences = Object.keys(japanese)
    .filter((key) => /[a-z]+ [a-z]+ [a-z]/.test(key))
    .map((key) => key.replace(/\{(\d+)\}/g, 'name$1'));
  expect(sentences.filter((text) => !/[\u3000-\u9fff]/.test(late(text)))).toEqual([]);
});

test('errors of the operating system and of agents stay as they are, so that operators can search for them', () => {
  const errors = [
    ...[...getSystemErrorMap().values()].map(([, message]) => message),
    'Out of memory',
    'probe failed',
    'write error on /dev/sda',
    'curl: (7) Failed to connect to 10.0.0.1 port 443: No route to host',
    'Failed: Unable to obtain correct plug status or plug is not available',
    'Unable to connect/login to fencing device',
    "Couldn't mount device [/dev/drbd0] as /srv",
  ];
  expect(errors.map(late)).toEqual(errors);
  expect(errors.map((error) => late(`unfencing of alpha failed: ${error}`))).toEqual(
    errors.map((error) => `alpha のフェンシング解除に失敗しました: ${error}`),
  );
});

test('a text with exponentially many readings is given up', () => {
  expect(late(`${'a and b; c, d: '.repeat(250)}x y z`)).toContain('x y z');
});

test.each([', ', '; ', '.'])('a text that repeats "%s" does not overflow the stack', (mark) => {
  expect(late(`please wait${mark.repeat(3900 / mark.length)}.`)).toContain('please wait');
});

test('a response with many expensive texts is given up, and the next one is translated', () => {
  const expensive = Array.from({ length: 30 }, (_, index) => `${'a and b; c, d: '.repeat(60)}x y ${index}`);
  const last = t`${'omega'} joined the cluster`;
  expect(inLanguage('ja', () => [...expensive, last].map(translated)).at(-1)).toBe(last);
  expect(late(last)).toBe('omega がクラスタに参加しました');
});

test('only the messages of a response are translated', () => {
  const message = joined();
  const response = { document: message, name: message, data: { message }, findings: [{ message }] };
  expect(inLanguage('ja', () => translatedResponse(response))).toEqual({
    ...response,
    findings: [{ message: 'alpha がクラスタに参加しました' }],
  });
  expect(response.findings).toEqual([{ message }]);
});

test('an error is translated together with the remedy that it quotes', () => {
  expect(late('a cannot use the witness: the witness is full (507). Free space on the witness')).toBe(
    'a はウィットネスを使用できません: ウィットネスに空き容量がありません (507)。ウィットネスの空き容量を確保してください',
  );
});
