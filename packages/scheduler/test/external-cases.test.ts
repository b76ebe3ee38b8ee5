/** Checks how external cases are found and compared. Needs none of them. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type Expected, recordOf } from '../tools/conformance-cases.ts';
import { externalCases } from '../tools/external-cases.ts';
import { compareWithPacemaker } from '../tools/outcomes/pacemaker.ts';
import { did, NOW_SECONDS, PROBED, STARTED, smallCib } from './small-cib.ts';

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

const AGENT = 'class="ocf" provider="heartbeat" type="Dummy"';

/** `ip` must leave n1, and the clone of `web` starts on both nodes. */
const INPUT = {
  nowMs: NOW_SECONDS * 1000,
  cib: smallCib({
    nodes: ['n1', 'n2'],
    resources: `<primitive id="ip" ${AGENT}/><clone id="webs"><primitive id="web" ${AGENT}/></clone>`,
    constraints: '<rsc_location id="ban" rsc="ip" node="n1" score="-INFINITY"/>',
    history: { n1: did('ip', [STARTED]) + did('web', [PROBED]), n2: did('ip', [PROBED]) + did('web', [PROBED]) },
  }),
};

const actions = (...ids: string[]) => ({
  actions: ['rsc ip stop @n1', 'pseudo done', 'rsc ip start @n2', 'rsc web start @n1', ...ids].map((id) => ({ id })),
});
const status = (ipNode: string, webRole: string) => ({
  finalStatus: {
    placements: [
      { path: [], rsc: 'ip', role: 'Started', nodes: [ipNode] },
      { path: ['webs'], rsc: '*', role: webRole, nodes: ['n1', 'n2'] },
    ],
  },
});
const chain = (...indexes: number[]) => ({
  edges: indexes.slice(1).map((then, index) => [indexes[index] ?? 0, then] as const),
});

it.each<[string, Partial<Expected>, string[]]>([
  ['accepts the same outcome', {}, []],
  ['accepts a wait that is not needed', chain(0, 1, 2, 3), []],
  ['reports another node', status('n1', 'Started'), ['outcome: runs elsewhere']],
  ['reports another role', status('n2', 'Promoted'), ['outcome: promotes less']],
  ['reports a clone that stays down', status('n2', 'Stopped'), ['outcome: runs more']],
  ['reports a restart', actions('rsc web stop @n2'), ['outcome: stops less']],
  ['reports a fenced node', actions('fence off @n1'), ['outcome: fences less']],
  [
    'tells a migration from a stop',
    actions('rsc ip migrate_to @n1'),
    ['outcome: migrates less', 'outcome: stops more'],
  ],
  ['reports a needed wait', { ...actions('rsc ip monitor @n2'), ...chain(4, 1, 2) }, ['omits a probe']],
])('the comparison with a case %s', (_, change, kinds) => {
  const expected = { ...actions(), ...chain(0, 1, 2), ...status('n2', 'Started'), ...change };
  const differences = compareWithPacemaker(INPUT, (relations) => recordOf(expected, relations));
  expect(differences?.map(({ kind }) => kind)).toEqual(kinds);
});
