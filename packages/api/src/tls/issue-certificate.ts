/**
 * Issues a node's certificate, signed by the cluster's CA.
 *
 * The CA certificate is regenerated each time and is always byte-identical on every node: its validity dates are fixed
 * and its signature is deterministic (RFC 6979), unlike those of Node.js. It therefore has one fingerprint, which
 * clients pin.
 *
 * This file loads large libraries and signing is slow, so it runs in a short-lived worker thread and does not block the
 * manager.
 */
import { generateKeyPairSync, webcrypto } from 'node:crypto';
import { parentPort, workerData } from 'node:worker_threads';
import { p256 } from '@noble/curves/nist.js';
import { assert } from '@nyx/foundation';
import { AsnConvert } from '@peculiar/asn1-schema';
import {
  Certificate,
  GeneralName,
  GeneralSubtree,
  GeneralSubtrees,
  id_ce_nameConstraints,
  Name,
  NameConstraints,
} from '@peculiar/asn1-x509';
import * as x509 from '@peculiar/x509';
import { CLUSTER_SERVER_NAME } from '../http/server-name.ts';
import { type AuthoritySecret, authoritySeed, authoritySerial } from './authority-secret.ts';

const DAY_MS = 86_400_000;
/** Browsers reject certificates that are valid for more than 398 days. */
const VALID_DAYS = 397;
const AUTHORITY_BEGINS = new Date('2025-01-01T00:00:00Z');
const AUTHORITY_ENDS = new Date('2049-12-31T23:59:59Z');
const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
/** The maximum length of an X.509 common name. */
const COMMON_NAME_LENGTH_MAX = 64;

/** The input of the worker thread. */
export interface IssueTask {
  readonly secret: AuthoritySecret;
  readonly nowMs: number;
}

interface Authority {
  readonly certificate: x509.X509Certificate;
  readonly signingKey: webcrypto.CryptoKey;
}

const subtrees = (...names: Partial<GeneralName>[]): GeneralSubtrees =>
  new GeneralSubtrees(names.map((name) => new GeneralSubtree({ base: new GeneralName(name) })));

/**
 * Limits the CA to `CLUSTER_SERVER_NAME` (RFC 5280, section 4.2.1.10). A name type that is not listed is unrestricted.
 *
 * The empty directory name excludes every certificate that has a subject. OpenSSL accepts a common name as the host
 * name, but does not apply DNS constraints to `CN=*.example.com` or `CN=intranet`. Go (Prometheus) rejects a critical
 * extension with a directory name, so the extension is not critical. Both enforce it regardless.
 */
function nameConstraints(): x509.Extension {
  const name = CLUSTER_SERVER_NAME;
  const constraints = new NameConstraints({
    permittedSubtrees: subtrees({ dNSName: name }, { rfc822Name: name }, { uniformResourceIdentifier: name }),
    excludedSubtrees: subtrees({ iPAddress: '0.0.0.0/0' }, { iPAddress: '::/0' }, { directoryName: new Name() }),
  });
  return new x509.Extension(id_ce_nameConstraints, false, AsnConvert.serialize(constraints));
}

async function authorityOf(secret: AuthoritySecret): Promise<Authority> {
  const secretKey = p256.utils.randomSecretKey(authoritySeed(secret));
  const point = p256.getPublicKey(secretKey, false);
  const coordinate = (begin: number): string => Buffer.from(point.subarray(begin, begin + 32)).toString('base64url');
  const open = { kty: 'EC', crv: 'P-256', x: coordinate(1), y: coordinate(33) };
  const whole = { ...open, d: Buffer.from(secretKey).toString('base64url') };
  const publicKey = await webcrypto.subtle.importKey('jwk', open, ALGORITHM, true, ['verify']);
  const name = [{ CN: [`Nyx cluster ${secret.cluster}`.slice(0, COMMON_NAME_LENGTH_MAX)] }];
  const content = {
    serialNumber: authoritySerial(secret),
    subject: name,
    issuer: name,
    notBefore: AUTHORITY_BEGINS,
    notAfter: AUTHORITY_ENDS,
    publicKey,
    signingAlgorithm: ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      nameConstraints(),
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
    ],
  };
  const unsigned = await x509.X509CertificateGenerator.create({ ...content, signature: new Uint8Array(64) });
  const { tbsCertificate } = AsnConvert.parse(unsigned.rawData, Certificate);
  const signature = p256.sign(new Uint8Array(AsnConvert.serialize(tbsCertificate)), secretKey, { lowS: false });
  return {
    certificate: await x509.X509CertificateGenerator.create({ ...content, signature: new Uint8Array(signature) }),
    signingKey: await webcrypto.subtle.importKey('jwk', whole, ALGORITHM, false, ['sign']),
  };
}

/** Returns a new key, a certificate for it and the CA certificate, as one PEM text. */
async function issueCertificate({ secret, nowMs }: IssueTask): Promise<string> {
  const { certificate: authority, signingKey } = await authorityOf(secret);
  const keys = generateKeyPairSync('ec', {
    namedCurve: 'P-256',
    publicKeyEncoding: { type: 'spki', format: 'der' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  const publicKey = new Uint8Array(keys.publicKey);
  // Make the certificate valid from one day ago, so that clients whose clocks are behind accept it.
  const beginsMs = nowMs - DAY_MS;
  const certificate = await x509.X509CertificateGenerator.create({
    issuer: authority.subjectName.toJSON(),
    notBefore: new Date(beginsMs),
    notAfter: new Date(beginsMs + VALID_DAYS * DAY_MS),
    publicKey,
    signingKey,
    signingAlgorithm: ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      // A certificate without a subject must mark this extension as critical.
      new x509.SubjectAlternativeNameExtension([{ type: 'dns', value: CLUSTER_SERVER_NAME }], true),
      await x509.AuthorityKeyIdentifierExtension.create(authority.publicKey),
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
    ],
  });
  return `${keys.privateKey}${certificate.toString('pem')}\n${authority.toString('pem')}\n`;
}

/** The worker thread's entry point: issues the certificate and posts it to the manager. */
export async function serveIssue(): Promise<void> {
  assert(parentPort !== null, 'the certificate issuer must run in a worker thread');
  parentPort.postMessage(await issueCertificate(workerData as IssueTask));
}
