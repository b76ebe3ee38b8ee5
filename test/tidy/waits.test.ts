/** Ties the table of waits to the code, so that a new wait needs a row with a deadline or an exception. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { GATES } from '../../packages/crm/src/dc/gates.ts';
import { FENCING_PHASES } from '../../packages/crm/src/replicated/machines/fencing-region.ts';
import { NODE_CONDITIONS } from '../../packages/crm/src/replicated/machines/node-machine.ts';
import { repositoryFiles } from './repository.ts';

const PAGE = 'docs/internals/crm/waits.md';
const files = repositoryFiles();
const textOf = (path: string): string => files.find((file) => file.path === path)?.text ?? '';
const found = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].map(([, name = '']) => name);

const tableRows = found(textOf(PAGE), /^\| (.*) \|$/gm).map((row) => row.split(' | '));
const waits = tableRows.filter((cells) => cells.length === 4 && cells[0] !== 'wait');
const listed = waits.flatMap(([, , , code = '']) => found(code, /`([^`]+)`/g));

const [denialType = ''] = found(textOf('packages/crm/src/reporting/denials.ts'), /type Denial =(.*?');/gs);
const KINDS: Readonly<Record<string, readonly string[]>> = {
  gate: Object.keys(GATES),
  denial: found(denialType, /\| '([^']+)'/g),
  'node condition': NODE_CONDITIONS.filter((each) => !['online', 'fenced', 'never-seen'].includes(each)),
  'fencing phase': FENCING_PHASES,
  'reason of a waiting resource': found(textOf('packages/crm/src/health/resource-waits.ts'), /phrase\('([^']+)'/g),
  'file that arms a timer': files
    .filter(({ path }) => /^packages\/crm\/src\/(dc|member)\//.test(path) && !path.endsWith('.test.ts'))
    .filter(({ text }) => /type: 'arm'|\bafter: \{/.test(text))
    .map(({ path }) => basename(path)),
};

test.each(Object.entries(KINDS))(`every %s has a row in ${PAGE}`, (_, names) => {
  expect(names).not.toEqual([]);
  expect(names.filter((name) => !listed.includes(name))).toEqual([]);
});

test('the table of waits names only code that exists', () => {
  const known = new Set([...Object.values(KINDS).flat(), ...files.map(({ path }) => basename(path))]);
  expect(listed.filter((name) => !known.has(name))).toEqual([]);
});

test('every wait has a next step, and a deadline or a listed exception', () => {
  const exceptions = tableRows.filter((cells) => cells.length === 3).map(([name]) => name);
  const isComplete = ([, end = '', next = '']: readonly string[]): boolean =>
    end.trim() !== '' && next.trim() !== '' && found(end, /(\*\*.+?\*\*)/g).every((name) => exceptions.includes(name));
  expect(waits.filter((wait) => !isComplete(wait))).toEqual([]);
});
