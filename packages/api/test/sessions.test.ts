/** Tests sign-in and sessions: their permissions, their validity across nodes, and when they end. */
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { afterEach, describe, expect, it } from 'vitest';
import { document } from '../../crm/test/core/two-nodes.ts';
import { ManagerFixture, reached } from '../../crm/test/io/managers-on-rings.ts';
import { type ApiClient, createApiClient } from '../src/client/index.ts';
import { type StartedApi, startApi } from '../src/index.ts';
import { type ApiFixture, apiFixture, CERTIFICATE_SOURCE, noRegistry, systemPorts, TEST_LISTENER } from './fixtures.ts';
import { scriptedEquipment } from './scripted-equipment.ts';

const PASSWORD = 'correct horse';
const OTHER = 'battery staple';
const FAILED = { code: 'NYX_API_SIGN_IN_FAILED', data: { status: 401 } };
const HELD_OFF = { code: 'NYX_API_TOO_MANY_FAILURES', data: { status: 429 } };
const OVER = { code: 'NYX_API_UNAUTHENTICATED' };

const closing: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).toReversed()) await close();
});

const clientOf = (api: StartedApi, token: string): ApiClient => {
  const { fingerprint, address } = api.certificate();
  return createApiClient({ url: `https://${address}`, token, fingerprint: fingerprint ?? '' });
};

/** Starts an API with the users alice (admin) and bob (read-only). */
async function signInFixture(change: Parameters<ApiFixture['start']>[0] = {}) {
  const fixture = apiFixture();
  closing.push(() => fixture.remove());
  const api = await fixture.start(change);
  const local = createApiClient({ socketPath: fixture.socketPath, user: 'root' });
  await local.putUser('alice', PASSWORD, 'administrator');
  await local.putUser('bob', PASSWORD, 'viewer');
  const anonymous = clientOf(api, '');
  const signIn = async (name: string, password = PASSWORD): Promise<ApiClient> =>
    clientOf(api, (await anonymous.signIn({ name, password })).token);
  return { fixture, api, local, anonymous, signIn };
}

describe('a session', () => {
  it("has its user's role and makes changes in that user's name", async () => {
    const { fixture, signIn } = await signInFixture();
    const [alice, bob] = [await signIn('alice'), await signIn('bob')];
    expect(await alice.session()).toMatchObject({
      name: 'alice',
      role: 'administrator',
      expiresAt: expect.any(String),
    });
    await alice.move('res_ip', null, null);
    expect(fixture.service.requesters.at(-1)).toMatchObject({
      by: 'alice',
      credential: { user: 'alice', kind: 'session' },
    });
    expect(await bob.status()).toMatchObject({ cluster: 'nyx' });
    const count = fixture.service.commands.length;
    for (const refused of [
      () => bob.move('res_ip', null, null),
      () => bob.users(),
      () => bob.putUser('bob', OTHER, 'administrator'),
      () => bob.endSessions('alice'),
      () => bob.createSignInCode('alice'),
      () => bob.createToken('more', 'administrator'),
    ]) {
      await expect(refused()).rejects.toMatchObject({ code: 'NYX_API_FORBIDDEN' });
    }
    expect(fixture.service.commands).toHaveLength(count);
  });

  it('ends with its streams when the user signs out, without affecting other users', async () => {
    const { fixture, signIn } = await signInFixture();
    const [alice, bob] = [await signIn('alice'), await signIn('bob')];
    const [ended, other] = [bob, alice].map((client) => client.followEvents(0)[Symbol.asyncIterator]());
    await Promise.all([ended?.next(), other?.next()]);
    await bob.signOut();
    await expect(bob.status()).rejects.toMatchObject(OVER);
    await expect(
      (async () => {
        while (!(await ended?.next())?.done);
      })(),
    ).rejects.toMatchObject({ code: 'NYX_API_UNREACHABLE' });
    fixture.service.append('settled', 'After.');
    for (let message = ''; message !== 'After.';) {
      const { value } = (await other?.next()) ?? {};
      message = value?.type === 'entry' ? value.entry.message : '';
    }
    await other?.return?.();
    expect(await (await signIn('bob')).session()).toMatchObject({ name: 'bob' });
  });

  it('expires after twelve hours, while the password stays valid', async () => {
    let epochMs = Date.now();
    const { api, anonymous } = await signInFixture({ wallClock: { epochMs: () => epochMs } });
    const { token } = await anonymous.signIn({ name: 'alice', password: PASSWORD });
    epochMs += 12 * 3_600_000;
    await expect(clientOf(api, token).status()).rejects.toMatchObject(OVER);
    const later = await anonymous.signIn({ name: 'alice', password: PASSWORD });
    expect(await clientOf(api, later.token).session()).toMatchObject({ expiresAt: later.expiresAt });
  });

  it('ends when the cluster key changes', async () => {
    const key = new Uint8Array(32);
    const { signIn } = await signInFixture({ clusterKey: () => key });
    const alice = await signIn('alice');
    await alice.status();
    key.fill(1);
    await expect(alice.status()).rejects.toMatchObject(OVER);
    await (await signIn('alice')).status();
  });

  it('cannot be forged from the stored state and the cluster key', async () => {
    const { api, fixture } = await signInFixture();
    const thief = apiFixture(fixture.service);
    closing.push(() => thief.remove());
    cpSync(join(fixture.directory, 'lib'), join(thief.directory, 'lib'), { recursive: true });
    const { token } = await clientOf(await thief.start(), '').signIn({ name: 'alice', password: PASSWORD });
    await expect(clientOf(api, token).status()).rejects.toMatchObject(OVER);
  });

  it('is not valid for years if the clock was wrong at the sign-in', async () => {
    let epochMs = Date.now();
    const { signIn } = await signInFixture({ wallClock: { epochMs: () => epochMs } });
    const alice = await signIn('alice');
    epochMs -= 24 * 3_600_000;
    await expect(alice.status()).rejects.toMatchObject(OVER);
  });

  it('cannot be forged for another user or extended', async () => {
    const { api, anonymous } = await signInFixture();
    const { token } = await anonymous.signIn({ name: 'bob', password: PASSWORD });
    const forged = [
      token.replace(/bob$/, 'alice'),
      token.replace(/_(\d+)/, (_, endS: string) => `_${Number(endS) + 1}`),
      'nyxs_',
      'nyxs_9999999999..alice',
    ];
    // Send the invalid session tokens more often than the rate limit allows. They must not trigger it, because a
    // console tab left open keeps sending its old token.
    for (const wrong of [...forged, ...forged, ...forged, ...forged])
      await expect(clientOf(api, wrong).status()).rejects.toMatchObject(OVER);
    expect(await clientOf(api, token).session()).toMatchObject({ name: 'bob' });
  });

  it('is not granted to an API token with the same name as a user', async () => {
    const { api, local } = await signInFixture();
    const { token } = await local.createToken('alice', 'viewer');
    const client = clientOf(api, token);
    expect(await client.session()).toEqual({ name: 'hacluster', role: 'viewer', expiresAt: null });
    await expect(client.signOut()).rejects.toMatchObject({ code: 'NYX_API_NOT_SIGNED_IN' });
    await expect(client.changePassword({ old: PASSWORD, new: OTHER })).rejects.toMatchObject({
      code: 'NYX_API_NOT_SIGNED_IN',
    });
  });
});

describe('a password', () => {
  it('that is wrong gives the same error as a wrong name, and blocks the eleventh attempt even if it is correct', async () => {
    const { signIn, anonymous, local } = await signInFixture();
    const alice = await signIn('alice');
    const refusals = new Set<string>();
    for (let attempt = 0; attempt < 10; attempt++) {
      const name = attempt % 2 === 0 ? 'alice' : 'nobody-of-that-name';
      const refusal = await anonymous.signIn({ name, password: `guess ${attempt}` }).catch((error: Error) => error);
      expect(refusal).toMatchObject(FAILED);
      refusals.add((refusal as Error).message);
    }
    expect(refusals.size).toBe(1);
    await expect(anonymous.signIn({ name: 'alice', password: PASSWORD })).rejects.toMatchObject(HELD_OFF);
    await expect(alice.changePassword({ old: PASSWORD, new: OTHER })).rejects.toMatchObject(HELD_OFF);
    expect(await alice.status()).toMatchObject({ cluster: 'nyx' });
    const { code } = await local.createSignInCode('alice');
    expect(await anonymous.signIn({ code })).toMatchObject({ name: 'alice' });
    expect(await local.signIn({ name: 'alice', password: PASSWORD })).toMatchObject({ name: 'alice' });
  });

  it('cannot be brute-forced with a stolen session', async () => {
    const { signIn } = await signInFixture();
    const stolen = await signIn('bob');
    for (let attempt = 0; attempt < 10; attempt++) {
      const guess = stolen.changePassword({ old: `guess ${attempt}`, new: OTHER });
      await expect(guess).rejects.toMatchObject({ code: 'NYX_API_WRONG_PASSWORD' });
    }
    await expect(stolen.changePassword({ old: PASSWORD, new: OTHER })).rejects.toMatchObject(HELD_OFF);
  });

  it('can be guessed only ten times, even concurrently', async () => {
    const { anonymous } = await signInFixture();
    const guesses = Array.from({ length: 30 }, (_, index) =>
      anonymous.signIn({ name: 'alice', password: `guess ${index}` }).catch((error: { code: string }) => error.code),
    );
    const answers = await Promise.all(guesses);
    expect(answers.filter((code) => code !== 'NYX_API_TOO_MANY_FAILURES')).toHaveLength(10);
  });

  it('can be guessed only ten times, even concurrently on one HTTP/2 connection', async () => {
    const { api } = await signInFixture();
    const browser = connectHttp2(`https://${api.certificate().address}`, { rejectUnauthorized: false });
    const guess = async (index: number): Promise<unknown> => {
      const head = { ':method': 'POST', ':path': '/api/v1/session', 'content-type': 'application/json' };
      const stream = browser.request(head);
      stream.end(JSON.stringify({ name: 'alice', password: `guess ${index}` }));
      const [headers] = await once(stream, 'response');
      stream.resume();
      return headers[':status'];
    };
    const statuses = await Promise.all(Array.from({ length: 30 }, (_, index) => guess(index)));
    browser.close();
    expect(statuses.toSorted()).toEqual([...Array(10).fill(401), ...Array(20).fill(429)]);
  });

  it('cannot be checked through a disguised path that bypasses the rate limit', async () => {
    const { api, anonymous } = await signInFixture();
    const { token } = await anonymous.signIn({ name: 'bob', password: PASSWORD });
    const [host = '', port] = (api.certificate().address ?? '').split(':');
    const body = JSON.stringify({ old: 'a guess', new: OTHER });
    const answerTo = async (target: string): Promise<string> => {
      const socket = connect({ host, port: Number(port), rejectUnauthorized: false });
      const head = ['Host: x', 'Connection: close', 'Content-Type: application/json', `Authorization: Bearer ${token}`];
      const lines = [`PUT ${target} HTTP/1.1`, ...head, `Content-Length: ${body.length}`, '', body];
      socket.write(lines.join('\r\n'));
      return (await text(socket)).slice(0, 'HTTP/1.1 400'.length);
    };
    for (let attempt = 0; attempt < 10; attempt++)
      expect(await answerTo('/api/v1/session/password')).toBe('HTTP/1.1 403');
    for (const disguised of [
      '/api/v1/%73ession/password',
      'http://x/api/v1/session/password',
      '/api/v1/session/password#',
    ])
      expect(await answerTo(disguised), disguised).toBe('HTTP/1.1 429');
  });

  it('can be changed with the old password, which ends all sessions except the new one', async () => {
    const { api, signIn } = await signInFixture();
    const [one, other] = [await signIn('bob'), await signIn('bob')];
    await expect(one.changePassword({ old: OTHER, new: OTHER })).rejects.toMatchObject({
      code: 'NYX_API_WRONG_PASSWORD',
      data: { status: 403 },
    });
    await expect(one.changePassword({ old: PASSWORD, new: 'too short' })).rejects.toMatchObject({
      code: 'NYX_API_INVALID_REQUEST',
    });
    const { token } = await one.changePassword({ old: PASSWORD, new: OTHER });
    for (const ended of [one, other]) await expect(ended.status()).rejects.toMatchObject(OVER);
    expect(await clientOf(api, token).session()).toMatchObject({ name: 'bob', role: 'viewer' });
    await expect(signIn('bob')).rejects.toMatchObject(FAILED);
    expect(await (await signIn('bob', OTHER)).session()).toMatchObject({ name: 'bob' });
  });

  it('is compared after Unicode normalization, and is not sanitized', async () => {
    const { local, signIn } = await signInFixture();
    await local.putUser('carol', 'pa\u00dfw\u00f6rter\u0007', 'viewer');
    expect(await (await signIn('carol', 'pa\u00dfwo\u0308rter\u0007')).session()).toMatchObject({ name: 'carol' });
    await expect(signIn('carol', 'pa\u00dfw\u00f6rter')).rejects.toMatchObject(FAILED);
  });
});

describe('a sign-in code', () => {
  it('works once, within five minutes, and only while its user exists', async () => {
    let epochMs = Date.now();
    const { api, local, anonymous } = await signInFixture({ wallClock: { epochMs: () => epochMs } });
    const { code } = await local.createSignInCode('alice');
    const { token } = await anonymous.signIn({ code });
    expect(await clientOf(api, token).session()).toMatchObject({ name: 'alice' });
    await expect(anonymous.signIn({ code })).rejects.toMatchObject(FAILED);

    const late = await local.createSignInCode('alice');
    epochMs += 5 * 60_000;
    await expect(anonymous.signIn({ code: late.code })).rejects.toMatchObject(FAILED);

    const orphaned = await local.createSignInCode('bob');
    await local.removeUser('bob');
    await expect(anonymous.signIn({ code: orphaned.code })).rejects.toMatchObject(FAILED);
    await expect(local.createSignInCode('bob')).rejects.toMatchObject({ code: 'NYX_CLUSTER_UNKNOWN_USER' });
  });
});

describe('on two nodes', () => {
  const NAMES = ['alpha', 'beta'] as const;

  async function twoNodes() {
    const fixture = new ManagerFixture(NAMES, document());
    closing.push(() => fixture.close());
    await Promise.all(NAMES.map((name) => fixture.boot(name)));
    const apis = new Map<string, StartedApi>();
    const isReady = (): boolean =>
      NAMES.every((name) => {
        const { settled, nodes } = fixture.manager(name).status();
        return settled && nodes.every(({ state }) => state === 'online');
      });
    const start = async (name: string): Promise<void> => {
      const service = fixture.manager(name);
      const api = await startApi({
        service,
        doctor: { examine: () => Promise.reject(new Error('not used in this test')) },
        equipment: scriptedEquipment(),
        certificateSource: async () => ({ ...CERTIFICATE_SOURCE, names: [name] }),
        log: fixture.node(name).log,
        ...systemPorts,
        socketPath: join(fixture.directory, `${name}.sock`),
        directory: join(fixture.directory, `api-${name}`),
        tls: () => ({ hosts: ['127.0.0.1'], port: 0 }),
        listener: TEST_LISTENER,
        volumes: async () => [],
        registry: noRegistry,
      });
      closing.push(() => api.close());
      await api.listenerStarted;
      apis.set(name, api);
      fixture
        .node(name)
        .client?.join('nyx.sessions')
        .then(api.shareSessions)
        .catch(() => {});
    };
    const ready = (): Promise<void> => reached(isReady, () => fixture.describe());
    await ready();
    for (const name of NAMES) await start(name);
    const at = (name: string, token = ''): ApiClient => clientOf(apis.get(name) as StartedApi, token);
    const local = createApiClient({ socketPath: join(fixture.directory, 'alpha.sock'), user: 'root' });
    const restart = async (name: string): Promise<void> => {
      await apis.get(name)?.close();
      await fixture.killManager(name);
      await fixture.startManager(name);
      await ready();
      await start(name);
    };
    return { fixture, at, local, restart };
  }

  it('a session from one node is valid on the other, survives restarts, and can be ended on either', async () => {
    const { fixture, at, local, restart } = await twoNodes();
    await local.putUser('alice', PASSWORD, 'administrator');
    const { token } = await at('alpha').signIn({ name: 'alice', password: PASSWORD });
    expect(await at('beta', token).session()).toMatchObject({ name: 'alice', role: 'administrator' });
    await local.standby(['alpha'], true, null);
    await at('beta', token).unstandby(['alpha'], null);
    const { events } = await at('alpha', token).events(0);
    expect(events.find(({ message }) => message.startsWith('alpha is no longer in standby'))?.data.by).toBe('alice');

    const created = await at('alpha', token).createToken('deploy', 'operator');
    for (const name of NAMES) await restart(name);
    expect(await at('beta', created.token).session()).toMatchObject({ name: 'alice', role: 'operator' });
    for (const name of NAMES) expect(await at(name, token).session()).toMatchObject({ name: 'alice' });

    const stream = at('alpha', token).followEvents(0)[Symbol.asyncIterator]();
    await stream.next();
    await at('beta', token).signOut();
    await expect(at('beta', token).status()).rejects.toMatchObject(OVER);
    await expect(
      (async () => {
        while (!(await stream.next()).done);
      })(),
    ).rejects.toMatchObject({ code: 'NYX_API_UNREACHABLE' });
    await expect(at('alpha', token).status()).rejects.toMatchObject(OVER);

    const again = await at('beta').signIn({ name: 'alice', password: PASSWORD });
    const { passwordDigest, sessionSecret } = fixture.manager('alpha').users.known()[0] ?? {};
    expect([passwordDigest, sessionSecret]).toEqual([expect.stringContaining('$argon2id$'), expect.any(String)]);
    const client = at('beta', again.token);
    const answers = [
      client.status(),
      client.events(0),
      client.users(),
      client.session(),
      client.configuration(),
      client.configurationHistory(),
      client.configurationAt(1),
      client.tokens(),
    ];
    const logs = NAMES.map((name) => fixture.node(name).log.lines);
    const said = JSON.stringify([await Promise.all(answers), logs]);
    expect(said).toContain('signOut');
    expect(said).not.toContain('alice was signed out');
    for (const secret of [
      'argon2id',
      passwordDigest?.slice(-20),
      sessionSecret,
      PASSWORD,
      token,
      again.token,
      created.token,
    ])
      expect(said).not.toContain(secret);
  });
});
