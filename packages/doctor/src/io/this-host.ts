/** Reads the name and the addresses by which this host finds its node, and resolves host names to link addresses. */

import { lookup } from 'node:dns/promises';
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { hostname, networkInterfaces } from 'node:os';
import { type HostIdentity, isHostName, isLoopback, linkNames, withLinkAddresses } from '@nyx/config';
import { HOSTS_FILE } from '@nyx/foundation';
import { replaceFile, trustedRealPath } from '@nyx/foundation/files';
import { printed } from './host-networks.ts';

/** nyxd sets this environment variable to its node name, for its own reloads and for its child processes. */
export const RUNNING_NODE_VARIABLE = 'NYX_RUNNING_NODE';

export function thisHost(): HostIdentity {
  const runningAs = process.env[RUNNING_NODE_VARIABLE];
  return { hostName: hostname(), addresses: runningAs === undefined ? ownAddresses() : [], runningAs };
}

/** True if this host is a guest of a hypervisor. Only x86 processors have the flag. Never rejects. */
export const isVirtualMachine = async (): Promise<boolean> =>
  /^flags\s*:.* hypervisor\b/m.test(await readFile('/proc/cpuinfo', 'utf8').catch(() => '')) ||
  (await printed('systemd-detect-virt', '--vm')) !== null;

function kernelTable(name: string): string {
  try {
    return readFileSync(`/proc/net/${name}`, 'utf8');
  } catch {
    return '';
  }
}

/** `networkInterfaces` alone omits an interface without carrier, such as a direct link to a host that is off. */
const ownAddresses = (): readonly string[] =>
  [
    ...Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)),
    ...(kernelTable('fib_trie').match(/(?<= )[\d.]+(?=\n +\/32 host LOCAL)/g) ?? []),
    ...(kernelTable('if_inet6').match(/^\w{32}/gm) ?? []).map((digits) => digits.replaceAll(/(.{4})(?!$)/g, '$1:')),
  ].filter((address) => !isLoopback(address));

/**
 * Returns the address of each name, preferring IPv4. A name is left out if it is unknown, or has several addresses, or
 * only loopback or link-local ones. Never rejects.
 */
export async function resolveHostNames(names: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const entries = [...new Set(names)].filter(isHostName).map(async (name) => {
    const all = await lookup(name, { all: true, order: 'ipv4first' }).catch(() => []);
    const [first, ...others] = all.filter(({ address }) => !isLoopback(address) && !address.startsWith('fe80:'));
    const isAmbiguous = others.some(({ family, address }) => family === first?.family && address !== first.address);
    return first && !isAmbiguous ? [[name, first.address] as const] : [];
  });
  return new Map((await Promise.all(entries)).flat());
}

/** Returns the text of /etc/hosts, which is empty if the file cannot be read. */
export const readHostsFile = (): Promise<string> => readFile(HOSTS_FILE, 'utf8').catch(() => '');

/** Replaces the host names under `links` with addresses. A name without an address stays, and fails validation. */
export async function resolveLinks(document: string, note: (sentence: string) => void): Promise<string> {
  const addresses = await resolveHostNames(linkNames(document));
  for (const [name, address] of addresses)
    note(`The link ${name} resolves to ${address}. Nyx stores only the address.`);
  return addresses.size === 0 ? document : withLinkAddresses(document, addresses);
}

/** Replaces the text of a node's own configuration file, and keeps any symbolic link to it. Only root can read the result. */
export async function rewriteConfigurationFile(path: string, document: string): Promise<void> {
  await replaceFile(await trustedRealPath(path), document);
}
