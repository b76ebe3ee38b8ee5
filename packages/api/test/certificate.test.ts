/** Tests a node's certificate: its issuer, when it is replaced, and that pinned clients keep working. */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect, type TLSSocket } from 'node:tls';
import { SITE_CERTIFICATE_SECRET } from '@nyx/contract';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import type { KeyAndChain } from '../src/http/schemas.ts';
import type { CertificateSource } from '../src/tls/certificate.ts';
import { type ApiFixture, apiFixture, CERTIFICATE_SOURCE, systemPorts } from './fixtures.ts';
import { createCertificate, type Request } from './openssl.ts';
import { scriptedEquipment } from './scripted-equipment.ts';

const DAY_MS = 86_400_000;

let fixture: ApiFixture;
let source: CertificateSource;
let passedMs: number;
beforeEach(() => {
  fixture = apiFixture();
  source = CERTIFICATE_SOURCE;
  passedMs = 0;
});
afterEach(() => fixture.remove());

const start = () =>
  fixture.start({
    certificateSource: async () => source,
    wallClock: { epochMs: () => systemPorts.wallClock.epochMs() + passedMs },
  });

const local = () => createApiClient({ socketPath: fixture.socketPath });
const fileOf = (name: string): string => join(fixture.directory, 'lib', name);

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

const create = (request: Request = {}): KeyAndChain => createCertificate(fixture.directory, request);
const fingerprintOf = ({ certificatePem }: KeyAndChain): string => new X509Certificate(certificatePem).fingerprint256;
const problemCodes = (): string[] => (fixture.reports.at(-1) ?? []).map(({ code }) => code);
const CA = ['basicConstraints=critical,CA:TRUE'];

/** Writes the files of a site certificate as a configuration management tool does. */
function writeSiteFiles(site = create()): KeyAndChain {
  mkdirSync(fileOf(''), { recursive: true });
  writeFileSync(fileOf('key.pem'), site.keyPem, { mode: 0o600 });
  writeFileSync(fileOf('certificate.pem'), site.certificatePem);
  return site;
}

describe('the cluster CA', () => {
  it('and its certificate are the same on every node, at any time and in every release', async () => {
    for (const [name, days] of Object.entries({ alpha: 0, beta: 4000, gamma: -20_000 })) {
      source = { ...CERTIFICATE_SOURCE, names: [name] };
      passedMs = days * DAY_MS;
      const api = await start();
      const { fingerprint, address } = api.certificate();
      // Clients pin the first, and browsers remember the second.
      expect([fingerprint, (await shownAt(address)).fingerprint256]).toEqual([
        '0E:17:9C:DC:3A:18:57:F0:A3:3E:4D:61:70:F8:C2:F2:AE:F9:AC:9F:D3:3A:67:BF:37:89:B7:D1:BD:56:7B:5D',
        '7F:26:EE:18:D9:AD:25:5D:2F:7F:13:33:C9:DA:9E:99:0A:85:81:D0:14:E1:46:24:11:90:95:1E:27:47:CC:15',
      ]);
      await api.close();
    }
  });

  it('certifies only the reserved name, and reveals no host name or address', async () => {
    const { authority, address, node } = (await start()).certificate();
    (await connectTo(address, authority, 'nyx.invalid')).destroy();
    // Older releases of Node.js report an empty subject as `undefined`.
    const { subject = '', subjectAltName, fingerprint256 } = await shownAt(address);
    expect([subject, subjectAltName, fingerprint256]).toEqual(['', 'DNS:nyx.invalid', node?.fingerprint]);
  });

  it('and its certificate change with the cluster key, without closing connections', async () => {
    const api = await start();
    const { address, authority, fingerprint } = api.certificate();
    const before = await shownAt(address);
    const { token } = await local().createToken('reader', 'viewer');
    const reader = createApiClient({ url: `https://${address}`, token, fingerprint: fingerprint ?? '' });
    const events = reader.followEvents(0)[Symbol.asyncIterator]();
    fixture.service.append('command', 'before');
    expect(await events.next()).toMatchObject({ done: false });

    source = { ...source, clusterKey: new Uint8Array(32).fill(8) };
    await api.renewCertificate();
    await expect.poll(async () => (await shownAt(address)).publicKey.equals(before.publicKey)).toBe(false);
    await expect(connectTo(address, authority, 'nyx.invalid')).rejects.toThrow('certificate');
    await expect(reader.status()).rejects.toMatchObject({ code: 'NYX_API_CERTIFICATE_MISMATCH' });
    fixture.service.append('command', 'after');
    expect(await events.next()).toMatchObject({ done: false });
    await events.return?.();
  });
});

describe('a site certificate', () => {
  it("is served with its chain, while clients of the cluster's CA are unaffected, until it is removed", async () => {
    const before = (await start()).certificate();
    const { address, authority, fingerprint } = before;
    const root = create({ subject: '/CN=Root', extensions: CA });
    const site = create({ key: 'rsa:2048', issuer: create({ subject: '/CN=Issuing', extensions: CA, issuer: root }) });
    const view = await local().setSiteCertificate(site, 'cluster');
    expect(view).toMatchObject({ authority, fingerprint, node: { issuer: 'site', fingerprint: fingerprintOf(site) } });
    (await connectTo(address, root.certificatePem, 'alpha.example.com')).destroy();
    expect(await local().setSiteCertificate(site, 'cluster')).toEqual({ ...view, changed: false });
    for (const pin of [fingerprint ?? '', fingerprintOf(site)]) {
      const client = createApiClient({ url: `https://${address}`, token: 'wrong', fingerprint: pin });
      await expect(client.status()).rejects.toMatchObject({ code: 'NYX_API_UNAUTHENTICATED' });
    }
    // A client that prefers RSA must not get the site certificate for the reserved name.
    const prefersRsa = { sigalgs: 'RSA-PSS+SHA256:ECDSA+SHA256', ca: authority ?? '', servername: 'nyx.invalid' };
    for (const maxVersion of ['TLSv1.2', 'TLSv1.3'] as const) {
      const socket = connect(Number(address?.split(':')[1]), '127.0.0.1', { ...prefersRsa, maxVersion });
      await once(socket, 'secureConnect');
      socket.destroy();
    }
    expect(await local().setSiteCertificate(null, 'cluster')).toEqual({ ...before, changed: true, missingOn: [] });
    expect((await shownAt(address)).fingerprint256).toBe(before.node?.fingerprint);
  });

  it('that another node has installed is served, unless this node has its own', async () => {
    const equipment = scriptedEquipment();
    const { address } = (await fixture.start({ equipment })).certificate();
    const [shared, own] = [create(), create()];
    const shown = async () => (await shownAt(address)).fingerprint256;
    await equipment.secrets.set(SITE_CERTIFICATE_SECRET, shared.certificatePem + shared.keyPem);
    await expect.poll(shown, { timeout: 30_000 }).toBe(fingerprintOf(shared));
    await expect(local().removeSecret(SITE_CERTIFICATE_SECRET)).rejects.toMatchObject({
      code: 'NYX_HOST_SECRET_IN_USE',
    });
    await local().setSiteCertificate(own, 'node');
    expect(await shown()).toBe(fingerprintOf(own));
    expect(statSync(fileOf('certificate.pem')).mode & 0o777).toBe(0o600);
    await local().setSiteCertificate(null, 'node');
    expect(await shown()).toBe(fingerprintOf(shared));
  });

  it('is rejected if clients could not use it, and the installed one stays', async () => {
    await start();
    const [good, other] = [create(), create()];
    const { node } = await local().setSiteCertificate(good, 'cluster');
    const cases: [reason: string, site: KeyAndChain, days?: number][] = [
      ['not in PEM', { ...other, certificatePem: '' }],
      ['incomplete', { ...other, certificatePem: other.certificatePem + good.certificatePem.slice(0, 200) }],
      ['private key is encrypted or not', { ...other, keyPem: other.certificatePem }],
      ['does not match', { ...other, keyPem: good.keyPem }],
      ['was not issued by', { ...other, certificatePem: other.certificatePem + good.certificatePem }],
      ['too weak', create({ key: 'rsa:512' })],
      ['not valid for TLS servers', create({ extensions: ['extendedKeyUsage=clientAuth'] })],
      ['1 of the chain is valid only', other, 91],
      ['1 of the chain is valid only', other, -1],
      ['2 of the chain is valid only', create({ issuer: create({ subject: '/CN=CA', extensions: CA, days: 1 }) }), 2],
    ];
    for (const [reason, site, days = 0] of cases) {
      passedMs = days * DAY_MS;
      const expected = { code: 'NYX_API_CERTIFICATE_INVALID', message: expect.stringContaining(reason) };
      await expect(local().setSiteCertificate(site, 'cluster')).rejects.toMatchObject(expected);
    }
    expect(await local().certificate()).toMatchObject({ node });
  });

  it('causes a warning before and after it expires, but not before a renewal is due', async () => {
    const api = await start();
    for (const [days, ageDays, isWarned] of [
      [90, 75, false],
      [90, 77, true],
      [90, 91, true],
      [6, 4, false],
      [6, 5, true],
    ] as const) {
      passedMs = 0;
      await local().setSiteCertificate(create({ days }), 'cluster');
      passedMs = ageDays * DAY_MS;
      await api.renewCertificate();
      expect(problemCodes()).toEqual(isWarned ? ['NYX_API_CERTIFICATE_EXPIRING'] : []);
    }
  });

  it('in two files stays in use, with a warning while they are unusable, until another is installed', async () => {
    const site = writeSiteFiles();
    const api = await start();
    for (const damage of [
      () => writeFileSync(fileOf('certificate.pem'), 'half a certifi'),
      () => writeFileSync(fileOf('key.pem'), create().keyPem),
      () => rmSync(fileOf('key.pem')),
      () => chmodSync(fileOf('key.pem'), 0o660),
    ]) {
      writeSiteFiles(site);
      damage();
      await api.renewCertificate();
      expect(problemCodes()).toEqual(['NYX_API_CERTIFICATE_INVALID']);
      expect((await shownAt(api.certificate().address)).fingerprint256).toBe(fingerprintOf(site));
    }
    await local().setSiteCertificate(create(), 'cluster');
    expect(problemCodes()).toEqual([]);
    expect(existsSync(fileOf('key.pem'))).toBe(false);
  });

  it('whose key other users can read is presented, with a warning', async () => {
    const site = writeSiteFiles();
    chmodSync(fileOf('key.pem'), 0o640);
    const { address } = (await start()).certificate();
    expect((await shownAt(address)).fingerprint256).toBe(fingerprintOf(site));
    expect(problemCodes()).toEqual(['NYX_HOST_SECRET_EXPOSED']);
  });

  it("that is unusable at startup is replaced by the certificate from the cluster's CA", async () => {
    writeSiteFiles({ keyPem: '', certificatePem: '' });
    const { address } = (await start()).certificate();
    expect((await shownAt(address)).subjectAltName).toBe('DNS:nyx.invalid');
    expect(problemCodes()).toEqual(['NYX_API_CERTIFICATE_INVALID']);
  });
});
