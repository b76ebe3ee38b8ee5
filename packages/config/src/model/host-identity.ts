/** Decides which configured node a host is (decision 0073). */
import { parseAddress } from './ip-address.ts';

export interface HostIdentity {
  readonly hostName: string;
  /** The host's IP addresses, without loopback addresses. */
  readonly addresses: readonly string[];
  /** The node as which the host already runs. A new host name or address does not change it. */
  readonly runningAs?: string | undefined;
}

interface ListedNode {
  readonly name: string;
  readonly links: readonly string[];
}

/**
 * Returns the node whose link address the host has. The host name decides only if the host has the addresses of no
 * node, or of several. Returns `null` if no node matches, or if the name and the addresses leave a doubt.
 */
export function nodeOfHost<Node extends ListedNode>(nodes: readonly Node[], host: HostIdentity): Node | null {
  if (host.runningAs !== undefined) return nodes.find(({ name }) => name === host.runningAs) ?? null;
  const own = new Set(host.addresses.flatMap((address) => parseAddress(address)?.canonical ?? []));
  const isOwn = (link: string): boolean => own.has(parseAddress(link)?.canonical ?? '');
  const owners = nodes.filter(({ links }) => links.some(isOwn));
  const named = nodeNamedLike(nodes, host.hostName);
  const [owner] = owners;
  if (owner === undefined || (named !== null && owners.includes(named))) return named;
  // One stray address must not turn a host into its peer while its own links are down.
  return owners.length === 1 && (named === null || owner.links.every(isOwn)) ? owner : null;
}

/** Returns the node with this name, or else the only one that differs from it just in case, or in case and domain. */
export function nodeNamedLike<Node extends { readonly name: string }>(
  nodes: readonly Node[],
  name: string,
): Node | null {
  for (const normalize of NAME_FORMS) {
    const [node, ...others] = nodes.filter((each) => normalize(each.name) === normalize(name));
    if (node) return others.length === 0 ? node : null;
  }
  return null;
}

const NAME_FORMS: readonly ((name: string) => string)[] = [
  (name) => name,
  (name) => name.toLowerCase(),
  (name) => (parseAddress(name) ? name : name.toLowerCase().replace(/\..*/, '')),
];
