/**
 * Issues the certificate of a node in the name of the cluster's authority.
 *
 * The authority's own certificate is made anew each time and is the same to the last bit on every node and for good: its times are fixed, and
 * its signature is deterministic (RFC 6979), which Node's own are not. So it has one fingerprint, and is imported once.
 *
 * Large libraries are behind this file, and signing takes its time: it is done by a thread that ends with it, so that nobody who decides waits.
 */
import { generateKeyPairSync, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import { p256 } from '@noble/curves/nist.js';
import { assert } from '@nyx/foundation';
import { AsnConvert } from '@peculiar/asn1-schema';
import { Certificate } from '@peculiar/asn1-x509';
import * as x509 from '@peculiar/x509';
import { type AuthoritySecret, authoritySeed, authoritySerial } from './authority-secret.ts';

const DAY_MS = 86_400_000;
/** Browsers refuse what is valid for longer than 398 days. */
const VALID_DAYS = 397;
const AUTHORITY_BEGINS = new Date('2025-01-01T00:00:00Z');
const AUTHORITY_ENDS = new Date('2049-12-31T23:59:59Z');
const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
/** The longest common name. */
const COMMON_NAME_LENGTH_MAX = 64;

/** What the thread is started with. */
export interface IssueTask {
  readonly secret: AuthoritySecret;
  /** Host names and addresses by which the node is known, the first one its own. */
  readonly names: readonly string[];
  readonly nowMs: number;
}

export interface IssuedCertificate {
  readonly keyPem: string;
  readonly certificatePem: string;
  readonly authorityPem: string;
}

interface Authority {
  readonly certificate: x509.X509Certificate;
  readonly signingKey: webcrypto.CryptoKey;
}

const commonName = (text: string): x509.JsonName => [{ CN: [text.slice(0, COMMON_NAME_LENGTH_MAX)] }];

async function authorityOf(secret: AuthoritySecret): Promise<Authority> {
  const secretKey = p256.utils.randomSecretKey(authoritySeed(secret));
  const point = p256.getPublicKey(secretKey, false);
  const coordinate = (begin: number): string => Buffer.from(point.subarray(begin, begin + 32)).toString('base64url');
  const open = { kty: 'EC', crv: 'P-256', x: coordinate(1), y: coordinate(33) };
  const whole = { ...open, d: Buffer.from(secretKey).toString('base64url') };
  const publicKey = await webcrypto.subtle.importKey('jwk', open, ALGORITHM, true, ['verify']);
  const name = commonName(`Nyx cluster ${secret.cluster}`);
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

/** A certificate with a key of its own. */
async function issueCertificate({ secret, names, nowMs }: IssueTask): Promise<IssuedCertificate> {
  const { certificate: authority, signingKey } = await authorityOf(secret);
  const keys = generateKeyPairSync('ec', {
    namedCurve: 'P-256',
    publicKeyEncoding: { type: 'spki', format: 'der' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  const publicKey = new Uint8Array(keys.publicKey);
  // A day of slack for clients whose clocks are behind.
  const beginsMs = nowMs - DAY_MS;
  const certificate = await x509.X509CertificateGenerator.create({
    subject: commonName(names[0] ?? ''),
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
      new x509.SubjectAlternativeNameExtension(
        names.map((value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value })),
      ),
      await x509.AuthorityKeyIdentifierExtension.create(authority.publicKey),
      await x509.SubjectKeyIdentifierExtension.create(publicKey),
    ],
  });
  return {
    keyPem: keys.privateKey,
    certificatePem: `${certificate.toString('pem')}\n`,
    authorityPem: `${authority.toString('pem')}\n`,
  };
}

/** The thread's side: carries out its task and tells the manager, whose thread this is. */
export async function serveIssue(): Promise<void> {
  assert(parentPort !== null, 'certificates are issued by a thread of the manager');
  parentPort.postMessage(await issueCertificate(workerData as IssueTask));
}
