import { getSystemErrorMap } from 'node:util';
import * as fc from 'fast-check';
import { beforeEach, expect, test } from 'vitest';
import { NyxError } from '../errors/nyx-error.ts';
import { capitalized, joinSentences, withoutPeriod, withPeriod } from '../listed.ts';
import { printable } from '../printable.ts';
import { inLanguage } from './index.ts';
import japanese from './ja.json' with { type: 'json' };
import {
  forAnyReader,
  inEnglish,
  keepMessagesAsData,
  t,
  translated,
  translatedResponse,
  truncated,
} from './message.ts';

beforeEach(keepMessagesAsData);

const inJapanese = (stored: string): string => inLanguage('ja', () => translated(stored));
const joined = (): string => t`${'alpha'} joined the cluster`;
const unfencingFailed = (error: string): string => t`unfencing of ${'alpha'} failed: ${error}`;
const JOINED = { en: 'alpha joined the cluster', ja: 'alpha がクラスタに参加しました' };
const TEMPLATES = Object.keys(japanese).map((key) => key.split(/\{\d+\}/));

test('a language ends with its call, even after an exception or at an await', async () => {
  const stored = joined();
  expect(inLanguage('ja', () => [inEnglish(joined), forAnyReader(joined), joined()])).toEqual([
    JOINED.en,
    stored,
    JOINED.ja,
  ]);
  expect(() => inLanguage('ja', () => JSON.parse(''))).toThrow();
  expect(await inLanguage('ja', () => Promise.resolve().then(joined))).toBe(stored);
});

test.each(['en', 'ja'] as const)(
  'every stored message reads in %s as if it had been created for its reader',
  (language) => {
    const all = () =>
      TEMPLATES.map((parts) => t(parts, ...parts.slice(1).map((_, at) => (at === 1 ? joined() : `v${at}`))));
    const stored: string[] = JSON.parse(JSON.stringify(all()));
    expect(inLanguage(language, () => stored.map(translated))).toEqual(inLanguage(language, all));
  },
);

test('text from an operator, an agent or the operating system is never changed, even if it reads like a message', () => {
  const texts = [
    ...TEMPLATES.map((parts) => parts.join('backup')),
    ...[...getSystemErrorMap().values()].map(([, message]) => message),
    '{0} $& {1}',
    'カーネル 更新',
  ].filter((text) => text === text.trim());
  const expected = texts.map((text) => `alpha のフェンシング解除に失敗しました: ${text}`);
  expect(texts.map(inJapanese)).toEqual(texts);
  expect(texts.map(unfencingFailed).map(inJapanese)).toEqual(expected);
  expect(inLanguage('ja', () => texts.map(unfencingFailed))).toEqual(expected);
});

test('sanitized input cannot pass for a message', () => {
  expect(inJapanese(printable(joined()))).toBe(JOINED.en);
});

test('a message of another release is shown in English, around the messages that this release knows', () => {
  expect(inJapanese(t`a new warning about ${'beta'} (${joined()})`)).toBe(`a new warning about beta (${JOINED.ja})`);
});

test('damaged or deeply nested data is shown without its marks', () => {
  const piece = fc.constantFrom('\ufdd0', '\ufdd1', '\ufdd2', 'x', joined());
  fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const shown = inJapanese(pieces.join(''));
      expect(shown).not.toMatch(/\p{Noncharacter_Code_Point}/u);
      expect(shown.match(/x|alpha/g)).toEqual(pieces.join('').match(/x|alpha/g));
    }),
  );
  const nested = Array.from({ length: 10_000 }).reduce<string>((text) => t`${text}.`, 'x');
  expect(inJapanese(nested)).toBe(`x${'.'.repeat(10_000)}`);
});

test('a message stays translatable when it is capitalized, or when its last value is cut', () => {
  const cut = truncated(unfencingFailed('x'.repeat(99)), 36, '…');
  expect(inJapanese(withPeriod(capitalized(cut)))).toBe('alpha のフェンシング解除に失敗しました: xxxxx…。');
  expect(inEnglish(() => translated(capitalized(cut)))).toBe('Unfencing of alpha failed: xxxxx…');
});

test('an error is translated together with the general remedy that it quotes', () => {
  const { message, remedy } = new NyxError('NYX_RING_QUORUM_IMPOSSIBLE', joined());
  const quoted = withoutPeriod(joinSentences([withPeriod(message), null, remedy]));
  expect(inJapanese(quoted)).toBe(
    `${JOINED.ja}。${japanese['Correct the option that the message names.'].slice(0, -1)}`,
  );
  expect(inEnglish(() => translated(quoted))).toBe(`${JOINED.en}. Correct the option that the message names`);
});

test('every field of a response is rendered, and the fields for programs are in English', () => {
  const stored = joined();
  const response = { name: JOINED.en, any: [{ field: stored }], parameters: { reason: stored }, count: 1 };
  expect(inLanguage('ja', () => translatedResponse(response))).toEqual({
    name: JOINED.en,
    any: [{ field: JOINED.ja }],
    parameters: { reason: JOINED.en },
    count: 1,
  });
  expect(response.any).toEqual([{ field: stored }]);
});
