/** Routes under `tokens`: manage the tokens for remote access to this node's API. */
import { Type } from 'typebox';
import { TokenName, TokenScope } from '../schemas.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const tokenRoutes: RoutePlugin = async (app, { tokens }) => {
  app.get(
    '/tokens',
    {
      schema: {
        operationId: 'listTokens',
        summary: 'List the API tokens of this node, without their secrets',
        tags: ['tokens'],
        response: { 200: Type.Array(Type.Ref('TokenSummary')) },
      },
    },
    async () => [...tokens.list()],
  );

  app.post(
    '/tokens',
    {
      schema: {
        operationId: 'createToken',
        summary: 'Create an API token',
        tags: ['tokens'],
        body: Type.Object({ name: TokenName, scope: TokenScope }, { additionalProperties: false }),
        response: {
          201: Type.Ref('CreatedToken', {
            description: "The token's secret is shown only in this response and cannot be retrieved later.",
          }),
        },
      },
    },
    async ({ body }, reply) => {
      const created = await tokens.create(body.name, body.scope);
      reply.code(201).header('cache-control', 'no-store');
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
        params: Type.Object({ name: Type.String() }),
        response: { 204: Type.Null({ description: 'The token is no longer valid.' }) },
      },
    },
    async ({ params }, reply) => {
      await tokens.revoke(params.name);
      reply.code(204);
      return null;
    },
  );
};
