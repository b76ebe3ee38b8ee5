/** Tests which JSON bodies are refused before they are parsed. */
import { expect, it } from 'vitest';
import { refuseManyEntries } from './json-size.ts';

it.each(['{},', '[', '{"a":', '"\\\\",'])('refuses many repetitions of %s, except within a string', (piece) => {
  const text = piece.repeat(10_000);
  expect(() => refuseManyEntries(text)).toThrow('keys or entries');
  expect(() => refuseManyEntries(JSON.stringify({ document: text }))).not.toThrow();
});
