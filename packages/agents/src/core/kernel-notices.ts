/**
 * What the kernel tells about that a resource without processes consists of: an address, a mount. Reads the lines that
 * `ip -oneline monitor link address` and `findmnt --poll` print, as their manual pages describe them.
 */
import type { OperationRequest } from '../contract.ts';
import { directoryOf, FILESYSTEM_AGENT } from './filesystem-parameters.ts';

/** What there is to watch of a resource that no process belongs to. */
export type WatchedPart =
  | { readonly kind: 'address'; readonly address: string; readonly interfaceName: string | null }
  | { readonly kind: 'mount'; readonly directory: string };

const ADDRESS_AGENTS: ReadonlySet<string> = new Set(['ocf:heartbeat:IPaddr2', 'ocf:heartbeat:IPaddr']);

/** Where an IPv6 address can be written in several ways, the kernel's. */
function asTheKernelWrites(address: string): string {
  if (!address.includes(':')) return address;
  return URL.parse(`http://[${address}]/`)?.hostname.slice(1, -1) ?? address;
}

/** The same whether the agent's script runs or what is built in; `null` for agents of which nothing of the kind is known. */
export function watchedPart({ agent, parameters }: Pick<OperationRequest, 'agent' | 'parameters'>): WatchedPart | null {
  const { ip, nic, directory } = parameters;
  if (ADDRESS_AGENTS.has(agent) && ip) {
    // A label behind the interface's name (`eth0:web`) is none of its name.
    const [interfaceName = ''] = (nic ?? '').split(':', 1);
    return { kind: 'address', address: asTheKernelWrites(ip), interfaceName: interfaceName || null };
  }
  if (agent === FILESYSTEM_AGENT && directory) return { kind: 'mount', directory: directoryOf(parameters) };
  return null;
}

export type NetworkNotice =
  | { readonly kind: 'address-removed'; readonly address: string }
  | { readonly kind: 'link'; readonly interfaceName: string; readonly isUsable: boolean };

/** `null` for a line about something else. */
export function readNetworkNotice(line: string): NetworkNotice | null {
  const removed = /^Deleted \d+: \S+\s+inet6? ([^\s/]+)/.exec(line);
  if (removed?.[1]) return { kind: 'address-removed', address: removed[1] };
  const link = /^(?<deleted>Deleted )?\d+: (?<name>[^\s@:]+)(?:@[^\s:]+)?: <(?<flags>[^>]*)>/.exec(line)?.groups;
  if (!link) return null;
  const flags = link.flags?.split(',') ?? [];
  const isUsable = link.deleted === undefined && flags.includes('UP') && !flags.includes('NO-CARRIER');
  return { kind: 'link', interfaceName: link.name ?? '', isUsable };
}
