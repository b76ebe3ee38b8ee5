/**
 * Kernel events for resources that have no processes: IP addresses and mounts. Parses the output of
 * `ip -oneline monitor link address` and `findmnt --poll`, as described in their manual pages.
 */
import type { OperationRequest } from '../contract.ts';
import { directoryOf, FILESYSTEM_AGENT } from './filesystem-parameters.ts';

/** The kernel object to watch for a resource that has no processes. */
export type WatchedPart =
  | { readonly kind: 'address'; readonly address: string; readonly interfaceName: string | null }
  | { readonly kind: 'mount'; readonly directory: string };

const ADDRESS_AGENTS: ReadonlySet<string> = new Set(['ocf:heartbeat:IPaddr2', 'ocf:heartbeat:IPaddr']);

/** Normalizes an IPv6 address to the notation that the kernel prints. */
function normalizeAddress(address: string): string {
  if (!address.includes(':')) return address;
  return URL.parse(`http://[${address}]/`)?.hostname.slice(1, -1) ?? address;
}

/**
 * Returns the address or mount to watch for a resource, or `null` for other agents. The result is the same for the OCF
 * script and the built-in agent.
 */
export function watchedPart({ agent, parameters }: Pick<OperationRequest, 'agent' | 'parameters'>): WatchedPart | null {
  const { ip, nic, directory } = parameters;
  if (ADDRESS_AGENTS.has(agent) && ip) {
    // Strip the label from the interface name (`eth0:web`).
    const [interfaceName = ''] = (nic ?? '').split(':', 1);
    return { kind: 'address', address: normalizeAddress(ip), interfaceName: interfaceName || null };
  }
  if (agent === FILESYSTEM_AGENT && directory) return { kind: 'mount', directory: directoryOf(parameters) };
  return null;
}

export type NetworkNotice =
  | { readonly kind: 'address-removed'; readonly address: string }
  | { readonly kind: 'link'; readonly interfaceName: string; readonly isUsable: boolean };

/** Parses one line of `ip monitor`. Returns `null` unless it reports an address removal or a link state. */
export function readNetworkNotice(line: string): NetworkNotice | null {
  const removed = /^Deleted \d+: \S+\s+inet6? ([^\s/]+)/.exec(line);
  if (removed?.[1]) return { kind: 'address-removed', address: removed[1] };
  const link = /^(?<deleted>Deleted )?\d+: (?<name>[^\s@:]+)(?:@[^\s:]+)?: <(?<flags>[^>]*)>/.exec(line)?.groups;
  if (!link) return null;
  const flags = link.flags?.split(',') ?? [];
  const isUsable = link.deleted === undefined && flags.includes('UP') && !flags.includes('NO-CARRIER');
  return { kind: 'link', interfaceName: link.name ?? '', isUsable };
}
