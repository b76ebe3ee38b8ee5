/** Routes under `session`: sign in, sign out, get the caller's identity, and change the caller's password. */

import type { ClusterCommand } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { rateLimit } from '../access/rate-limit.ts';
import type { Sessions } from '../access/sessions.ts';
import { ownerFor } from '../access/tokens.ts';
import { Advice, CreatedSession, NewPassword, PresentedPassword, type SessionView, UserName } from '../http/schemas.ts';
import { isForwarded, principalOf } from '../server/access.ts';
import { passwordAdvice } from '../server/advice.ts';
import { optionalBody } from '../server/command-route.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

type App = Parameters<RoutePlugin>[0];

/** Returns the name of the signed-in user. Throws `NYX_API_NOT_SIGNED_IN` if the caller has no user session. */
function signedIn(request: FastifyRequest): string {
  const { user, credential } = principalOf(request);
  if (credential.kind === 'session') return user;
  throw new NyxError('NYX_API_NOT_SIGNED_IN', t`The caller ${request.caller} is not a signed-in user.`);
}

interface SignIn {
  readonly name?: string;
  readonly password?: string;
  readonly code?: string;
}

async function signIn(
  sessions: Sessions,
  { name, password, code }: SignIn,
  address: string | null,
): Promise<CreatedSession> {
  if (code !== undefined && name === undefined && password === undefined) return sessions.signInByCode(code, address);
  if (code === undefined && name !== undefined && password !== undefined)
    return sessions.signIn(name, password, address);
  throw new NyxError(
    'NYX_API_INVALID_REQUEST',
    t`A sign-in request must contain either "name" and "password", or only "code".`,
  );
}

const Created = Type.Ref('CreatedSession', {
  description: 'The session token is shown only in this response and cannot be retrieved later.',
});
const Renewed = Type.Object({ ...CreatedSession.properties, advice: Advice }, { description: 'The new session.' });

function signInRoutes(app: App, { sessions }: RouteOptions): void {
  app.post(
    '/session',
    {
      schema: {
        operationId: 'signIn',
        summary: 'Sign in as a cluster user',
        description:
          "Send a name and password, or a sign-in code from this node. The token is valid on every node for 12 hours, or until the user's " +
          'sessions are revoked. After ten wrong passwords in a minute from one address, or thirty from all addresses, password sign-in is blocked for the rest of that minute.',
        tags: ['users'],
        body: Type.Object(
          {
            name: Type.Optional(Type.String({ maxLength: 64 })),
            password: Type.Optional(PresentedPassword),
            code: Type.Optional(Type.String({ maxLength: 64 })),
          },
          { additionalProperties: false },
        ),
        response: { 201: Created },
      },
    },
    async ({ body, clientAddress }, reply) => {
      const session = await signIn(sessions, body, clientAddress);
      reply.code(201).header('cache-control', 'no-store');
      return session;
    },
  );

  app.post(
    '/session/codes',
    {
      schema: {
        operationId: 'createSignInCode',
        summary: 'Create a one-time sign-in code for this node',
        description:
          'The sign-in code is valid for five minutes. A remote caller needs a session, and gets a code for their own user. On the Unix socket, `name` selects the user and defaults to `hacluster`.',
        tags: ['users'],
        body: optionalBody(Type.Object({ name: Type.Optional(UserName) }, { additionalProperties: false })),
        response: {
          201: Type.Ref('SignInCode', {
            description: 'The sign-in code is shown only in this response and cannot be retrieved later.',
          }),
        },
      },
    },
    async (request, reply) => {
      // A token gets no code, because the resulting session would outlive it.
      if (isForwarded(request)) signedIn(request);
      const created = sessions.createCode(ownerFor(principalOf(request), request.body?.name));
      reply.code(201).header('cache-control', 'no-store');
      return created;
    },
  );
}

function ownRoutes(app: App, options: RouteOptions): void {
  const { sessions } = options;
  const submit = selfService(options);
  app.get(
    '/session',
    {
      schema: {
        operationId: 'getSession',
        summary: "Get the caller's name and role",
        tags: ['users'],
        response: { 200: Type.Ref('SessionView') },
      },
    },
    async (request): Promise<SessionView> => {
      const { user, role, expires } = principalOf(request);
      return { name: user, role: role ?? 'viewer', expiresAt: expires };
    },
  );

  app.delete(
    '/session',
    {
      schema: {
        operationId: 'signOut',
        summary: "Revoke all of the caller's sessions on every node",
        tags: ['users'],
        response: { 204: Type.Null({ description: 'The session tokens are no longer valid.' }) },
      },
    },
    async (request, reply) => {
      const name = signedIn(request);
      const sessionSecret = sessions.newSecret();
      await submit(name, { type: 'end-sessions', name, sessionSecret });
      reply.code(204);
      return null;
    },
  );

  app.put(
    '/session/password',
    {
      schema: {
        operationId: 'changePassword',
        summary: "Change the caller's password",
        description:
          'Revokes all sessions of the user and returns a new one. A wrong old password counts as a failed sign-in.',
        tags: ['users'],
        body: Type.Object({ old: PresentedPassword, new: NewPassword }, { additionalProperties: false }),
        response: { 200: Renewed },
      },
    },
    async (request, reply) => {
      const before = sessions.user(signedIn(request));
      // A wrong old password fails only this request. The session is still valid, so the user stays signed in.
      if (!(await sessions.isPasswordOf(before, request.body.old, request.clientAddress)))
        throw new NyxError('NYX_API_WRONG_PASSWORD', t`The old password is wrong.`);
      const { name, sessionSecret: replaces } = before;
      const user = await sessions.credentials(name, request.body.new, before.role);
      await submit(name, { type: 'put-user', user, replaces });
      reply.header('cache-control', 'no-store');
      return { ...sessions.begin(user), advice: passwordAdvice(options, name) };
    },
  );
}

export const sessionRoutes: RoutePlugin = async (app, options) => {
  signInRoutes(app, options);
  ownRoutes(app, options);
};

/** Limits the changes that a user makes to their own credentials, because each is written to the disks of all nodes. */
const CHANGES_PER_HOUR = 10;

/**
 * Returns a function that submits a user's command, or rejects with `NYX_API_TOO_MANY_CHANGES`. Each type of command has its own
 * limit, so that sign-outs cannot block a password change.
 */
function selfService({ service, clock }: Pick<RouteOptions, 'service' | 'clock'>) {
  const waitMs = rateLimit(clock, CHANGES_PER_HOUR, 3_600_000);
  return async (user: string, command: ClusterCommand): Promise<void> => {
    const retryAfterS = Math.ceil(waitMs(`${command.type} ${user}`) / 1000);
    if (retryAfterS > 0) {
      const detail = t`${user} has made this change ${CHANGES_PER_HOUR} times in an hour. Try again in ${Math.ceil(retryAfterS / 60)} min.`;
      throw new NyxError('NYX_API_TOO_MANY_CHANGES', detail, { data: { retryAfterS } });
    }
    await service.submit(command, { by: user, reason: '', isSelfService: true });
  };
}
