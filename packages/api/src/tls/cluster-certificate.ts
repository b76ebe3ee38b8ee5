/**
 * Derives the cluster's CA, and the certificate that all nodes present, from the cluster key (RFC 5280).
 *
 * A browser's exception covers one exact certificate, so every node must compute the same bytes, in every release and at
 * any time. The keys and serial numbers are derived, the dates are fixed, and the signatures are deterministic (RFC 6979),
 * unlike those of Node.js. If the contents ever change, change the label of the serial number too: Firefox refuses a second
 * certificate with the same issuer and serial number.
 */
import { createECDH, createHash, createPrivateKey, createPublicKey, hkdfSync, X509Certificate } from 'node:crypto';
import { p256 } from '@noble/curves/nist.js';
import { CLUSTER_SERVER_NAME } from '../http/server-name.ts';
import * as der from './der.ts';

/** The only inputs of the certificates: the cluster name, and the cluster key that also encrypts ring traffic. */
export interface AuthoritySecret {
  readonly cluster: string;
  readonly clusterKey: Uint8Array;
}

export interface ClusterCertificate {
  /** The private key of `leaf`. It reveals neither the cluster key nor the CA's key. */
  readonly keyPem: string;
  readonly leaf: X509Certificate;
  readonly authority: X509Certificate;
}

const AUTHORITY_BEGINS = der.utcTime('250101000000Z');
/** macOS and iOS reject a server certificate that is valid for over 825 days, unless it begins before July 2019. */
const LEAF_BEGINS = der.utcTime('190101000000Z');
const ENDS = der.utcTime('491231235959Z');
const COMMON_NAME_LENGTH_MAX = 64;

const VERSION_3 = der.taggedList(0, der.integer(2));
const COMMON_NAME = der.objectId('550403');
const ECDSA_WITH_SHA256 = der.sequence(der.objectId('2a8648ce3d040302'));
const SERVER_AUTHENTICATION = der.objectId('2b06010505070301');
const DIGITAL_SIGNATURE = der.bitString(Buffer.of(0x80), 7);
const KEY_CERT_SIGN = der.bitString(Buffer.of(0x04), 2);
const EXTENSION_IDS = {
  subjectKeyIdentifier: '551d0e',
  keyUsage: '551d0f',
  subjectAltName: '551d11',
  basicConstraints: '551d13',
  nameConstraints: '551d1e',
  authorityKeyIdentifier: '551d23',
  extendedKeyUsage: '551d25',
} as const;
/** The tags of the types of a GeneralName. */
const NAME = { email: 1, dns: 2, directory: 4, uri: 6, address: 7 } as const;

const extension = (name: keyof typeof EXTENSION_IDS, value: Buffer, mark?: 'critical'): Buffer =>
  der.sequence(der.objectId(EXTENSION_IDS[name]), ...(mark ? [der.TRUE] : []), der.octetString(value));

/**
 * Limits the CA to `CLUSTER_SERVER_NAME` (section 4.2.1.10). A name type that is not listed is unrestricted.
 *
 * The empty directory name excludes every certificate that has a subject. OpenSSL accepts a common name as the host
 * name, but does not apply DNS constraints to `CN=*.example.com` or `CN=intranet`. Go (Prometheus) rejects a critical
 * extension with a directory name, so the extension is not critical. Both enforce it regardless.
 */
function nameConstraints(): Buffer {
  const permitted = [NAME.dns, NAME.email, NAME.uri].map((type) => der.tagged(type, CLUSTER_SERVER_NAME));
  // An address and a mask of zeros: 0.0.0.0/0 and ::/0.
  const allAddresses = [8, 32].map((length) => der.tagged(NAME.address, Buffer.alloc(length)));
  const excluded = [...allAddresses, der.taggedList(NAME.directory, der.sequence())];
  const subtrees = (tag: number, names: Buffer[]) => der.taggedList(tag, ...names.map((name) => der.sequence(name)));
  return extension('nameConstraints', der.sequence(subtrees(0, permitted), subtrees(1, excluded)));
}

const derived = ({ cluster, clusterKey }: AuthoritySecret, label: string, byteCount: number): Uint8Array =>
  new Uint8Array(hkdfSync('sha256', clusterKey, 'nyx authority 1', `${label} ${cluster}`, byteCount));

/** Returns the P-256 key of the CA (`key`) or of the certificate that the nodes present (`server key`). */
export function derivedKey(secret: AuthoritySecret, label: 'key' | 'server key') {
  const scalar = p256.utils.randomSecretKey(derived(secret, label, 48));
  const curve = createECDH('prime256v1');
  curve.setPrivateKey(scalar);
  const point = curve.getPublicKey();
  const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64url');
  const jwk = { kty: 'EC', crv: 'P-256', d: text(scalar), x: text(point.subarray(1, 33)), y: text(point.subarray(33)) };
  const key = createPrivateKey({ key: jwk, format: 'jwk' });
  return {
    scalar,
    pem: String(key.export({ type: 'pkcs8', format: 'pem' })),
    publicKeyInfo: createPublicKey(key).export({ type: 'spki', format: 'der' }),
    id: createHash('sha1').update(point).digest(),
  };
}

// The default table for the curve's base point takes three times as long to build, and serves only two signatures.
p256.Point.BASE.precompute(2);

/** Returns the same key and certificates for the same secret. Takes about 40 ms the first time, and then 10 ms. */
export function clusterCertificate(secret: AuthoritySecret): ClusterCertificate {
  const [authorityKey, serverKey] = [derivedKey(secret, 'key'), derivedKey(secret, 'server key')];
  const commonName = der.directoryString(`Nyx cluster ${secret.cluster}`.slice(0, COMMON_NAME_LENGTH_MAX));
  const issuer = der.sequence(der.set(der.sequence(COMMON_NAME, commonName)));
  const sign = (serialLabel: string, begins: Buffer, subject: Buffer, key: typeof serverKey, extensions: Buffer[]) => {
    // The fixed first byte keeps the serial number positive and free of leading zeros.
    const serial = der.integer(0x4e, ...derived(secret, serialLabel, 15));
    const content = der.sequence(
      ...[VERSION_3, serial, ECDSA_WITH_SHA256, issuer, der.sequence(begins, ENDS), subject, key.publicKeyInfo],
      der.taggedList(3, der.sequence(...extensions, extension('subjectKeyIdentifier', der.octetString(key.id)))),
    );
    const signature = p256.sign(content, authorityKey.scalar, { lowS: false, extraEntropy: false, format: 'der' });
    return new X509Certificate(der.sequence(content, ECDSA_WITH_SHA256, der.bitString(signature)));
  };
  const forServers = extension('extendedKeyUsage', der.sequence(SERVER_AUTHENTICATION));
  return {
    keyPem: serverKey.pem,
    authority: sign('serial number 2', AUTHORITY_BEGINS, issuer, authorityKey, [
      extension('basicConstraints', der.sequence(der.TRUE, der.integer(0)), 'critical'),
      extension('keyUsage', KEY_CERT_SIGN, 'critical'),
      forServers,
      nameConstraints(),
    ]),
    leaf: sign('server serial number', LEAF_BEGINS, der.sequence(), serverKey, [
      extension('basicConstraints', der.sequence(), 'critical'),
      extension('keyUsage', DIGITAL_SIGNATURE, 'critical'),
      forServers,
      // A certificate without a subject must mark this extension as critical.
      extension('subjectAltName', der.sequence(der.tagged(NAME.dns, CLUSTER_SERVER_NAME)), 'critical'),
      extension('authorityKeyIdentifier', der.sequence(der.tagged(0, authorityKey.id))),
    ]),
  };
}
