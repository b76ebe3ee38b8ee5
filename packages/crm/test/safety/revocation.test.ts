/** Tables for the commands that give and end access, and for the merge of the revocations of two partitions. */
import type { AccessState, StoredInvitation, StoredToken, UserCredentials } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import type { Agreed } from '../../src/replicated/agreement/primary-component.ts';
import { type AccessCommand, accessAfter } from '../../src/replicated/apply/commands/users.ts';
import { mergeRevocations, summarizeAccess } from '../../src/replicated/merge-revocations.ts';
import type { Summary } from '../../src/replicated/messages/messages.ts';
import { recordChange } from '../../src/replicated/state/access-history.ts';
import type { ClusterState } from '../../src/replicated/state/cluster-state.ts';
import { refusalFor } from '../../src/reporting/refusals.ts';
import { cluster } from './situation.ts';

type Role = UserCredentials['role'];

const put = (name: string, role: Role, changes = {}, secret = name): AccessCommand => ({
  ...{ type: 'put-user', user: { name, role, passwordDigest: secret, sessionSecret: secret }, replaces: null },
  ...changes,
});
const token = (name: string, changes: Partial<StoredToken> = {}, command = {}): AccessCommand => ({
  ...{ type: 'create-token', sessionSecret: changes.user ?? 'ada', createsOwner: false, ...command },
  token: { name, user: 'ada', role: 'viewer', sha256: name, parent: null, created: '', expires: null, ...changes },
});
const invite = (id: string, changes: Partial<StoredInvitation> = {}, sessionSecret = 'ada'): AccessCommand => ({
  type: 'create-invitation',
  sessionSecret,
  invitation: {
    id,
    user: 'ada',
    isOwned: true,
    sha256: id,
    parent: null,
    created: '1',
    expires: '5',
    keyId: '',
    node: null,
    ...changes,
  },
});
const use = (node: string, id = 'join'): AccessCommand => ({ type: 'use-invitation', id, node });
const setRole = (name: string, role: Role, changes = {}): AccessCommand => ({
  type: 'set-role',
  name,
  role,
  sessionSecret: `${name}-${role}`,
  ...changes,
});
const signOut = (name: string, sessionSecret = 'out'): AccessCommand => ({ type: 'end-sessions', name, sessionSecret });
const remove = (name: string): AccessCommand => ({ type: 'remove-user', name });
const revoke = (name: string): AccessCommand => ({ type: 'revoke-token', name });
const withdraw = (id: string): AccessCommand => ({ type: 'withdraw-invitation', id });

function commit(state: ClusterState, commands: readonly AccessCommand[], author = 'alpha'): void {
  for (const command of commands) {
    const change = accessAfter(state, command);
    if ('code' in change) expect.fail(change.code);
    Object.assign(state.committed, recordChange(state, change, author));
  }
}

function granted() {
  const context = cluster();
  const users = [put('ada', 'administrator'), put('bob', 'operator', { createdBy: 'ada' })];
  commit(context.state, [...users, token('parent'), token('child', { parent: 'parent' }), invite('join')]);
  return context;
}

/** Returns the credentials that differ from those of `granted`, as `-ended` and `+added`. */
function changesIn({ users, grants }: AccessState): string {
  const names = [
    ...users.map(({ name, role, createdBy }) => [name, role, createdBy].filter(Boolean).join(':')),
    ...grants.tokens.map(({ name }) => name),
    ...grants.invitations.map(({ id, node }) => (node ? `${id}:${node}` : id)),
  ];
  const before = ['ada:administrator', 'bob:operator:ada', 'parent', 'child', 'join'];
  const missing = (from: string[], list: string[], sign: string) =>
    list.filter((name) => !from.includes(name)).map((name) => sign + name);
  return [...missing(names, before, '-'), ...missing(before, names, '+')].join(' ');
}

describe('a command', () => {
  const changed = (name: string) => refusalFor('user-changed', { name });

  it.each<[readonly AccessCommand[], AccessCommand, string | object, string?]>([
    [[], put('eve', 'viewer'), '+eve:viewer', 'user-created'],
    [
      [],
      put('bob', 'viewer', { replaces: 'bob', createdBy: 'eve' }),
      '-bob:operator:ada +bob:viewer:ada',
      'user-updated',
    ],
    [[], put('bob', 'viewer', { replaces: 'old' }), changed('bob')],
    [
      [],
      setRole('ada', 'operator', { replaces: 'ada' }),
      '-ada:administrator -join +ada:operator',
      'user-role-changed',
    ],
    [[], setRole('bob', 'viewer', { replaces: 'old' }), changed('bob')],
    [[], signOut('ada'), '', 'user-signed-out'],
    [[], remove('ada'), '-ada:administrator -parent -child -join', 'user-deleted'],
    [[invite('root', { user: 'bob', isOwned: false })], remove('bob'), '-bob:operator:ada', 'user-deleted'],
    [[invite('root', { user: 'bob', isOwned: false })], signOut('bob'), '+root', 'user-signed-out'],
    [[], remove('eve'), refusalFor('unknown-user', { name: 'eve', known: ['ada', 'bob'] })],
    [[], token('new', { user: 'eve' }, { createsOwner: true }), '+eve:administrator +new', 'token-created'],
    [[], token('new', { user: 'bob' }, { createsOwner: true, sessionSecret: 'new' }), '+new', 'token-created'],
    [[], token('new', { user: 'eve' }, { sessionSecret: 'ada' }), changed('eve')],
    [[signOut('ada')], token('new'), changed('ada')],
    [[], token('new', { parent: 'revoked' }), changed('ada')],
    [
      [],
      token('new', { user: 'bob', role: 'administrator' }),
      refusalFor('role-above-owner', { user: 'bob', role: 'administrator', ownerRole: 'operator' }),
    ],
    [[], token('child'), refusalFor('token-exists', { name: 'child' })],
    [[invite('derived', { parent: 'child' })], revoke('parent'), '-parent -child', 'token-revoked'],
    [[], revoke('other'), refusalFor('unknown-token', { name: 'other' })],
    [[], invite('late', { created: '5' }), '-join +late', 'invitation-created'],
    [[], invite('new', {}, 'bob'), changed('ada')],
    [[], invite('new', { parent: 'revoked' }), changed('ada')],
    [[], invite('new', { replaces: 'beta' }), refusalFor('replaced-node-online', { node: 'beta' })],
    [[invite('second'), use('gamma')], use('gamma'), '-join +join:gamma +second', 'invitation-used'],
    [[use('gamma')], use('delta'), refusalFor('invitation-taken', { node: 'gamma' })],
    [[], use('gamma', 'other'), refusalFor('unknown-invitation', { id: 'other' })],
    [[invite('second')], withdraw('join'), '-join +second', 'invitation-withdrawn'],
    [[], withdraw('other'), refusalFor('unknown-invitation', { id: 'other' })],
  ])('row %#, $1.type, has the listed effect or refusal', (earlier, command, expected, code) => {
    const { state } = granted();
    commit(state, earlier);
    const change = accessAfter(state, command);
    const outcome =
      'code' in change ? [change, undefined] : [changesIn({ ...state.committed, ...change }), change.summary.code];
    expect(outcome).toEqual([expected, code]);
  });

  it('that invites a replacement is checked again when the invitation is used', () => {
    const { state } = granted();
    const setBeta = (condition: string) => Object.assign(state.nodes[1] ?? {}, { condition });
    setBeta('fenced');
    expect(accessAfter(state, invite('new', { replaces: 'beta' }))).toMatchObject({
      summary: { code: 'replacement-invited' },
    });
    commit(state, [invite('new', { replaces: 'beta' })]);
    setBeta('online');
    expect(
      [use('beta', 'new'), use('gamma'), withdraw('new')].map((command) => 'code' in accessAfter(state, command)),
    ).toEqual([true, false, false]);
  });

  it('adds at most 256 tokens, and keeps the latest 64 invitations', () => {
    const { state } = granted();
    const { tokens, invitations } = state.committed.grants;
    state.committed.grants = { tokens: Array(256).fill(tokens[0]), invitations: Array(64).fill(invitations[0]) };
    expect(accessAfter(state, token('new'))).toEqual(refusalFor('too-many-tokens', { max: 256 }));
    commit(state, [invite('new')]);
    expect(state.committed.grants.invitations.map(({ id }) => id)).toEqual([...Array(63).fill('join'), 'new']);
  });
});

describe('a merge', () => {
  function merged(ours: readonly AccessCommand[], theirs: readonly AccessCommand[]): ClusterState {
    const [winner, loser] = [granted(), granted()];
    commit(winner.state, ours);
    commit(loser.state, theirs, 'beta');
    const summary = { name: 'beta', component: { members: ['beta'], recoveries: 0 }, ...summarizeAccess(loser.state) };
    mergeRevocations(winner, { inSync: ['alpha'] } as unknown as Agreed, summary as unknown as Summary);
    return winner.state;
  }

  const EVE = [put('eve', 'viewer', { createdBy: 'bob' }), token('new', { user: 'bob' })];
  const DEMOTED = '-bob:operator:ada +bob:viewer:ada';
  const password = (secret: string) => put('bob', 'operator', {}, secret);

  it.each<[readonly AccessCommand[], readonly AccessCommand[], string, string]>([
    [EVE, [token('theirs')], '+eve:viewer:bob +new', ''],
    [EVE, [remove('bob')], '-bob:operator:ada', 'user-deleted user-deleted token-revoked'],
    [EVE, [setRole('bob', 'viewer')], DEMOTED, 'user-role-changed user-deleted token-revoked'],
    [EVE, [signOut('bob')], '+eve:viewer:bob', 'user-signed-out token-revoked'],
    [[], [signOut('ada')], '', 'user-signed-out'],
    [[], [setRole('bob', 'administrator')], '', 'user-signed-out'],
    [[setRole('bob', 'administrator')], [], '-bob:operator:ada +bob:administrator:ada', ''],
    [[setRole('bob', 'administrator')], [setRole('bob', 'viewer')], DEMOTED, 'user-role-changed'],
    [[], [password('theirs')], '', 'user-updated'],
    [[password('ours')], [], '', ''],
    [[password('same')], [password('same')], '', ''],
    [[password('ours')], [password('theirs')], '', 'user-password-cleared'],
    [[], [remove('bob'), password('again')], '-bob:operator:ada', 'user-deleted'],
    [
      [remove('bob'), put('bob', 'administrator')],
      [setRole('bob', 'viewer')],
      '-bob:operator:ada +bob:administrator',
      '',
    ],
    [[], [revoke('parent')], '-parent -child', 'token-revoked token-revoked'],
    [[], [withdraw('join')], '-join', 'invitation-withdrawn'],
    [[], [use('gamma')], '-join', 'invitation-withdrawn'],
    [[use('gamma')], [], '-join +join:gamma', ''],
  ])('row %# keeps the revocations of both sides, and logs them', (ours, theirs, changes, events) => {
    const { committed, journal } = merged(ours, theirs);
    const logged = journal.map(({ parameters }) => (parameters as unknown as { change: { code: string } }).change.code);
    expect([changesIn(committed), logged.join(' ')]).toEqual([changes, events]);
  });

  it('ends the sessions of both sides if both have signed a user out', () => {
    const [, bob] = merged([signOut('bob', 'one')], [signOut('bob', 'two')]).committed.users;
    expect(bob?.sessionSecret).toMatch(/^[\da-f]{3}$/);
  });
});
