/** Authenticates a bearer token against the sessions, API tokens and invitations. */

import type { Authenticator } from '../access/principal.ts';
import { isSessionToken } from '../access/session-token.ts';
import type { RouteOptions } from './route-options.ts';

export const authenticatorOf = ({
  sessions,
  tokens,
  invitations,
}: Pick<RouteOptions, 'sessions' | 'tokens' | 'invitations'>): Authenticator => ({
  authenticate: (secret) =>
    isSessionToken(secret)
      ? sessions.authenticate(secret)
      : (tokens.authenticate(secret) ?? invitations.authenticate(secret)),
  endedToken: (secret) => tokens.endedToken(secret),
  onChange(listener) {
    for (const store of [sessions, tokens]) store.onChange(listener);
  },
});
