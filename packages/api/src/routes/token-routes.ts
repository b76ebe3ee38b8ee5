/** Routes under `tokens`: manage the tokens for remote access to the API. */

import { UserRole } from '@nyx/contract';
import { formatDuration, NyxError, parseDurationMs, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { RevisionQuery } from '../http/revision.ts';
import { GrantReference, Revocation, TokenListing, TokenName, UserName } from '../http/schemas.ts';
import { principalOf } from '../server/access.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const LIFETIME_MAX_MS = 3650 * 86_400_000;
const ANSWER_LIMIT_MS = 2000;

const NewToken = Type.Object(
  {
    name: TokenName,
    role: UserRole,
    user: Type.Optional(UserName),
    expiresIn: Type.Optional(
      Type.String({ maxLength: 32, description: 'The lifetime, such as `90d`; unlimited by default.' }),
    ),
  },
  { additionalProperties: false },
);

function lifetimeMsOf(expiresIn: string | undefined): number {
  if (expiresIn === undefined) return Number.POSITIVE_INFINITY;
  const lifetimeMs = parseDurationMs(expiresIn) ?? 0;
  if (lifetimeMs > 0 && lifetimeMs <= LIFETIME_MAX_MS) return lifetimeMs;
  throw new NyxError('NYX_API_INVALID_REQUEST', t`Invalid token lifetime: ${expiresIn}.`, {
    remedy: t`Use a duration such as 12h or 90d, up to ${formatDuration(LIFETIME_MAX_MS)}.`,
  });
}

export const tokenRoutes: RoutePlugin = async (app, { service, tokens, askTokenUses }) => {
  app.get(
    '/tokens',
    {
      schema: {
        operationId: 'listTokens',
        summary: 'List the API tokens, without their secrets',
        description: 'Waits up to 2 seconds for the other nodes to report when they last accepted each token.',
        tags: ['tokens'],
        response: { 200: TokenListing },
      },
    },
    async () => {
      const answers = await askTokenUses?.(ANSWER_LIMIT_MS);
      const { nodes, seenBy } = service.status();
      return {
        tokens: tokens.list([...(answers?.values() ?? [])].flatMap(({ uses }) => uses)),
        missingNodes: nodes.filter(({ id, name }) => name !== seenBy && !answers?.has(id)).map(({ name }) => name),
      };
    },
  );

  app.post(
    '/tokens',
    {
      schema: {
        operationId: 'createToken',
        summary: 'Create an API token',
        description:
          'The token belongs to the caller. On the Unix socket, `user` selects the owner and defaults to `hacluster`. A token that is created with another token ends with that token at the latest.',
        tags: ['tokens'],
        body: NewToken,
        response: {
          200: Type.Ref('CreatedToken', { description: 'A valid token with the same settings already exists.' }),
          201: Type.Ref('CreatedToken', {
            description: "The token's secret is shown only in this response and cannot be retrieved later.",
          }),
        },
      },
    },
    async (request, reply) => {
      const { name, user, expiresIn } = request.body;
      const wanted = { name, user, role: request.body.role, lifetimeMs: lifetimeMsOf(expiresIn) };
      const created = await tokens.create(principalOf(request), wanted);
      reply.code(created.changed ? 201 : 200).header('cache-control', 'no-store');
      return created;
    },
  );

  app.delete(
    '/tokens/:name',
    {
      schema: {
        operationId: 'revokeToken',
        summary: 'Revoke an API token',
        tags: ['tokens'],
        params: Type.Object({ name: GrantReference }),
        querystring: RevisionQuery,
        response: { 200: Revocation },
      },
    },
    async (request) => tokens.revoke(principalOf(request), request.params.name, request.query.revision),
  );
};
