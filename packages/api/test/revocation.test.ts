import { expect, it, onTestFinished } from 'vitest';
import { createApiClient, parseInvitation } from '../src/client/index.ts';
import { apiFixture } from './fixtures.ts';

const PASSWORD = 'correct horse';
const HOST = { name: 'gamma', addresses: ['10.77.1.3/24'] };
const FORBIDDEN = { code: 'NYX_API_FORBIDDEN' };
const DAY_MS = 86_400_000;

async function started(fixture = apiFixture()) {
  onTestFinished(() => fixture.remove());
  const world = { nowMs: Date.now(), key: new Uint8Array(32) };
  const api = await fixture.start({ wallClock: { epochMs: () => world.nowMs }, clusterKey: () => world.key });
  const { address, fingerprint } = api.certificate();
  const as = (token: string) => createApiClient({ url: `https://${address}`, token, fingerprint: fingerprint ?? '' });
  return { fixture, api, world, as, root: createApiClient({ socketPath: fixture.socketPath, user: 'root' }) };
}

/** Gives the administrator alice one credential of each kind. The child and the invitation come from her token. */
async function granted() {
  const node = await started();
  const { root, as } = node;
  await root.putUser('alice', PASSWORD, 'administrator');
  const session = as((await root.signIn({ name: 'alice', password: PASSWORD })).token);
  const token = as((await session.createToken('parent', 'administrator', { expiresIn: '2d' })).token);
  const child = as((await token.createToken('child', 'administrator')).token);
  const { id, invitation } = await token.invite();
  const { code } = await session.createSignInCode('alice');
  const uses = {
    session: () => session.users(),
    code: () => root.signIn({ code }),
    token: () => token.users(),
    child: () => child.users(),
    invitation: () => as(parseInvitation(invitation).secret).join(HOST),
  };
  return { ...node, session, token, id, uses };
}

it.each<[string, string, (node: Awaited<ReturnType<typeof granted>>) => unknown]>([
  ['no change', 'session code token child invitation', () => {}],
  ['a sign-out', 'token child invitation', ({ root }) => root.endSessions('alice')],
  ['a new password', 'token child invitation', ({ root }) => root.putUser('alice', PASSWORD, 'administrator')],
  ['a demotion', '', ({ root }) => root.setRole('alice', 'operator')],
  ['a demotion with a password', '', ({ root }) => root.putUser('alice', PASSWORD, 'viewer')],
  [
    'a temporary demotion',
    'token child',
    ({ root }) => root.setRole('alice', 'viewer').then(() => root.setRole('alice', 'administrator')),
  ],
  [
    'a new user of that name',
    '',
    ({ root }) => root.removeUser('alice').then(() => root.putUser('alice', PASSWORD, 'administrator')),
  ],
  ['a revocation', 'session code', ({ root }) => root.revokeToken('parent')],
  ['a withdrawal', 'session code token child', ({ root, id }) => root.withdrawInvitation(id)],
  ['a key rotation', 'token child', ({ world }) => world.key.fill(1)],
  ['an hour', 'session token child', ({ world }) => Object.assign(world, { nowMs: world.nowMs + DAY_MS / 24 })],
  ['two days', '', ({ world }) => Object.assign(world, { nowMs: world.nowMs + 2 * DAY_MS })],
])('after %s, exactly these credentials keep their power: [%s]', async (_event, expected, happen) => {
  const node = await granted();
  await happen(node);
  const results = await Promise.allSettled(Object.values(node.uses).map((use) => use()));
  expect(
    Object.keys(node.uses)
      .filter((_, index) => results[index]?.status === 'fulfilled')
      .join(' '),
  ).toBe(expected);
  expect(await node.root.invitations()).toHaveLength(expected.includes('invitation') ? 1 : 0);
});

it("creates no credential in a colleague's name, above its owner's role, or beyond a token's lifetime", async () => {
  const { root, session, token, world } = await granted();
  await token.putUser('bob', PASSWORD, 'operator');
  await expect(session.createToken('x', 'viewer', { user: 'bob' })).rejects.toMatchObject(FORBIDDEN);
  await expect(session.createSignInCode('bob')).rejects.toMatchObject(FORBIDDEN);
  await expect(root.createToken('x', 'administrator', { user: 'bob' })).rejects.toMatchObject(FORBIDDEN);
  await expect(token.createSignInCode('alice')).rejects.toMatchObject({ code: 'NYX_API_NOT_SIGNED_IN' });
  world.nowMs += 2 * DAY_MS - 1000;
  expect(Date.parse((await token.invite()).expiresAt)).toBe(world.nowMs + 1000);
  await root.putUser('bob', PASSWORD, 'operator');
  expect((await root.users()).at(-1)).toMatchObject({
    name: 'bob',
    role: 'operator',
    passwordSet: true,
    createdBy: 'alice',
  });
});

it.each(['demotion', 'removal'])('does not let administrators undo their own pending %s', async (event) => {
  const { fixture, root, token } = await granted();
  const submit = fixture.service.submit.bind(fixture.service);
  fixture.service.submit = async (command, requester) => {
    fixture.service.submit = submit;
    await (event === 'demotion' ? root.setRole('alice', 'viewer') : root.removeUser('alice'));
    return submit(command, requester);
  };
  const undo =
    event === 'demotion' ? token.setRole('alice', 'administrator') : token.putUser('alice', PASSWORD, 'administrator');
  await expect(undo).rejects.toThrow();
  expect((await root.users()).map(({ role }) => role)).not.toContain('administrator');
});

it('withholds the key if it is rotated during a join', async () => {
  const { fixture, world, uses } = await granted();
  fixture.service.onCommand = () => world.key.fill(1);
  await expect(uses.invitation()).rejects.toMatchObject({ code: 'NYX_API_INVITATION_OVER' });
});

it('creates the default owner without a usable password', async () => {
  const { root } = await started();
  expect(await root.createToken('x', 'viewer')).toMatchObject({ user: 'hacluster', expiresAt: null });
  await expect(root.signIn({ name: 'hacluster', password: '' })).rejects.toMatchObject({
    code: 'NYX_API_SIGN_IN_FAILED',
  });
});
