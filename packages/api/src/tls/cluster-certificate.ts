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
import { AsnConvert, OctetString } from '@peculiar/asn1-schema';
import * as x509 from '@peculiar/asn1-x509';
import { CLUSTER_SERVER_NAME } from '../http/server-name.ts';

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

const AUTHORITY_BEGINS = new Date('2025-01-01T00:00:00Z');
/** macOS and iOS reject a server certificate that is valid for over 825 days, unless it begins before July 2019. */
const LEAF_BEGINS = new Date('2019-01-01T00:00:00Z');
const ENDS = new Date('2049-12-31T23:59:59Z');
const ECDSA_WITH_SHA256 = new x509.AlgorithmIdentifier({ algorithm: '1.2.840.10045.4.3.2' });
const COMMON_NAME = '2.5.4.3';
const COMMON_NAME_LENGTH_MAX = 64;

const extension = (extnID: string, value: unknown, { critical = false } = {}): x509.Extension =>
  new x509.Extension({ extnID, critical, extnValue: new OctetString(AsnConvert.serialize(value)) });

const subtrees = (...names: Partial<x509.GeneralName>[]): x509.GeneralSubtrees =>
  new x509.GeneralSubtrees(names.map((name) => new x509.GeneralSubtree({ base: new x509.GeneralName(name) })));

/**
 * Limits the CA to `CLUSTER_SERVER_NAME` (section 4.2.1.10). A name type that is not listed is unrestricted.
 *
 * The empty directory name excludes every certificate that has a subject. OpenSSL accepts a common name as the host
 * name, but does not apply DNS constraints to `CN=*.example.com` or `CN=intranet`. Go (Prometheus) rejects a critical
 * extension with a directory name, so the extension is not critical. Both enforce it regardless.
 */
function nameConstraints(): x509.NameConstraints {
  const name = CLUSTER_SERVER_NAME;
  return new x509.NameConstraints({
    permittedSubtrees: subtrees({ dNSName: name }, { rfc822Name: name }, { uniformResourceIdentifier: name }),
    excludedSubtrees: subtrees({ iPAddress: '0.0.0.0/0' }, { iPAddress: '::/0' }, { directoryName: new x509.Name() }),
  });
}

function authorityName({ cluster }: AuthoritySecret): x509.Name {
  const text = `Nyx cluster ${cluster}`.slice(0, COMMON_NAME_LENGTH_MAX);
  const value = new x509.AttributeValue(
    /^[A-Za-z0-9 .-]*$/.test(text) ? { printableString: text } : { utf8String: text },
  );
  return new x509.Name([
    new x509.RelativeDistinguishedName([new x509.AttributeTypeAndValue({ type: COMMON_NAME, value })]),
  ]);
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
    publicKeyInfo: AsnConvert.parse(
      createPublicKey(key).export({ type: 'spki', format: 'der' }),
      x509.SubjectPublicKeyInfo,
    ),
    id: createHash('sha1').update(point).digest(),
  };
}

// The default table for the curve's base point takes three times as long to build, and serves only two signatures.
p256.Point.BASE.precompute(2);

/** Returns the same key and certificates for the same secret. */
export function clusterCertificate(secret: AuthoritySecret): ClusterCertificate {
  const [authorityKey, serverKey] = [derivedKey(secret, 'key'), derivedKey(secret, 'server key')];
  const issuer = authorityName(secret);
  const sign = (
    serialLabel: string,
    notBefore: Date,
    subject: x509.Name,
    key: typeof serverKey,
    extensions: x509.Extension[],
  ) => {
    const keyId = extension(x509.id_ce_subjectKeyIdentifier, new x509.SubjectKeyIdentifier(key.id));
    const tbsCertificate = new x509.TBSCertificate({
      version: x509.Version.v3,
      // The fixed first byte keeps the serial number positive and free of leading zeros.
      serialNumber: Uint8Array.of(0x4e, ...derived(secret, serialLabel, 15)).buffer,
      signature: ECDSA_WITH_SHA256,
      issuer,
      validity: new x509.Validity({ notBefore, notAfter: ENDS }),
      subject,
      subjectPublicKeyInfo: key.publicKeyInfo,
      extensions: new x509.Extensions([...extensions, keyId]),
    });
    const content = new Uint8Array(AsnConvert.serialize(tbsCertificate));
    const signature = p256.sign(content, authorityKey.scalar, { lowS: false, extraEntropy: false, format: 'der' });
    const signed = {
      tbsCertificate,
      signatureAlgorithm: ECDSA_WITH_SHA256,
      signatureValue: Uint8Array.from(signature).buffer,
    };
    return new X509Certificate(Buffer.from(AsnConvert.serialize(new x509.Certificate(signed))));
  };
  const critical = true;
  const forServers = extension(x509.id_ce_extKeyUsage, new x509.ExtendedKeyUsage([x509.id_kp_serverAuth]));
  const names = new x509.SubjectAlternativeName([new x509.GeneralName({ dNSName: CLUSTER_SERVER_NAME })]);
  const keyIdentifier = new x509.KeyIdentifier(authorityKey.id);
  return {
    keyPem: serverKey.pem,
    authority: sign('serial number 2', AUTHORITY_BEGINS, issuer, authorityKey, [
      extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: true, pathLenConstraint: 0 }), {
        critical,
      }),
      extension(x509.id_ce_keyUsage, new x509.KeyUsage(x509.KeyUsageFlags.keyCertSign), { critical }),
      forServers,
      extension(x509.id_ce_nameConstraints, nameConstraints()),
    ]),
    leaf: sign('server serial number', LEAF_BEGINS, new x509.Name(), serverKey, [
      extension(x509.id_ce_basicConstraints, new x509.BasicConstraints(), { critical }),
      extension(x509.id_ce_keyUsage, new x509.KeyUsage(x509.KeyUsageFlags.digitalSignature), { critical }),
      forServers,
      // A certificate without a subject must mark this extension as critical.
      extension(x509.id_ce_subjectAltName, names, { critical }),
      extension(x509.id_ce_authorityKeyIdentifier, new x509.AuthorityKeyIdentifier({ keyIdentifier })),
    ]),
  };
}
