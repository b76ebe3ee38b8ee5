/**
 * The witness server. It has one route, `/v1/records/KEY`, which needs a bearer token.
 *
 * - GET answers 200 with the text and its ETag, or 204 if there is no record. A wrong URL (404) must not look like that.
 * - PUT needs `If-Match` or `If-None-Match: *`. It answers 204 once the text is on disk, 412 on a conflict, or 507 if full.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createSecureContext } from 'node:tls';
import type { Log } from '@nyx/foundation';
import { PipeliningGuard } from '@nyx/foundation/connections';
import { readBoundedBody } from '@nyx/foundation/http';
import type { VersionedText } from '../client/store.ts';
import { type Connection, createAdmittingServer } from './admission.ts';
import { ClusterRecords } from './cluster-records.ts';
import { loadServerIdentity } from './identity.ts';
import { lockStateDirectory } from './state-directory.ts';
import { ClusterTokens } from './tokens.ts';

const RECORD_BYTES_MAX = 4096;
const IDLE_TIMEOUT_MS = 30_000;
const SWAP_STATUS = { written: 204, conflict: 412, full: 507 };

interface ServerOptions {
  readonly directory: string;
  /** The address to listen on, or `undefined` for all. */
  readonly address: string | undefined;
  readonly port: number;
  readonly log: Log;
}

/** Answers a request with a record or an HTTP status. Never rejects. */
type Responder = (request: IncomingMessage, connection: Connection) => Promise<VersionedText | number>;

function responderFor({ directory, log }: ServerOptions): Responder {
  const tokens = new ClusterTokens(directory);
  const clusters = new Map<string, ClusterRecords>();
  const respond: Responder = async (request, connection) => {
    const { headers, method, url = '' } = request;
    const cluster = tokens.clusterOf(/^Bearer (.+)$/.exec(headers.authorization ?? '')?.[1] ?? '');
    if (cluster === null) return 401;
    connection.authenticate(cluster);
    const key = /^\/v1\/records\/(\w[\w.-]{0,199})$/.exec(url)?.[1];
    if (key === undefined) return 404;
    const text = await readBoundedBody(request, RECORD_BYTES_MAX).catch(() => null);
    if (text === null) return 413;
    const records = clusters.get(cluster) ?? new ClusterRecords(directory, cluster);
    clusters.set(cluster, records);
    if (records.isBusy) return 429;
    if (method === 'GET') return (await records.read(key)) ?? 204;
    if (method !== 'PUT') return 405;
    const version = headers['if-match'] ?? null;
    if (version === null && headers['if-none-match'] !== '*') return 428;
    const result = await records.swap(key, version, text);
    log.log(result === 'full' ? 'warn' : 'debug', 'a cluster requested a write', { cluster, record: key, result });
    return SWAP_STATUS[result];
  };
  return (request, connection) =>
    respond(request, connection).catch((error: NodeJS.ErrnoException) => {
      log.log('error', 'the state directory is unusable', { reason: error.message });
      return error.code === 'ENOSPC' || error.code === 'EDQUOT' ? 507 : 500;
    });
}

/** Returns the function that speaks HTTP on a connection, one request at a time. The first error ends the connection. */
function httpServing(respond: Responder): (connection: Connection) => void {
  const connections = new WeakMap<object, Connection>();
  const pipelining = new PipeliningGuard<Connection>();
  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const connection = connections.get(request.socket);
    if (!connection || !pipelining.admit(connection)) return;
    const answer = await respond(request, connection);
    const isError = typeof answer === 'number' && answer !== 204 && answer !== 412;
    if (!isError) pipelining.release(connection);
    if (typeof answer !== 'number') response.writeHead(200, { etag: answer.version }).end(answer.text);
    else response.writeHead(answer, isError ? { connection: 'close' } : {}).end();
  }
  // Node.js would itself answer a request without `Host` or with `Expect`, and then accept the next one.
  const server = createServer({ keepAliveTimeout: IDLE_TIMEOUT_MS, requireHostHeader: false }, handle);
  server.on('checkExpectation', handle).setTimeout(IDLE_TIMEOUT_MS);
  return (connection) => {
    connections.set(connection.secure, connection);
    server.emit('connection', connection.secure);
  };
}

/**
 * Serves until the process ends, which is safe at any moment. Rejects if another server uses the directory, or with the system's
 * error if the directory or the port is unusable.
 */
export async function startWitnessServer(options: ServerOptions): Promise<void> {
  const { directory, log } = options;
  const lock = await lockStateDirectory(directory);
  const { pem, fingerprint } = await loadServerIdentity(directory);
  const secureContext = createSecureContext({ key: pem, cert: pem, minVersion: 'TLSv1.3' });
  const server = createAdmittingServer(secureContext, httpServing(responderFor(options)));
  // This reference also keeps the garbage collector from closing the lock.
  server.on('close', () => void lock.close());
  await once(server.listen(options.port, options.address), 'listening');
  server.on('error', (error) => log.log('error', 'a connection could not be accepted', { reason: error.message }));
  log.log('info', 'the witness is listening', { port: (server.address() as AddressInfo).port, fingerprint });
}
