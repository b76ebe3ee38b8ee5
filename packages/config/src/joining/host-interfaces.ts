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
  /** A phrase that says why the network does not seem to be a dedicated one. */
  readonly otherUse?: string;
}

export interface LinkSelection {
  /** The suitable interfaces. Dedicated networks come first, then the client LAN, then the BMCs'. */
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
 * The uses that make a network unsuitable for link 0, which carries DRBD by default; the worst comes last. The client LAN
 * is busy and not private. The network of the BMCs is worse: when replication fails, DRBD suspends writes until the peer
 * is fenced, and fencing needs that network.
 */
const OTHER_USES = {
  firstInterface: 'probably the client LAN: the first interface',
  defaultRoute: 'probably the client LAN: it has the default route',
  bmcName: 'probably the network of the BMCs, by its name',
  bmcAddress: "the network of this host's BMC",
} as const;

const rankOf = ({ otherUse }: Pick<LinkCandidate, 'otherUse'>): number =>
  Object.values<string | undefined>(OTHER_USES).indexOf(otherUse);
const byRank = (one: Pick<LinkCandidate, 'otherUse'>, other: typeof one): number => rankOf(one) - rankOf(other);

function useOf(each: HostInterface, bmcAddresses: readonly string[]): Pick<LinkCandidate, 'otherUse'> {
  if (bmcAddresses.some((bmc) => each.addresses.some((own) => isInNetwork(bmc, own))))
    return { otherUse: OTHER_USES.bmcAddress };
  if (BMC_INTERFACE.test(each.name)) return { otherUse: OTHER_USES.bmcName };
  return each.hasDefaultRoute ? { otherUse: OTHER_USES.defaultRoute } : {};
}

/** A subnet of at most eight addresses has no room for clients. */
const isDirectCable = ({ address, prefix }: LinkCandidate): boolean => prefix >= (address.includes(':') ? 125 : 29);

/** On a host without a default route, takes the first interface for the LAN, because installers configure that one. */
function withGuessedLan(fit: readonly LinkCandidate[], interfaces: readonly HostInterface[]): readonly LinkCandidate[] {
  if (interfaces.some(({ hasDefaultRoute }) => hasDefaultRoute)) return fit;
  const lan = fit.find((each) => each.otherUse === undefined && !isDirectCable(each));
  return fit.map((each) => (each === lan ? { ...each, otherUse: OTHER_USES.firstInterface } : each)).sort(byRank);
}

/** Selects the links in order of preference. `bmcAddresses` are the IP addresses of BMCs, as far as they are known. */
export function selectLinkInterfaces(
  interfaces: readonly HostInterface[],
  bmcAddresses: readonly string[] = [],
): LinkSelection {
  const fit: LinkCandidate[] = [];
  const unfit: { interfaceName: string; reason: string }[] = [];
  const ordered = interfaces.toSorted((one, other) => byRank(useOf(one, bmcAddresses), useOf(other, bmcAddresses)));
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
    else if (address) fit.push({ ...address, ...useOf(each, bmcAddresses) });
  }
  return { fit: withGuessedLan(fit, interfaces), unfit };
}
