/** By which names and addresses clients reach this host: now, and once the service is here. */
import { execFile } from 'node:child_process';
import { hostname, networkInterfaces } from 'node:os';
import { promisify } from 'node:util';
import type { WatchedAddresses } from '@nyx/crm';

/** A name server that does not answer must not hold up whoever asks. */
const NAME_LIMIT_MS = 2000;
let nameWithDomain: Promise<string | null> | null = null;

/** `null` where the host does not find it: then others do not either. */
async function lookUpNameWithDomain(): Promise<string | null> {
  try {
    return (await promisify(execFile)('hostname', ['--fqdn'], { timeout: NAME_LIMIT_MS })).stdout.trim();
  } catch {
    return null;
  }
}

/** `node`, its name in the cluster, comes first, and each once. The name with the domain is looked up once in the life of the process. */
export async function namesOfHost(
  node: string,
  { floating, linkAddresses }: Pick<WatchedAddresses, 'floating' | 'linkAddresses'>,
): Promise<readonly string[]> {
  const here = Object.values(networkInterfaces())
    .flatMap((entries) => entries ?? [])
    // What is valid on one cable alone is in no URL.
    .filter(({ scopeid }) => !scopeid)
    .map(({ address }) => address);
  nameWithDomain ??= lookUpNameWithDomain();
  const names = [node, hostname(), await nameWithDomain, 'localhost', '127.0.0.1', '::1'];
  const addresses = [...linkAddresses, ...floating.map(({ address }) => address), ...here];
  return [...new Set([...names, ...addresses])].filter((name) => name !== null && name !== '') as string[];
}
