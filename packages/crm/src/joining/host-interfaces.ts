/**
 * Which of a host's networks are fit for links to other nodes, and why the others are not.
 *
 * Links must fail one by one, so each takes a network of its own. What only looks like a network, because it ends within the host or
 * goes over another one, adds nothing to it.
 */
import { isInNetwork, parseAddress } from '../configuration/ip-address.ts';

/** An interface as the kernel tells of it. */
export interface HostInterface {
  readonly name: string;
  /** What the kernel makes of it itself, such as `bridge`, `veth` or `wireguard`; `null` of a network card. */
  readonly kind: string | null;
  readonly isLoopback: boolean;
  /** Whether it is up and has a carrier. */
  readonly isConnected: boolean;
  /** The bridge or bond that it is a part of, or `null`. */
  readonly partOf: string | null;
  readonly addresses: readonly {
    readonly address: string;
    readonly prefix: number;
    /** Valid beyond this network, and not given up for another one after a while. */
    readonly isLasting: boolean;
  }[];
  /** Whether the way to everywhere else leads through it. */
  readonly isWayOut: boolean;
}

export interface FitAddress {
  readonly interfaceName: string;
  readonly address: string;
  readonly prefix: number;
}

export interface FitNetworks {
  /** The direct connections first: the way out is the busiest, and the last resort. */
  readonly fit: readonly FitAddress[];
  /** Each other interface, with what is wrong with it in words that follow its name. */
  readonly unfit: readonly { readonly interfaceName: string; readonly reason: string }[];
}

const LINKS_MAX = 8;
/** Ends within this host: containers and virtual machines have their end of it. */
const WITHIN_HOST: ReadonlySet<string> = new Set(['veth', 'tun', 'tap', 'vnet', 'dummy', 'ifb', 'netdevsim']);
const OVER_ANOTHER: ReadonlySet<string> = new Set([
  ...[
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
  ],
]);

/** Predictable names of wireless cards begin so. */
const isWireless = (name: string): boolean => /^(wl|ww)/.test(name);

function fault(each: HostInterface, all: readonly HostInterface[]): string | null {
  if (each.isLoopback) return 'leads nowhere else';
  if (each.partOf !== null) return `is a part of ${each.partOf}`;
  if (!each.isConnected) return 'has no connection';
  if (each.kind !== null && OVER_ANOTHER.has(each.kind)) return 'goes over another network, and fails with it';
  if (isWireless(each.name)) return 'is wireless, and loses what a link cannot do without';
  if (each.kind !== 'bridge') return null;
  const ports = all.filter(({ partOf }) => partOf === each.name);
  const isWithinHost = ports.every(({ kind }) => kind !== null && WITHIN_HOST.has(kind));
  return isWithinHost ? 'ends within this host' : null;
}

/** IPv4 before IPv6: what a host is reached by as a rule. */
function addressOf(each: HostInterface): FitAddress | null {
  const lasting = each.addresses.filter(({ address, isLasting }) => isLasting && parseAddress(address)?.usable);
  const chosen = lasting.find(({ address }) => parseAddress(address)?.family === 'IPv4') ?? lasting[0];
  return chosen ? { interfaceName: each.name, address: chosen.address, prefix: chosen.prefix } : null;
}

const isSameNetwork = (one: FitAddress, other: FitAddress): boolean =>
  isInNetwork(one.address, other) || isInNetwork(other.address, one);

export function fitNetworks(interfaces: readonly HostInterface[]): FitNetworks {
  const fit: FitAddress[] = [];
  const unfit: { interfaceName: string; reason: string }[] = [];
  const ordered = [...interfaces].sort((one, other) => Number(one.isWayOut) - Number(other.isWayOut));
  for (const each of ordered) {
    const address = addressOf(each);
    const same = address && fit.find((taken) => isSameNetwork(taken, address));
    const reason =
      fault(each, interfaces) ??
      (address === null ? 'has no address that lasts' : null) ??
      (same ? `is in the network of ${same.interfaceName}, and fails with it` : null) ??
      (fit.length === LINKS_MAX ? `is one more than the ${LINKS_MAX} links that there can be` : null);
    if (reason !== null) unfit.push({ interfaceName: each.name, reason });
    else if (address) fit.push(address);
  }
  return { fit, unfit };
}
