/** Finds the interface and prefix length for an IP address, and checks whether the address is configured. */
import { networkInterfaces } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import { addressDigits, networksWith } from '../core/route-tables.ts';
import { readKernelFile } from '../host/kernel-files.ts';
import { type HostPrograms, UnusualHostState } from './builtin-agent.ts';

export interface AddressPlace {
  readonly address: string;
  readonly interfaceName: string;
  readonly prefixLength: number;
}

const IFF_UP = 1;
/** `ARPHRD_INFINIBAND` of if_arp.h. */
const INFINIBAND = '32';

export const routes = (isIpv6: boolean): string => readKernelFile(isIpv6 ? '/proc/net/ipv6_route' : '/proc/net/route');

const device = (name: string, file: string): string => readKernelFile(`/sys/class/net/${name}/${file}`).trim();
export const isInterface = (name: string): boolean => device(name, 'type') !== '';
export const isInfiniband = (name: string): boolean => device(name, 'type') === INFINIBAND;
export const isUp = (name: string): boolean => (Number(device(name, 'flags')) & IFF_UP) !== 0;

/**
 * Returns the interface and prefix length from the parameters, using the kernel's routing table for missing values.
 * Returns `null` if no route matches. Throws {@link UnusualHostState} if the matching routes disagree, because the
 * versions of the script choose differently: by prefix length or by metric.
 */
export function addressPlace(parameters: Readonly<Record<string, string>>): AddressPlace | null {
  const { ip: address = '', nic = '', cidr_netmask: prefix = '' } = parameters;
  if (nic !== '' && prefix !== '') return { address, interfaceName: nic, prefixLength: Number(prefix) };
  const [place = null, ...others] = networksWith(routes(address.includes(':')), address, nic || null).map(
    ({ interfaceName, prefixLength }) => ({
      address,
      interfaceName,
      prefixLength: prefix === '' ? prefixLength : Number(prefix),
    }),
  );
  if (others.some((other) => !isDeepStrictEqual(other, place)))
    throw new UnusualHostState(`several networks on this host contain ${address}`);
  return place;
}

/** Throws {@link UnusualHostState} if the address lacks its label, which only some versions of the script accept. */
export function requireLabel({ ip = '', nic = '', iflabel = '' }: Readonly<Record<string, string>>): void {
  if (iflabel === '' || networkInterfaces()[`${nic}:${iflabel}`]?.some(({ address }) => address === ip)) return;
  throw new UnusualHostState(`the address ${ip} is not active under the label ${nic}:${iflabel}`);
}

function hasIpv6({ address, interfaceName, prefixLength }: AddressPlace): boolean {
  const digits = addressDigits(address);
  return readKernelFile('/proc/net/if_inet6')
    .split('\n')
    .some((line) => {
      const [own, , length = '', , , name] = line.trim().split(/\s+/);
      return own === digits && name === interfaceName && Number.parseInt(length, 16) === prefixLength;
    });
}

/** True if the interface has the address with the given prefix length. */
export async function hasAddress(place: AddressPlace, programs: HostPrograms): Promise<boolean> {
  const { address, interfaceName, prefixLength } = place;
  if (address.includes(':')) return hasIpv6(place);
  const cidr = `${address}/${prefixLength}`;
  // Node.js lists a labeled address under its label, which need not begin with the interface name.
  const names = Object.entries(networkInterfaces()).flatMap(([name, entries]) =>
    entries?.some((entry) => entry.cidr === cidr) ? name.split(':', 1) : [],
  );
  const isListed = names.includes(interfaceName);
  if (!isListed && names.length > 0)
    throw new UnusualHostState(
      `the address ${cidr} is assigned to ${names.join(', ')} instead of the expected interface ${interfaceName}`,
    );
  // Node.js omits the addresses of interfaces that are down or have no carrier, so those need a call to `ip`.
  if (isListed || !isInterface(interfaceName)) return isListed;
  if (isUp(interfaceName) && ['up', 'unknown'].includes(device(interfaceName, 'operstate'))) return false;
  const shown = await programs.run('ip', '-oneline', '-4', 'address', 'show', 'dev', interfaceName);
  return shown.stdout.split(/\s+/).includes(cidr);
}
