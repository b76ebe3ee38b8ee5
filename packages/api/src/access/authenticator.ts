/** Authenticates a bearer token against the sessions, API tokens and invitations. */
import type { InvitationStore } from '../io/invitation-store.ts';
import { digestOfSecret } from '../io/list-file.ts';
import type { Sessions } from '../io/sessions.ts';
import type { TokenStore } from '../io/token-store.ts';
import { isSessionToken } from '../session-token.ts';
import type { Authenticator } from './principal.ts';

interface Stores {
  readonly sessions: Sessions;
  readonly tokens: TokenStore;
  readonly invitations: InvitationStore;
}

export const authenticatorOf = ({ sessions, tokens, invitations }: Stores): Authenticator => ({
  authenticate(secret) {
    if (isSessionToken(secret)) return sessions.authenticate(secret);
    const digest = digestOfSecret(secret);
    const token = tokens.stored().find(({ sha256 }) => sha256 === digest);
    if (token) {
      const role = token.scope === 'admin' ? 'administrator' : 'viewer';
      return { user: 'hacluster', role, credential: { kind: 'token', id: token.name }, expires: null };
    }
    const invitation = invitations.stored().find(({ sha256 }) => sha256 === digest);
    if (!invitation) return null;
    const { by: user, name: id, expires } = invitation;
    return { user, role: null, credential: { kind: 'invitation', id }, expires };
  },
  onChange(listener) {
    for (const store of [sessions, tokens, invitations]) store.onChange(async () => listener());
  },
});
