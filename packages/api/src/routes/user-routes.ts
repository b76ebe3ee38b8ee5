/** Routes under `users`: manage the users who can sign in on any node. */

import { type ClusterCommand, type User, type UserCredentials, UserRole } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { bearerTokenOf } from '../access/bearer-token.ts';
import type { Authenticator } from '../access/principal.ts';
import type { Sessions } from '../access/sessions.ts';
import { type CommandAnswer, Listing, NewPassword, UserName } from '../http/schemas.ts';
import { isForwarded, principalOf } from '../server/access.ts';
import { authenticatorOf } from '../server/authenticator.ts';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const Named = Type.Object({ name: Type.String() });
const UserBody = Type.Object(
  {
    password: Type.Optional(NewPassword),
    role: UserRole,
    createOnly: Type.Optional(Type.Boolean({ description: 'Refuse to change an existing user.' })),
  },
  { additionalProperties: false },
);

type App = Parameters<RoutePlugin>[0];
type Change = (command: ClusterCommand, query: ChangeQuery, reply: FastifyReply) => Promise<CommandAnswer>;

const viewOf = ({ name, role, passwordDigest, createdBy }: UserCredentials): User => ({
  name,
  role,
  passwordSet: passwordDigest !== '',
  createdBy: createdBy ?? null,
});

/** Authenticates the caller again, and returns their name. */
function currentAdministrator(request: FastifyRequest, authenticator: Authenticator): string {
  const principal = isForwarded(request)
    ? authenticator.authenticate(bearerTokenOf(request.headers))
    : principalOf(request);
  if (principal?.role === 'administrator') return principal.user;
  throw new NyxError('NYX_API_UNAUTHENTICATED', t`The session or token was revoked during the request.`);
}

function endingRoutes(app: App, sessions: Sessions, change: Change): void {
  app.delete(
    '/users/:name',
    {
      schema: {
        operationId: 'removeUser',
        summary: 'Delete a user with their sessions, tokens and invitations',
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

export const userRoutes: RoutePlugin = async (app, options) => {
  const { service, sessions } = options;
  const change: Change = (command, query, reply) => executeCommand(service, command, query, reply);

  app.get(
    '/users',
    {
      schema: {
        operationId: 'listUsers',
        summary: 'List the cluster users',
        tags: ['users'],
        response: { 200: Listing('users', Type.Ref('User')) },
      },
    },
    async () => ({ users: service.users.known().map(viewOf) }),
  );

  app.put(
    '/users/:name',
    {
      schema: {
        operationId: 'putUser',
        summary: 'Create or update a user on every node',
        description:
          'Without `password`, only the role of an existing user changes. A change revokes all sessions of the user.',
        tags: ['users'],
        params: Type.Object({ name: UserName }),
        querystring: ChangeQuery,
        body: UserBody,
        response: COMMAND_RESPONSES,
      },
    },
    async (request, reply) => {
      const {
        params: { name },
        body,
        query,
      } = request;
      const { role } = body;
      // A credential is valid until its revocation is committed. Callers must not undo their own pending demotion or removal.
      const isOwnUser = isForwarded(request) && principalOf(request).user === name;
      const condition = isOwnUser ? { replaces: sessions.user(name).sessionSecret } : {};
      const user = body.password === undefined ? null : await sessions.declaredCredentials(name, body.password, role);
      const known = service.users.known().find((each) => each.name === name);
      if (body.createOnly && known && (known.role !== role || known.passwordDigest !== user?.passwordDigest))
        throw new NyxError('NYX_API_USER_EXISTS', t`The user ${name} already exists.`);
      if (user === null)
        return change(
          { type: 'set-role', name, role, sessionSecret: sessions.newSecret(), ...condition },
          query,
          reply,
        );
      // Hashes wait in a queue. An administrator who was removed meanwhile must not create their user again.
      const createdBy = currentAdministrator(request, authenticatorOf(options));
      return change({ type: 'put-user', user, replaces: null, createdBy, ...condition }, query, reply);
    },
  );

  endingRoutes(app, sessions, change);
};
