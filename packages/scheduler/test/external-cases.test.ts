/** Checks how external cases are found and compared. Needs none of them. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type CaseResult, compareCase, type ExpectedResult } from '../tools/compare-case.ts';
import { externalCases } from '../tools/external-cases.ts';

it('skips the cases without the setting, and refuses a setting that leads to none', () => {
  const root = mkdtempSync(join(tmpdir(), 'nyx-cases-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const find = (path: string) => externalCases('cases/why', { NYX_TEST_CASES: path });
  expect(externalCases('cases/why', {})).toBeNull();
  expect(() => find('cases')).toThrow('absolute path');
  expect(() => find(root)).toThrow('Correct or unset NYX_TEST_CASES');
  mkdirSync(join(root, 'cases/why'), { recursive: true });
  expect(() => find(root)).toThrow('Correct or unset NYX_TEST_CASES');
  mkdirSync(join(root, 'cases/why/one'));
  expect(find(root)).toBe(join(root, 'cases/why'));
});

const starts = (...resources: string[]) => [
  { id: 'pseudo up' },
  ...resources.map((id) => ({ id: `rsc ${id} start @a` })),
];
const chain = (...places: number[]) => places.slice(1).map((place, index) => [places[index] ?? 0, place] as const);
const EXPECTED: ExpectedResult = {
  anonymous: ['web'],
  summary: [{ action: 'Fence', op: 'off', node: 'b' }],
  actions: starts('disk', 'web:0', 'ip:0'),
  edges: chain(1, 0, 2),
  finalStatus: { nodes: { a: 'Online' }, placements: [] },
};

it.each<[string, Partial<CaseResult>, boolean]>([
  ['accepts another number of an anonymous instance', { actions: starts('disk', 'web:1', 'ip:0') }, true],
  ['accepts an ordering without its pseudo-action', { edges: chain(1, 2) }, true],
  ['accepts an additional ordering', { edges: chain(1, 2, 3) }, true],
  ['reports another number of a unique instance', { actions: starts('disk', 'web:0', 'ip:1') }, false],
  ['reports a repeated action', { actions: starts('disk', 'web:0', 'ip:0', 'web:1') }, false],
  ['reports a missing ordering', { edges: chain(1, 0) }, false],
  ['reports a cycle', { edges: chain(1, 0, 0, 2) }, false],
  ['reports another summary', { summary: [{ action: 'Fence', op: 'reboot', node: 'b' }] }, false],
  ['reports another final status', { finalStatus: { nodes: { a: 'OFFLINE' }, placements: [] } }, false],
])('the comparison %s', (_, change, isAccepted) => {
  expect(compareCase(EXPECTED, { ...EXPECTED, ...change }).lines.length === 0).toBe(isAccepted);
});
