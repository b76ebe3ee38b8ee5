/** Routes under `users`: manage the users who can sign in on any node. */

import { type ClusterCommand, type User, type UserCredentials, UserRole } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { bearerTokenOf } from '../access/bearer-token.ts';
import type { Authenticator } from '../access/principal.ts';
import { type CommandAnswer, Listing, NewPassword, UserName } from '../http/schemas.ts';
import { isForwarded, principalOf } from '../server/access.ts';
import { demotionAdvice, passwordAdvice, removalAdvice } from '../server/advice.ts';
import { authenticatorOf } from '../server/authenticator.ts';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand } from '../server/command-route.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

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

const withAdvice = (answer: CommandAnswer, advice: readonly string[]): CommandAnswer =>
  answer.changed ? { ...answer, advice: [...new Set(advice)] } : answer;

function endingRoutes(app: App, options: RouteOptions, change: Change): void {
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
    async ({ params: { name }, query }, reply) => {
      const advice = removalAdvice(options, name);
      return withAdvice(await change({ type: 'remove-user', name }, query, reply), advice);
    },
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
      change({ type: 'end-sessions', name, sessionSecret: options.sessions.newSecret() }, query, reply),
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
      const ofRole = role === 'administrator' ? [] : demotionAdvice(options, name);
      if (user === null) {
        const command = { type: 'set-role', name, role, sessionSecret: sessions.newSecret(), ...condition } as const;
        return withAdvice(await change(command, query, reply), ofRole);
      }
      // Hashes wait in a queue. An administrator who was removed meanwhile must not create their user again.
      const createdBy = currentAdministrator(request, authenticatorOf(options));
      const answer = await change({ type: 'put-user', user, replaces: null, createdBy, ...condition }, query, reply);
      return withAdvice(answer, known ? [...passwordAdvice(options, name), ...ofRole] : []);
    },
  );

  endingRoutes(app, options, change);
};
