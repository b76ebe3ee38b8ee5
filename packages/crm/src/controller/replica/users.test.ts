import { expect, it } from 'vitest';
import { emptyState, type NodeRecord, type Proposal } from '../state/cluster-state.ts';
import { commandLevel } from '../sync/feature-level.ts';
import { accessAfter, accessAfterConfiguration } from './users.ts';

const user = (name: string) =>
  ({ name, scope: 'read', passwordDigest: '', sessionSecret: name.padEnd(43, '-') }) as const;
const put = (name: string) => ({ type: 'put-user', user: user(name), replaces: null }) as const;

it('a user change builds on earlier pending user changes, even with other proposals in between', () => {
  const state = emptyState();
  state.committed.users = [user('alice')];
  const others = { users: [user('alice'), user('bob')] } as unknown as Proposal;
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

/** A cluster with the user alice, whose nodes have these feature levels. */
function clusterAt(levels: Record<string, number>) {
  const state = emptyState();
  state.committed.users = [user('alice')];
  for (const [name, featureLevel] of Object.entries(levels)) {
    state.nodes.push({ name, featureLevel } as NodeRecord);
    state.committed.attributes[name] = { standby: false };
  }
  return state;
}

it('derives the state of an older release while that release is in the cluster', () => {
  expect(accessAfter(clusterAt({ a: 4, b: 3 }), { ...put('bob'), createdBy: 'alice' })).toStrictEqual({
    users: ['alice', 'bob'].map(user),
    summary: { code: 'user-created', parameters: { name: 'bob', scope: 'read' } },
  });
  expect(
    [put('bob'), { ...put('bob'), user: { ...user('bob'), scope: 'operate' } } as const].map(commandLevel),
  ).toEqual([1, 4]);
});

it('deletes a pending token with its owner, and refuses a delayed token for a new user of that name', () => {
  const state = clusterAt({ a: 4 });
  const create = {
    type: 'create-token',
    token,
    sessionSecret: user('alice').sessionSecret,
    createsOwner: false,
  } as const;
  const again = { ...put('alice'), user: { ...user('other'), name: 'alice' } };
  for (const command of [create, { type: 'remove-user', name: 'alice' } as const, again])
    state.proposals.push(accessAfter(state, command) as Proposal);
  expect(state.proposals.map(({ grants }) => grants?.tokens.length)).toEqual([1, 0, undefined]);
  expect(accessAfter(state, create)).toMatchObject({ code: 'NYX_CLUSTER_USER_CHANGED' });
});

it.each([
  [{ a: 4, b: 4, c: 4 }, true],
  [{ a: 4, c: 4 }, true],
  [{ a: 4, b: 4, c: 3 }, true],
  [{ a: 4, b: 3, c: 4 }, false],
  [{ a: 4 }, false],
])('changing the nodes from %j to a and b ends the sessions and invitations: %s', (levels, ends) => {
  const state = clusterAt(levels);
  state.committed.grants = { tokens: [token], invitations: [invitation], imported: [] };
  const ended = {
    users: [{ ...user('alice'), sessionSecret: 'f'.repeat(43) }],
    grants: { ...state.committed.grants, invitations: [] },
  };
  expect(accessAfterConfiguration({ state, members: ['a'] }, ['a', 'b'], () => 'f'.repeat(64))).toEqual(
    ends ? ended : {},
  );
});
