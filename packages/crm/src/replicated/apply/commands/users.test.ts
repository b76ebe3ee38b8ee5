import type { AccessState } from '@nyx/contract';
import { expect, it } from 'vitest';
import { recordChange } from '../../state/access-history.ts';
import { type ClusterState, emptyState, type Proposal } from '../../state/cluster-state.ts';
import { accessAfter, accessAfterConfiguration } from './users.ts';

const user = (name: string) =>
  ({ name, role: 'viewer', passwordDigest: '', sessionSecret: name.padEnd(43, '-') }) as const;
const put = (name: string) => ({ type: 'put-user', user: user(name), replaces: null }) as const;
const tracked = (state: ClusterState, change: Partial<AccessState>) => recordChange(state, change, 'a') as Proposal;

it('a user change builds on earlier pending user changes, even with other proposals in between', () => {
  const state = emptyState();
  state.committed.users = [user('alice')];
  const others = tracked(state, { users: [user('alice'), user('bob')] });
  state.proposals = [others, { kind: 'attributes' } as Proposal];
  expect(accessAfter(state, put('carol'))).toMatchObject({ users: ['alice', 'bob', 'carol'].map(user) });
  expect(accessAfter(state, { type: 'remove-user', name: 'alice' })).toMatchObject({ users: [user('bob')] });
});

it('rejects a new user at the user limit but still allows password changes', () => {
  const state = emptyState();
  state.committed.users = Array.from({ length: 256 }, (_, index) => user(`user${index}`));
  expect(accessAfter(state, put('alice'))).toMatchObject({ code: 'NYX_CLUSTER_TOO_MANY_USERS' });
  expect(accessAfter(state, put('user7'))).toMatchObject({ users: state.committed.users });
});

const GRANT = { user: 'alice', sha256: 'a'.repeat(64), created: '', parent: null };
const token = { ...GRANT, name: 'deploy', role: 'viewer', expires: null } as const;
const invitation = { ...GRANT, id: '1', isOwned: false, expires: '', keyId: '', node: null };

/** A cluster of these nodes with the user alice. */
function clusterOf(names: readonly string[]) {
  const state = emptyState();
  state.committed.users = [user('alice')];
  for (const name of names) state.committed.attributes[name] = { standby: false };
  return state;
}

it('deletes a pending token with its owner, and refuses a delayed token for a new user of that name', () => {
  const state = clusterOf(['a']);
  const create = {
    type: 'create-token',
    token,
    sessionSecret: user('alice').sessionSecret,
    createsOwner: false,
  } as const;
  const again = { ...put('alice'), user: { ...user('other'), name: 'alice' } };
  for (const command of [create, { type: 'remove-user', name: 'alice' } as const, again])
    state.proposals.push(tracked(state, accessAfter(state, command) as Partial<AccessState>));
  expect(state.proposals.map(({ grants }) => grants?.tokens.length)).toEqual([1, 0, 0]);
  expect(accessAfter(state, create)).toMatchObject({ code: 'NYX_CLUSTER_USER_CHANGED' });
});

it.each([
  [['a', 'b', 'c'], true],
  [['a', 'c'], true],
  [['a'], false],
])('changing the nodes from %j to a and b ends the sessions and invitations: %s', (names, ends) => {
  const state = clusterOf(names);
  state.committed.grants = { tokens: [token], invitations: [invitation] };
  const ended = {
    users: [{ ...user('alice'), sessionSecret: 'f'.repeat(43) }],
    grants: { ...state.committed.grants, invitations: [] },
  };
  expect(accessAfterConfiguration(state, ['a', 'b'], () => 'f'.repeat(64))).toEqual(ends ? ended : {});
});
