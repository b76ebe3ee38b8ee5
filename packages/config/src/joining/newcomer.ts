/**
 * Adds a joining node to a configuration: assigns its ID and link addresses, and removes `two-node` if necessary. A host
 * that replaces another changes only the link addresses of its node.
 *
 * Every link connects all nodes, so the new node needs an address in each link's network. A single-node cluster does
 * not depend on its links yet, so only those that both nodes can use are kept.
 */

import type { JoiningNode } from '@nyx/contract';
import { isNodeName, marked, NODE_ID_MAX, NyxError } from '@nyx/foundation';
import { type DocumentEdit, editDocument, readValue } from '../document/edit-document.ts';
import { isInNetwork, parseAddress } from '../model/ip-address.ts';
import { LIMITS } from '../model/limits.ts';

interface WrittenNode {
  readonly id?: unknown;
  readonly links?: unknown;
}

const isTree = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const nodesIn = (document: string): Readonly<Record<string, WrittenNode>> => {
  const root = readValue(document);
  return isTree(root) && isTree(root.nodes) ? (root.nodes as Readonly<Record<string, WrittenNode>>) : {};
};
const linksOf = ({ links }: WrittenNode): readonly string[] => (Array.isArray(links) ? links.map(String) : []);

/** Returns the edits that add an empty entry for a node, and remove `two-node` unless the result has two nodes. */
export function roomFor(document: string, node: string): readonly DocumentEdit[] {
  const root = readValue(document);
  const isPair = new Set([...Object.keys(nodesIn(document)), node]).size === 2;
  const isSaid = isTree(root) && isTree(root.quorum) && 'two-node' in root.quorum;
  return [
    ...(isSaid && !isPair ? [{ type: 'remove', path: ['quorum', 'two-node'] } as const] : []),
    { type: 'set', path: ['nodes', node], text: '{}' },
  ];
}

/** Returns a node ID that appears nowhere in the retained configuration history. */
function freshId(documents: readonly string[]): number {
  const used = documents.flatMap((document) => Object.values(nodesIn(document)).map(({ id }) => Number(id)));
  const next = Math.max(0, ...used) + 1;
  if (next <= NODE_ID_MAX) return next;
  return [...used.keys(), used.length].map((index) => index + 1).find((id) => !used.includes(id)) ?? next;
}

/** Returns the joining node's address whose subnet contains all other nodes' addresses on this link, or `null`. */
function addressOn(link: number, others: readonly (readonly string[])[], { addresses }: JoiningNode): string | null {
  const found = addresses.find((text) => {
    const [address = '', bits = ''] = text.split('/');
    const prefix = Number(bits);
    return prefix >= 1 && others.every((links) => isInNetwork(links[link] ?? '', { address, prefix }));
  });
  return found?.split('/', 1)[0] ?? null;
}

const refuse = (message: string, remedy?: string): NyxError =>
  new NyxError('NYX_CLUSTER_NO_COMMON_NETWORK', message, remedy === undefined ? {} : { remedy });

const listText = (addresses: readonly string[]): string =>
  `[${addresses.map((address) => (address.includes(':') ? JSON.stringify(address) : address)).join(', ')}]`;

type NodeLinks = readonly [name: string, links: readonly string[]];

const otherNodes = (document: string, name: string): readonly NodeLinks[] =>
  Object.entries(nodesIn(document)).flatMap(([other, node]) =>
    other === name ? [] : [[other, linksOf(node)] as const],
  );

/**
 * Returns the joining node's link addresses, and the indices of the existing links to keep. `former` are the addresses
 * of the host that it replaces. The node keeps those that it has, because a routed link shares no subnet with its peers.
 */
function commonLinks(
  others: readonly NodeLinks[],
  newcomer: JoiningNode,
  former: readonly string[] | null = null,
): { readonly own: readonly string[]; readonly staying: readonly number[] } {
  const [first] = others;
  const all = [...(first?.[1] ?? []).keys()];
  const where = (link: number): string => others.map(([name, links]) => `${name}: ${links[link]}`).join(', ');
  if (newcomer.links) {
    const own = newcomer.links;
    if (own.length === all.length && own.every((address) => parseAddress(address)?.usable))
      return { own, staying: all };
    throw refuse(
      `${newcomer.name} needs one valid address for each of the ${all.length} links, but gave ${own.length}`,
      'Specify one IP address per link.',
    );
  }
  const isOwn = (address: string): boolean => newcomer.addresses.some((text) => text.startsWith(`${address}/`));
  const ofOthers = others.map(([, links]) => links);
  const found = all.map((link) => {
    const kept = former?.[link];
    return kept !== undefined && isOwn(kept) ? kept : addressOn(link, ofOthers, newcomer);
  });
  const missing = all.filter((link) => found[link] === null);
  const staying = all.filter((link) => found[link] !== null);
  const needsAllLinks = others.length > 1 || former !== null;
  if (staying.length === 0 || (needsAllLinks && missing.length > 0)) {
    throw refuse(
      `${newcomer.name} has no address in the network of ${missing.map((link) => `link ${link} (${where(link)})`).join(' or ')}`,
    );
  }
  return { own: staying.map((link) => found[link] ?? ''), staying };
}

/**
 * Returns the configuration with the joining node added. `documents` is the configuration history, newest first. If the
 * node is already listed (it has never been online), it keeps its ID and its addresses are updated. Throws
 * `NYX_CLUSTER_NO_COMMON_NETWORK`, or `NYX_CONFIG_OUT_OF_RANGE` if the cluster is full.
 */
export function withJoiningNode(documents: readonly string[], newcomer: JoiningNode): string {
  const [document = ''] = documents;
  const { name } = newcomer;
  if (!isNodeName(name)) {
    throw new NyxError('NYX_CLUSTER_UNKNOWN_NODE', `${name} is not a valid node name`, {
      remedy: 'Choose a name that has only letters, digits and hyphens, and pass it with --name.',
    });
  }
  const others = otherNodes(document, name);
  if (others.length >= LIMITS.nodes) {
    throw new NyxError(
      'NYX_CONFIG_OUT_OF_RANGE',
      `${name} cannot join, because a cluster has at most ${LIMITS.nodes} nodes`,
      {
        remedy: marked`Remove a node first, or replace its host: [[nyxctl invitation create --replace NODE]]`,
      },
    );
  }
  const { own, staying } = commonLinks(others, newcomer);
  const known = nodesIn(document)[name];
  const id = known === undefined ? freshId(documents) : Number(known.id);
  const changed = others.filter(([, links]) => links.length > staying.length);
  if (known && changed.length === 0 && linksOf(known).join() === own.join()) return document;
  return editDocument(document, [
    ...(known ? [] : roomFor(document, name)),
    { type: 'set', path: ['nodes', name], text: `{ id: ${id}, links: ${listText(own)} }` },
    ...changed.map(
      ([other, links]): DocumentEdit => ({
        type: 'set',
        path: ['nodes', other, 'links'],
        text: listText(staying.map((link) => links[link] ?? '')),
      }),
    ),
  ]);
}

/**
 * Returns the configuration in which the node `name` has the link addresses of its new host. Everything else stays as
 * it is. Throws `NYX_CLUSTER_NO_COMMON_NETWORK` unless the host has an address on every link.
 */
export function withReplacedHost(document: string, name: string, host: JoiningNode): string {
  const former = linksOf(nodesIn(document)[name] ?? {});
  const { own } = commonLinks(otherNodes(document, name), host, former);
  if (own.join() === former.join()) return document;
  return editDocument(document, [{ type: 'set', path: ['nodes', name, 'links'], text: listText(own) }]);
}
