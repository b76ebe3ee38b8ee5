/** Tables for the rules that give a partition authority: `authority`, `durability`, `ownership` and `replacement`. */
import { describe, expect, it } from 'vitest';
import {
  commitRefusal,
  denialOf,
  type Partition,
  type PartitionIntent,
  votesOf,
  wouldHaveQuorum,
} from '../../src/replicated/rules/authority.ts';
import { isDurable, isMembershipDurableFor } from '../../src/replicated/rules/durability.ts';
import { expireOwnership, updateOwnership } from '../../src/replicated/rules/ownership.ts';
import { replacementRefusal } from '../../src/replicated/rules/replacement.ts';
import { type Instance, instanceRecord } from '../../src/replicated/state/instance.ts';
import { denialRefusal } from '../../src/reporting/denials.ts';
import { refusalFor } from '../../src/reporting/refusals.ts';
import {
  cluster,
  componentOf,
  configurationOf,
  DUMMY,
  MAINTENANCE,
  promisedBy,
  REQUESTED,
  type Situation,
  WATCHDOG,
} from './situation.ts';

const OWNER: Situation = { on: { 'web@alpha': { ownership: { start: 'released', promote: 'none' } } } };
const NOTHING: Situation = { resources: `web: { ${DUMMY}, requires: nothing }` };
const UNARMED: Situation = { terms: { watchdogs: { alpha: WATCHDOG } } };
const SELF_FENCING: Situation = { nodeCount: 3, more: 'watchdog: { timeout: 5s, self-fencing: true }' };
const [WITNESS, QUORUM, PEER] = ['witness-not-won', 'no-quorum', 'peer-not-fenced'];

describe('a partition', () => {
  it.each<[string, Situation, Partial<Partition>, readonly (string | null)[]]>([
    ['that is primary', {}, {}, [null, null, null, null]],
    ['that is inquorate', {}, { quorate: false }, [QUORUM, QUORUM, QUORUM, QUORUM]],
    ['that is not primary', { role: 'non-primary' }, {}, [QUORUM, QUORUM, QUORUM, QUORUM]],
    ['that contends by fencing', { role: 'contender', beta: 'lost' }, {}, [null, null, PEER, PEER]],
    ['that contends at the witness', { role: 'contender', terms: {} }, {}, [null, WITNESS, WITNESS, WITNESS]],
    ['with a witness and both members', { terms: {} }, {}, [null, null, null, null]],
    [
      'with a witness whose record names a lost member',
      { terms: {}, beta: 'lost' },
      {},
      [null, null, WITNESS, WITNESS],
    ],
    ['that has won', { terms: {}, beta: 'lost', primary: componentOf('alpha') }, {}, [null, null, null, null]],
    ['without a witness that has lost a member', { beta: 'lost' }, {}, [null, null, null, null]],
    ['that is frozen', {}, { isFrozen: true }, ['frozen', 'frozen', 'frozen', 'frozen']],
    [
      'that is frozen, with a request',
      { beta: { fenceRequests: REQUESTED } },
      { isFrozen: true },
      [null, null, 'frozen', 'frozen'],
    ],
  ])('%s may query power, fence, unfence and commit as listed', (_, situation, facts, denials) => {
    const kinds = ['query-power', 'fence', 'unfence', 'commit'] as const;
    expect(kinds.map((kind) => denialOf({ ...cluster(situation), ...facts }, { kind }))).toEqual(denials);
  });

  it.each<[string, Situation, readonly (string | null)[]]>([
    ['a resource', {}, [null, PEER, QUORUM]],
    ['a resource that it owns', OWNER, [null, null, null]],
    ['a resource that requires nothing', NOTHING, [null, null, null]],
    ['a resource, with a witness', { terms: {} }, [null, WITNESS, QUORUM]],
    ['its own resource, with a promise', { ...OWNER, ...promisedBy('alpha') }, [null, WITNESS, WITNESS]],
    ["its own resource, with the peer's promise", { ...OWNER, ...promisedBy('beta') }, [null, null, null]],
    ['a resource that requires nothing, with a promise', { ...NOTHING, ...promisedBy('alpha') }, [null, null, null]],
    ['a resource before its watchdog is armed', UNARMED, ['watchdog-not-armed', WITNESS, WITNESS]],
    ['its own resource before its watchdog is armed', { ...UNARMED, ...OWNER }, [null, WITNESS, WITNESS]],
    ['its own resource, with self-fencing', { ...SELF_FENCING, ...OWNER }, [null, null, QUORUM]],
    [
      'a resource while the peer may resume',
      { primary: { survivorOnDisk: 'beta' } },
      ['membership-not-durable', PEER, QUORUM],
    ],
  ])('may start %s as listed for a primary, a contender and a minority', (_, situation, denials) => {
    const intent: PartitionIntent = { kind: 'start', resource: 'web', node: 'alpha' };
    const roles = ['primary', 'contender', 'non-primary'] as const;
    expect(roles.map((role) => denialOf(cluster({ ...situation, role }), intent))).toEqual(denials);
    expect(denialOf({ ...cluster(situation), configuration: null }, intent)).toBe('membership-not-durable');
  });

  it('refuses a change with the lost nodes, and says whether maintenance mode prevents their fencing', () => {
    const contender: Situation = { role: 'contender', beta: 'lost' };
    expect(commitRefusal(cluster())).toBeNull();
    expect(commitRefusal(cluster(contender))).toEqual(denialRefusal('peer-not-fenced', ['beta'], false));
    expect(commitRefusal({ ...cluster(contender), configuration: null })).toEqual(commitRefusal(cluster(contender)));
    expect(commitRefusal(cluster({ ...contender, more: MAINTENANCE }))).toEqual(
      denialRefusal('peer-not-fenced', ['beta'], true),
    );
  });
});

it.each([
  [[1, 1, 1], ['alpha'], 1, false],
  [[1, 1, 1], ['alpha', 'gamma'], 2, true],
  [[2, 1, 1], ['alpha'], 2, false],
  [[3, 1, 1], ['alpha'], 3, true],
])('of the votes %j, %j have %i, and quorum: %s', (votes, voters, count, isQuorate) => {
  const three = configurationOf({ nodeCount: 3 });
  const configuration = { ...three, nodes: three.nodes.map((node, index) => ({ ...node, votes: votes[index] ?? 0 })) };
  expect([votesOf(configuration, voters), wouldHaveQuorum(configuration, { voters })]).toEqual([count, isQuorate]);
  expect(wouldHaveQuorum(configurationOf({}), { voters: ['alpha'] })).toBe(true);
});

it.each([
  [null, false, 1],
  [2, false, 1],
  [3, true, 1],
  [3, false, 2],
] as const)('with %s nodes, recovered: %s, a change needs %i disks', (nodeCount, isRecovered, needed) => {
  const configuration = nodeCount && configurationOf({ nodeCount });
  const durable = [[], ['alpha'], ['alpha', 'beta']].map((disks) => isDurable(configuration, isRecovered, { disks }));
  expect(durable.indexOf(true)).toBe(needed);
});

it.each<[string, Situation, boolean]>([
  ['no disk names a last survivor', {}, true],
  ["the peer's disk names it the last survivor", { primary: { survivorOnDisk: 'beta' } }, false],
  ['its own disk names it the last survivor', { primary: { survivorOnDisk: 'alpha' } }, true],
  ['it is the only member', { primary: { ...componentOf('alpha'), survivorOnDisk: 'beta' } }, true],
  ['a majority has stored the members', { nodeCount: 3, primary: { recordedOn: ['beta', 'gamma'] } }, true],
  ['a minority has stored the members', { nodeCount: 3, primary: { recordedOn: ['alpha'] } }, false],
  ['it is on an earlier record', { nodeCount: 3, alpha: { isOnRecord: true }, primary: { recordedOn: [] } }, true],
  ['a minority was recovered', { nodeCount: 3, primary: { ...componentOf('alpha'), recordedOn: [] } }, true],
])('later partitions know of a node if %s: $2', (_, situation, isKnown) => {
  const { state, configuration } = cluster(situation);
  expect(isMembershipDurableFor(state, configuration, 'alpha')).toBe(isKnown);
});

describe('ownership', () => {
  const owning = (words: string) => {
    const [start, promote] = words.split(' ');
    return { start, promote } as Instance['ownership'];
  };

  it.each([
    ['none none', 'started', true, 'active none'],
    ['none none', 'started', false, 'none none'],
    ['none none', 'promoted', true, 'active active'],
    ['none none', 'promoted', false, 'none none'],
    ['none none', 'stopped', true, 'none none'],
    ['active active', 'started', true, 'active released'],
    ['active active', 'stopped', true, 'released released'],
    ['active active', 'failed', false, 'active active'],
  ] as const)(
    'of %s, after a result with the state %s and the success %s, is %s',
    (before, current, isSuccess, after) => {
      const { state } = cluster({ on: { 'web@alpha': { state: current, ownership: owning(before) } } });
      const instance = instanceRecord(state, { resource: 'web', node: 'alpha' });
      updateOwnership(instance, isSuccess);
      expect(instance.ownership).toEqual(owning(after));
    },
  );

  it('outlasts a membership change only where it is active on an online node', () => {
    const ownership = owning('active released');
    const { state } = cluster({ beta: 'joining', on: { 'web@alpha': { ownership }, 'web@beta': { ownership } } });
    expireOwnership(state);
    expect(state.instances.map((each) => each.ownership)).toEqual([owning('active none'), owning('none none')]);
  });
});

describe('the replacement of a host', () => {
  const node = 'beta';
  const refusalOf = (situation: Situation, name = node) => replacementRefusal(cluster(situation).state, name);
  const UNRECORDED = { isRecoveryUnrecorded: true };

  it.each<[Situation, 'replaced-node-online' | 'replaced-node-not-off' | 'replaced-node-may-win' | null]>([
    [{ beta: 'joining' }, 'replaced-node-online'],
    [{ beta: 'lost' }, 'replaced-node-not-off'],
    [{ beta: 'left', on: { 'web@beta': 'started' } }, 'replaced-node-not-off'],
    [{ beta: 'left' }, null],
    [{ beta: 'fenced', on: { 'web@beta': 'started' } }, null],
    [{ beta: 'fenced', terms: {} }, null],
    [{ beta: 'fenced', arbitration: UNRECORDED }, 'replaced-node-may-win'],
    [{ beta: 'fenced', arbitration: UNRECORDED, terms: { witness: null } }, null],
  ])('in %j has the refusal %s', (situation, name) => {
    expect(refusalOf(situation)).toEqual(name && refusalFor(name, { node }));
  });

  it.each([
    ['promotion', 'beta', true],
    ['promotion', 'alpha', false],
    ['maintenance', 'beta', false],
  ] as const)('with a %s override for %s would lose data: %s', (kind, on, isRefused) => {
    const { state } = cluster({ beta: 'fenced' });
    state.committed.overrides = [{ kind, node: on, resource: 'data', by: '', reason: '', at: '' }];
    const refusal = refusalFor('replaced-node-has-data', { node, resource: 'data' });
    expect(replacementRefusal(state, node)).toEqual(isRefused ? refusal : null);
  });

  it('needs a known node', () => {
    expect(refusalOf({}, 'delta')).toEqual(
      refusalFor('replaced-node-unknown', { node: 'delta', known: ['alpha', 'beta'] }),
    );
  });
});
