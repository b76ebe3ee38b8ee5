import { expect, it } from 'vitest';
import { emptyState, type Proposal } from '../state/cluster-state.ts';
import { usersAfter } from './users.ts';

const user = (name: string) =>
  ({ name, scope: 'read', passwordDigest: '', sessionSecret: name.padEnd(43, '-') }) as const;
const put = (name: string) => ({ type: 'put-user', user: user(name), replaces: null }) as const;

it('a user change builds on earlier pending user changes, even with other proposals in between', () => {
  const state = emptyState();
  state.committed.users = [user('alice')];
  const others = { users: [user('alice'), user('bob')] } as unknown as Proposal;
  state.proposals = [others, { kind: 'attributes' } as Proposal];
  expect(usersAfter(state, put('carol'))).toMatchObject({ users: ['alice', 'bob', 'carol'].map(user) });
  expect(usersAfter(state, { type: 'remove-user', name: 'alice' })).toMatchObject({ users: [user('bob')] });
});

it('rejects a new user at the user limit but still allows password changes', () => {
  const state = emptyState();
  state.committed.users = Array.from({ length: 256 }, (_, index) => user(`user${index}`));
  expect(usersAfter(state, put('alice'))).toMatchObject({ code: 'NYX_CLUSTER_TOO_MANY_USERS' });
  expect(usersAfter(state, put('user7'))).toMatchObject({ users: state.committed.users });
});
