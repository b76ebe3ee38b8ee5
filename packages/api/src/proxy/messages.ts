/** The messages and headers exchanged between the manager and its proxy thread. */
import type { UserCredentials } from '@nyx/crm/contract';
import type { TlsCertificate } from '../io/certificate.ts';
import type { TokenScope } from '../schemas.ts';

/**
 * An API token or an invitation. A token grants its scope; an invitation (scope `join`) allows only joining the
 * cluster.
 */
export interface TokenBearer {
  readonly name: string;
  readonly scope: TokenScope | 'join';
  /** The digest of the secret. */
  readonly sha256: string;
}

/** A cluster user, whose session tokens grant the user's scope. */
export type SessionOwner = Pick<UserCredentials, 'name' | 'scope' | 'sessionSecret'>;

export type KnownCaller = TokenBearer | SessionOwner;

/** The input of the proxy thread. */
export interface ProxyTask {
  readonly bind: { readonly host: string; readonly port: number };
  readonly certificate: TlsCertificate;
  /** The manager's Unix socket. The manager trusts the caller headers that the proxy sends there. */
  readonly socketPath: string;
  readonly tokens: readonly KnownCaller[];
  /** The directory of the web console's files; empty if there is no console. */
  readonly consoleDirectory: string;
}

export type MessageToProxy =
  | { readonly type: 'tokens'; readonly tokens: readonly KnownCaller[] }
  | { readonly type: 'certificate'; readonly certificate: TlsCertificate }
  | { readonly type: 'close' };

export type MessageFromProxy =
  | { readonly type: 'listening'; readonly address: string }
  | { readonly type: 'not-listening'; readonly reason: string }
  /** Acknowledges a `tokens` message: the proxy now accepts only those tokens. */
  | { readonly type: 'tokens-taken' };

/**
 * The headers with which the proxy passes the authenticated caller to the manager. A request without them comes from
 * the local operator.
 */
export const CALLER_HEADER = 'nyx-caller';
export const SCOPE_HEADER = 'nyx-scope';
/** The header with the expiry time of the caller's session. It is absent for tokens created by `nyxctl token`. */
export const SESSION_HEADER = 'nyx-session-expires';

/**
 * The size limit of the largest request body, a configuration. A cluster with hundreds of resources needs a few hundred
 * KiB.
 */
export const CONFIGURATION_BYTES_MAX = 1024 * 1024;
/**
 * The default size limit of a request body, and the limit for all unauthenticated requests. The longest password fits
 * in it.
 */
export const BODY_BYTES_MAX = 16 * 1024;
