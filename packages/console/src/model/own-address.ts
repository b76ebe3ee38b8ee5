/** Decides what the address of this page depends on. A browser does not reveal the IP address behind a name. */

/** Writes a host as a URL does, so that two spellings of an IPv6 address are equal. */
export function urlHost(host: string): string {
  const url = `https://${host.includes(':') ? `[${host}]` : host}`;
  return URL.canParse(url) ? new URL(url).hostname : '';
}

export const isAmong = (pageHost: string, hosts: readonly string[]): boolean => hosts.map(urlHost).includes(pageHost);

/**
 * Whether the page ends with the `removed` hosts. `known` holds all floating addresses and all hosts of the nodes. Any other
 * host, such as a DNS name or a proxy, can lead to a removed one.
 */
export function pageLoss(
  pageHost: string,
  removed: readonly string[],
  known: readonly string[],
): 'certain' | 'possible' | null {
  if (isAmong(pageHost, removed)) return 'certain';
  return removed.length === 0 || isAmong(pageHost, known) ? null : 'possible';
}
