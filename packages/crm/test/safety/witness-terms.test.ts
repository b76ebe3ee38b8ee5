/** Tables for the arbitration terms, their changes, the witness's record, and the resources that a loser must stop. */

import { describe, expect, it } from 'vitest';
import { mayRunExclusive, stopsWithoutWin } from '../../src/health/exclusive.ts';
import { readRecord, recordKey, recordText } from '../../src/member/witness/record.ts';
import { applyWitness, configureArbitration, enterArbitration } from '../../src/replicated/apply/nodes/arbitration.ts';
import type { Terms, WitnessMessage } from '../../src/replicated/messages/witness-messages.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import type { Proposal } from '../../src/replicated/state/cluster-state.ts';
import {
  awaitsWatchdog,
  couldContinue,
  FENCING_TERMS,
  hasCastingVote,
  possibleWitnesses,
  promiseOf,
  selfFencingMs,
  usesWitness,
  witnessFor,
} from '../../src/replicated/state/witness-terms.ts';
import { rules } from './rules.ts';
import {
  bookmarked,
  CACHE,
  cluster,
  codeOf,
  DATA,
  DUMMY,
  eventsOf,
  LOCATION,
  operation,
  promisedBy,
  reportOf,
  type Situation,
  TO_BETA,
  termsOf,
  WATCHDOG,
  WEB,
  witnessWith,
} from './situation.ts';

const OTHER = { ...LOCATION, url: 'https://other' };
const changing = (terms: Partial<Terms>, storedOn: string[] = []) => ({ change: { terms: termsOf(terms), storedOn } });
const OWN_VOTE = { castingVote: 'alpha' };

rules<[Situation, string, number]>({
  'without a witness, the terms never keep a node from continuing': [[{}, 'continues', 0]],
  'without a casting vote, a node can count on continuing only if the record lists both nodes': [
    [{ terms: {} }, 'witness contends continues', 1],
    [{ arbitration: { recorded: ['alpha'] } }, 'witness contends', 1],
  ],
  'a node with the casting vote needs no record': [
    [{ terms: OWN_VOTE, arbitration: { recorded: [] } }, 'witness vote contends continues', 1],
  ],
  'a node cannot contend if its peer has the casting vote, or may have it': [
    [{ terms: { castingVote: 'beta' } }, 'witness', 1],
    [{ arbitration: changing({ castingVote: 'beta' }) }, 'witness', 1],
  ],
  'a casting vote that is being withdrawn no longer counts': [
    [{ terms: OWN_VOTE, arbitration: changing({}) }, 'witness contends continues', 1],
  ],
  'a witness that is being removed still counts': [
    [{ arbitration: changing({ witness: null }) }, 'witness contends continues', 1],
  ],
  'a node cannot contend while its peer may use another witness': [
    [{ arbitration: changing({ witness: OTHER }) }, 'witness', 2],
    [{ arbitration: changing({ witness: { ...LOCATION, backend: 's3' } }) }, 'witness', 2],
  ],
  'a change of the timeout does not make it another witness': [
    [{ terms: { witness: { ...LOCATION, timeoutMs: 1 } }, arbitration: changing({}) }, 'witness contends continues', 1],
  ],
})((situation, expected, storeCount) => {
  const { state } = cluster(situation);
  const facts = {
    witness: usesWitness(state),
    vote: hasCastingVote(state, 'alpha'),
    contends: witnessFor(state, 'alpha')?.timeoutMs === LOCATION.timeoutMs,
    continues: couldContinue(state, 'alpha'),
  };
  const names = Object.entries(facts).flatMap(([name, holds]) => (holds ? [name] : []));
  expect([names.join(' '), possibleWitnesses(state).length]).toEqual([expected, storeCount]);
});

const measured = (measuredResetMs: number): Situation => {
  const watchdog = { ...WATCHDOG, measuredResetMs };
  return { terms: { watchdogs: { alpha: watchdog } }, arbitration: { reports: { alpha: reportOf({ watchdog }) } } };
};
const { terms: PROMISE = {}, arbitration: ARMED = {} } = promisedBy('alpha');

it.each<[string, Situation, boolean, boolean, number | null]>([
  ['no promise', { arbitration: ARMED }, false, false, null],
  ['an armed promise', promisedBy('alpha'), true, false, 7700],
  ['a promise that is not reported armed', { terms: PROMISE }, true, true, null],
  [
    'a promise that is being withdrawn',
    { terms: PROMISE, arbitration: { ...ARMED, ...changing({}) } },
    true,
    false,
    null,
  ],
  ['a proposed promise', { arbitration: changing(PROMISE) }, true, true, null],
  ['a measured reset', measured(4000), true, false, 5500],
  ['a reset that was measured too early', measured(1), true, false, 4400],
])('with %s, the node and its peer rely on the watchdog as listed', (_, situation, isBound, waits, ms) => {
  const { state } = cluster(situation);
  const fencedAfterMs = selfFencingMs(state, 'alpha');
  expect([promiseOf(state, 'alpha') !== null, awaitsWatchdog(state, 'alpha')]).toEqual([isBound, waits]);
  expect(fencedAfterMs).toEqual(ms && expect.closeTo(ms, -1));
});

const REPLICA = { resources: DATA };
const UNPROBED = 'constraints: [{ locate: web, prefer: beta, discovery: never }]';

it.each<[string, Situation, boolean]>([
  ['only stopped resources', { on: { 'web@alpha': { state: 'migrating', pending: [operation('stop')] } } }, false],
  ['a running resource', { resources: `${WEB}, ${CACHE}`, on: { 'web@beta': 'started' } }, true],
  ['an unprobed resource', { on: { 'web@beta': null } }, true],
  ['a resource that is never probed', { more: UNPROBED, on: { 'web@beta': null } }, false],
  ['a removed resource', { on: { 'old@beta': 'started' } }, true],
  [
    'an arriving migration',
    { on: { 'web@alpha': { pending: [operation('monitor'), operation('migrateTo', TO_BETA)] } } },
    true,
  ],
  ['a clone', { resources: CACHE, on: { 'cache@beta': 'failed' } }, false],
  ['a replica', { ...REPLICA, on: { 'data@beta': { state: 'started', pending: [operation('monitor')] } } }, false],
  ['a failed replica', { ...REPLICA, on: { 'data@beta': 'failed' } }, true],
  [
    'a pending promotion',
    { ...REPLICA, on: { 'data@beta': { state: 'started', pending: [operation('monitor'), operation('promote')] } } },
    true,
  ],
])('a node with %s may run an exclusive resource: $2', (_, situation, expected) => {
  expect(mayRunExclusive(cluster(situation), 'beta')).toBe(expected);
});

it.each<[string, Situation, boolean]>([
  ['its peer needs a fence device', { terms: {} }, false],
  ['it has promised its watchdog', promisedBy('alpha'), true],
  ['only its peer has promised', promisedBy('beta'), false],
  [
    'a resource moves without fencing',
    { terms: {}, more: witnessWith(), resources: `${WEB}, free: { ${DUMMY}, requires: quorum }` },
    true,
  ],
  ['a resource may run twice', { terms: {}, resources: `free: { ${DUMMY}, requires: nothing }` }, false],
])('a loser stops its resources if %s: $2', (_, situation, expected) => {
  expect(stopsWithoutWin(cluster(situation), 'alpha')).toBe(expected);
});

describe('the record', () => {
  const { state } = cluster({ terms: {} });
  const BOTH = ['alpha', 'beta'];
  const valid = JSON.parse(recordText(state, { generation: 5, floor: 5, members: BOTH, nonce: '' })) as object;

  it.each<[object | string | null, string | null, readonly string[], number]>([
    [{}, null, BOTH, 5],
    [{ generation: 6, members: ['beta'], floor: 6 }, null, ['beta'], 6],
    [{ installations: { alpha: 'alpha', beta: 'earlier' } }, null, ['alpha'], 5],
    [{ installations: { alpha: 'earlier', beta: 'beta' } }, 'installation-replaced', [], 5],
    [{ generation: 7, floor: 6 }, 'disk-outdated', [], 7],
    [{ generation: 4 }, 'record-outdated', [], 5],
    [{ generation: 9, cluster: 'theirs' }, 'record-foreign', [], 5],
    [{ generation: Number.MAX_SAFE_INTEGER }, 'record-corrupt', [], 5],
    [{ unknownKey: 1 }, 'record-corrupt', [], 5],
    ['{', 'record-corrupt', [], 5],
    [null, 'record-missing', [], 5],
  ])('with %j has the problem %s, and lets %j win', (changes, problem, members, generation) => {
    const text = typeof changes === 'string' ? changes : JSON.stringify({ ...valid, ...changes });
    const reading = readRecord(state, 'alpha', changes === null ? null : { text, version: 'v' });
    const derived = { version: changes && 'v', isNewer: generation > 5, isForeign: problem === 'record-foreign' };
    expect({ ...reading, problem: codeOf(reading.problem) }).toEqual({ problem, members, generation, ...derived });
  });

  it('is named after the beginning of the identity', () => {
    expect(recordKey(cluster({ arbitration: { cluster: 'f'.repeat(64) } }).state)).toBe(`nyx-${'f'.repeat(16)}`);
  });
});

describe('a witness message', () => {
  const BROKEN = reportOf({ witness: { location: LOCATION, problem: 'down' } });
  const STORED = { kind: 'stored', id: 'new' } as const;
  const RECOVERED = { isRecoveryUnrecorded: true };
  const last = (terms: Partial<Terms>) => ({ ...changing({ id: 'new', ...terms }, ['beta']), ...RECOVERED });
  const BOTH = { recorded: ['alpha', 'beta'] };
  const SILENT = { kind: 'self-fenced', target: 'beta', silentMs: 1 } as const;
  const CHANGED = 'terms-changed';

  rules<[WitnessMessage['step'], Situation, object, string]>({
    'stores the report of its sender, and logs a problem only when it begins': [
      [{ kind: 'report', report: reportOf() }, {}, { reports: { alpha: reportOf() } }, ''],
      [{ kind: 'report', report: BROKEN }, {}, { reports: { alpha: BROKEN } }, 'witness-unusable'],
      [{ kind: 'report', report: BROKEN }, { arbitration: { reports: { alpha: BROKEN } } }, {}, ''],
    ],
    'proposes new terms only if no change is pending, and never lowers the generation': [
      [
        { kind: 'propose', terms: termsOf({ id: 'new' }), generation: 6 },
        {},
        { generation: 6, ...changing({ id: 'new' }) },
        CHANGED,
      ],
      [
        { kind: 'propose', terms: termsOf({ id: 'new' }), generation: 0 },
        { arbitration: changing({}) },
        { generation: 5, ...changing({}) },
        '',
      ],
    ],
    'withdraws only the change that it names': [
      [{ kind: 'withdraw', id: 'new' }, { arbitration: last({}) }, { terms: termsOf(), change: null }, CHANGED],
      [{ kind: 'withdraw', id: 'old' }, { arbitration: last({}) }, last({}), ''],
    ],
    'that confirms other terms than the pending ones is ignored': [
      [STORED, {}, { change: null }, ''],
      [STORED, { arbitration: last({ id: 'other' }) }, { change: { storedOn: ['beta'] } }, ''],
    ],
    'of one node does not complete a change, even if it is repeated': [
      [STORED, { arbitration: changing({ id: 'new' }) }, { change: { storedOn: ['alpha'] } }, ''],
      [STORED, { arbitration: changing({ id: 'new' }, ['alpha']) }, { change: { storedOn: ['alpha'] } }, ''],
    ],
    'of the second node completes a change, and the record of the same witness stays valid': [
      [STORED, { arbitration: last({}) }, { terms: { id: 'new' }, change: null, ...BOTH }, CHANGED],
      [STORED, { terms: OWN_VOTE, arbitration: last({}) }, BOTH, CHANGED],
    ],
    'that completes a change of the witness invalidates the record': [
      [STORED, { arbitration: last({ witness: OTHER }) }, { recorded: [] }, CHANGED],
    ],
    'that gives a casting vote logs it, and invalidates the record': [
      [STORED, { arbitration: last(OWN_VOTE) }, { recorded: [] }, `casting-vote-given ${CHANGED}`],
    ],
    'does not log a casting vote that is unchanged, or given for a shutdown': [
      [STORED, { terms: OWN_VOTE, arbitration: last(OWN_VOTE) }, {}, CHANGED],
      [STORED, { arbitration: last({ ...OWN_VOTE, departing: 'beta' }) }, {}, CHANGED],
    ],
    'logs the return to fencing only if there was a witness': [
      [STORED, { arbitration: last({ witness: null }) }, { recorded: [] }, `arbitration-by-fencing ${CHANGED}`],
      [STORED, { terms: { witness: null }, arbitration: last({ witness: null }) }, {}, CHANGED],
    ],
    'of a record with one member is a win': [
      [
        { kind: 'written', generation: 6, members: ['alpha'] },
        {},
        { generation: 6, recorded: ['alpha'] },
        'witness-won',
      ],
    ],
    'of a record with both members shows that the witness is ready, and never lowers the generation': [
      [{ kind: 'written', generation: 4, members: BOTH.recorded }, {}, { generation: 5 }, 'witness-ready'],
    ],
    'of a renewal only raises the generation': [
      [{ kind: 'renewed', generation: 6 }, {}, { generation: 6, ...BOTH }, ''],
      [{ kind: 'renewed', generation: 4 }, {}, { generation: 5 }, ''],
    ],
    'of a foreign write is logged': [[{ kind: 'foreign-write', how: 'deleted' }, {}, {}, 'record-deleted']],
    'counts the watchdog as fencing only while the peer is absent': [
      [SILENT, { beta: 'lost' }, {}, 'self-fenced'],
      [SILENT, { beta: 'pending' }, {}, 'self-fenced'],
      [SILENT, { beta: 'joining' }, {}, ''],
    ],
  })((step, situation, arbitration, expected) => {
    const context = cluster({ terms: {}, ...situation });
    applyWitness(context, { type: 'witness', epoch: 'epoch', step });
    expect(context.state.arbitration).toMatchObject(arbitration);
    expect([...eventsOf(context), ...context.consequences.map(({ type }) => type)].join(' ')).toBe(expected);
    expect(context.state.nodes[1]?.condition === 'fenced').toBe(expected === 'self-fenced');
  });

  it("changes nothing without a witness, and names the peer's loss as the cause of a win", () => {
    const [plain, won] = [cluster(), cluster({ terms: {}, ...bookmarked({ 'node alpha': 2, 'node beta': 3 }) })];
    for (const context of [plain, won])
      applyWitness(context, {
        type: 'witness',
        epoch: 'epoch',
        step: { kind: 'written', generation: 6, members: ['alpha'] },
      });
    expect([plain.state, reportingOf(won.state).journal[0]?.cause]).toEqual([cluster().state, 3]);
  });
});

const PROMISES = { alpha: WATCHDOG, beta: WATCHDOG };
const LEAVING = { watchdogs: PROMISES, departing: 'beta' };
const SURVIVING = { ...OWN_VOTE, watchdogs: { beta: WATCHDOG } };

rules<[Situation, string, boolean, Partial<Terms>, boolean]>({
  'two nodes that meet again keep their promises, end a departure, and must write the record again': [
    [{ terms: LEAVING }, 'alpha beta', false, { watchdogs: PROMISES }, true],
  ],
  'a lone survivor gets the casting vote, and is released from its own promise': [
    [{ terms: LEAVING }, 'alpha', false, SURVIVING, false],
  ],
  'a recovered node relies on no promise, because its peer may have won and withdrawn it': [
    [{ terms: LEAVING }, 'alpha', true, OWN_VOTE, false],
  ],
  'a recovered node uses the witness of a pending change, which must be stored again': [
    [{ terms: { witness: null }, arbitration: changing({}, ['alpha']) }, 'alpha', true, OWN_VOTE, false],
  ],
  'a lone survivor gets no casting vote from terms without a witness': [
    [{ terms: { witness: null, departing: 'beta' }, more: witnessWith() }, 'alpha', false, { witness: null }, false],
  ],
  'a new primary partition leaves the terms unchanged if no witness is configured or in use': [
    [{ terms: { witness: null, departing: 'beta' } }, 'alpha beta', false, { witness: null, departing: 'beta' }, false],
  ],
})((situation, members, isRecovery, terms, isRecordOutdated) => {
  const context = cluster(situation);
  enterArbitration(context, members.split(' '), isRecovery);
  expect(context.state.arbitration?.terms).toEqual(termsOf(terms));
  expect(context.state.arbitration?.change).toEqual(situation.arbitration ? changing(terms).change : null);
  expect(context.state.arbitration?.recorded.length).toBe(isRecordOutdated ? 0 : 2);
});

it('a node that has won and fenced keeps the fencing terms that its peer may follow', () => {
  const context = cluster({ arbitration: changing({ witness: null }) });
  enterArbitration(context, ['alpha'], false);
  expect(context.state.arbitration).toMatchObject({ terms: OWN_VOTE, ...changing({ witness: null }) });
});

rules<[Situation, string | undefined, object | undefined]>({
  'a cluster that never had a witness has no terms': [[{}, undefined, undefined]],
  'the first witness creates an identity, and begins with fencing terms': [
    [
      { more: witnessWith() },
      undefined,
      { cluster: expect.stringMatching(/^\w{64}$/), generation: 0, terms: FENCING_TERMS },
    ],
  ],
  'a restored identity is used only if the cluster has none': [
    [{ more: witnessWith() }, 'restored', { cluster: 'restored' }],
    [{ terms: {} }, 'restored', { cluster: 'ours', terms: termsOf() }],
  ],
  'a third node ends the terms, but not the identity or the generation': [
    [{ terms: {}, nodeCount: 3 }, 'restored', { cluster: 'ours', generation: 5, terms: FENCING_TERMS, recorded: [] }],
  ],
})((situation, witnessIdentity, expected) => {
  const context = cluster(situation);
  configureArbitration(context, context.configuration, { commandId: '', at: '', witnessIdentity } as Proposal);
  expect({ arbitration: context.state.arbitration }).toMatchObject({ arbitration: expected });
});
