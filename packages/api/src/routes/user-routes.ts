/** Routes under `users`: manage the users who can sign in on any node. */

import { type ClusterCommand, type User, type UserCredentials, UserRole } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { bearerTokenOf } from '../access/bearer-token.ts';
import type { Authenticator } from '../access/principal.ts';
import { checkRevision, RevisionQuery, revisionOf } from '../http/revision.ts';
import { type CommandAnswer, Listing, NewPassword, UserName } from '../http/schemas.ts';
import { isForwarded, principalOf } from '../server/access.ts';
import { demotionAdvice, passwordAdvice, removalAdvice } from '../server/advice.ts';
import { authenticatorOf } from '../server/authenticator.ts';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand } from '../server/command-route.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

const Named = Type.Object({ name: Type.String() });
const UserQuery = Type.Object(
  { ...ChangeQuery.properties, ...RevisionQuery.properties },
  { additionalProperties: false },
);
const UserBody = Type.Object(
  {
    password: Type.Optional(NewPassword),
    role: Type.Optional(UserRole),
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
  revision: revisionOf(role, passwordDigest),
});

/** Returns the user, if there is one. Throws `NYX_API_OBJECT_CHANGED` if the request expects another `revision`. */
function userAt({ service }: RouteOptions, name: string, revision: string | undefined): UserCredentials | undefined {
  const known = service.users.known().find((each) => each.name === name);
  checkRevision(name, revision, known && viewOf(known).revision);
  return known;
}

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
        querystring: UserQuery,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params: { name }, query }, reply) => {
      userAt(options, name, query.revision);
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
        querystring: UserQuery,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params: { name }, query }, reply) => {
      userAt(options, name, query.revision);
      return change({ type: 'end-sessions', name, sessionSecret: options.sessions.newSecret() }, query, reply);
    },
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
          'A new user needs `password` and `role`. An existing user keeps the one that is omitted. A change revokes all sessions of the user.',
        tags: ['users'],
        params: Type.Object({ name: UserName }),
        querystring: UserQuery,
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
      if (body.role === undefined && body.password === undefined)
        throw new NyxError('NYX_API_INVALID_REQUEST', t`The request must contain "password" or "role".`);
      userAt(options, name, query.revision);
      const role = body.role ?? sessions.user(name).role;
      // A credential is valid until its revocation is committed. Callers must not undo their own pending demotion or removal.
      const isOwnUser = isForwarded(request) && principalOf(request).user === name;
      // The cluster refuses the change if the user that was read here changes before the commit.
      const isConditional = isOwnUser || query.revision !== undefined || body.role === undefined;
      const condition = isConditional ? { replaces: sessions.user(name).sessionSecret } : {};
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
