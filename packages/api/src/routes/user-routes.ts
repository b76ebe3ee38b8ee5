/** Routes under `users`: manage the users who can sign in on any node. */
import type { ClusterCommand } from '@nyx/crm/contract';
import type { FastifyReply } from 'fastify';
import { Type } from 'typebox';
import type { Sessions } from '../io/sessions.ts';
import { type CommandAnswer, NewPassword, TokenScope, UserName } from '../schemas.ts';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const Named = Type.Object({ name: Type.String() });

type App = Parameters<RoutePlugin>[0];
type Change = (command: ClusterCommand, query: ChangeQuery, reply: FastifyReply) => Promise<CommandAnswer>;

function endingRoutes(app: App, sessions: Sessions, change: Change): void {
  app.delete(
    '/users/:name',
    {
      schema: {
        operationId: 'removeUser',
        summary: 'Delete a user and revoke their sessions',
        tags: ['users'],
        params: Named,
        querystring: ChangeQuery,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params: { name }, query }, reply) => change({ type: 'remove-user', name }, query, reply),
  );

  app.delete(
    '/users/:name/sessions',
    {
      schema: {
        operationId: 'endSessions',
        summary: 'Revoke all sessions of a user on every node',
        tags: ['users'],
        params: Named,
        querystring: ChangeQuery,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params: { name }, query }, reply) =>
      change({ type: 'end-sessions', name, sessionSecret: sessions.newSecret() }, query, reply),
  );
}

export const userRoutes: RoutePlugin = async (app, { service, sessions }) => {
  const change: Change = (command, query, reply) => executeCommand(service, command, query, reply);

  app.get(
    '/users',
    {
      schema: {
        operationId: 'listUsers',
        summary: 'List the cluster users',
        tags: ['users'],
        response: { 200: Type.Array(Type.Ref('User')) },
      },
    },
    async () => service.users.known().map(({ name, scope }) => ({ name, scope })),
  );

  app.put(
    '/users/:name',
    {
      schema: {
        operationId: 'putUser',
        summary: 'Create or update a user on every node',
        description:
          'If the user already exists, their password and scope are replaced and all their sessions are revoked.',
        tags: ['users'],
        params: Type.Object({ name: UserName }),
        querystring: ChangeQuery,
        body: Type.Object({ password: NewPassword, scope: TokenScope }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      const user = await sessions.credentials(params.name, body.password, body.scope);
      return change({ type: 'put-user', user, replaces: null }, query, reply);
    },
  );

  endingRoutes(app, sessions, change);
};
