/** Tests access to the API: root through the socket, and clients with a token and a pinned certificate through TLS. */
import { once } from 'node:events';
import { statSync, writeFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createApiClient, parseInvitation } from '../src/client/index.ts';
import { formatInvitation } from '../src/http/invitation.ts';
import { type ApiFixture, apiFixture } from './fixtures.ts';

let fixture: ApiFixture;
beforeEach(() => {
  fixture = apiFixture();
});
afterEach(() => fixture.remove());

const local = () => createApiClient({ socketPath: fixture.socketPath });

/** Starts an API and creates an administrator's and a viewer's token. */
async function remoteFixture() {
  const api = await fixture.start();
  const { fingerprint, address } = api.certificate();
  const admin = await local().createToken('alice', 'administrator');
  const read = await local().createToken('monitoring', 'viewer');
  fixture.service.commands.length = 0;
  const remote = (token: string, shown = fingerprint ?? '') =>
    createApiClient({ url: `https://${address}`, token, fingerprint: shown });
  return { api, fingerprint: fingerprint ?? '', address: address ?? '', admin, read, remote };
}

describe('the socket', () => {
  it('is accessible only to its owner', async () => {
    await fixture.start({ tls: null });
    expect(statSync(fixture.socketPath).mode & 0o777).toBe(0o600);
    expect(await local().status()).toMatchObject({ cluster: 'nyx' });
  });

  it('replaces a stale socket file, but not one that is in use', async () => {
    const first = await fixture.start({ tls: null });
    await expect(fixture.start({ tls: null })).rejects.toMatchObject({ code: 'NYX_API_SOCKET_IN_USE' });
    expect(await local().status()).toMatchObject({ cluster: 'nyx' });
    await first.close();
    writeFileSync(fixture.socketPath, '');
    await fixture.start({ tls: null });
    expect(await local().status()).toMatchObject({ cluster: 'nyx' });
  });

  it('delivers a pending response when the API shuts down', async () => {
    const api = await fixture.start({ tls: null });
    const outcome = { settled: true, moved: [], restarted: [], blocked: [], incidents: [], errors: [] };
    fixture.service.settle = async () => {
      void api.close();
      return outcome;
    };
    expect(await local().leave(false, { timeoutMs: 1000 })).toMatchObject({ outcome });
  });

  it('responds to invalid HTTP with a problem document and keeps working', async () => {
    await fixture.start({ tls: null });
    const answer = await new Promise<string>((resolve) => {
      let text = '';
      const socket = connect({ path: fixture.socketPath }, () => socket.write('garbage\r\n\r\n'));
      socket.setEncoding('utf8');
      socket.on('data', (part) => {
        text += part;
      });
      socket.on('close', () => resolve(text));
    });
    expect(answer).toContain('NYX_API_INVALID_REQUEST');
    expect(await local().status()).toMatchObject({ cluster: 'nyx' });
  });

  it('survives arbitrary bytes', async () => {
    await fixture.start({ tls: null });
    const send = (bytes: Uint8Array) =>
      new Promise<void>((resolve) => {
        const socket = connect({ path: fixture.socketPath }, () => socket.end(bytes));
        socket.on('error', () => {});
        socket.on('close', () => resolve());
        socket.resume();
      });
    await fc.assert(fc.asyncProperty(fc.uint8Array({ minLength: 1, maxLength: 200 }), send), { numRuns: 50 });
    expect(await local().status()).toMatchObject({ cluster: 'nyx' });
  });
});

describe('a token', () => {
  it('of an administrator can make changes, and of a viewer can only query', async () => {
    const { admin, read, remote } = await remoteFixture();
    await remote(admin.token).standby(['nyx-primary'], false, null);
    expect(fixture.service.commands).toHaveLength(1);
    expect(await remote(read.token).status()).toMatchObject({ cluster: 'nyx' });
    expect(await remote(read.token).checkConfiguration('a: 1', 'x')).toMatchObject({ valid: true });
    for (const refused of [
      () => remote(read.token).standby(['nyx-primary'], false, null),
      () => remote(read.token).tokens(),
      () => remote(read.token).createToken('more', 'administrator'),
    ]) {
      await expect(refused()).rejects.toMatchObject({ code: 'NYX_API_FORBIDDEN', data: { status: 403 } });
    }
    expect(fixture.service.commands).toHaveLength(1);
  });

  it('is rejected if it is unknown or revoked', async () => {
    const { admin, remote } = await remoteFixture();
    await expect(remote('nyx_wrong').status()).rejects.toMatchObject({ code: 'NYX_API_UNAUTHENTICATED' });
    await local().revokeToken('alice');
    await expect(remote(admin.token).status()).rejects.toMatchObject({ code: 'NYX_API_UNAUTHENTICATED' });
    await expect(local().revokeToken('alice')).rejects.toMatchObject({ code: 'NYX_API_UNKNOWN_TOKEN' });
  });

  it('survives a restart, and its secret is not stored', async () => {
    const { api, admin, fingerprint } = await remoteFixture();
    await api.close();
    const again = await fixture.start();
    expect(again.certificate().fingerprint).toBe(fingerprint);
    const remote = createApiClient({ url: `https://${again.certificate().address}`, token: admin.token, fingerprint });
    expect((await remote.tokens()).tokens).toMatchObject([
      { name: 'alice', role: 'administrator' },
      { name: 'monitoring' },
    ]);
    expect(JSON.stringify(await remote.tokens())).not.toContain('sha256');
    expect(JSON.stringify(fixture.service.users.grants())).not.toContain(admin.token);
  });

  it('must have a unique name', async () => {
    await remoteFixture();
    await expect(local().createToken('alice', 'viewer')).rejects.toMatchObject({ code: 'NYX_API_TOKEN_EXISTS' });
  });

  it('is rate limited after many wrong guesses, while a valid token still works', async () => {
    const { remote, admin } = await remoteFixture();
    const codes = new Set<string>();
    for (let attempt = 0; attempt < 12; attempt++) {
      await remote(`nyx_guess${attempt}`)
        .status()
        .catch((error: { code: string }) => codes.add(error.code));
    }
    expect([...codes]).toEqual(['NYX_API_UNAUTHENTICATED', 'NYX_API_TOO_MANY_FAILURES']);
    expect(await remote(admin.token).status()).toMatchObject({ cluster: 'nyx' });
    await expect(remote('nyx_guess').status()).rejects.toMatchObject({ code: 'NYX_API_TOO_MANY_FAILURES' });
  });

  it('is not counted as a guess if it is missing', async () => {
    const { remote } = await remoteFixture();
    for (let attempt = 0; attempt < 20; attempt++) {
      await expect(remote('').status()).rejects.toMatchObject({ code: 'NYX_API_UNAUTHENTICATED' });
    }
  });

  it('that is revoked ends its own streams immediately, and no others', async () => {
    const { admin, read, remote } = await remoteFixture();
    const { seq } = fixture.service.append('settled', 'Earlier.');
    const [revoked, other] = [read, admin].map(({ token }) => remote(token).followEvents(seq)[Symbol.asyncIterator]());
    fixture.service.append('settled', 'Before.');
    expect([await revoked?.next(), await other?.next()]).toMatchObject([{ done: false }, { done: false }]);
    await local().revokeToken('monitoring');
    await expect(revoked?.next()).rejects.toMatchObject({ code: 'NYX_API_UNREACHABLE' });
    expect(await other?.next()).toMatchObject({
      done: false,
      value: { entry: { message: 'Asked for: revoke-token.' } },
    });
    await other?.return?.();
  });

  it('that is revoked while a request body is arriving makes no change', async () => {
    const { admin, address } = await remoteFixture();
    const [host, port] = address.split(':');
    const socket = connectTls({ host: host ?? '', port: Number(port), rejectUnauthorized: false });
    const body = JSON.stringify({ nodes: 'all' });
    socket.write(
      `POST /api/v1/nodes/standby HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer ${admin.token}\r\n` +
        `Content-Type: application/json\r\nContent-Length: ${body.length}\r\nExpect: 100-continue\r\n\r\n`,
    );
    const [proceed] = await once(socket, 'data');
    expect(String(proceed)).toContain('100 Continue');
    await local().revokeToken('alice');
    socket.write(body);
    const [answer] = await once(socket, 'data');
    expect(String(answer)).toContain('401 Unauthorized');
    expect(fixture.service.commands).toMatchObject([{ type: 'revoke-token' }]);
    socket.destroy();
  });
});

describe('connection slots', () => {
  it('cannot be exhausted by idle connections', async () => {
    const { admin, address, remote } = await remoteFixture();
    const [host, port] = address.split(':');
    const silent = Array.from({ length: 300 }, () => connect({ host: host ?? '', port: Number(port) }));
    let closed = 0;
    for (const socket of silent) socket.on('error', () => {}).on('close', () => closed++);
    await Promise.all(silent.map((socket) => once(socket, 'connect')));
    expect(await remote(admin.token).status()).toMatchObject({ cluster: 'nyx' });
    await expect.poll(() => closed, { timeout: 20_000 }).toBeGreaterThanOrEqual(45);
    for (const socket of silent) socket.destroy();
  });

  it('cannot be exhausted by the streams of one token', async () => {
    const { admin, read, remote } = await remoteFixture();
    const stop = new AbortController();
    const following = remote(admin.token).followStatus(stop.signal)[Symbol.asyncIterator]();
    await following.next();
    for (let opened = 0; opened < 260; opened += 20) {
      const streams = Array.from({ length: 20 }, () =>
        remote(read.token).followStatus(stop.signal)[Symbol.asyncIterator](),
      );
      await Promise.all(streams.map((stream) => stream.next()));
    }
    expect(await remote(admin.token).status()).toMatchObject({ cluster: 'nyx' });
    fixture.service.show({ settled: false });
    expect(await following.next()).toMatchObject({ value: { settled: false } });
    stop.abort();
  });

  it.each([
    ['streams of one token', 'GET', '/api/v1/live?after=0'],
    ['unfinished bodies', 'POST', '/api/v1/configuration/check'],
  ])('are counted per request, even with a hundred on one connection: %s', async (_, method, path) => {
    const { admin, read, address, remote } = await remoteFixture();
    const stop = new AbortController();
    const following = remote(admin.token).followStatus(stop.signal)[Symbol.asyncIterator]();
    await following.next();
    const browsers = Array.from({ length: 4 }, () => connectHttp2(`https://${address}`, { rejectUnauthorized: false }));
    let ended = 0;
    for (const browser of browsers) {
      await once(browser, 'connect');
      for (let index = 0; index < 100; index++) {
        const head = { ':method': method, ':path': path, authorization: `Bearer ${read.token}` };
        const stream = browser.request(head, { endStream: method === 'GET' });
        stream.on('error', () => {}).on('close', () => ended++);
        stream.resume();
        if (method === 'POST') stream.write('{');
      }
    }
    await expect.poll(() => ended, { timeout: 20_000 }).toBeGreaterThanOrEqual(400 - 255);
    expect(await remote(admin.token).status()).toMatchObject({ cluster: 'nyx' });
    fixture.service.show({ settled: false });
    expect(await following.next()).toMatchObject({ value: { settled: false } });
    stop.abort();
    for (const browser of browsers) browser.destroy();
  });
});

describe('the certificate', () => {
  it('is verified before anything is sent', async () => {
    const { admin, remote, fingerprint } = await remoteFixture();
    const other = fingerprint.replace(/^../, fingerprint.startsWith('00') ? '01' : '00');
    await expect(remote(admin.token, other).leave(false, null)).rejects.toMatchObject({
      code: 'NYX_API_CERTIFICATE_MISMATCH',
    });
    expect(fixture.service.commands).toEqual([]);
    expect(await remote(admin.token, fingerprint.replaceAll(':', '').toLowerCase()).status()).toBeDefined();
  });
});

it('refuses a step of a handover even to a remote administrator', async () => {
  const { admin, remote } = await remoteFixture();
  await expect(remote(admin.token).handover.step('stop-pacemaker')).rejects.toThrow('only through the local socket');
});

describe('an invitation', () => {
  const newcomer = { name: 'gamma', addresses: ['10.77.1.3/24'] };

  /** Starts an API, creates an invitation, and returns a client that uses it. */
  async function invitingFixture() {
    const { address } = (await fixture.start()).certificate();
    const { invitation } = await local().invite();
    const bearer = (text: string) => {
      const { fingerprint, secret } = parseInvitation(text);
      return createApiClient({ url: `https://${address}`, token: secret, fingerprint });
    };
    return { invitation, invited: bearer(invitation), bearer };
  }

  it('gives the node files to one host, repeatedly if needed, and to no other host', async () => {
    const { invited } = await invitingFixture();
    expect(await invited.join(newcomer)).toMatchObject({ cluster: 'nyx', key: 'a key\n', secrets: { bmc: 'word' } });
    expect(await invited.join(newcomer)).toMatchObject({ cluster: 'nyx' });
    expect(fixture.service.newcomers[0]).toMatchObject({ newcomer, requester: { reason: 'invited gamma' } });
    await expect(invited.join({ ...newcomer, name: 'delta' })).rejects.toMatchObject({
      code: 'NYX_API_INVITATION_OVER',
      message: expect.stringContaining('already used by gamma'),
    });
  });

  it('needs no commit before the cluster is created, admits one host, and ends with the creation', async () => {
    const { configuration } = fixture.service.status();
    fixture.service.show({ configuration: { ...configuration, version: 0 } });
    const { invited } = await invitingFixture();
    expect(await invited.join(newcomer)).toMatchObject({ cluster: 'nyx' });
    expect(fixture.service.commands).toEqual([]);
    await expect(invited.join({ ...newcomer, name: 'delta' })).rejects.toMatchObject({
      code: 'NYX_API_INVITATION_OVER',
    });
    fixture.service.show({ configuration });
    await expect(invited.join(newcomer)).rejects.toMatchObject({ code: 'NYX_API_UNAUTHENTICATED' });
  });

  it('allows only joining, and a token does not allow joining', async () => {
    const { invited, bearer, invitation } = await invitingFixture();
    const { token } = await local().createToken('alice', 'administrator');
    const { fingerprint } = parseInvitation(invitation);
    const admin = bearer(formatInvitation({ fingerprint, secret: Buffer.alloc(16).toString('base64url') }));
    for (const asked of [
      () => invited.status(),
      () => invited.invite(),
      () => invited.createToken('x', 'administrator'),
    ]) {
      await expect(asked()).rejects.toMatchObject({ code: 'NYX_API_FORBIDDEN' });
    }
    await expect(admin.join(newcomer)).rejects.toMatchObject({ code: 'NYX_API_UNAUTHENTICATED' });
    const { address } = await local().certificate();
    const withToken = createApiClient({ url: `https://${address}`, token, fingerprint });
    await expect(withToken.join(newcomer)).rejects.toMatchObject({ code: 'NYX_API_FORBIDDEN' });
    expect(fixture.service.newcomers).toEqual([]);
  });

  it('is rejected if it is truncated or altered', () => {
    const whole = formatInvitation({ fingerprint: 'A7'.repeat(32), secret: Buffer.alloc(16, 3).toString('base64url') });
    expect(parseInvitation(` ${whole.slice(0, 20)}\n${whole.slice(20)} `).fingerprint).toBe('a7'.repeat(32));
    for (const text of ['', whole.slice(1), whole.slice(0, -1), `${whole}A`, whole.replace('nyxi_', 'nyx_')]) {
      expect(() => parseInvitation(text)).toThrow('The invitation is incomplete or invalid.');
    }
  });
});
