/** What a client probe expects of its service, and which services lack one. */
import type { ClusterConfiguration, ServiceAddress } from './cluster-configuration.ts';
import { floatingAddresses } from './floating-addresses.ts';
import { serviceLayout } from './service-layout.ts';

const WEB_SERVER = /:(nginx|apache2?|httpd|lighttpd|caddy)(\.service)?$/;

/** A probe usually has no credentials, so a request for them shows that the service works. */
const UNAUTHORIZED = 401;

export const isExpectedStatus = (probe: ServiceAddress, status: number): boolean =>
  probe.status === undefined ? status < 400 || status === UNAUTHORIZED : status === probe.status;

export const isSameProbe = (one: ServiceAddress, other: ServiceAddress): boolean =>
  one.service === other.service && one.address === other.address && one.status === other.status;

/**
 * Returns the services without a client probe that have a floating address, themselves or in a supporting resource.
 * `probe` is a value for `clients`. Only a web server gets an HTTP probe; otherwise the operator must fill in `PORT`.
 */
export function unprobedServices(configuration: ClusterConfiguration) {
  const { services, members } = serviceLayout(configuration);
  const probed = new Set(configuration.clients.map(({ service }) => service));
  const serviceIds = new Set(services.map(({ id }) => id));
  return services.flatMap(({ id, parts }) => {
    const own = parts.filter((part) => part === id || !serviceIds.has(part));
    const primitives = own.flatMap((part) => members.get(part) ?? []).map(({ primitive }) => primitive);
    const [first] = floatingAddresses(
      configuration,
      primitives.map(({ id }) => id),
    );
    if (!first || probed.has(id)) return [];
    const host = first.address.includes(':') ? `[${first.address}]` : first.address;
    return [
      { id, probe: primitives.some(({ agent }) => WEB_SERVER.test(agent)) ? `http://${host}/` : `tcp://${host}:PORT` },
    ];
  });
}
