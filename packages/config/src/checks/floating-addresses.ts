/**
 * Validates the addresses of floating IP resources. The agent would reject a malformed address only when it starts, and a
 * failed start moves the whole group.
 */
import { t } from '@nyx/foundation';
import type { Path } from '../document/places.ts';
import { quoted } from '../document/text-forms.ts';
import { IPV6_AGENT, isAddressAgent } from '../model/floating-addresses.ts';
import { type IpAddress, parseAddress, prefixLengthOf } from '../model/ip-address.ts';
import { agentUses } from './agents.ts';
import { type CheckContext, pathName, readEntriesOf, readItems } from './check-context.ts';

/** The value of a parameter, and the place where it is written. */
interface Written {
  readonly path: Path;
  readonly text: string;
}

/** Rejects a malformed address or prefix length, and the address of a link. Secrets are not checked. */
export function checkFloatingAddresses(context: CheckContext): void {
  const links = new Map(
    readEntriesOf(context.document.nodes).flatMap(([name, node]) =>
      readItems(node.links).map(([, link]) => [parseAddress(link)?.canonical, name] as const),
    ),
  );
  for (const use of agentUses(context.document)) {
    if (!isAddressAgent(use.agent)) continue;
    const mappings = [
      { path: [...use.path, 'parameters'], values: use.parameters },
      ...readEntriesOf(use['parameters-on']).map(([nodes, values]) => ({
        path: [...use.path, 'parameters-on', nodes],
        values,
      })),
    ];
    const valuesOf = (name: string) =>
      mappings.map(({ path, values }) => {
        const text = values?.[name];
        return typeof text === 'string' ? { path: [...path, name], text } : null;
      });
    const isIpv6Only = use.agent === IPV6_AGENT;
    const addresses = valuesOf(isIpv6Only ? 'ipv6addr' : 'ip').map(
      (written) => written && checkAddress(context, written, isIpv6Only, links),
    );
    const prefixes = valuesOf('cidr_netmask');
    // An override may set the address, the prefix length or both.
    for (const [index, own] of prefixes.entries()) {
      const [prefix, address] = [own ?? prefixes[0], addresses[index] ?? addresses[0]];
      if (prefix && address) checkPrefix(context, prefix, address);
    }
  }
}

function checkAddress(
  { places, problems }: CheckContext,
  { path, text }: Written,
  isIpv6Only: boolean,
  links: ReadonlyMap<string | undefined, string>,
): IpAddress | null {
  // Only IPv6addr accepts a prefix length after the address.
  const address = parseAddress(isIpv6Only ? text.replace(/\/\d{1,3}$/, '') : text);
  if (!address?.usable || (isIpv6Only && address.family !== 'IPv6')) {
    problems.report(places.value(path), {
      code: 'NYX_CONFIG_ADDRESS',
      message: isIpv6Only
        ? t`${quoted(text)} is not an IPv6 address that a host can use`
        : t`${quoted(text)} is not an IP address that a host can use`,
      remedy: text.includes('/')
        ? t`Write the address alone, and its prefix length as \`cidr_netmask\`.`
        : t`Write the address at which clients reach the service.`,
    });
    return null;
  }
  const node = links.get(address.canonical);
  if (node === undefined) return address;
  problems.report(places.value(path), {
    code: 'NYX_CONFIG_DUPLICATE_ADDRESS',
    message: t`the floating address ${quoted(text)} is a link address of ${node}, and stopping the resource would remove it from that node`,
    remedy: t`Choose an address that no host uses.`,
  });
  return address;
}

function checkPrefix({ places, problems }: CheckContext, { path, text }: Written, { family }: IpAddress): void {
  const bits = family === 'IPv4' ? 32 : 128;
  const length = family === 'IPv6' && text.includes('.') ? null : prefixLengthOf(text);
  const isValid = text === '' || (length !== null && length >= 1 && length <= bits);
  if (isValid || problems.hasProblemAt(places.value(path))) return;
  problems.report(places.value(path), {
    code: 'NYX_CONFIG_ADDRESS',
    message: t`${pathName(path)} is ${quoted(text)}, which is not the prefix length of an ${family} network`,
    allowed: t`a whole number from ${1} to ${bits}`,
    remedy: t`Write the prefix length of the network that contains the address.`,
  });
}
