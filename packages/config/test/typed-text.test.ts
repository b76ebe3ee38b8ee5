/** Text as editors save it and as users paste it is read like the clean file, or refused with its cause. */
import { describe, expect, test } from 'vitest';
import { applyEntryChange } from '../src/editing/index.ts';
import {
  checkDocument,
  LIMITS,
  linkNames,
  readConfiguration,
  readNewConfiguration,
  readStartConfiguration,
  splitVersionComment,
  withUpdatedVersion,
  withVersion,
} from '../src/index.ts';

const documentWith = (line: string, rest = ''): string => `cluster: nyx
nodes: { a: { id: 1, links: [10.0.1.1] } }
fencing: unfenced
resources:
  files:
    agent: ocf:heartbeat:Dummy
    parameters:
      ${line}
${rest}`;

const problemsOf = (text: string | Uint8Array, previous?: string) =>
  checkDocument(text, 'nyx.yaml', { previous }).problems;

describe('a look-alike character', () => {
  test.each([
    ['state: /srv\u3000# データ', 18, 'full-width space (U+3000)'],
    ['state: "/srv"\u3000# data', 20, 'full-width space (U+3000)'],
    ['state： /srv', 12, 'full-width colon (U+FF1A)'],
    ['state:\u00A0/srv', 13, 'no-break space (U+00A0)'],
    ['state: /srv\u00A0', 18, 'no-break space (U+00A0)'],
    ['\u00A0\u00A0state: /srv', 7, 'no-break space (U+00A0)'],
    ['state\u200B: /srv', 12, 'zero-width space (U+200B)'],
    ['state: /srv\u200D', 18, 'invisible character (U+200D)'],
    ['state: /srv\u202E', 18, 'invisible character (U+202E)'],
    ['state: \uFEFF/srv', 14, 'byte order mark (U+FEFF)'],
    ['state: “/srv”', 14, 'typographic quote (U+201C)'],
    ['state: "/srv”', 19, 'typographic quote (U+201D)'],
    ['state: –o', 14, 'typographic dash (U+2013)'],
    ['state: ８０', 14, 'full-width form of 8 (U+FF18)'],
    ['state: a、b', 15, 'ideographic comma (U+3001)'],
    ['state: /d\u0430ta', 16, 'Cyrillic letter in a Latin word (U+0430)'],
  ])('in %j is the only error, with its position and name', (line, column, name) => {
    for (const text of [documentWith(line), documentWith(line).replaceAll('\n', '\r\n')]) {
      expect(problemsOf(text)).toMatchObject([
        { severity: 'error', code: 'NYX_CONFIG_LOOK_ALIKE', line: 8, column, message: expect.stringContaining(name) },
      ]);
    }
  });

  test.each([
    'state: /srv # “データ”：\u3000共有',
    'state: "/srv\u3000“a”"',
    "state: '/srv\u00A0'",
    'state: /srv/共有データ、その一',
    'state: /srv/données/данные',
    'description: “共有”：\u3000データ',
    'description: |\n        “共有”\n        #\u3000データ',
  ])('is accepted in %j', (line) => expect(problemsOf(documentWith(line))).toEqual([]));

  test('is found in a block scalar, and after a description', () => {
    expect(problemsOf(documentWith('description: |\n        a\n      state: |\n        # “b”'))).toMatchObject([
      { code: 'NYX_CONFIG_LOOK_ALIKE', line: 11 },
    ]);
  });

  test('does not reveal the password that has it', () => {
    const [problem] = problemsOf(documentWith('password: hunter2\u00A0'));
    expect([problem?.code, problem?.rendered.includes('hunter2')]).toEqual(['NYX_CONFIG_LOOK_ALIKE', false]);
  });

  const stored = documentWith('state: /srv\u00A0');

  test('keeps its meaning in a stored configuration', () => {
    expect(readConfiguration(stored, '')).toMatchObject({
      configuration: { resources: [{ parameters: { state: '/srv\u00A0' } }] },
      warnings: [],
    });
  });

  test('is only a warning at a start, and in a change that does not add it', () => {
    const warned = { ok: true, warnings: [{ code: 'NYX_CONFIG_LOOK_ALIKE', severity: 'warning' }] };
    expect(readStartConfiguration(stored, '')).toMatchObject(warned);
    expect(readNewConfiguration(`# new\n${stored}timing: vm\n`, '', { previous: stored })).toMatchObject(warned);
  });

  test('is an error where a change copies it', () => {
    expect(problemsOf(`${stored}      fake: /srv\u00A0\n`, stored)).toMatchObject([{ severity: 'error', line: 9 }]);
  });

  test('is named at a start if the file cannot be read because of it', () => {
    expect(readStartConfiguration(documentWith('state: a', 'timing：vm\n'), '')).toMatchObject({
      errors: [{ code: 'NYX_CONFIG_LOOK_ALIKE', severity: 'error', line: 9 }],
    });
  });

  test.each([
    { noun: 'resource', verb: 'set', id: 'files', set: { fake: '/data\u00A0' } },
    { noun: 'resource', verb: 'set', id: 'files', set: { 'fake\u200B': '/data' } },
    { noun: 'constraint', add: 'locate files avoid rack = “b”' },
  ] as const)('is refused in the edit %j, which would quote it', (change) => {
    expect(() => applyEntryChange(stored, change)).toThrow(expect.objectContaining({ code: 'NYX_CONFIG_LOOK_ALIKE' }));
  });

  test('does not block an edit that repeats a stored value', () => {
    const set = { state: '/srv\u00A0', fake: 'データ' };
    expect(applyEntryChange(stored, { noun: 'resource', verb: 'set', id: 'files', set })).toContain('データ');
  });
});

test.each([
  ['UTF-16', Buffer.from(`\uFEFF${documentWith('state: a')}`, 'utf16le')],
  ['UTF-16 without a byte order mark', Buffer.from(documentWith('state: a'), 'utf16le')],
  ['Shift_JIS', Buffer.from(documentWith('state: \x8B\xA4\x97\x4C'), 'latin1')],
  ['Latin-1', Buffer.from(documentWith('state: a # café'), 'latin1')],
])('a file in %s is refused as not UTF-8', (_, bytes) => {
  expect(problemsOf(bytes)).toMatchObject([
    { message: expect.stringContaining('not UTF-8'), remedy: expect.stringMatching(/UTF-16.*Shift_JIS/) },
  ]);
});

test('a file with too many tokens is not parsed in search of link names', () => {
  const text = `nodes: { a: { links: [alpha] } }\nlist:\n${'- a\n'.repeat(LIMITS.tokens / 4)}`;
  expect(linkNames(text)).toEqual([]);
  expect(problemsOf(text)).toMatchObject([{ code: 'NYX_CONFIG_TOO_LARGE' }]);
});

describe('the version comment', () => {
  const body = 'cluster: nyx\n';
  const exported = withVersion({ document: body, version: 7 });

  test.each([
    ['\uFEFF', ''],
    ['\n \r\n', '\n \r\n'],
    ['  ', ''],
    ['---\n', '---\n'],
    ['--- ', '---\n'],
    ['%YAML 1.2\n--- # web\r\n', '%YAML 1.2\n--- # web\r\n'],
    ['# yaml-language-server: $schema=2.json\n\n', '# yaml-language-server: $schema=2.json\n\n'],
  ])('counts after %j, and is updated in its place', (front, kept) => {
    expect(splitVersionComment(front + exported)).toEqual({ document: kept + body, version: 7 });
    expect(withUpdatedVersion(front + exported, 10)).toBe(front + exported.replace('7', '10'));
  });

  test('counts with no-break spaces and CRLF', () => {
    expect(splitVersionComment(exported.replaceAll(' ', '\u00A0').replaceAll('\n', '\r\n')).version).toBe(7);
  });

  test('is replaced in a stored configuration that has one', () => {
    expect(withVersion({ document: `---\n${exported}`, version: 9 }).match(/version \d+/g)).toEqual(['version 9']);
  });

  test('is not looked for in values', () => {
    const document = `text: |\n  ${exported}`;
    expect(splitVersionComment(document)).toEqual({ document, version: null });
  });
});
