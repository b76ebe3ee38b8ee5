/** The messages and headers exchanged between the manager and its proxy thread. */
import type { TlsCertificate } from '../io/certificate.ts';

/** The route at which the manager verifies a bearer token for the listener, and answers with a {@link Caller}. */
export const CALLER_PATH = '/caller';

/** The client against which the listener counts connections, requests and memory. */
export interface Caller {
  readonly name: string;
  readonly isAdmin: boolean;
}

/** The input of the proxy thread. */
export interface ProxyTask {
  readonly bind: { readonly host: string; readonly port: number };
  readonly certificate: TlsCertificate;
  /** The manager's Unix socket for remote requests. */
  readonly socketPath: string;
  /** The directory of the web console's files; empty if there is no console. */
  readonly consoleDirectory: string;
}

export type MessageToProxy =
  | { readonly type: 'certificate'; readonly certificate: TlsCertificate }
  | { readonly type: 'close' };

export type MessageFromProxy =
  | { readonly type: 'listening'; readonly address: string }
  | { readonly type: 'not-listening'; readonly reason: string };

/** The header with which a client on root's socket names its user. Remote requests cannot use it. */
export const CALLER_HEADER = 'nyx-caller';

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
