/**
 * Checks that this node's ring can use its links, and that they are those of the current configuration.
 *
 * The links can differ from the configuration, because a node reads them from its own file, at startup and on a reload.
 */

import { type NodeConfiguration, parseAddress } from '@nyx/config';
import type { Warning } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import { linkOutages } from '../replicated/state/link-outages.ts';
import { warning } from '../reporting/warning.ts';
import type { StatusInput } from './view-input.ts';

type Path = readonly [link: number, localAddress: string, peerAddress: string];

const canonical = (address: string): string => parseAddress(address)?.canonical ?? address;

const pathsText = (paths: readonly Path[]): string =>
  [...paths]
    .sort(([left], [right]) => left - right)
    .map((path) => path.join(' '))
    .join(', ');

/**
 * Returns the peers whose links from this node differ from the current configuration. Skips peers for which the ring
 * has not reported any links.
 */
export function peersOnOtherLinks({
  self,
  configuration,
  links,
}: Pick<StatusInput, 'self' | 'configuration' | 'links'>): readonly string[] {
  const own = configuration?.nodes.find((node) => node.name === self.name);
  if (!configuration || !own) return [];
  const wanted = ({ links: addresses }: NodeConfiguration): readonly Path[] =>
    addresses.map((address, link) => [link, canonical(own.links[link] ?? ''), canonical(address)]);
  return configuration.nodes
    .filter((peer) => {
      const used = links.filter((link) => link.peer === peer.name);
      const paths = used.map((each): Path => [each.link, canonical(each.localAddress), canonical(each.peerAddress)]);
      return used.length > 0 && pathsText(paths) !== pathsText(wanted(peer));
    })
    .map((peer) => peer.name);
}

/** Returns why this node cannot use its own address or port, by link number. */
export const unusableLinks = ({ self, links }: StatusInput): ReadonlyMap<number, string> =>
  new Map(
    links.flatMap(({ link, localProblem }) =>
      localProblem ? [[link, t`${self.name} cannot use link ${link}: ${localProblem}`] as const] : [],
    ),
  );

export const remedyOfUnusableLink = (node: string): string =>
  t`On ${node}, restore the address, or stop the process that holds the port. It is named in the log: journalctl -u nyxd`;

/** Omits a link that is known to be down, because that problem has the same cause and can be acknowledged. */
function unusableLinkWarnings(input: StatusInput): readonly Warning[] {
  const { self, state, configuration, isCurrent } = input;
  const unusable = unusableLinks(input);
  const outages = unusable.size > 0 && configuration && isCurrent ? linkOutages({ state, configuration }) : [];
  return [...unusable]
    .filter(([link]) => !outages.some((outage) => outage.link === link && outage.nodes.includes(self.name)))
    .map(([, message]) => warning('NYX_CLUSTER_LINK_UNUSABLE', message, remedyOfUnusableLink(self.name)));
}

export const linkWarnings = (input: StatusInput): readonly Warning[] => [
  ...differingLinkWarnings(input),
  ...unusableLinkWarnings(input),
];

function differingLinkWarnings(input: StatusInput): readonly Warning[] {
  const peers = peersOnOtherLinks(input);
  if (peers.length === 0) return [];
  const message = t`the links from ${input.self.name} to ${listed(peers)} differ from the current configuration`;
  return [warning('NYX_CLUSTER_LINKS_DIFFER', message)];
}
