/** The client and the proof against servers that misbehave. Real servers are in `test/namespaces/witness/witness-stores.test.ts`. */
// @peculiar/x509 does not load without this polyfill.
import 'reflect-metadata';
import { KeyObject, webcrypto, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { X509CertificateGenerator } from '@peculiar/x509';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { openWitness, proveStore, type StoreLocation, type WitnessStore } from '../src/index.ts';

const signingAlgorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const keys = await webcrypto.subtle.generateKey(signingAlgorithm, true, ['sign', 'verify']);
const cert = String(await X509CertificateGenerator.createSelfSigned({ name: 'CN=localhost', signingAlgorithm, keys }));
const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' });
const directory = mkdtempSync(join(tmpdir(), 'nyx-witness-'));
const caFile = join(directory, 'ca.pem');
writeFileSync(caFile, cert);
afterAll(() => rmSync(directory, { recursive: true }));

async function clientOf(listener: RequestListener, changes: Partial<StoreLocation> = {}, host = 'localhost') {
  const server = createServer({ cert, key, keepAliveTimeout: 0 }, listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `https://${host}:${(server.address() as AddressInfo).port}`;
  const fingerprint = new X509Certificate(cert).fingerprint256;
  const store = openWitness(
    { backend: 'nyx', url, fingerprint, caFile: null, region: null, timeoutMs: 15_000, ...changes },
    'token',
  );
  onTestFinished(() => {
    store.close();
    server.close().closeAllConnections();
  });
  return store;
}

it.each([
  ['another fingerprint', { fingerprint: '0'.repeat(64), caFile }, 'localhost'],
  ['an unknown CA', { fingerprint: null }, 'localhost'],
  ['another name', { fingerprint: null, caFile }, '127.0.0.1'],
  ['a missing CA file', { fingerprint: null, caFile: `${caFile}.missing` }, 'localhost'],
])('sends no request to a server with %s', async (_, changes, host) => {
  let requests = 0;
  const store = await clientOf((_request, response) => response.end(String(++requests)), changes, host);
  const error = await store.read('key').catch((cause) => cause);
  expect(error).toMatchObject({ code: 'NYX_WITNESS_UNTRUSTED' });
  // A reinstalled witness has a new fingerprint.
  expect(error.remedy.includes('nyxctl witness add')).toBe(changes.fingerprint !== null);
  expect(requests).toBe(0);
});

it('trusts a server by the CA file, and reuses the connection', async () => {
  const echoPort: RequestListener = ({ socket }, response) =>
    response.setHeader('etag', '1').end(`${socket.remotePort}`);
  const store = await clientOf(echoPort, { fingerprint: null, caFile, timeoutMs: 60_000 });
  expect(await store.read('key')).toEqual(await store.read('key'));
});

it('gives up on a response that never ends, or that is too large', async () => {
  const endless = await clientOf((_, response) => response.write('x'), { timeoutMs: 300 });
  await expect(endless.read('key')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNREACHABLE' });
  const large = await clientOf((_, response) => response.write('x'.repeat(100_000)));
  await expect(large.read('key')).rejects.toThrow('more than 65536 bytes');
});

it.each(['is reset', 'hangs'])('wins although the reused connection %s after the store has written', async (fault) => {
  let stored = '';
  const store = await clientOf(async (request, response) => {
    if (request.method === 'GET') response.setHeader('etag', '1').end(stored);
    else if (stored !== '') response.writeHead(412).end();
    else {
      stored = await text(request);
      if (fault === 'is reset') response.destroy();
    }
  });
  await store.read('key');
  expect(await store.swap('key', '1', 'mine')).toBe(true);
  expect(await store.swap('key', '1', 'theirs')).toBe(false);
});

function storeWith(flaw: string): WitnessStore {
  const records = new Map<string, string>();
  return {
    async read(name) {
      const version = records.get(name);
      return version ? { text: version, version } : null;
    },
    async swap(name, version, value) {
      const current = records.get(name) ?? null;
      const isIgnored =
        (flaw === 'ignores If-None-Match' && version === null) ||
        (flaw === 'ignores If-Match' && version !== null) ||
        (flaw === 'ignores If-Match on a missing record' && current === null);
      if (flaw === 'refuses every write' || (current !== version && !isIgnored)) return false;
      if (flaw === 'is not atomic') await Promise.resolve();
      records.set(name, value);
      return true;
    },
    close() {},
  };
}

it('accepts a store without a flaw', () => proveStore(storeWith('none'), 'key'));

it.each([
  'ignores If-None-Match',
  'ignores If-Match',
  'ignores If-Match on a missing record',
  'refuses every write',
  'is not atomic',
])('refuses a store that %s, also in a later proof', async (flaw) => {
  const store = storeWith(flaw);
  await expect(proveStore(store, 'key')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNSAFE' });
  await expect(proveStore(store, 'key')).rejects.toMatchObject({ code: 'NYX_WITNESS_UNSAFE' });
});
