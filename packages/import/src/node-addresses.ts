/** Finds each CIB node in the node list of `corosync.conf`, and replaces host names there with addresses. */

import { isInNetwork, isLoopback, nodeNamedLike } from '@nyx/config';
import { listedInFull } from '@nyx/foundation';
import type { ClusterModel } from '@nyx/scheduler';
import { listedNode } from './convert-corosync.ts';
import type { CorosyncConf, CorosyncNode } from './corosync-conf.ts';
import { blocking, changed, type Decisions } from './findings.ts';

type Member = ClusterModel['nodes'][number];
type Addresses = ReadonlyMap<string, string>;

const linkOf = (path: string): number => Number(/^nodelist\.node\.ring(\d)_addr$/.exec(path)?.[1] ?? -1);

/** Returns Corosync's numbers of the links that cannot connect the hosts, because they have a loopback address. */
export function loopbackLinks({ entries, nodes }: CorosyncConf): readonly number[] {
  const links = entries
    .filter(({ value }) => isLoopback(value) || value === 'localhost')
    .map(({ path }) => linkOf(path));
  return nodes.length < 2 ? [] : [...new Set(links)].filter((link) => link >= 0);
}

/** Omits the {@link loopbackLinks}, which would pass for redundancy. */
export function withoutLoopbackLinks(corosync: CorosyncConf, decisions: Decisions): CorosyncConf {
  const links = loopbackLinks(corosync);
  const omitted = corosync.entries.filter(({ path }) => links.includes(linkOf(path)));
  const nodes = corosync.nodes.map((node) => ({
    ...node,
    links: node.links.filter((address) => !omitted.some(({ value }) => value === address)),
  }));
  const judgement = nodes.some((node) => node.links.length > 0)
    ? changed('the link is left out, because it has a loopback address')
    : blocking('every link has a loopback address. Use addresses on a network between the hosts');
  for (const { line } of omitted) decisions.set(`corosync line ${line}`, judgement);
  return { entries: corosync.entries.filter((entry) => !omitted.includes(entry)), nodes };
}

/** Returns `corosync` with a node list that has the CIB's node names, and IP addresses as far as they are known. */
export function withNodeAddresses(
  corosync: CorosyncConf,
  members: readonly Member[],
  addresses: Addresses,
  decisions: Decisions,
): CorosyncConf {
  if (corosync.nodes.length === 0) return { ...corosync, nodes: impliedNodes(corosync, members, addresses, decisions) };
  for (const { path, value, line } of corosync.entries) {
    const address = /^nodelist\.node\.ring\d_addr$/.test(path) && addresses.get(value);
    if (!address) continue;
    const reason = `${value} resolves to ${address} on this host. Nyx stores the address, so the cluster does not depend on DNS`;
    decisions.set(`corosync line ${line}`, changed(reason));
  }
  const unmatched = members.filter((member) => !listedNode(corosync, member));
  const nodes = corosync.nodes.map((node) => {
    const links = node.links.map((link) => addresses.get(link) ?? link);
    if (members.some((member) => listedNode(corosync, member) === node)) return { ...node, links };
    // The order of the nodes proves nothing, and a wrong match would give a host the fence device of its peer.
    const owners = unmatched.filter((member) => candidatesOf(member, addresses).some((each) => links.includes(each)));
    const member = nodeNamedLike(unmatched, node.name) ?? (owners.length === 1 ? owners[0] : undefined);
    return { ...node, links, name: member?.name ?? node.name };
  });
  return { ...corosync, nodes };
}

/**
 * Returns the addresses that the node may have. Without `nodeid`, the ID is the IPv4 address of the first ring, whose
 * highest bit `clear_node_high_bit` removes (corosync.conf(5)).
 */
function candidatesOf({ id, name }: Member, addresses: Addresses): readonly string[] {
  const numbers = Number(id) >= 2 ** 24 ? [Number(id), Number(id) | (2 ** 31)] : [];
  const derived = numbers.map((number) => [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.'));
  return [...derived, addresses.get(name) ?? []].flat();
}

/** Corosync before version 3 needs no node list: it has only the network, and with `udpu` the members' addresses. */
function impliedNodes(
  { entries }: CorosyncConf,
  members: readonly Member[],
  addresses: Addresses,
  decisions: Decisions,
): readonly CorosyncNode[] {
  const network = entries.find(({ path }) => path === 'totem.interface.bindnetaddr');
  if (!network) return [];
  const { value: address, line } = network;
  const nodes = members.flatMap((member) => {
    // The netmask is unknown, so this only tells the candidates apart.
    const link = candidatesOf(member, addresses).find((each) => isInNetwork(each, { address, prefix: 8 }));
    return link === undefined ? [] : [{ line, name: member.name, id: null, links: [link], votes: 1 }];
  });
  if (nodes.length === 0) return [];
  const found = listedInFull(nodes.map(({ name, links }) => `${links[0]} for ${name}`));
  const reason = `there is no node list, so the addresses come from the IDs and names of the nodes: ${found}. Check them, and add the addresses of any other ring to \`links\``;
  decisions.set(`corosync line ${line}`, changed(reason));
  return nodes;
}
