/** Where an address belongs on this host, and whether it is there now. */
import { existsSync, readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { addressDigits, networkWith } from '../core/route-tables.ts';
import type { HostPrograms } from './builtin-agent.ts';

export interface AddressPlace {
  readonly address: string;
  readonly interfaceName: string;
  readonly prefixLength: number;
}

const IFF_UP = 1;

const contents = (path: string): string => {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
};

export const routes = (isIpv6: boolean): string => contents(isIpv6 ? '/proc/net/ipv6_route' : '/proc/net/route');

const device = (name: string, file: string): string => contents(`/sys/class/net/${name}/${file}`).trim();
export const isInterface = (name: string): boolean => existsSync(`/sys/class/net/${name}`);
export const isUp = (name: string): boolean => (Number(device(name, 'flags')) & IFF_UP) !== 0;

/** As the parameters say; what they leave out, the kernel's routes tell. `null` where these do not either. */
export function addressPlace(parameters: Readonly<Record<string, string>>): AddressPlace | null {
  const { ip: address = '', nic = '', cidr_netmask: prefix = '' } = parameters;
  if (nic !== '' && prefix !== '') return { address, interfaceName: nic, prefixLength: Number(prefix) };
  const network = networkWith(routes(address.includes(':')), address, nic || null);
  if (network === null) return null;
  const { interfaceName, prefixLength } = network;
  return { address, interfaceName, prefixLength: prefix === '' ? prefixLength : Number(prefix) };
}

function hasIpv6({ address, interfaceName, prefixLength }: AddressPlace): boolean {
  const digits = addressDigits(address);
  return contents('/proc/net/if_inet6')
    .split('\n')
    .some((line) => {
      const [own, , length = '', , , name] = line.trim().split(/\s+/);
      return own === digits && name === interfaceName && Number.parseInt(length, 16) === prefixLength;
    });
}

/** Whether the interface has the address, with that prefix. */
export async function isThere(place: AddressPlace, programs: HostPrograms): Promise<boolean> {
  const { address, interfaceName, prefixLength } = place;
  if (address.includes(':')) return hasIpv6(place);
  const cidr = `${address}/${prefixLength}`;
  // An address with a label stands there under the label.
  const isListed = Object.entries(networkInterfaces()).some(
    ([name, entries]) => name.split(':', 1)[0] === interfaceName && entries?.some((entry) => entry.cidr === cidr),
  );
  // Addresses of interfaces that are down or have no carrier are left out of that list.
  if (isListed || !isInterface(interfaceName)) return isListed;
  if (isUp(interfaceName) && ['up', 'unknown'].includes(device(interfaceName, 'operstate'))) return false;
  const shown = await programs.run('ip', '-oneline', '-4', 'address', 'show', 'dev', interfaceName);
  return shown.stdout.split(/\s+/).includes(cidr);
}
