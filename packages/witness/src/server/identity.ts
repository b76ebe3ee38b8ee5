/** The witness server's key and self-signed certificate. Nodes pin the fingerprint, so it is never renewed. */
// @peculiar/x509 does not load without this polyfill.
import 'reflect-metadata';
import { createHash, KeyObject, webcrypto, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { X509CertificateGenerator } from '@peculiar/x509';
import { createFileOnce, readOptionalFile } from './state-directory.ts';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };

async function generatePem(): Promise<string> {
  const keys = await webcrypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
  const certificate = await X509CertificateGenerator.createSelfSigned({
    name: 'CN=nyx-witness',
    notBefore: new Date('2025-01-01T00:00:00Z'),
    // RFC 5280, section 4.1.2.5: no expiration.
    notAfter: new Date('9999-12-31T23:59:59Z'),
    signingAlgorithm: ALGORITHM,
    keys,
  });
  return `${certificate.toString('pem')}\n${KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' })}`;
}

/** Returns the certificate and key as one PEM text, with the SHA-256 fingerprint. Creates them on first use. */
export async function loadServerIdentity(directory: string): Promise<{ pem: string; fingerprint: string }> {
  const path = join(directory, 'server.pem');
  if ((await readOptionalFile(path)) === null) await createFileOnce(path, await generatePem());
  const pem = await readFile(path, 'utf8');
  return { pem, fingerprint: createHash('sha256').update(new X509Certificate(pem).raw).digest('hex') };
}
