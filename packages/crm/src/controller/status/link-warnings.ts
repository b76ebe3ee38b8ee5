/**
 * Whether the ring of this node uses the links that the configuration in force names.
 *
 * It need not: a node reads its links from its own file, when it starts or is told to read it again.
 */
import { type NodeConfiguration, parseAddress } from '../../configuration/index.ts';
import type { Warning } from '../../contract/status-view.ts';
import type { StatusInput } from './view-input.ts';

type Path = readonly [link: number, localAddress: string, peerAddress: string];

/** However an address is written. */
const canonical = (address: string): string => parseAddress(address)?.canonical ?? address;

const inWords = (paths: readonly Path[]): string =>
  [...paths]
    .sort(([left], [right]) => left - right)
    .map((path) => path.join(' '))
    .join(', ');

/** The peers to whom this node has other links than the configuration in force says; none while the ring has not told. */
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
      return used.length > 0 && inWords(paths) !== inWords(wanted(peer));
    })
    .map((peer) => peer.name);
}

export function linkWarnings(input: StatusInput, warning: (message: string) => Warning): readonly Warning[] {
  const peers = peersOnOtherLinks(input);
  if (peers.length === 0) return [];
  return [warning(`the links from ${input.self.name} to ${peers.join(', ')} differ from the current configuration`)];
}
