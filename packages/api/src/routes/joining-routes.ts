/** `invitations` and `join`: adding a host to the cluster. */
import { JoiningNode, type NodeFiles } from '@nyx/crm/contract';
import { NyxError } from '@nyx/foundation';
import { Type } from 'typebox';
import { formatInvitation } from '../invitation.ts';
import { isHandedOn } from '../server/access.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

/** A version number that never matches a real configuration. */
const NO_VERSION = -1;

/**
 * Adds the host that presents an invitation. The invitation can be reused only while the configuration returned by its
 * first use is still current. A later configuration may have removed the host, which must not be able to add itself
 * back.
 */
async function admitInvited(
  { service, invitations }: Pick<RouteOptions, 'service' | 'invitations'>,
  invitation: string,
  newcomer: JoiningNode,
): Promise<NodeFiles> {
  const inForce = (): number => service.configurationHistory()[0]?.version ?? 0;
  const { by, given } = await invitations.use(invitation, newcomer.name);
  if (given !== undefined && given !== inForce()) {
    const detail = `The invitation was used by ${newcomer.name}, and the configuration has changed since.`;
    throw new NyxError('NYX_API_INVITATION_OVER', detail);
  }
  const files = await service.admit(newcomer, { by, reason: `invited ${newcomer.name}` });
  const isOvertaken = files.document !== service.configurationDocument().document;
  await invitations.noteGiven(invitation, isOvertaken ? NO_VERSION : inForce());
  return files;
}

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
          'comes. The same host may ask again until the cluster has met it, or has another configuration.',
        tags: ['joining'],
        body: JoiningNode,
        response: { 200: Type.Ref('NodeFiles') },
      },
    },
    async (request, reply) => {
      const { body, caller } = request;
      reply.header('cache-control', 'no-store');
      if (isHandedOn(request)) return admitInvited({ service, invitations }, caller, body);
      return service.admit(body, { by: caller, reason: `invited ${body.name}` });
    },
  );
};
