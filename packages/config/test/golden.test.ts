/**
 * Each `golden/NAME.yaml` contains one error, described in its first line. `golden/NAME.txt` is the expected message. `vitest -u` rewrites those files; review the diff before committing.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ERROR_CATALOGUE, keepCommandMarks, keepMessagesAsData, spansOf, translatedResponse } from '@nyx/foundation';
import { inLanguage } from '@nyx/foundation/language';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readConfiguration } from '../src/index.ts';
import { KNOWN_HOST } from './known-host.ts';

const GOLDEN = join(import.meta.dirname, 'golden');
const names = readdirSync(GOLDEN)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => name.slice(0, -'.yaml'.length));

function problemsOf(name: string) {
  const result = readConfiguration(readFileSync(join(GOLDEN, `${name}.yaml`)), '/etc/nyx/nyx.yaml', KNOWN_HOST);
  return result.ok ? result.warnings : result.errors;
}

/** Codes without a golden file: the input is too large, or only an edit or a new configuration triggers them. */
const SHOWN_ELSEWHERE = [
  'NYX_CONFIG_TOO_LARGE',
  'NYX_CONFIG_NOT_EDITED',
  'NYX_CONFIG_AGENT_REJECTS',
  'NYX_CONFIG_LOOK_ALIKE',
  'NYX_CONFIG_REDACTED',
  'NYX_CONFIG_UNSAFE_FENCE_DEVICE',
  'NYX_CONFIG_UNSAFE_REQUIRES',
  'NYX_CONFIG_UNFENCED_DATA',
  'NYX_CONFIG_DRBD_CONSTRAINTS',
  'NYX_CONFIG_MISSING_CONSTRAINT',
  'NYX_CONFIG_PROBE_NEEDS_DAEMON',
  'NYX_CONFIG_STARTED_OUTSIDE_CLUSTER',
  'NYX_CONFIG_UNIT_STATE_MEANINGLESS',
  'NYX_CONFIG_UNIT_STOP_UNSAFE',
];

describe('validation messages', () => {
  test.each(names)('%s', async (name) => {
    const problems = problemsOf(name);
    const whole = `${problems.map(({ rendered }) => rendered).join('\n\n')}\n`;
    await expect(whole).toMatchFileSnapshot(join(GOLDEN, `${name}.txt`));
  });

  test.each(names.filter((name) => name !== 'several-errors'))('%s produces exactly one message', (name) => {
    expect(problemsOf(name).map(({ code }) => code)).toHaveLength(1);
  });

  test('no message has English prose in Japanese', () => {
    onTestFinished(keepCommandMarks());
    const problems = inLanguage('ja', () => names.flatMap(problemsOf));
    const texts = problems.flatMap(({ message, remedy, allowed }) => [message, remedy, allowed ?? '']);
    const prose = texts
      .flatMap(spansOf)
      .flatMap(({ kind, text }) => (kind === 'prose' ? text.replace(/`.*?`/g, '') : []));
    expect(prose.filter((text) => /\b[a-z]+ [a-z]+\b/.test(text))).toEqual([]);
  });

  test.each(['en', 'ja'] as const)(
    'a stored refusal reads in %s as if it had been created for its reader',
    (language) => {
      onTestFinished(keepMessagesAsData());
      const problems = () => names.flatMap(problemsOf);
      const stored = problems();
      expect(inLanguage(language, () => translatedResponse(stored))).toEqual(inLanguage(language, problems));
    },
  );

  test('every code has a golden file', () => {
    const shown = new Set<string>(names.flatMap((name) => problemsOf(name).map(({ code }) => code)));
    const codes = Object.keys(ERROR_CATALOGUE).filter((code) => code.startsWith('NYX_CONFIG_'));
    expect(codes.filter((code) => !shown.has(code) && !SHOWN_ELSEWHERE.includes(code))).toEqual([]);
  });

  test('several errors are sorted by position', () => {
    const places = problemsOf('several-errors').map(({ line, column }) => line * 1000 + column);
    expect(places).toEqual(places.toSorted((left, right) => left - right));
  });

  test('a message begins with file, line and column, and ends with the fix', () => {
    for (const { file, line, column, code, remedy, rendered } of names.flatMap(problemsOf)) {
      expect(rendered.split('\n')[0]).toMatch(new RegExp(`^${file}:${line}:${column}: (error|warning) ${code}$`));
      expect(rendered.split('\n').at(-1)).toBe(`  remedy:  ${remedy}`);
    }
  });
});
