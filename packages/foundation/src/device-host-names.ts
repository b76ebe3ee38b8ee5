/** Finds the host names that a fence agent must look up, and tells which of them need a name server. */

export const HOSTS_FILE = '/etc/hosts';

/** The parameters of fence agents that hold an address, a URL or a list of them. */
const ADDRESS_PARAMETER = /^(ip|ipaddr|host|hostname|server|proxy|proxyhost|endpoint|ping_targets|(.*_)?ur[li])$/;
/** An address with an optional scheme, user, port and path. An IPv6 address does not match. */
const NAMED_ADDRESS = /^(?:[a-z][a-z\d+.-]*:\/\/)?(?:[^@/]*@)?([\w-]+(?:\.[\w-]+)*\.?)(?::\d+)?(?:[/?].*)?$/i;
const IPV4 = /^[\d.]+$/;

/**
 * Returns the host names in the parameters of a fence device. Values that are not strings, such as references to secrets,
 * are skipped. `plugs` are the device's names for its targets, which are addresses if it sets `port_as_ip`.
 */
export function deviceHostNames(
  parameters: Readonly<Record<string, unknown>>,
  plugs: readonly string[] = [],
): readonly string[] {
  const entries = Object.entries(parameters).map(([name, value]) => [name.replaceAll('-', '_'), value] as const);
  const valuesOf = (names: RegExp) => entries.flatMap(([name, value]) => (names.test(name) ? [value] : []));
  const fixedPlugs = valuesOf(/^(plug|port)$/);
  const addressPlugs = valuesOf(/^port_as_ip$/).length === 0 ? [] : plugs.length > 0 ? plugs : fixedPlugs;
  const names = [...valuesOf(ADDRESS_PARAMETER), ...addressPlugs]
    .flatMap((value) => (typeof value === 'string' ? value.split(',') : []))
    // fence_heuristics_ping takes the address family as a prefix.
    .flatMap((address) => NAMED_ADDRESS.exec(address.trim().replace(/^inet6?:/, ''))?.[1] ?? [])
    .filter((name) => !IPV4.test(name));
  return [...new Set(names)];
}

/** Returns the names that `hosts`, the text of `/etc/hosts`, does not list. See hosts(5). */
export function namesOutsideHostsFile(names: readonly string[], hosts: string): readonly string[] {
  const listed = new Set(
    hosts.split('\n').flatMap((line) => {
      const [address = '', ...aliases] = line.replace(/#.*/, '').trim().toLowerCase().split(/\s+/);
      return IPV4.test(address) || address.includes(':') ? aliases : [];
    }),
  );
  return names.filter((name) => !listed.has(name.toLowerCase()));
}

/** Returns the shell command that adds a name to `/etc/hosts`. Without an address, it has a placeholder. */
export const hostsEntryCommand = (name: string, address: string | null): string =>
  `echo '${address ?? 'ADDRESS'} ${name}' >>${HOSTS_FILE}`;
