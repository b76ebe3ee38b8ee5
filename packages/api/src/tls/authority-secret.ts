/**
 * Derives the cluster's CA from the cluster key. Every node has that key, so every node derives the same CA.
 *
 * Rotating the key changes the CA, because anyone with the old key could issue certificates in the old CA's name.
 */
import { hkdfSync } from 'node:crypto';

/** The inputs of the CA: the cluster name, and the cluster key that also encrypts ring traffic. */
export interface AuthoritySecret {
  readonly cluster: string;
  readonly clusterKey: Uint8Array;
}

const derived = ({ cluster, clusterKey }: AuthoritySecret, purpose: string, byteCount: number): Uint8Array =>
  new Uint8Array(hkdfSync('sha256', clusterKey, 'nyx authority 1', `${purpose} ${cluster}`, byteCount));

/** Returns the seed of the CA's private key. */
export const authoritySeed = (secret: AuthoritySecret): Uint8Array => derived(secret, 'key', 48);

/**
 * Returns the serial number of the CA certificate in hexadecimal. It identifies the CA without generating the
 * certificate. Change the label whenever the certificate's contents change, so that nodes replace their stored copy.
 */
export function authoritySerial(secret: AuthoritySecret): string {
  const digits = Buffer.from(derived(secret, 'serial number 2', 15)).toString('hex');
  // The fixed first byte keeps the certificate's serial number positive and avoids leading zeros, which some programs
  // drop.
  return `4e${digits}`.toUpperCase();
}
