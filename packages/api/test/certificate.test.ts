/** Tests a node's certificate: its issuer, when it is replaced, and that pinned clients keep working. */
import { generateKeyPairSync, webcrypto, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { connect, createServer, type Server, type TLSSocket } from 'node:tls';
import * as x509 from '@peculiar/x509';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import type { CertificateSource } from '../src/io/certificate.ts';
import { type ApiBed, apiBed, CERTIFICATE_SOURCE, systemPorts } from './fixtures.ts';

const DAY_MS = 86_400_000;

let bed: ApiBed;
let source: CertificateSource;
let passedMs: number;
beforeEach(() => {
  bed = apiBed();
  source = CERTIFICATE_SOURCE;
  passedMs = 0;
});
afterEach(() => bed.remove());

const start = () =>
  bed.start({
    certificateSource: async () => source,
    wallClock: { epochMs: () => systemPorts.wallClock.epochMs() + passedMs },
  });

const local = () => createApiClient({ socketPath: bed.socketPath });
const fileOf = (name: string): string => join(bed.directory, 'lib', name);

/** Connects like a browser that trusts the given CA. Without a CA, accepts any certificate. */
function connectTo(address: string | null, authority: string | null, servername?: string): Promise<TLSSocket> {
  const [host = '', port] = (address ?? '').split(':');
  return new Promise((resolve, reject) => {
    const trust = authority === null ? { rejectUnauthorized: false } : { ca: authority };
    const named = servername === undefined ? {} : { servername };
    const socket = connect({ host, port: Number(port), ...trust, ...named }, () => resolve(socket));
    socket.once('error', reject);
  });
}

/** Returns the certificate that the server presents to a new connection. */
async function shownAt(address: string | null): Promise<X509Certificate> {
  const socket = await connectTo(address, null);
  const certificate = socket.getPeerX509Certificate();
  socket.destroy();
  if (certificate === undefined) throw new Error('the server presented no certificate');
  return certificate;
}

/** Installs a self-signed certificate as the node's custom certificate. */
async function layOwnCertificate(validDays: number): Promise<string> {
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const names = [
    { type: 'dns', value: 'nyx-primary' },
    { type: 'dns', value: 'localhost' },
    { type: 'ip', value: '127.0.0.1' },
  ] as const;
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: 'CN=nyx-primary',
    keys,
    signingAlgorithm: algorithm,
    notBefore: new Date(Date.now() - DAY_MS),
    notAfter: new Date(Date.now() + validDays * DAY_MS),
    extensions: [new x509.SubjectAlternativeNameExtension([...names])],
  });
  const key = Buffer.from(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey));
  mkdirSync(join(bed.directory, 'lib'), { recursive: true });
  writeFileSync(fileOf('key.pem'), x509.PemConverter.encode(key, 'PRIVATE KEY'), { mode: 0o600 });
  writeFileSync(fileOf('certificate.pem'), certificate.toString('pem'));
  return new X509Certificate(certificate.toString('pem')).fingerprint256;
}

describe('the cluster CA', () => {
  it('is the same on every node and in every release, because operators import it', async () => {
    const { fingerprint } = (await start()).certificate();
    expect(fingerprint).toBe(
      '0C:82:4F:F4:3F:D6:46:B3:AE:D2:47:E3:59:A8:2F:06:01:DC:C5:2A:A7:62:C9:18:81:96:03:2C:4F:AD:A6:68',
    );
    rmSync(fileOf('issued.pem'));
    source = { ...CERTIFICATE_SOURCE, names: ['nyx-secondary'] };
    expect(
      (await bed.start({ certificateSource: async () => source, socketPath: fileOf('other.sock') })).certificate()
        .fingerprint,
    ).toBe(fingerprint);
  });

  it('certifies exactly the names and addresses of the node', async () => {
    const { authority, address } = (await start()).certificate();
    for (const name of ['nyx-primary', 'localhost']) (await connectTo(address, authority, name)).destroy();
    (await connectTo(address, authority)).destroy();
    await expect(connectTo(address, authority, 'nyx-secondary')).rejects.toMatchObject({
      code: 'ERR_TLS_CERT_ALTNAME_INVALID',
    });
  });

  it('changes with the cluster key, after which the old CA no longer verifies the node', async () => {
    const api = await start();
    const { authority, fingerprint, address } = api.certificate();
    source = { ...source, clusterKey: new Uint8Array(32).fill(8) };
    await api.renewCertificate();
    expect(api.certificate().fingerprint).not.toBe(fingerprint);
    await expect
      .poll(() =>
        connectTo(address, authority).then(
          () => 'trusted',
          () => 'refused',
        ),
      )
      .toBe('refused');
  });
});

/**
 * Starts a server with a forged certificate that names the CA as its issuer and is sent with the real CA certificate.
 */
async function impostor(authority: string): Promise<Server> {
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
  const real = new x509.X509Certificate(authority);
  const forged = await x509.X509CertificateGenerator.create({
    subject: 'CN=nyx-primary',
    issuer: real.subject,
    publicKey: keys.publicKey,
    signingKey: keys.privateKey,
    signingAlgorithm: algorithm,
    extensions: [await x509.AuthorityKeyIdentifierExtension.create(real.publicKey)],
  });
  const key = x509.PemConverter.encode(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey), 'PRIVATE KEY');
  const server = createServer({ key, cert: `${forged.toString('pem')}\n${authority}` });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

describe('a client that has pinned the CA', () => {
  it('sends nothing to a server that presents the CA certificate but was not signed by it', async () => {
    const { authority, fingerprint } = (await start()).certificate();
    const server = await impostor(authority ?? '');
    const heard: Buffer[] = [];
    server.on('secureConnection', (socket) => socket.on('data', (bytes) => heard.push(bytes)));
    const { port } = server.address() as AddressInfo;
    const shown = await shownAt(`127.0.0.1:${port}`);
    expect(shown.issuerCertificate?.fingerprint256).toBe(fingerprint);
    const client = createApiClient({
      url: `https://127.0.0.1:${port}`,
      token: 'secret',
      fingerprint: fingerprint ?? '',
    });
    await expect(client.status()).rejects.toMatchObject({ code: 'NYX_API_CERTIFICATE_MISMATCH' });
    expect(heard).toEqual([]);
    server.close();
  });
});

describe("a node's certificate", () => {
  it('has a private P-256 key and a validity period that browsers accept', async () => {
    const { address } = (await start()).certificate();
    const certificate = await shownAt(address);
    expect(certificate.publicKey.asymmetricKeyDetails?.namedCurve).toBe('prime256v1');
    const validDays = (Date.parse(certificate.validTo) - Date.parse(certificate.validFrom)) / DAY_MS;
    expect(validDays).toBe(397);
    expect(statSync(fileOf('issued.pem')).mode & 0o777).toBe(0o600);
  });

  it.each([
    [
      'a month before it expires',
      () => {
        passedMs = 370 * DAY_MS;
      },
    ],
    [
      'when the node gets another address',
      () => {
        source = { ...source, names: [...source.names, '192.168.2.235'] };
      },
    ],
  ])('is renewed %s, without closing connections', async (_, happen) => {
    const api = await start();
    const { address, fingerprint } = api.certificate();
    const before = await shownAt(address);
    await api.renewCertificate();
    expect((await shownAt(address)).fingerprint256).toBe(before.fingerprint256);
    const { token } = await local().createToken('reader', 'read');
    const reader = createApiClient({ url: `https://${address}`, token, fingerprint: fingerprint ?? '' });
    const events = reader.followEvents(0)[Symbol.asyncIterator]();
    bed.service.append('command', 'before');
    expect(await events.next()).toMatchObject({ done: false });

    happen();
    await api.renewCertificate();
    await expect.poll(async () => (await shownAt(address)).fingerprint256).not.toBe(before.fingerprint256);
    bed.service.append('command', 'after');
    expect(await events.next()).toMatchObject({ done: false });
    await events.return?.();
    // A client that has pinned the CA is unaffected.
    expect(await reader.status()).toMatchObject({ cluster: 'nyx' });
  });

  it('is kept across a restart', async () => {
    const first = await start();
    const before = await shownAt(first.certificate().address);
    await first.close();
    expect((await shownAt((await start()).certificate().address)).fingerprint256).toBe(before.fingerprint256);
  });
});

describe('a custom certificate', () => {
  it('is used without a restart and is not replaced', async () => {
    const api = await start();
    const { address } = api.certificate();
    const own = await layOwnCertificate(100);
    await api.renewCertificate();
    await expect.poll(async () => (await shownAt(address)).fingerprint256).toBe(own);
    expect(api.certificate()).toMatchObject({ fingerprint: own, authority: null });
    const { token } = await local().createToken('reader', 'read');
    const reader = createApiClient({ url: `https://${address}`, token, fingerprint: own });
    expect(await reader.status()).toMatchObject({ cluster: 'nyx' });
  });

  it.each([
    ['is broken', 'no certificate'],
    ['belongs to another key', null],
  ])('that %s disables only the TLS listener', async (_, text) => {
    await layOwnCertificate(100);
    if (text !== null) writeFileSync(fileOf('certificate.pem'), text);
    else {
      const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
      writeFileSync(fileOf('key.pem'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
    }
    await start();
    expect((await local().status()).warnings).toMatchObject([{ code: 'NYX_API_STORED_FILE_INVALID' }]);
  });

  it('that breaks later leaves the previous one in use, with a warning until it is fixed', async () => {
    const api = await start();
    const before = api.certificate();
    writeFileSync(fileOf('certificate.pem'), 'half a certifi');
    await api.renewCertificate();
    expect(api.certificate()).toEqual(before);
    expect((await local().status()).warnings).toMatchObject([{ code: 'NYX_API_STORED_FILE_INVALID' }]);
    rmSync(fileOf('certificate.pem'));
    await api.renewCertificate();
    expect((await local().status()).warnings).toEqual([]);
  });
});

describe('a pinned certificate from an earlier Nyx version', () => {
  it('is kept while any token exists, and replaced afterwards', async () => {
    const pinned = await layOwnCertificate(7305);
    const first = await bed.start({ tls: null });
    const { token } = await local().createToken('old', 'admin');
    await first.close();
    const api = await start();
    const { address } = api.certificate();
    const reader = createApiClient({ url: `https://${address}`, token, fingerprint: pinned });
    expect(await reader.status()).toMatchObject({ cluster: 'nyx' });
    await api.renewCertificate();
    expect(api.certificate().fingerprint).toBe(pinned);

    await local().revokeToken('old');
    await api.renewCertificate();
    expect(api.certificate().authority).toContain('BEGIN CERTIFICATE');
    expect(existsSync(fileOf('certificate.pem'))).toBe(false);
  });
});
