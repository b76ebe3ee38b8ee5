/** The identity behind an API request. The manager derives it from the request's credential alone. */
import type { Submitter, UserRole } from '@nyx/contract';
import { t } from '@nyx/foundation';

export interface Principal {
  /**
   * The user who owns the credential. On root's socket it is the unverified name that the client gave, and for a peer's
   * credential it is the name of that node.
   */
  readonly user: string;
  /** `null` for invitations and peers, which may call only the routes that name their kind. */
  readonly role: UserRole | null;
  /** `id` tells the credentials of one kind apart. It is not secret. */
  readonly credential: { readonly kind: 'socket' | 'session' | 'token' | 'invitation' | 'node'; readonly id: string };
  /** When the credential expires, in ISO 8601; `null` if it does not. */
  readonly expires: string | null;
  /** Identifies an API token even if its name is reused. */
  readonly tokenDigest?: string;
}

/** Who sent a request, even if the credential is no longer valid. */
export type Caller = Pick<Principal, 'user' | 'credential'>;

export interface Authenticator {
  /** Returns the principal of a bearer token, or `null` if the token is unknown, expired or revoked. */
  authenticate(secret: string): Principal | null;
  /** Names an API token that `authenticate` has rejected, if it has expired or was revoked. Only for the audit trail. */
  endedToken?(secret: string): Caller | null;
  /** Calls `listener` whenever a credential may have been revoked. */
  onChange(listener: () => void): void;
}

/** Names a principal in the event log. A token is never mistaken for the user who has the same name. */
export const describePrincipal = ({ user, credential: { kind, id } }: Principal): string =>
  kind === 'token' ? t`${user} with token ${id}` : kind === 'invitation' ? t`${user} with invitation ${id}` : user;

export function requesterOf(principal: Principal, reason = ''): Submitter {
  const { kind, id } = principal.credential;
  const isRemote = kind !== 'socket' && kind !== 'node';
  return {
    by: describePrincipal(principal),
    reason,
    ...(isRemote && { credential: { user: principal.user, kind, id } }),
  };
}
