/** Tables for `agreement/primary-component.ts`: whose state wins, who is refused, and which role the members get. */
import { expect, it } from 'vitest';
import { divergenceOf } from '../../src/replicated/agreement/divergence.ts';
import { agree, forceAgreement, nextComponent } from '../../src/replicated/agreement/primary-component.ts';
import type { ComponentRecord, Summary } from '../../src/replicated/messages/messages.ts';
import { emptyState } from '../../src/replicated/state/cluster-state.ts';
import { phraseText } from '../../src/reporting/phrases.ts';
import { component, LIVE, NODES, summary } from '../core/summaries.ts';
import { rules } from './rules.ts';
import { environment } from './situation.ts';

type Changes = Partial<Summary>;

const placed = (changes: Partial<ComponentRecord>): Changes => ({
  component: { ...component(1, 'alpha', 'beta'), ...changes },
});
const casting = (hasCastingVote: boolean) => ({ witness: { hasCastingVote } }) as Changes;
const peer = (state: Summary['absent'][number]['state']): Changes => ({
  absent: [
    { name: 'gamma', state: 'fenced', incarnation: 1 },
    { name: 'beta', state, incarnation: 1 },
  ],
});
const lineage = (...digests: string[]): Changes => ({
  lineage: digests.map((digest, index) => ({ sequence: index + 1, digest })),
});
const SURVIVOR: Changes = { component: component(2, 'alpha') };
const pair = (alpha: Changes, beta: Changes) => [summary('alpha', alpha), summary('beta', beta)];

it.each<[string, Changes, Changes]>([
  ['a bootstrapped replica', {}, { bootstrap: null, component: component(9) }],
  ['the later majority', placed({ majority: { ringSeq: 1, change: 1 } }), placed({ recoveries: 1 })],
  [
    'the majority of a later ring',
    placed({ majority: { ringSeq: 2, change: 0 } }),
    placed({ majority: { ringSeq: 1, change: 5 } }),
  ],
  ['the chosen data', placed({ lastDataChoiceMs: 1 }), placed({ recoveries: 2, ringSeq: 5 })],
  ['the later recovery', placed({ recoveries: 2 }), placed({ recoveries: 1, ringSeq: 5 })],
  ['the later record', placed({ change: 1 }), LIVE],
  ['a live replica', { ...LIVE, hasFault: true }, { revision: 99 }],
  ['a replica without a fault', {}, { hasFault: true, primaryRevision: 9 }],
  ['the longer history in the primary partition', { primaryRevision: 2 }, { revision: 9 }],
  ['the longer history', { revision: 2 }, {}],
  [
    'the running one of two survivors',
    { ...casting(true), ...LIVE },
    { ...casting(true), ...placed({ recoveries: 1 }) },
  ],
  [
    'the survivor with more recoveries',
    { ...casting(true), ...placed({ recoveries: 2 }) },
    { ...casting(true), generation: 9, component: { ...component(7), recoveries: 1 } },
  ],
  [
    'the survivor that wrote the record last',
    { ...casting(true), generation: 2 },
    { ...casting(true), generation: 1, component: component(7) },
  ],
  [
    'the later record over one casting vote',
    { ...casting(false), component: component(7) },
    { ...casting(true), ...LIVE },
  ],
])('the source is %s, in either order', (_, winner, loser) => {
  expect([agree(pair(winner, loser)), agree(pair(loser, winner))]).toMatchObject([
    { source: 'alpha' },
    { source: 'beta' },
  ]);
});

it.each<[string, Changes, object]>([
  ['the same epoch and revision', LIVE, { inSync: ['alpha', 'beta'], behind: [], live: true }],
  ['a fault', { ...LIVE, hasFault: true }, { inSync: ['alpha'], behind: ['beta'] }],
  [
    'another origin',
    { bootstrap: { digest: 'g', author: 'beta', documentDigest: 'd' } },
    { refused: [{ code: 'NYX_CLUSTER_CREATED_SEPARATELY' }], behind: [] },
  ],
  ['no state', { bootstrap: null }, { refused: [], behind: ['beta'] }],
  ['a lower feature level', { featureLevel: 0 }, { refused: [{ code: 'NYX_CLUSTER_OLDER_MEMBER' }] }],
  [
    'a further setting',
    { shared: { cluster: 'nyx', port: '1' } },
    { refused: [{ code: 'NYX_CLUSTER_SETTINGS_DIFFER' }] },
  ],
])('a member with %s is treated accordingly', (_, beta, expected) => {
  const alpha = { ...lineage('one', 'two'), ...LIVE };
  expect(agree(pair(alpha, beta === LIVE ? alpha : beta))).toMatchObject({ partitionRole: 'primary', ...expected });
});

it.each<[string, Changes, object | undefined]>([
  ['another version', lineage('one', 'other'), { first: 2, last: 2 }],
  ['a further version of the same partition', lineage('one', 'two', 'three'), undefined],
  [
    'further versions of an older partition',
    { ...lineage('one', 'two', 'three', 'four'), component: component(0) },
    { first: 3, last: 4 },
  ],
  ['fewer versions of an older partition', { component: component(0) }, undefined],
])('a member with %s saves exactly the versions that it would lose', (_, beta, expected) => {
  const own = summary('beta', beta);
  const empty = emptyState();
  const state = {
    ...empty,
    committed: { ...empty.committed, lineage: [...own.lineage] },
    primary: { ...empty.primary, component: own.component },
  };
  const source = summary('alpha', { ...lineage('one', 'two'), ...LIVE });
  const divergence = divergenceOf({ state, isLive: false }, source, environment.digest);
  expect(divergence?.versions).toEqual(expected && { code: 'versions', parameters: expected });
});

const names = { node: 'alpha', peer: 'beta' };
const mayBeNewer = { reason: phraseText('peer-may-be-newer', names), lastSurvivor: null };

rules<[Changes, string | object]>({
  'a lone node must fence a peer that is lost or unknown before it continues': [
    [{ ...LIVE, ...peer('lost') }, 'contender'],
    [LIVE, 'contender'],
  ],
  'a lone node without fencing continues at once': [[{ ...LIVE, ...peer('lost'), fencing: false }, 'primary']],
  'a running node continues after the graceful shutdown of its peer': [
    [{ ...LIVE, ...peer('left'), mayBeFabricFenced: true }, 'primary'],
    [{ ...LIVE, ...peer('left'), isListening: true, nodeListConflict: 'conflict' }, 'primary'],
  ],
  'a node continues beside a peer without a manager, unless that peer may have fabric-fenced it': [
    [{ ...LIVE, ...peer('without-manager') }, 'primary'],
    [{ ...LIVE, ...peer('without-manager'), mayBeFabricFenced: true }, 'contender'],
  ],
  'a lone node does not continue if its disk names the peer as the survivor': [
    [{ ...LIVE, ...peer('fenced'), survivorOnDisk: 'beta' }, 'non-primary'],
    [{ ...peer('lost'), isResumed: true, survivorOnDisk: 'beta' }, mayBeNewer],
  ],
  'a lone node is a minority without the two-node rule': [
    [{ ...LIVE, ...peer('fenced'), twoNode: false }, 'non-primary'],
  ],
  'a lone node continues during a change of the node list only if every proposed list allows it': [
    [{ ...LIVE, ...peer('fenced'), proposedNodes: [NODES.slice(0, 1), NODES] }, 'non-primary'],
    [{ ...LIVE, ...peer('fenced'), ...SURVIVOR, proposedNodes: [NODES] }, 'primary'],
  ],
  'with a witness, a lone node continues without a win only if it has the casting vote': [
    [{ ...LIVE, ...peer('fenced'), ...casting(false) }, 'contender'],
    [{ ...LIVE, ...peer('lost'), ...casting(true) }, 'primary'],
  ],
  'a restarted node waits for the witness even with the casting vote': [
    [
      { ...peer('lost'), ...casting(true) },
      { needsWin: 'alpha', reason: phraseText('awaits-witness', names) },
    ],
  ],
  'a node that has resumed its state contends like a running one': [
    [{ ...peer('lost'), isResumed: true }, 'contender'],
  ],
  'a restarted node that is not the last survivor waits, because its peer may have a newer state': [
    [peer('fenced'), mayBeNewer],
    [{ ...peer('fenced'), component: component(2, 'beta') }, mayBeNewer],
    [{ ...peer('lost'), isListening: true }, mayBeNewer],
  ],
  'the last survivor continues alone after a restart': [[{ ...SURVIVOR, ...peer('lost') }, 'primary']],
  'a restarted survivor waits if its peer is in the ring, or may have run unobserved': [
    [
      { ...SURVIVOR, ...peer('without-manager') },
      { lastSurvivor: 'alpha', reason: phraseText('last-survivor', names) },
    ],
    [
      { ...SURVIVOR, ...peer('lost'), unobservedPeers: ['beta'] },
      { lastSurvivor: 'alpha', unobservedPeer: 'beta' },
    ],
  ],
  'a restarted survivor waits while it listens for its peer, or while the node lists conflict': [
    [{ ...SURVIVOR, ...peer('lost'), isListening: true }, { heldBy: 'listening' }],
    [
      { ...SURVIVOR, ...peer('lost'), nodeListConflict: 'conflict' },
      { heldBy: 'node-list-conflict', reason: 'conflict' },
    ],
  ],
})((changes, outcome) => {
  const expected = typeof outcome === 'string' ? { partitionRole: outcome } : { kind: 'waiting', ...outcome };
  expect(agree([summary('alpha', changes)])).toMatchObject(expected);
});

it.each<[string, Changes, Changes, object]>([
  ['all of two', {}, {}, { partitionRole: 'primary' }],
  ['two of three', { nodes: NODES }, {}, { reason: phraseText('not-created', { needsAll: true, missing: ['gamma'] }) }],
  ['two of three without wait-for-all', { nodes: NODES, waitForAll: false }, {}, { partitionRole: 'primary' }],
  [
    'half of the votes',
    { nodes: NODES.map((node) => ({ ...node, votes: node.id === 3 ? 2 : 1 })), waitForAll: false },
    {},
    { kind: 'waiting' },
  ],
  [
    'different files',
    {},
    { file: { path: '', digest: 'e', document: null } },
    { kind: 'waiting', refused: [{ name: 'alpha' }, { name: 'beta' }] },
  ],
  ['one that listens', {}, { isListening: true }, { heldBy: 'listening' }],
])('a bootstrap with %s has the listed outcome, which no operator can force', (_, alpha, beta, expected) => {
  const summaries = pair({ ...alpha, bootstrap: null }, { ...beta, bootstrap: null });
  expect([agree(summaries), forceAgreement(summaries)]).toMatchObject([expected, expected]);
});

it('a running member does not wait for one that listens for former nodes', () => {
  expect(agree(pair(LIVE, { isListening: true, nodeListConflict: 'conflict' }))).toMatchObject({
    partitionRole: 'primary',
  });
});

it('nothing is agreed without members', () => {
  const waiting = { kind: 'waiting', reason: phraseText('no-member') };
  expect([agree([]), forceAgreement([])]).toMatchObject([waiting, waiting]);
});

it.each([
  [6, 0, true, { ringSeq: 6, change: 0, majority: { ringSeq: 6, change: 0 } }],
  [5, 2, true, { ringSeq: 5, change: 3, majority: { ringSeq: 5, change: 3 } }],
  [4, 9, false, { ringSeq: 5, change: 3, majority: { ringSeq: 5, change: 0 } }],
])('the record of ring %i and change %i sorts after its predecessor', (ringSeq, change, isOfMajority, expected) => {
  const latest = { ...component(5), change: 2, lastDataChoiceMs: 1, recoveries: 2 };
  const next = nextComponent(latest, { ringSeq, change, recoveries: 1, members: ['alpha'] }, isOfMajority);
  expect(next).toEqual({ ...expected, lastDataChoiceMs: 1, recoveries: 3, members: ['alpha'] });
});
