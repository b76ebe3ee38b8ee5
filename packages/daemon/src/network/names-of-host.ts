/**
 * Collects the names and addresses by which clients reach this host, including floating addresses that may move here.
 */
import { execFile } from 'node:child_process';
import { hostname, networkInterfaces } from 'node:os';
import { promisify } from 'node:util';
import type { WatchedAddresses } from '@nyx/crm';

/** Timeout for the FQDN lookup, so that an unresponsive DNS server does not block the caller. */
const NAME_LIMIT_MS = 2000;
let nameWithDomain: Promise<string | null> | null = null;

/** Returns the host's FQDN, or `null` if the lookup fails. Clients could then not resolve it either. */
async function lookUpNameWithDomain(): Promise<string | null> {
  try {
    return (await promisify(execFile)('hostname', ['--fqdn'], { timeout: NAME_LIMIT_MS })).stdout.trim();
  } catch {
    return null;
  }
}

/** Returns the IP addresses of the interfaces that are up. */
export const addressesOfHost = (): readonly string[] =>
  Object.values(networkInterfaces())
    .flatMap((entries) => entries ?? [])
    // Skip link-local addresses, which are not used in URLs.
    .filter(({ scopeid }) => !scopeid)
    .map(({ address }) => address);

/**
 * Returns the host's names and addresses without duplicates, starting with the node name. The FQDN is looked up once
 * per process.
 */
export async function namesOfHost(
  node: string,
  { floating, linkAddresses }: Pick<WatchedAddresses, 'floating' | 'linkAddresses'>,
): Promise<readonly string[]> {
  nameWithDomain ??= lookUpNameWithDomain();
  const names = [node, hostname(), await nameWithDomain, 'localhost', '127.0.0.1', '::1'];
  const addresses = [...linkAddresses, ...floating.map(({ address }) => address), ...addressesOfHost()];
  return [...new Set([...names, ...addresses])].filter((name) => name !== null && name !== '') as string[];
}
