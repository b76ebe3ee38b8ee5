/** Selects the certificate of a TLS connection by the server name that the client sends (SNI, RFC 6066). */
import type { Server } from 'node:tls';
import type { KeyAndChain } from '../protocol/schemas.ts';
import { CLUSTER_SERVER_NAME } from '../protocol/server-name.ts';
import type { TlsCertificate } from '../tls/certificate.ts';

/**
 * The TLS 1.2 ciphers, with ECDSA first. Node.js adds the certificate selected by SNI to the default one instead of
 * replacing it, so an RSA site certificate would otherwise be preferred to the ECDSA certificate of the cluster.
 */
const CIPHERS = 'ECDHE+ECDSA+AESGCM:ECDHE+ECDSA+CHACHA20:ECDHE+AESGCM:ECDHE+CHACHA20';

const secureContext = ({ keyPem, certificatePem }: KeyAndChain) =>
  ({ key: keyPem, cert: certificatePem, minVersion: 'TLSv1.2', ciphers: CIPHERS, honorCipherOrder: true }) as const;

/** Makes `server` use these certificates for new connections. */
export function present(server: Pick<Server, 'setSecureContext' | 'addContext'>, certificate: TlsCertificate): void {
  server.setSecureContext(secureContext(certificate.default));
  // Node.js uses the context that was added last for a name.
  server.addContext(CLUSTER_SERVER_NAME, secureContext(certificate.cluster));
}
