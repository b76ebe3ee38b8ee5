/**
 * Checks that the paths and links in the documentation exist, and that the documented import table matches the enforced
 * one.
 */
import { posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { commandLinesIn, pageAt } from '../documentation/command-lines.ts';
import { repositoryFiles } from './repository.ts';
import { MAY_IMPORT } from './rules/import-table.ts';

const files = repositoryFiles();
const paths = new Set(files.map(({ path }) => path));
const exists = (path: string): boolean => paths.has(path) || [...paths].some((known) => known.startsWith(`${path}/`));
const documents = files.filter(({ path }) => path.endsWith('.md'));

/** Returns the anchors that GitHub generates for the headings of a page. */
const anchorsOf = (text: string): readonly string[] =>
  [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  );

describe('documents', () => {
  test.each(documents)('$path names only files that exist', ({ path, text }) => {
    const named = [...text.matchAll(/`((?:packages|test|docs|deploy)\/[A-Za-z0-9_./-]+)`/g)].map(
      ([, file = '']) => file,
    );
    const linked = [...text.matchAll(/\]\((?!https?:|#)([^)#\s]+)/g)].map(([, target = '']) =>
      posix.join(posix.dirname(path), target),
    );
    const missing = [...named.map((name) => name.replace(/\/$/, '')), ...linked].filter((target) => !exists(target));
    expect(missing).toEqual([]);
  });

  test.each(documents)('$path links only to headings that exist', ({ path, text }) => {
    const broken = [...text.matchAll(/\]\((?!https?:)([^)#\s]*)#([^)\s]+)\)/g)].filter(([, file = '', anchor = '']) => {
      const target = file === '' ? path : posix.join(posix.dirname(path), file);
      return !anchorsOf(documents.find((each) => each.path === target)?.text ?? '').includes(anchor);
    });
    expect(broken.map(([link]) => link)).toEqual([]);
  });

  test.each([
    ['README.ja.md', 'README.md'],
    ['docs/ja/troubleshooting.md', 'docs/troubleshooting.md'],
  ])('%s has the commands of its English original', (translation, original) => {
    expect(commandLinesIn(pageAt(translation))).toEqual(commandLinesIn(pageAt(original)));
  });

  test('Getting started has the same commands in Japanese', () => {
    const commandsOf = (text: string) => [
      ...commandLinesIn(text),
      ...[...text.matchAll(/```sh\n.*?```/gs)].map(([block]) => block.replaceAll(/^#.*/gm, '')),
    ];
    expect(commandsOf(pageAt('docs/ja/getting-started.md'))).toEqual(commandsOf(pageAt('docs/getting-started.md')));
  });

  test('the index links to every user page', () => {
    const index = documents.find(({ path }) => path === 'docs/README.md')?.text ?? '';
    const pages = documents.flatMap(
      ({ path }) => /^docs\/((?:guides\/|reference\/)?[a-z-]+\.md)$/.exec(path)?.[1] ?? [],
    );
    expect(pages).toContain('guides/fencing.md');
    expect(pages.filter((page) => !index.includes(`](${page})`))).toEqual([]);
  });

  test('the index of decisions has the number, title and status of every record, in order', () => {
    const records = documents.filter(({ path }) => /^docs\/decisions\/(?!README)/.test(path));
    const rows = records.map(({ path, text }) => {
      const [, number, title] = /^# (\d{4}): (.*)/.exec(text) ?? [];
      const successor = /^Status: superseded by \[?(\d{4})/m.exec(text)?.[1];
      expect(text, path).toMatch(/^Status: /m);
      expect(path).toContain(`/${number}-`);
      return `| [${number}](${posix.basename(path)}) | ${title}${successor ? ` (superseded by ${successor})` : ''} |`;
    });
    const numbers = records.map(({ path }) => /\d+/.exec(path)?.[0]);
    expect(numbers.filter((number, index) => numbers.indexOf(number) !== index)).toEqual([]);
    expect(pageAt('docs/decisions/README.md').match(/^\| \[.*/gm)).toEqual(rows.toSorted());
  });

  test('docs/architecture.md shows the import table that is enforced', () => {
    const page = documents.find(({ path }) => path === 'docs/architecture.md')?.text ?? '';
    for (const [name, allowed] of Object.entries(MAY_IMPORT)) {
      const row = new RegExp(`^\\| \`${name}\` \\|.*\\| (.*) \\|$`, 'm').exec(page)?.[1];
      if (row === undefined || /^(all|nothing)/.test(row)) continue;
      const shown = allowed.map((module) => module.replace('@nyx/', '').replace(/[/*]+$/, ''));
      const stems = (words: readonly string[]) => new Set(words.map((word) => word.replace(/\/core$/, '')));
      const inRow = [...row.matchAll(/`([^`]+)`/g)].map(([, module = '']) => module);
      expect([...stems(inRow)].toSorted(), name).toEqual([...stems(shown)].toSorted());
    }
  });
});
