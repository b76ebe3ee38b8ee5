/** Finds the address at which other hosts can reach a node's API. */
import type { CertificateView } from '@nyx/api/client';

/** Returns the host for a URL if the listener is limited to certain addresses, and otherwise `null`. */
export const restrictedHostOf = ({ address }: Pick<CertificateView, 'address'>): string | null =>
  address === null || address.startsWith('[::]:') ? null : address.slice(0, address.lastIndexOf(':'));
