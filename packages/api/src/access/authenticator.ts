/** Authenticates a bearer token against the sessions, API tokens and invitations. */
import type { RouteOptions } from '../server/route-options.ts';
import { isSessionToken } from '../session-token.ts';
import type { Authenticator } from './principal.ts';

export const authenticatorOf = ({
  sessions,
  tokens,
  invitations,
}: Pick<RouteOptions, 'sessions' | 'tokens' | 'invitations'>): Authenticator => ({
  authenticate: (secret) =>
    isSessionToken(secret)
      ? sessions.authenticate(secret)
      : (tokens.authenticate(secret) ?? invitations.authenticate(secret)),
  onChange(listener) {
    for (const store of [sessions, tokens]) store.onChange(listener);
  },
});
