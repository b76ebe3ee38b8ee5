/** What a client probe expects of its service. */
import type { ServiceAddress } from './cluster-configuration.ts';

/** A probe usually has no credentials, so a request for them shows that the service works. */
const UNAUTHORIZED = 401;

export const isExpectedStatus = (probe: ServiceAddress, status: number): boolean =>
  probe.status === undefined ? status < 400 || status === UNAUTHORIZED : status === probe.status;

export const isSameProbe = (one: ServiceAddress, other: ServiceAddress): boolean =>
  one.service === other.service && one.address === other.address && one.status === other.status;
