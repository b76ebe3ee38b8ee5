/** `invitations` and `join`: how another host becomes a node. */
import { Newcomer } from '@nyx/crm/contract';
import { NyxError } from '@nyx/foundation';
import { Type } from 'typebox';
import { formatInvitation } from '../invitation.ts';
import { isHandedOn } from '../server/access.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const joiningRoutes: RoutePlugin = async (app, { service, invitations, certificate }) => {
  app.post(
    '/invitations',
    {
      schema: {
        operationId: 'inviteNode',
        summary: 'Invite a host to join the cluster through this node',
        tags: ['joining'],
        response: {
          201: Type.Ref('CreatedInvitation', { description: 'The invitation is in this answer and nowhere else.' }),
        },
      },
    },
    async ({ caller }, reply) => {
      const { fingerprint } = await certificate();
      if (fingerprint === null) {
        throw new NyxError(
          'NYX_API_LISTENER_DOWN',
          'Nobody could join: the API of this node is not reachable from elsewhere.',
        );
      }
      const { secret, expires } = await invitations.create(caller);
      reply.code(201).header('cache-control', 'no-store');
      return { invitation: formatInvitation({ fingerprint, secret }), expires };
    },
  );

  app.post(
    '/join',
    {
      config: { scope: 'join' },
      schema: {
        operationId: 'joinCluster',
        summary: 'Take a host in, and give it the files of a node',
        description:
          'The secret of an invitation takes the place of a token. The configuration with the new node is in force when the answer ' +
          'comes. The same host may ask again until the cluster has met it.',
        tags: ['joining'],
        body: Newcomer,
        response: { 200: Type.Ref('NodeFiles') },
      },
    },
    async (request, reply) => {
      const { body, caller } = request;
      const by = isHandedOn(request) ? await invitations.use(caller, body.name) : caller;
      reply.header('cache-control', 'no-store');
      return service.admit(body, { by, reason: `invited ${body.name}` });
    },
  );
};
