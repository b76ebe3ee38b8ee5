/**
 * What the cluster's key makes of the authority that vouches for its nodes: every node has the same authority, because every node has that key.
 *
 * A new key is a new authority: whoever had the former key could vouch in its name.
 */
import { hkdfSync } from 'node:crypto';

/** The key of the cluster, which the ring seals with, and the name of the cluster. */
export interface AuthoritySecret {
  readonly cluster: string;
  readonly clusterKey: Uint8Array;
}

const derived = ({ cluster, clusterKey }: AuthoritySecret, purpose: string, byteCount: number): Uint8Array =>
  new Uint8Array(hkdfSync('sha256', clusterKey, 'nyx authority 1', `${purpose} ${cluster}`, byteCount));

/** From which the private key of the authority is made. */
export const authoritySeed = (secret: AuthoritySecret): Uint8Array => derived(secret, 'key', 48);

/** The serial number of the authority's certificate in hexadecimal: by it the authority is known without being made. */
export function authoritySerial(secret: AuthoritySecret): string {
  const digits = Buffer.from(derived(secret, 'serial number', 15)).toString('hex');
  // Neither negative nor with zeros in front, which some programs leave out.
  return `4e${digits}`.toUpperCase();
}
