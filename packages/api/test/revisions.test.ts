/** Tests the optional precondition of the requests that change a user, a token or a secret. */
import { expect, it, onTestFinished } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import { request } from '../src/http/node-http.ts';
import { apiFixture } from './fixtures.ts';

const PASSWORD = 'correct horse';
const CHANGED = { status: 409, code: 'NYX_API_OBJECT_CHANGED' };

async function started() {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  await fixture.start({ tls: null });
  const { socketPath } = fixture;
  const root = createApiClient({ socketPath, user: 'root' });
  await root.putUser('alice', PASSWORD, 'operator');
  await root.createToken('alice', 'viewer');
  await root.setSecret('alice', 'first');
  const call = (method: string, path: string, body?: object) =>
    new Promise<Record<string, unknown>>((resolve, reject) => {
      const headers = body && { 'content-type': 'application/json' };
      request({ socketPath, method, path: `/api/v1/${path}`, ...(headers && { headers }) }, async (response) =>
        resolve(JSON.parse((await response.toArray()).join(''))),
      )
        .on('error', reject)
        .end(JSON.stringify(body));
    });
  const revisionIn = async (list: string) =>
    ((await call('GET', list))[list] as { name: string; revision: string }[]).find(({ name }) => name === 'alice')
      ?.revision;
  const role = async () => (await root.users()).find(({ name }) => name === 'alice')?.role;
  return { fixture, root, call, revisionIn, role };
}

it.each([
  ['PUT', 'users', '', { role: 'viewer' }],
  ['PUT', 'users', '', { role: 'viewer', password: 'another password' }],
  ['DELETE', 'users', '', undefined],
  ['DELETE', 'users', '/sessions', undefined],
  ['DELETE', 'tokens', '', undefined],
  ['PUT', 'secrets', '', { value: 'second' }],
  ['DELETE', 'secrets', '', undefined],
])('%s %s/NAME%s with %j accepts only the listed revision of an existing object', async (method, list, below, body) => {
  const { call, revisionIn } = await started();
  const path = `${list}/alice${below}?revision=${await revisionIn(list)}`;
  expect(await call(method, `${list}/alice${below}?revision=older`, body)).toMatchObject(CHANGED);
  expect(await call(method, path, body)).toMatchObject({ changed: true });
  await call('DELETE', `${list}/alice`);
  expect(await call(method, path, body)).toMatchObject(CHANGED);
  expect(await revisionIn(list)).toBeUndefined();
});

it('changes the revision of a user with the role and the password, but not with a sign-out', async () => {
  const { root, revisionIn } = await started();
  const first = await revisionIn('users');
  await root.endSessions('alice');
  expect(await revisionIn('users')).toBe(first);
  await root.putUser('alice', 'another password', 'operator');
  const second = await revisionIn('users');
  await root.setRole('alice', 'viewer');
  expect(new Set([first, second, await revisionIn('users')]).size).toBe(3);
});

it('keeps the role if only a password is sent, and creates no user without a role', async () => {
  const { call, role } = await started();
  expect(await call('PUT', 'users/alice', { password: 'another password' })).toMatchObject({ changed: true });
  expect(await role()).toBe('operator');
  expect(await call('PUT', 'users/bob', { password: PASSWORD })).toMatchObject({ code: 'NYX_CLUSTER_UNKNOWN_USER' });
  expect(await call('PUT', 'users/alice', {})).toMatchObject({ code: 'NYX_API_INVALID_REQUEST' });
});

it('does not undo a demotion that is committed while the new password is hashed', async () => {
  const { fixture, root, call, role } = await started();
  const submit = fixture.service.submit.bind(fixture.service);
  fixture.service.submit = async (command, requester) => {
    fixture.service.submit = submit;
    await root.setRole('alice', 'viewer');
    return submit(command, requester);
  };
  expect(await call('PUT', 'users/alice', { password: 'another password' })).toHaveProperty('code');
  expect(await role()).toBe('viewer');
});
