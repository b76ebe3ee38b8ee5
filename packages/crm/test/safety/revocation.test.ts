/** Tables for the commands that give and end access, and for the merge of the revocations of two partitions. */

import type { AccessState, StoredInvitation, StoredToken, UserCredentials } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import type { Agreed } from '../../src/replicated/agreement/primary-component.ts';
import { type AccessCommand, accessAfter } from '../../src/replicated/apply/commands/users.ts';
import { mergeRevocations, summarizeAccess } from '../../src/replicated/merge-revocations.ts';
import type { Summary } from '../../src/replicated/messages/messages.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import { recordChange } from '../../src/replicated/state/access-history.ts';
import type { ClusterState } from '../../src/replicated/state/cluster-state.ts';
import { refusalFor } from '../../src/reporting/refusals.ts';
import { rules } from './rules.ts';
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

  rules<[readonly AccessCommand[], AccessCommand, string | object, string?]>({
    'creates or updates a user, whose creator never changes': [
      [[], put('eve', 'viewer'), '+eve:viewer', 'user-created'],
      [
        [],
        put('bob', 'viewer', { replaces: 'bob', createdBy: 'eve' }),
        '-bob:operator:ada +bob:viewer:ada',
        'user-updated',
      ],
    ],
    'is refused if the user has changed since it was read': [
      [[], put('bob', 'viewer', { replaces: 'old' }), changed('bob')],
      [[], setRole('bob', 'viewer', { replaces: 'old' }), changed('bob')],
    ],
    "that demotes an administrator ends that user's invitations": [
      [
        [],
        setRole('ada', 'operator', { replaces: 'ada' }),
        '-ada:administrator -join +ada:operator',
        'user-role-changed',
      ],
    ],
    'that signs a user out keeps the tokens and invitations': [[[], signOut('ada'), '', 'user-signed-out']],
    'that deletes a user ends the tokens and invitations under that name': [
      [[], remove('ada'), '-ada:administrator -parent -child -join', 'user-deleted'],
      [[invite('root', { user: 'bob', isOwned: false })], remove('bob'), '-bob:operator:ada', 'user-deleted'],
    ],
    'keeps an invitation that has no owner, whatever the role of the user with that name': [
      [[invite('root', { user: 'bob', isOwned: false })], signOut('bob'), '+root', 'user-signed-out'],
    ],
    'that names an unknown user, token or invitation is refused': [
      [[], remove('eve'), refusalFor('unknown-user', { name: 'eve', known: ['ada', 'bob'] })],
      [[], revoke('other'), refusalFor('unknown-token', { name: 'other' })],
      [[], use('gamma', 'other'), refusalFor('unknown-invitation', { id: 'other' })],
      [[], withdraw('other'), refusalFor('unknown-invitation', { id: 'other' })],
    ],
    'that may create the owner of a token does so only if the user is missing': [
      [[], token('new', { user: 'eve' }, { createsOwner: true }), '+eve:administrator +new', 'token-created'],
      [[], token('new', { user: 'bob' }, { createsOwner: true, sessionSecret: 'new' }), '+new', 'token-created'],
    ],
    'grants nothing without a current session of the owner': [
      [[], token('new', { user: 'eve' }, { sessionSecret: 'ada' }), changed('eve')],
      [[signOut('ada')], token('new'), changed('ada')],
      [[], invite('new', {}, 'bob'), changed('ada')],
    ],
    'grants nothing through a revoked token': [
      [[], token('new', { parent: 'revoked' }), changed('ada')],
      [[], invite('new', { parent: 'revoked' }), changed('ada')],
    ],
    'gives no token a higher role than its owner has': [
      [
        [],
        token('new', { user: 'bob', role: 'administrator' }),
        refusalFor('role-above-owner', { user: 'bob', role: 'administrator', ownerRole: 'operator' }),
      ],
    ],
    'does not replace an existing token': [[[], token('child'), refusalFor('token-exists', { name: 'child' })]],
    'that revokes a token ends everything that was derived from it': [
      [[invite('derived', { parent: 'child' })], revoke('parent'), '-parent -child', 'token-revoked'],
    ],
    'that creates an invitation drops the expired ones': [
      [[], invite('late', { created: '5' }), '-join +late', 'invitation-created'],
    ],
    'invites no replacement for a node that is online': [
      [[], invite('new', { replaces: 'beta' }), refusalFor('replaced-node-online', { node: 'beta' })],
    ],
    'lets only one node use an invitation, but repeatedly': [
      [[invite('second'), use('gamma')], use('gamma'), '-join +join:gamma +second', 'invitation-used'],
      [[use('gamma')], use('delta'), refusalFor('invitation-taken', { node: 'gamma' })],
    ],
    'that withdraws an invitation keeps the others': [
      [[invite('second')], withdraw('join'), '-join +second', 'invitation-withdrawn'],
    ],
  })((earlier, command, expected, code) => {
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

  rules<[readonly AccessCommand[], readonly AccessCommand[], string, string]>({
    'keeps the changes of the winner, and adds no grant of the loser': [
      [EVE, [token('theirs')], '+eve:viewer:bob +new', ''],
      [[setRole('bob', 'administrator')], [], '-bob:operator:ada +bob:administrator:ada', ''],
      [[password('ours')], [], '', ''],
      [[use('gamma')], [], '-join +join:gamma', ''],
    ],
    'applies a deletion or demotion, and ends the users and tokens that the user has created meanwhile': [
      [EVE, [remove('bob')], '-bob:operator:ada', 'user-deleted user-deleted token-revoked'],
      [EVE, [setRole('bob', 'viewer')], DEMOTED, 'user-role-changed user-deleted token-revoked'],
    ],
    'applies a sign-out, which ends only the tokens that the user has created meanwhile': [
      [EVE, [signOut('bob')], '+eve:viewer:bob', 'user-signed-out token-revoked'],
      [[], [signOut('ada')], '', 'user-signed-out'],
    ],
    'does not apply a promotion by the loser, but ends the sessions as that did': [
      [[], [setRole('bob', 'administrator')], '', 'user-signed-out'],
    ],
    'takes the lower role if both sides have changed it': [
      [[setRole('bob', 'administrator')], [setRole('bob', 'viewer')], DEMOTED, 'user-role-changed'],
    ],
    'applies a password that only the loser has changed': [[[], [password('theirs')], '', 'user-updated']],
    "clears a password that both sides have changed differently, because one may be an intruder's": [
      [[password('same')], [password('same')], '', ''],
      [[password('ours')], [password('theirs')], '', 'user-password-cleared'],
    ],
    'treats a user that was deleted and created again as another user': [
      [[], [remove('bob'), password('again')], '-bob:operator:ada', 'user-deleted'],
      [
        [remove('bob'), put('bob', 'administrator')],
        [setRole('bob', 'viewer')],
        '-bob:operator:ada +bob:administrator',
        '',
      ],
    ],
    'applies the revocation of a token, and ends its descendants': [
      [[], [revoke('parent')], '-parent -child', 'token-revoked token-revoked'],
    ],
    'ends an invitation that the loser has withdrawn or used': [
      [[], [withdraw('join')], '-join', 'invitation-withdrawn'],
      [[], [use('gamma')], '-join', 'invitation-withdrawn'],
    ],
  })((ours, theirs, changes, events) => {
    const state = merged(ours, theirs);
    const [{ committed }, { journal }] = [state, reportingOf(state)];
    const logged = journal.map(({ parameters }) => (parameters as unknown as { change: { code: string } }).change.code);
    expect([changesIn(committed), logged.join(' ')]).toEqual([changes, events]);
  });

  it('ends the sessions of both sides if both have signed a user out', () => {
    const [, bob] = merged([signOut('bob', 'one')], [signOut('bob', 'two')]).committed.users;
    expect(bob?.sessionSecret).toMatch(/^[\da-f]{3}$/);
  });
});
