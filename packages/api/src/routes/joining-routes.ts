/** `invitations` and `join`: adding a host to the cluster. */
import { JoiningNode, type NodeFiles } from '@nyx/crm/contract';
import { NyxError } from '@nyx/foundation';
import { Type } from 'typebox';
import { formatInvitation } from '../invitation.ts';
import { isForwarded, principalOf } from '../server/access.ts';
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
  joiningNode: JoiningNode,
): Promise<NodeFiles> {
  const currentVersion = (): number => service.configurationHistory()[0]?.version ?? 0;
  const { by, given } = await invitations.use(invitation, joiningNode.name);
  if (given !== undefined && given !== currentVersion()) {
    const detail = `The invitation was already used by ${joiningNode.name}, and cannot be used again because the configuration has changed since.`;
    throw new NyxError('NYX_API_INVITATION_OVER', detail);
  }
  const files = await service.admit(joiningNode, { by, reason: `invited ${joiningNode.name}` });
  const isOvertaken = files.document !== service.configurationDocument().document;
  await invitations.noteGiven(invitation, isOvertaken ? NO_VERSION : currentVersion());
  return files;
}

export const joiningRoutes: RoutePlugin = async (app, { service, invitations, certificate }) => {
  app.post(
    '/invitations',
    {
      schema: {
        operationId: 'inviteNode',
        summary: 'Create an invitation for a host to join through this node',
        tags: ['joining'],
        response: {
          201: Type.Ref('CreatedInvitation', {
            description: 'The invitation is shown only in this response and cannot be retrieved later.',
          }),
        },
      },
    },
    async ({ caller }, reply) => {
      const { fingerprint, address } = await certificate();
      if (fingerprint === null || address === null) {
        throw new NyxError(
          'NYX_API_LISTENER_DOWN',
          'Cannot create an invitation, because the API of this node is not reachable from other hosts.',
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
      schema: {
        operationId: 'joinCluster',
        summary: 'Add a host to the cluster, and return the configuration, cluster key and secrets that it needs',
        description:
          'Authenticate with the secret of an invitation instead of a token. The response is sent once the configuration with the new ' +
          'node is committed. The same host may repeat the request until it has joined or the configuration changes.',
        tags: ['joining'],
        body: JoiningNode,
        response: { 200: Type.Ref('NodeFiles') },
      },
    },
    async (request, reply) => {
      const { body, caller } = request;
      reply.header('cache-control', 'no-store');
      if (isForwarded(request)) return admitInvited({ service, invitations }, principalOf(request).credential.id, body);
      return service.admit(body, { by: caller, reason: `invited ${body.name}` });
    },
  );
};
