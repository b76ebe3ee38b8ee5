/**
 * Checks and stores the site certificate: a certificate for the node's real names that an administrator has installed.
 *
 * The certificate of the whole cluster is a secret that holds the chain and its key. A node's own certificate takes precedence.
 * Nyx writes it into `certificate.pem` together with its key, so that one rename replaces both. If that file has no key,
 * because an administrator put it there, the key is in `key.pem`.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type SecretChange, type Secrets, SITE_CERTIFICATE_SECRET } from '@nyx/contract';
import { isNyxError, NyxError, t } from '@nyx/foundation';
import { exposureOf, readSecretFile } from '@nyx/foundation/files';
import type { KeyAndChain } from '../http/schemas.ts';
import { readStoredFile, writeStoredFile } from '../storage/stored-file.ts';

const CERTIFICATE_FILE = 'certificate.pem';
const KEY_FILE = 'key.pem';
/** The extended key usage `serverAuth` (RFC 5280, section 4.2.1.12). */
const SERVER_AUTHENTICATION = '1.3.6.1.5.5.7.3.1';

/** Returns the certificates of a PEM text in order, ignoring other content. Throws if one is malformed. */
const certificatesIn = (pem: string): X509Certificate[] =>
  pem
    .split(/(?=-----BEGIN )/)
    .filter((block) => block.startsWith('-----BEGIN CERTIFICATE-----'))
    .map((block) => new X509Certificate(block));

const rejection = (message: string, remedy: string): NyxError =>
  new NyxError('NYX_API_CERTIFICATE_INVALID', message, { remedy });

function parsed<Value>(parse: () => Value, message: string, remedy: string): Value {
  try {
    return parse();
  } catch {
    throw rejection(message, remedy);
  }
}

/** Returns only the key and the certificates of the given texts. Throws if a TLS server cannot use them. */
function normalize({ keyPem, certificatePem }: KeyAndChain): KeyAndChain {
  const [leaf, chain] = parsed(
    () => [new X509Certificate(certificatePem), certificatesIn(certificatePem)] as const,
    t`The certificate is incomplete or not in PEM format.`,
    t`Use a PEM file with the node's certificate, followed by its intermediate certificates.`,
  );
  const key = parsed(
    () => createPrivateKey(keyPem),
    t`The private key is encrypted or not in PEM format.`,
    t`Convert the key with: [[openssl pkey -in FILE -out NEW_FILE]]`,
  );
  if (!leaf.checkPrivateKey(key)) {
    throw rejection(
      t`The private key does not match the first certificate.`,
      t`Use the key of this certificate, and put the node's certificate before the intermediate certificates.`,
    );
  }
  const site = { keyPem: String(key.export({ type: 'pkcs8', format: 'pem' })), certificatePem: chain.join('') };
  parsed(
    () => process.getBuiltinModule('node:tls').createSecureContext({ key: site.keyPem, cert: site.certificatePem }),
    t`The certificate has a key or signature that is too weak or unsuitable for TLS.`,
    t`Request a certificate with an ECDSA key, or an RSA key of at least 2048 bits.`,
  );
  return site;
}

/** Throws if clients would reject the chain whichever CAs they trust. The site's root CA is unknown to Nyx. */
function checkChain(chain: readonly X509Certificate[], nowMs: number): void {
  for (const [index, certificate] of chain.entries()) {
    const { validFromDate: from, validToDate: to, keyUsage } = certificate;
    if (nowMs < from.getTime() || nowMs > to.getTime()) {
      throw rejection(
        t`Certificate ${index + 1} of the chain is valid only from ${from.toISOString()} to ${to.toISOString()}.`,
        t`Use a current certificate, or correct this host's clock.`,
      );
    }
    if (index === 0 && keyUsage?.includes(SERVER_AUTHENTICATION) === false) {
      throw rejection(t`The certificate is not valid for TLS servers.`, t`Request one with the key usage serverAuth.`);
    }
    const issuer = chain[index + 1];
    if (issuer !== undefined && !(certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey))) {
      throw rejection(
        t`Certificate ${index + 1} of the chain was not issued by certificate ${index + 2}.`,
        t`Order the chain so that each certificate is followed by its issuer.`,
      );
    }
  }
}

/** Installs the cluster's site certificate, or removes it if `site` is null. Checks it like {@link storeSiteCertificate}. */
export async function shareSiteCertificate(
  secrets: Secrets,
  site: KeyAndChain | null,
  nowMs: number,
): Promise<Omit<SecretChange, 'usedBy'>> {
  if (site === null) return secrets.remove(SITE_CERTIFICATE_SECRET);
  const { keyPem, certificatePem } = normalize(site);
  checkChain(certificatesIn(certificatePem), nowMs);
  return secrets.set(SITE_CERTIFICATE_SECRET, certificatePem + keyPem);
}

/** Returns the cluster's site certificate, even if it has expired, or `null`. Throws if it is unusable. */
export async function readSharedCertificate(secrets: Secrets): Promise<KeyAndChain | null> {
  const pem = await secrets
    .read(SITE_CERTIFICATE_SECRET)
    .catch((error: unknown) =>
      isNyxError(error) && error.code === 'NYX_HOST_SECRET_MISSING' ? null : Promise.reject(error),
    );
  return pem === null ? null : normalize({ keyPem: pem, certificatePem: pem });
}

/**
 * Atomically installs this node's own site certificate, or removes it if `site` is null. Throws `NYX_API_CERTIFICATE_INVALID` or
 * `NYX_API_NOT_STORED`, and then leaves the installed one unchanged. Resolves to whether anything changed.
 */
export async function storeSiteCertificate(
  directory: string,
  site: KeyAndChain | null,
  nowMs: number,
): Promise<boolean> {
  const path = join(directory, CERTIFICATE_FILE);
  // Unusable files count as a different certificate.
  const installed = await readSiteCertificate(directory).catch(() => undefined);
  if (site === null) await rm(path, { force: true });
  else {
    const { keyPem, certificatePem } = normalize(site);
    checkChain(certificatesIn(certificatePem), nowMs);
    if (installed?.keyPem === keyPem && installed.certificatePem === certificatePem) return false;
    await writeStoredFile(path, certificatePem + keyPem);
  }
  await rm(join(directory, KEY_FILE), { force: true });
  return site !== null || installed !== null;
}

/**
 * Returns the installed site certificate, even if it has expired, or `null`. Throws if its files are unusable. Calls
 * `onProblem` if other users can read the key.
 */
export async function readSiteCertificate(
  directory: string,
  onProblem?: (problem: NyxError) => void,
): Promise<KeyAndChain | null> {
  const path = join(directory, CERTIFICATE_FILE);
  const certificatePem = await readStoredFile(path);
  if (certificatePem === null) return null;
  const keyPath = certificatePem.includes('PRIVATE KEY-----') ? path : join(directory, KEY_FILE);
  const { text: keyPem, status } = await readSecretFile(keyPath).catch((error: NodeJS.ErrnoException) => {
    throw error.code === 'ENOENT' ? new Error(`Its key ${keyPath} is missing.`) : error;
  });
  if (exposureOf(status) === 'readable') {
    const message = t`Users other than root can read the key of the site certificate.`;
    const remedy = t`Run \`chmod 0600 ${keyPath}\` on that node. If other users may have read the key, install a certificate with a new one.`;
    onProblem?.(new NyxError('NYX_HOST_SECRET_EXPOSED', message, { remedy }));
  }
  return normalize({ keyPem, certificatePem });
}
