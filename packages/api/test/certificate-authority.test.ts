/** Tests what an attacker can do with the key of the cluster's CA, or with the key of a node. */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { createApiClient } from '../src/client/index.ts';
import type { KeyAndChain } from '../src/http/schemas.ts';
import { clusterCertificate, derivedKey } from '../src/tls/cluster-certificate.ts';
import { CERTIFICATE_SOURCE, temporaryDirectory } from './fixtures.ts';
import { createCertificate, type Request, verdictOn } from './openssl.ts';

const { path: directory, remove } = temporaryDirectory();
const derived = clusterCertificate(CERTIFICATE_SOURCE);
const authority = { keyPem: derivedKey(CERTIFICATE_SOURCE, 'key').pem, certificatePem: `${derived.authority}` };
const node = { keyPem: derived.keyPem, certificatePem: `${derived.leaf}${derived.authority}` };
afterAll(remove);

const named = (names: string): Request => ({ subject: '/', extensions: [`subjectAltName=critical,${names}`] });
const forge = (request: Request): KeyAndChain => createCertificate(directory, { issuer: authority, ...request });
const verdict = (request: Request, purpose?: string): string =>
  verdictOn(directory, forge(request).certificatePem, authority.certificatePem, purpose);
const SAME_NAME_AS_CA = { subject: '/CN=Nyx cluster nyx', extensions: ['basicConstraints=critical,CA:TRUE'] };

it('the certificates are valid for any cluster key and name', () => {
  for (const [index, cluster] of ['a', 'web_1', 'クラスタ', 'long'.repeat(30), ...Array(8).fill('nyx')].entries()) {
    const { leaf, authority } = clusterCertificate({ cluster, clusterKey: new Uint8Array(32).fill(index) });
    expect(verdictOn(directory, `${leaf}`, `${authority}`, 'sslserver'), cluster).toBe('accepted');
  }
});

describe("a certificate signed with the CA's key", () => {
  it('is accepted for a server with the reserved name', () => {
    expect(verdict(named('DNS:nyx.invalid'), 'sslserver')).toBe('accepted');
  });

  it.each([
    'DNS:www.example.com',
    'DNS:*.example.com',
    'DNS:localhost',
    'DNS:nyx.invalid.example.com',
    'DNS:nyx.invalid,DNS:example.com',
    'IP:192.0.2.1',
    'IP:2001:db8::1',
    'email:alice@example.com',
    'URI:https://example.com/',
  ])('is rejected for %s', (names) => {
    expect(verdict(named(names))).toContain('subtree violation');
  });

  it.each(['www.example.com', '*.example.com', 'intranet', '192.0.2.1'])(
    'is rejected for the common name %s',
    (name) => {
      expect(verdict({ subject: `/CN=${name}` })).toContain('subtree violation');
    },
  );

  it.each(['sslclient', 'smimesign'])('is rejected for the purpose %s', (purpose) => {
    expect(verdict(named('DNS:nyx.invalid'), purpose)).toContain('certificate purpose');
  });

  it('cannot escape the constraints through an intermediate CA', () => {
    expect(verdict({ ...named('DNS:example.com'), issuer: forge(SAME_NAME_AS_CA) })).toContain('subtree violation');
  });
});

describe('a client that has pinned the CA', () => {
  /** Sends a request to a server with this certificate. Returns the error code and whether the server received data. */
  async function askServerWith({ keyPem, certificatePem }: KeyAndChain) {
    const server = createServer({ key: keyPem, cert: certificatePem }, (_request, response) => response.end('{}'));
    onTestFinished(() => void server.close());
    let hasSent = false;
    server.on('secureConnection', (socket) => socket.on('data', () => (hasSent = true)));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const fingerprint = new X509Certificate(authority.certificatePem).fingerprint256;
    const error = await createApiClient({ url, token: 'secret', fingerprint })
      .nodes()
      .then(
        () => null,
        ({ code }) => code,
      );
    await once(server.close(), 'close');
    return { error, hasSent };
  }

  /** Presents a certificate from `issuer` as if the CA had issued it. */
  function disguised(issuer: KeyAndChain): KeyAndChain {
    const { keyPem, certificatePem } = forge({ issuer, extensions: ['authorityKeyIdentifier=none'] });
    return { keyPem, certificatePem: `${new X509Certificate(certificatePem)}${authority.certificatePem}` };
  }

  it('sends its request to a node', async () => {
    expect(await askServerWith(node)).toEqual({ error: null, hasSent: true });
  });

  it.each([
    ["a node's key", () => forge({ ...named('DNS:nyx.invalid'), issuer: node })],
    ["a node's key, but is sent with only the CA certificate", () => disguised(node)],
    ['another CA with the same name', () => disguised(createCertificate(directory, SAME_NAME_AS_CA))],
  ])('sends nothing to a server whose certificate was signed by %s', async (_, create) => {
    expect(await askServerWith(create())).toEqual({ error: 'NYX_API_CERTIFICATE_MISMATCH', hasSent: false });
  });
});
