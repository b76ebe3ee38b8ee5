/**
 * Selects the network interfaces of a host that are suitable for cluster links, and explains why the others are not.
 *
 * Links must fail independently, so each one needs its own network. Host-internal networks and tunnels add no
 * redundancy.
 */
import { isInNetwork, parseAddress } from '../model/ip-address.ts';

/** A network interface as the kernel reports it. */
export interface HostInterface {
  readonly name: string;
  /** The type of a virtual interface, such as `bridge`, `veth` or `wireguard`. `null` for a physical one. */
  readonly kind: string | null;
  readonly isLoopback: boolean;
  /** True if the interface is up and has a carrier. */
  readonly isConnected: boolean;
  /** The bridge or bond that the interface belongs to, or `null`. */
  readonly partOf: string | null;
  readonly addresses: readonly {
    readonly address: string;
    readonly prefix: number;
    /** True if the address has global scope and is not temporary. */
    readonly isLasting: boolean;
  }[];
  /** True if the default route uses this interface. */
  readonly hasDefaultRoute: boolean;
}

export interface LinkCandidate {
  readonly interfaceName: string;
  readonly address: string;
  readonly prefix: number;
}

export interface LinkSelection {
  /** The suitable interfaces. Dedicated networks come first, then the default route's, then the BMCs'. */
  readonly fit: readonly LinkCandidate[];
  /** The other interfaces. Each reason is a clause that explains why the interface is not used for a link. */
  readonly unfit: readonly { readonly interfaceName: string; readonly reason: string }[];
}

const LINKS_MAX = 8;
/** Interface types that end inside this host, such as those of containers and virtual machines. */
const WITHIN_HOST: ReadonlySet<string> = new Set(['veth', 'tun', 'tap', 'vnet', 'dummy', 'ifb', 'netdevsim']);
const OVER_ANOTHER: ReadonlySet<string> = new Set([
  'wireguard',
  'tun',
  'ipip',
  'sit',
  'gre',
  'gretap',
  'ip6tnl',
  'ip6gre',
  'vti',
  'vti6',
  'xfrm',
  'vxlan',
  'geneve',
  'ppp',
]);

/** Recognizes wireless interfaces by the prefix of their predictable names. */
const isWireless = (name: string): boolean => /^(wl|ww)/.test(name);

function fault(each: HostInterface, all: readonly HostInterface[]): string | null {
  if (each.isLoopback) return 'the interface is a loopback interface';
  if (each.partOf !== null) return `the interface is a member of ${each.partOf}`;
  if (!each.isConnected) return 'the interface is down or has no carrier';
  if (each.kind !== null && OVER_ANOTHER.has(each.kind))
    return 'the interface is a tunnel and would fail with the underlying network';
  if (isWireless(each.name)) return 'the interface is wireless and too unreliable for a cluster link';
  if (each.kind !== 'bridge') return null;
  const ports = all.filter(({ partOf }) => partOf === each.name);
  const isWithinHost = ports.every(({ kind }) => kind !== null && WITHIN_HOST.has(kind));
  return isWithinHost ? 'the interface is a host-internal bridge' : null;
}

/** Returns the interface's permanent address, preferring IPv4. */
function addressOf(each: HostInterface): LinkCandidate | null {
  const lasting = each.addresses.filter(({ address, isLasting }) => isLasting && parseAddress(address)?.usable);
  const chosen = lasting.find(({ address }) => parseAddress(address)?.family === 'IPv4') ?? lasting[0];
  return chosen ? { interfaceName: each.name, address: chosen.address, prefix: chosen.prefix } : null;
}

const isSameNetwork = (one: LinkCandidate, other: LinkCandidate): boolean =>
  isInNetwork(one.address, other) || isInNetwork(other.address, one);

/** The names that administrators and vendors give to the interface of a management network. */
const BMC_INTERFACE = /bmc|ipmi|drac|mgmt|(^|[^a-z])(ilo|oob)/i;

/**
 * Link 0 carries DRBD by default. The network of the default route is usually busy. The network of the BMCs is worse:
 * when replication fails, DRBD suspends writes until the peer is fenced, and fencing needs that network.
 */
function rankOf({ name, addresses, hasDefaultRoute }: HostInterface, bmcAddresses: readonly string[]): number {
  if (bmcAddresses.some((bmc) => addresses.some((own) => isInNetwork(bmc, own)))) return 3;
  return BMC_INTERFACE.test(name) ? 2 : Number(hasDefaultRoute);
}

/** Selects the links in order of preference. `bmcAddresses` are the IP addresses of BMCs, as far as they are known. */
export function selectLinkInterfaces(
  interfaces: readonly HostInterface[],
  bmcAddresses: readonly string[] = [],
): LinkSelection {
  const fit: LinkCandidate[] = [];
  const unfit: { interfaceName: string; reason: string }[] = [];
  const ordered = [...interfaces].sort((one, other) => rankOf(one, bmcAddresses) - rankOf(other, bmcAddresses));
  for (const each of ordered) {
    const address = addressOf(each);
    const same = address && fit.find((taken) => isSameNetwork(taken, address));
    const reason =
      fault(each, interfaces) ??
      (address === null ? 'the interface has no permanent address' : null) ??
      (same ? `the interface is on the same network as ${same.interfaceName}, so it adds no redundancy` : null) ??
      (fit.length === LINKS_MAX
        ? `the interface is not needed, because a node can have at most ${LINKS_MAX} links`
        : null);
    if (reason !== null) unfit.push({ interfaceName: each.name, reason });
    else if (address) fit.push(address);
  }
  return { fit, unfit };
}
