/**
 * `GET views`: what the other nodes say of the cluster, for people who wonder whom to believe. They are asked over every address that is known,
 * the network of the service included, so that a cut between the links hides nobody.
 */
import type { NodeStatus } from '@nyx/crm/contract';
import { Type } from 'typebox';
import { createApiClient } from '../client/index.ts';
import type { PeerView } from '../schemas.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

const ANSWER_MS = 2000;
/** Everybody who asks within this time gets the same answer. */
const VALID_MS = 1000;

const urlOf = (host: string, port: string): string => `https://${host.includes(':') ? `[${host}]` : host}:${port}`;

async function viewOf(peer: NodeStatus, { sessions, certificate }: RouteOptions): Promise<PeerView> {
  const { fingerprint, address } = await certificate();
  // A session holds at every node, and whoever may ask this one may ask the others.
  const user = sessions.anybody();
  const nobody = (reason: string): PeerView => ({ node: peer.name, status: null, reason });
  if (fingerprint === null || address === null) return nobody('this node cannot ask others');
  if (user === null) return nobody('the cluster has no user in whose name it could be asked');
  const { token } = sessions.begin(user);
  const port = address.slice(address.lastIndexOf(':') + 1);
  const hosts = [peer.name, ...peer.links.map(({ peerAddress }) => peerAddress)];
  const asked = hosts.map((host) => createApiClient({ url: urlOf(host, port), token, fingerprint }).status());
  const limit = new Promise<never>((_, reject) => setTimeout(() => reject(new Error('it does not answer')), ANSWER_MS));
  return Promise.race([Promise.any(asked), limit]).then(
    (status) => ({ node: peer.name, status, reason: null }),
    () => nobody('it does not answer'),
  );
}

export const viewRoutes: RoutePlugin = async (app, options) => {
  let latest: Promise<PeerView[]> | null = null;
  app.get(
    '/views',
    {
      schema: {
        operationId: 'getViews',
        summary: 'What the other nodes say of the cluster',
        description: 'Each is asked over every address that is known, for two seconds at most.',
        tags: ['status'],
        response: { 200: Type.Array(Type.Ref('PeerView')) },
      },
    },
    async () => {
      if (latest === null) {
        const { seenBy, nodes } = options.service.status();
        latest = Promise.all(nodes.filter(({ name }) => name !== seenBy).map((peer) => viewOf(peer, options)));
        void latest.finally(() => setTimeout(() => (latest = null), VALID_MS).unref());
      }
      return latest;
    },
  );
};
