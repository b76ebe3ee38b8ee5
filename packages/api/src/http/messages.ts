/** The routes, headers and size limits that the manager and the listener share. */

/** The route at which the manager verifies a bearer token for the listener, and answers with a {@link Caller}. */
export const CALLER_PATH = '/caller';

/** The client against which the listener counts connections, requests and memory. */
export interface Caller {
  readonly name: string;
  readonly isAdmin: boolean;
}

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
