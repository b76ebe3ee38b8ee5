/**
 * `GET views` returns the status as each peer sees it, so that an operator can compare the sides of a partition. Peers
 * are queried on every known address, including the service network, so they stay visible when the cluster links are
 * down. `GET addresses` lists those addresses, and this node's own.
 */

import type { NodeStatus } from '@nyx/contract';
import { shared, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { createApiClient } from '../client/index.ts';
import { Listing, NodeAddresses, type PeerView } from '../http/schemas.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

const ANSWER_MS = 2000;
/** A peer's listener is not trusted, and this node connects to every host that the listener reports. */
const REPORTED_HOSTS_MAX = 16;
const VIEWS_VALID_MS = 1000;
const ADDRESSES_VALID_MS = 60_000;
const LOOPBACK = /^(localhost|127\.[\d.]+|::1)$/;

const urlOf = (host: string, port: string): string => `https://${host.includes(':') ? `[${host}]` : host}:${port}`;

/** The host names and addresses that each peer last reported, by node name. */
type ReportedHosts = Map<string, readonly string[]>;

const hostsOf = ({ name, links }: NodeStatus, reported: ReportedHosts): string[] => [
  ...new Set([name, ...(reported.get(name) ?? []), ...links.map(({ peerAddress }) => peerAddress)]),
];

async function viewOf(
  peer: NodeStatus,
  { service, sessions, certificate }: RouteOptions,
  reported: ReportedHosts,
): Promise<PeerView> {
  const { fingerprint, address, names: own } = await certificate();
  const unavailable = (reason: string): PeerView => ({ node: peer.name, status: null, reason });
  if (fingerprint === null || address === null)
    return unavailable(t`the listener of this node is down or disabled, so the node does not query its peers`);
  const token = sessions.peerToken(service.status().seenBy);
  const port = address.slice(address.lastIndexOf(':') + 1);
  const asked = hostsOf(peer, reported).map(async (host) => {
    const client = createApiClient({ url: urlOf(host, port), token, fingerprint });
    const status = await client.status();
    if (status.seenBy !== peer.name) throw new Error("a different node answered at this peer's address");
    return { client, status };
  });
  let view = unavailable(t`the status of the node could not be retrieved at any known address`);
  const learned = Promise.any(asked).then(async ({ client, status }) => {
    view = { node: peer.name, status, reason: null };
    const { names } = await client.certificate();
    // Drop names that this host also has (loopback and floating addresses), because they do not identify the peer.
    reported.set(
      peer.name,
      names.filter((name) => typeof name === 'string' && !own.includes(name)).slice(0, REPORTED_HOSTS_MAX),
    );
  });
  await Promise.race([learned.catch(() => {}), new Promise((resolve) => setTimeout(resolve, ANSWER_MS))]);
  return view;
}

export const viewRoutes: RoutePlugin = async (app, options) => {
  const reported: ReportedHosts = new Map();
  const peers = (): NodeStatus[] => {
    const { seenBy, nodes } = options.service.status();
    return nodes.filter(({ name }) => name !== seenBy);
  };
  const views = shared(VIEWS_VALID_MS, () => Promise.all(peers().map((peer) => viewOf(peer, options, reported))));
  const learnAddresses = shared(ADDRESSES_VALID_MS, views);

  app.get(
    '/views',
    {
      schema: {
        operationId: 'getViews',
        summary: 'Get the cluster status as seen by each other node',
        description: 'Queries each node on every known address, for at most two seconds.',
        tags: ['status'],
        response: { 200: Listing('views', Type.Ref('PeerView')) },
      },
    },
    async () => ({ views: await views() }),
  );

  app.get(
    '/addresses',
    {
      schema: {
        operationId: 'getAddresses',
        summary: 'List all known names and addresses of each node',
        description:
          'Includes their link addresses and the names that each node last reported, but no floating address. Nodes are queried at most once a minute.',
        tags: ['status'],
        response: { 200: Listing('nodes', NodeAddresses) },
      },
    },
    async () => {
      await learnAddresses();
      const { names } = await options.certificate();
      const { seenBy, nodes, services } = options.service.status();
      const floating = services.flatMap(({ addresses }) => addresses);
      const own = [...new Set([seenBy, ...names])].filter((name) => !floating.includes(name) && !LOOPBACK.test(name));
      return {
        nodes: nodes.map((node) => ({ node: node.name, hosts: node.name === seenBy ? own : hostsOf(node, reported) })),
      };
    },
  );
};
