/** Tests user management and sign-in links. Passwords are typed or piped, never passed as arguments. */
import { createApiClient } from '@nyx/api/client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ENTRIES } from '../src/command-table.ts';
import { nyxctlFixture } from './nyxctl-fixture.ts';

const fixture = nyxctlFixture();
const api = () => createApiClient({ socketPath: fixture.socketPath });
const signIn = (name: string, password: string) => api().signIn({ name, password });
beforeAll(() => fixture.startApi({ tls: () => ({ hosts: ['127.0.0.1'], port: 0 }) }));
afterAll(() => fixture.remove());

describe('user add and user password', () => {
  it('accepts a password that is typed identically twice, and never prints it', async () => {
    const { code, stdout, stderr } = await fixture.answer(['correct horse', 'correct horse'], 'user', 'add');
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain('console');
    expect(stdout).not.toContain('correct horse');
    expect(await signIn('hacluster', 'correct horse')).toMatchObject({ role: 'administrator' });
    const differing = await fixture.answer(['battery staple', 'battery stable'], 'user', 'password');
    expect(differing).toMatchObject({ code: 2, stderr: expect.stringContaining('The passwords do not match') });
    expect(await signIn('hacluster', 'correct horse')).toMatchObject({ role: 'administrator' });
  });

  it("reads one line from stdin and keeps an existing user's role", async () => {
    expect(await fixture.pipe('correct horse\n', 'user', 'add', 'alice', '--role', 'viewer')).toMatchObject({
      code: 0,
    });
    expect(await fixture.pipe('battery staple\nmore\n', 'user', 'password', 'alice')).toMatchObject({ code: 0 });
    expect(await signIn('alice', 'battery staple')).toMatchObject({ role: 'viewer' });
    expect(await fixture.pipe('', 'user', 'password', 'alice')).toMatchObject({ code: 2 });
    const short = await fixture.pipe('short\n', 'user', 'password', 'alice');
    expect(short).toMatchObject({ code: 2, stderr: expect.stringContaining('must have at least 10 characters') });
    expect(await fixture.ask('user', 'password', 'alice', 'battery staple')).toMatchObject({ code: 2 });
  });

  it.each([
    ['user add does not change a password', 'battery staple', 'add carol', 'NYX_API_USER_EXISTS'],
    ['user add does not change a role', 'correct horse', 'add carol --role viewer', 'NYX_API_USER_EXISTS'],
    ['user password does not create a user', 'correct horse', 'password carl', 'NYX_CLUSTER_UNKNOWN_USER'],
  ])('%s', async (_, password, line, error) => {
    expect(await fixture.pipe('correct horse', 'user', 'add', 'carol')).toMatchObject({ code: 0 });
    const before = structuredClone(fixture.service.users.known());
    const refused = await fixture.pipe(password, 'user', ...line.split(' '));
    expect(refused).toMatchObject({ code: 4, stderr: expect.stringContaining(error) });
    expect(fixture.service.users.known()).toEqual(before);
  });
});

describe('user', () => {
  it('lists users, ends their sessions and deletes them', async () => {
    await fixture.pipe('correct horse', 'user', 'add', 'bob', '--role', 'viewer');
    expect((await fixture.ask('user', 'list')).stdout).toMatch(/^bob +viewer /m);
    expect((await fixture.ask('completion', '--', 'user', 'remove', 'bo')).stdout).toBe('bob\n');
    const secret = () => fixture.service.users.known().find(({ name }) => name === 'bob')?.sessionSecret;
    const before = secret();
    expect(await fixture.ask('user', 'sign-out', 'bob')).toMatchObject({ code: 0 });
    expect(secret()).not.toBe(before);
    await fixture.ask('user', 'role', 'bob', 'administrator');
    expect(await signIn('bob', 'correct horse')).toMatchObject({ role: 'administrator' });
    await fixture.ask('token', 'create', 'deploy', '--user', 'bob', '--role', 'operator', '--expires', '90d');
    expect((await fixture.ask('token', 'list')).stdout).toMatch(/^deploy +bob +operator .* UTC +-$/m);
    expect((await fixture.pipe('battery staple', 'user', 'password', 'bob')).stdout).toContain('stay valid: deploy');
    expect((await fixture.ask('user', 'role', 'bob', 'operator')).stdout).toContain('key rotate');
    await fixture.ask('user', 'role', 'bob', 'administrator');
    expect((await fixture.ask('user', 'remove', 'bob')).stdout).toMatch(/Revoked tokens: deploy\n.*key rotate/s);
    expect((await fixture.ask('user', 'list')).stdout).not.toContain('bob');
  });
});

describe('a credential on the command line', () => {
  it.each([
    [
      'token',
      'remove',
      async () => (await api().createToken('leaked', 'viewer')).token,
      async () => (await api().tokens()).tokens,
    ],
    ['invitation', 'remove', async () => (await api().invite()).invitation, () => api().invitations()],
  ])('is ended by %s %s, also from stdin, and is never shown', async (noun, verb, create, list) => {
    for (const isPiped of [false, true]) {
      const value = await create();
      const { code, stdout, stderr } = await fixture.pipe(`${value}\n`, noun, verb, isPiped ? '-' : value);
      expect([code, await list()]).toEqual([0, []]);
      expect(stdout).toMatch(/^(Revoked token leaked|Withdrew invitation \w{8})\.$/m);
      expect(JSON.stringify([stdout, stderr, await api().audit.list({})])).not.toContain(value);
    }
    expect(await fixture.pipe('', noun, verb, '-')).toMatchObject({ code: 2 });
  });

  it('is refused by every other command, and appears in no error', async () => {
    const { token } = await api().createToken('misplaced', 'viewer');
    const others = ENTRIES.filter(({ words }) => !/^(token remove|invitation remove)$/.test(words));
    const lines = others.flatMap(({ words }) => [`${words} ${token}`, `${words} ${token} ${token}`]);
    for (const line of [...lines, token, `--${token}`, `status --check --socket ${token}`, `token remove a ${token}`]) {
      const { code, stdout, stderr } = await fixture.ask(...line.split(' '));
      expect([code > 1, (stdout + stderr).includes(token)], line).toEqual([true, false]);
    }
  }, 60_000);
});

describe('console', () => {
  it.each([
    ['is on this node', 'nyx-primary', '', /^https:..\[fd00::9\]:\d+\/#code=.*Bookmark https:..\[fd00::9\]:\d+\/\. /s],
    [
      'is on another node',
      'nyx-secondary',
      '',
      /^https:..127.0.0.1:.*Bookmark https:..\[fd00::9\].* on nyx-secondary/s,
    ],
    ['is stopped', null, '', /^https:..127.0.0.1:(?!.*fd00)/s],
    ['is excluded', 'nyx-primary', 'listener: { exclude-floating: true }', /^https:..127.0.0.1:(?!.*fd00)/s],
  ])('leads only to addresses that work while the floating address %s', async (_, node, listener, expected) => {
    const { documents } = fixture.service;
    const { services, resources } = fixture.service.status();
    const document = [
      'cluster: nyx',
      'nodes: { nyx-primary: { id: 1, links: [10.0.0.1] } }',
      'resources: { res_ip: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: "fd00::9" } } }',
      listener,
    ].join('\n');
    fixture.service.documents = documents.map((each) => ({ ...each, document }));
    fixture.service.show({
      services: services.map((each) => ({ ...each, addresses: ['fd00::9'] })),
      resources: resources.map((each) => ({ ...each, node })),
    });
    await fixture.pipe('correct horse', 'user', 'add');
    const { stdout, stderr } = await fixture.ask('console');
    fixture.service.documents = documents;
    fixture.service.show({ services, resources });
    expect(stdout + stderr).toMatch(expected);
  });

  it('prints a one-time sign-in link and the certificate fingerprint', async () => {
    await fixture.pipe('correct horse', 'user', 'add');
    const { stdout, stderr } = await fixture.ask('console');
    const [, code = ''] = /^https:\/\/127.0.0.1:\d+\/#code=([\w-]+)\n$/.exec(stdout) ?? [];
    expect(await api().signIn({ code })).toMatchObject({ name: 'hacluster' });
    await expect(api().signIn({ code })).rejects.toMatchObject({ code: 'NYX_API_SIGN_IN_FAILED' });
    const { node } = await api().certificate();
    expect(stderr.replaceAll(/\s/g, '')).toContain(node?.fingerprint);
    const unknown = await fixture.ask('console', 'mallory');
    expect(unknown).toMatchObject({ code: 4, stderr: expect.stringContaining('nyxctl user add mallory') });
  });
});
