/** `invitations` and `join`: adding a host to the cluster. */

import { JoiningNode, JoinPreview } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { formatInvitation } from '../http/invitation.ts';
import { GrantReference, Listing, Revocation } from '../http/schemas.ts';
import { isForwarded, principalOf } from '../server/access.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

function openInvitationRoutes(app: Parameters<RoutePlugin>[0], { invitations }: RouteOptions): void {
  app.get(
    '/invitations',
    {
      schema: {
        operationId: 'listInvitations',
        summary: 'List the current invitations, without their secrets',
        tags: ['joining'],
        response: { 200: Listing('invitations', Type.Ref('InvitationSummary')) },
      },
    },
    async () => ({ invitations: invitations.list() }),
  );

  app.delete(
    '/invitations/:id',
    {
      schema: {
        operationId: 'withdrawInvitation',
        summary: 'Withdraw an invitation',
        tags: ['joining'],
        params: Type.Object({ id: GrantReference }),
        response: { 200: Revocation },
      },
    },
    async (request) => invitations.withdraw(principalOf(request), request.params.id),
  );
}

function previewRoute(app: Parameters<RoutePlugin>[0], { service, invitations }: RouteOptions): void {
  app.post(
    '/join/preview',
    {
      schema: {
        operationId: 'previewJoin',
        summary: 'Return the configuration that a joining host would get, without adding the host',
        description: 'Authenticate with the secret of an invitation. The invitation remains unused.',
        tags: ['joining'],
        body: JoiningNode,
        response: { 200: JoinPreview },
      },
    },
    async (request, reply) => {
      const { body, caller } = request;
      reply.header('cache-control', 'no-store');
      const invitation = isForwarded(request) ? invitations.usableBy(principalOf(request), body) : undefined;
      return service.previewJoin(body, { by: caller, reason: '' }, invitation?.replaces);
    },
  );
}

export const joiningRoutes: RoutePlugin = async (app, options) => {
  const { service, invitations, certificate } = options;
  openInvitationRoutes(app, options);
  previewRoute(app, options);

  app.post(
    '/invitations',
    {
      schema: {
        operationId: 'inviteNode',
        summary: 'Create an invitation for a host to join the cluster',
        tags: ['joining'],
        querystring: Type.Object(
          {
            replaces: Type.Optional(
              Type.String({
                maxLength: 64,
                description: 'The node whose place the host takes. It must be fenced, confirmed off or shut down.',
              }),
            ),
          },
          { additionalProperties: false },
        ),
        response: {
          201: Type.Ref('CreatedInvitation', {
            description: 'The invitation is shown only in this response and cannot be retrieved later.',
          }),
        },
      },
    },
    async (request, reply) => {
      const { fingerprint, address } = await certificate();
      if (fingerprint === null || address === null) {
        throw new NyxError(
          'NYX_API_LISTENER_DOWN',
          t`Cannot create an invitation, because the API of this node is not reachable from other hosts.`,
        );
      }
      const { secret, ...created } = await invitations.create(principalOf(request), request.query.replaces);
      reply.code(201).header('cache-control', 'no-store');
      return { ...created, invitation: formatInvitation({ fingerprint, secret }) };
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
          'node is committed. The same host may repeat the request until it has joined or the invitation ends.',
        tags: ['joining'],
        body: JoiningNode,
        response: { 200: Type.Ref('NodeFiles') },
      },
    },
    async (request, reply) => {
      const { body, caller } = request;
      reply.header('cache-control', 'no-store');
      if (isForwarded(request)) return invitations.admit(principalOf(request), body);
      return service.admit(body, { by: caller, reason: `invited ${body.name}` });
    },
  );
};
