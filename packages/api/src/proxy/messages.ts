/** What the manager and its proxy tell each other. */
import type { UserCredentials } from '@nyx/crm/contract';
import type { ShownCertificate } from '../io/certificate.ts';
import type { TokenScope } from '../schemas.ts';

/** Whoever bears a token may do what its scope says; an invited host may join, and nothing else. */
export interface TokenBearer {
  readonly name: string;
  readonly scope: TokenScope | 'join';
  /** By which the secret is known. */
  readonly sha256: string;
}

/** A user of the cluster may do what their scope says, by the token of a session. */
export type SessionOwner = Pick<UserCredentials, 'name' | 'scope' | 'sessionSecret'>;

export type KnownCaller = TokenBearer | SessionOwner;

/** What the proxy is started with. */
export interface ProxyTask {
  readonly bind: { readonly host: string; readonly port: number };
  readonly certificate: ShownCertificate;
  /** The manager's own socket, which believes the proxy. */
  readonly socketPath: string;
  readonly tokens: readonly KnownCaller[];
  /** Where the console's files are; empty where there is none. */
  readonly consoleDirectory: string;
}

export type MessageToProxy =
  | { readonly type: 'tokens'; readonly tokens: readonly KnownCaller[] }
  | { readonly type: 'certificate'; readonly certificate: ShownCertificate }
  | { readonly type: 'close' };

export type MessageFromProxy =
  | { readonly type: 'listening'; readonly address: string }
  | { readonly type: 'not-listening'; readonly reason: string }
  /** From here on the tokens that it was told last are the only ones. */
  | { readonly type: 'tokens-taken' };

/** How the proxy tells the manager who asks. A request without them comes from the node's own operator. */
export const CALLER_HEADER = 'nyx-caller';
export const SCOPE_HEADER = 'nyx-scope';
/** When the caller's session ends. Whoever bears a token of `nyxctl token` has none. */
export const SESSION_HEADER = 'nyx-session-expires';

/** No body is larger than a configuration, and a cluster of hundreds of resources has one of some hundred KiB. */
export const CONFIGURATION_BYTES_MAX = 1024 * 1024;
/** The limit of a body unless its route has another one. It holds for every request without a token, and fits the longest password. */
export const BODY_BYTES_MAX = 16 * 1024;
