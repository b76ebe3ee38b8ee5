/**
 * Finds floating addresses that the kernel would remove together. Unless `promote_secondaries` is set, removing the
 * first IPv4 address of a subnet from an interface also removes the others. See the kernel's ip-sysctl.rst. A stop
 * enables the setting itself, so this happens only where it is read-only.
 */
import { access, constants, readFile } from 'node:fs/promises';
import { isIPv4 } from 'node:net';
import type { FloatingAddress } from '@nyx/config';
import { networkOf, type OwnAddressInterface } from './host-networks.ts';

/**
 * Returns the floating addresses that share a subnet in which the host has no address of its own. `present` has all
 * addresses of the host, and `settings` is the directory of the interfaces' settings. Never rejects.
 */
export async function coupledAddresses(
  floating: readonly Omit<FloatingAddress, 'isCloned'>[],
  present: ReadonlyMap<string, Pick<OwnAddressInterface, 'name' | 'network'>>,
  settings = '/proc/sys/net/ipv4/conf',
): Promise<string[]> {
  const promotes = (name: string): Promise<boolean> => {
    const path = `${settings}/${name}/promote_secondaries`;
    return access(path, constants.W_OK).then(
      () => true,
      async () => (await readFile(path, 'utf8').catch(() => '')).trim() === '1',
    );
  };
  const isFloating = new Set(floating.map(({ address }) => address));
  const own = new Set([...present].flatMap(([address, { network }]) => (isFloating.has(address) ? [] : network)));
  if (await promotes('all')) return [];
  const exposed: { readonly address: string; readonly network: string }[] = [];
  for (const { address, prefixLength, interfaceName } of floating) {
    // Without a prefix length, the agent uses the subnet of one of the host's own addresses.
    if (!isIPv4(address) || prefixLength === null) continue;
    const network = networkOf(address, prefixLength);
    const name = interfaceName ?? present.get(address)?.name ?? 'default';
    if (!own.has(network) && !(await promotes(name))) exposed.push({ address, network });
  }
  const subnets = [...Map.groupBy(exposed, ({ network }) => network).values()];
  return subnets.flatMap((subnet) => (subnet.length > 1 ? subnet.map(({ address }) => address) : []));
}
