/** The API's HTTP servers: on Unix sockets in the manager, and with TLS in the listener. */

import { unlink } from 'node:fs/promises';
import type { RequestListener, ServerOptions } from 'node:http';
import { createSecureServer, type ServerHttp2Session } from 'node:http2';
import { type AddressInfo, connect, type Server as NetServer, type Socket } from 'node:net';
import { dirname } from 'node:path';
import type { Server } from 'node:tls';
import { NyxError, toEnglish } from '@nyx/foundation';
import type { ConnectionSlots } from '@nyx/foundation/connections';
import { ensureOwnDirectory } from '@nyx/foundation/files';
import { createServer as createPlainServer } from '../http/node-http.ts';
import { problemOf } from '../http/problem.ts';
import type { KeyAndChain } from '../http/schemas.ts';
import { CLUSTER_SERVER_NAME } from '../http/server-name.ts';
import { isMissing } from '../storage/stored-file.ts';
import type { TlsCertificate } from '../tls/certificate.ts';

export interface RunningServer {
  /** Closes all connections, stops listening, and removes the socket file if there is one. */
  close(): Promise<void>;
}

export interface TlsServer extends RunningServer {
  readonly port: number;
  /** Uses a different certificate for new connections. */
  renew(certificate: TlsCertificate): void;
}

const HANDSHAKE_TIMEOUT_MS = 10_000;
/** How long a response to a slow client may delay the manager's shutdown. */
const CLOSE_GRACE_MS = 500;
/** A connection that has not sent its request headers within this time is closed. */
const HEADERS_TIMEOUT_MS = 10_000;
/** How long a whole request may take to arrive. */
export const REQUEST_TIMEOUT_MS = 60_000;
const SERVER_TIMEOUTS = {
  headersTimeout: HEADERS_TIMEOUT_MS,
  requestTimeout: REQUEST_TIMEOUT_MS,
  connectionsCheckingInterval: 1000,
} as const;

/**
 * The maximum number of concurrent requests on one HTTP/2 connection. A browser shares one connection among its tabs,
 * and each tab keeps a stream open.
 */
const STREAMS_MAX = 100;
/**
 * An HTTP/2 connection with more than this in queued frames and headers gets no new streams. Node.js's default of 10 MB
 * is too much for 256 connections.
 */
const SESSION_MEGABYTES_MAX = 2;
/** An HTTP/2 connection that is idle for this long is closed. */
const SESSION_TIMEOUT_MS = 30_000;

type AnyServer = Pick<NetServer, 'listen' | 'once' | 'off' | 'on' | 'close' | 'address'>;

/** Responds to malformed HTTP with a problem document, and closes the connection. */
function answerGarbage(server: AnyServer): void {
  server.on('clientError', (error: NodeJS.ErrnoException, socket) => {
    if (error.code === 'ECONNRESET' || !socket.writable) {
      socket.destroy();
      return;
    }
    const detail = new NyxError('NYX_API_INVALID_REQUEST', 'The request is not valid HTTP.');
    const body = toEnglish(JSON.stringify(problemOf(detail, '/')));
    const head = `HTTP/1.1 400 Bad Request\r\nContent-Type: application/problem+json\r\nConnection: close`;
    socket.end(`${head}\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  });
}

const listening = (server: AnyServer, begin: () => void): Promise<void> =>
  new Promise((resolve, reject) => {
    server.once('error', reject);
    server.once('listening', () => {
      server.off('error', reject);
      resolve();
    });
    begin();
  });

/** Stops listening immediately, gives responses in progress a short time to finish, then closes all connections. */
const closing = (server: AnyServer, endIdle: () => void, endAll: () => void): Promise<void> =>
  new Promise((resolve) => {
    const forceClose = setTimeout(endAll, CLOSE_GRACE_MS);
    server.close(() => {
      clearTimeout(forceClose);
      resolve();
    });
    endIdle();
  });

/** True if a process accepts connections on the socket at `path`. */
const isAnswered = (path: string): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ path });
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => resolve(false));
  });

async function removeStaleSocket(path: string): Promise<void> {
  if (await isAnswered(path)) {
    throw new NyxError('NYX_API_SOCKET_IN_USE', `Another process is listening on ${path}.`, { data: { path } });
  }
  try {
    await unlink(path);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}

/**
 * Listens on a Unix socket that only this user can connect to; the file is created with mode 0600. A stale socket from
 * a dead process is removed. Throws `NYX_API_SOCKET_IN_USE` if another process is listening on it.
 */
export async function bindSocket(server: AnyServer, path: string): Promise<void> {
  await ensureOwnDirectory(dirname(path), 0o755);
  await removeStaleSocket(path);
  await listening(server, () => {
    // `listen` creates the socket file synchronously, so the temporary umask affects no other file.
    const before = process.umask(0o177);
    try {
      server.listen({ path });
    } finally {
      process.umask(before);
    }
  });
}

/** Serves HTTP on a socket that {@link bindSocket} creates. Connections beyond `connectionsMax` are closed at once. */
export async function listenOnSocket(
  path: string,
  handle: RequestListener,
  { connectionsMax = Infinity, ...options }: ServerOptions & { readonly connectionsMax?: number } = {},
): Promise<RunningServer> {
  const server = createPlainServer({ ...SERVER_TIMEOUTS, ...options }, handle);
  server.maxConnections = connectionsMax;
  answerGarbage(server);
  await bindSocket(server, path);
  const close = () =>
    closing(
      server,
      () => server.closeIdleConnections(),
      () => server.closeAllConnections(),
    );
  return { close };
}

/**
 * Listens with TLS for HTTP/2 and HTTP/1.1. Each connection takes one connection slot. Throws the system's error
 * if the address cannot be used.
 *
 * HTTP/2 is needed because a browser opens at most six HTTP/1.1 connections and each console tab keeps one open, so a
 * seventh tab would not load.
 */
export async function listenWithTls(
  bind: { readonly host: string; readonly port: number },
  certificate: TlsCertificate,
  slots: Pick<ConnectionSlots<Socket>, 'take' | 'leave'>,
  handle: RequestListener,
): Promise<TlsServer> {
  const server = createSecureServer({
    handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
    allowHTTP1: true,
    maxSessionMemory: SESSION_MEGABYTES_MAX,
    settings: { maxConcurrentStreams: STREAMS_MAX },
  });
  present(server, certificate);
  Object.assign(server, SERVER_TIMEOUTS);
  // The casts are safe: Node.js's HTTP/2 compatibility API is designed to be used like the HTTP/1.1 one.
  server.on('request', (request, response) => handle(request as never, response as never));
  // Handle `Expect` headers and CONNECT requests explicitly. Node.js's default responses would leave the request body
  // unread and would bypass the limit on concurrent requests.
  server.on('checkExpectation', (request, response) => handle(request as never, response as never));
  server.on('connect', (_request, carrier: { destroy(): void }) => carrier.destroy());
  const connections = new Set<Socket>();
  const sessions = new Set<ServerHttp2Session>();
  server.on('connection', (connection: Socket) => {
    slots.take(connection, connection.remoteAddress);
    connections.add(connection);
    connection.once('close', () => {
      slots.leave(connection);
      connections.delete(connection);
    });
  });
  server.on('session', (session) => {
    sessions.add(session);
    session.once('close', () => sessions.delete(session));
    session.setTimeout(SESSION_TIMEOUT_MS, () => session.close());
    // Ignore HTTP/2 session errors: Node.js closes the session, and only that client is affected.
    session.on('error', () => {});
  });
  // A failed TLS handshake affects only that client.
  server.on('tlsClientError', (_error, socket) => socket.destroy());
  answerGarbage(server);
  // Without a host, Node.js listens on IPv6 and IPv4, or only on IPv4 if the kernel has no IPv6.
  await listening(server, () => server.listen(bind.host === '::' ? { port: bind.port } : bind));
  const { port } = server.address() as AddressInfo;
  const endIdle = (): void => {
    for (const session of sessions) session.close();
  };
  const endAll = (): void => {
    for (const connection of connections) connection.destroy();
  };
  return {
    port,
    close: () => closing(server, endIdle, endAll),
    renew: (other) => present(server, other),
  };
}

/**
 * The TLS 1.2 ciphers, with ECDSA first. Node.js adds the certificate selected by SNI to the default one instead of
 * replacing it, so an RSA site certificate would otherwise be preferred to the ECDSA certificate of the cluster.
 */
const CIPHERS = 'ECDHE+ECDSA+AESGCM:ECDHE+ECDSA+CHACHA20:ECDHE+AESGCM:ECDHE+CHACHA20';

const secureContext = ({ keyPem, certificatePem }: KeyAndChain) =>
  ({ key: keyPem, cert: certificatePem, minVersion: 'TLSv1.2', ciphers: CIPHERS, honorCipherOrder: true }) as const;

/** Makes `server` use these certificates for new connections. The client's server name selects one (SNI, RFC 6066). */
function present(server: Pick<Server, 'setSecureContext' | 'addContext'>, certificate: TlsCertificate): void {
  server.setSecureContext(secureContext(certificate.default));
  // Node.js uses the context that was added last for a name.
  server.addContext(CLUSTER_SERVER_NAME, secureContext(certificate.cluster));
}
