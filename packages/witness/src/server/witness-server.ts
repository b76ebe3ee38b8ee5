/**
 * The witness server. It has one route, `/v1/records/KEY`, which needs a bearer token.
 *
 * - GET answers 200 with the text and its ETag, or 204 if there is no record. A wrong URL (404) must not look like that.
 * - PUT needs `If-Match` or `If-None-Match: *`. It answers 204 once the text is on disk, 412 on a conflict, or 507 if full.
 */
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import type { Log } from '@nyx/foundation';
import { readBoundedBody } from '../bounded-body.ts';
import type { VersionedText } from '../client/store.ts';
import { ClusterRecords } from './cluster-records.ts';
import { loadServerIdentity } from './identity.ts';
import { lockStateDirectory } from './state-directory.ts';
import { ClusterTokens } from './tokens.ts';

const RECORD_BYTES_MAX = 4096;
const CONNECTIONS_MAX = { total: 4096, perAddress: 128 };
const TIMEOUTS_MS = {
  handshakeTimeout: 10_000,
  requestTimeout: 10_000,
  connectionsCheckingInterval: 5000,
  keepAliveTimeout: 30_000,
};
const SWAP_STATUS = { written: 204, conflict: 412, full: 507 };

interface ServerOptions {
  readonly directory: string;
  /** The address to listen on, or `undefined` for all. */
  readonly address: string | undefined;
  readonly port: number;
  readonly log: Log;
}

/** Returns the function that answers a request with a record or an HTTP status. It never rejects. */
function responderFor({
  directory,
  log,
}: ServerOptions): (request: IncomingMessage) => Promise<VersionedText | number> {
  const tokens = new ClusterTokens(directory);
  const clusters = new Map<string, ClusterRecords>();
  const respond = async (request: IncomingMessage): Promise<VersionedText | number> => {
    const { headers, method, url = '' } = request;
    const cluster = await tokens.clusterOf(/^Bearer (.+)$/.exec(headers.authorization ?? '')?.[1] ?? '');
    if (cluster === null) return 401;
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
  return (request) =>
    respond(request).catch((error: NodeJS.ErrnoException) => {
      log.log('error', 'the state directory is unusable', { reason: error.message });
      return error.code === 'ENOSPC' || error.code === 'EDQUOT' ? 507 : 500;
    });
}

/** Keeps a single host from using up the connections. */
function limitConnections(server: Server): void {
  const counts = new Map<string | undefined, number>();
  server.maxConnections = CONNECTIONS_MAX.total;
  server.on('connection', (socket: Socket) => {
    const address = socket.remoteAddress;
    const count = counts.get(address) ?? 0;
    if (count >= CONNECTIONS_MAX.perAddress) return void socket.destroy();
    counts.set(address, count + 1);
    socket.once('close', () => {
      const remaining = (counts.get(address) ?? 1) - 1;
      if (remaining === 0) counts.delete(address);
      else counts.set(address, remaining);
    });
  });
}

/**
 * Serves until the process ends, which is safe at any moment. Rejects if another server uses the directory, or with the system's
 * error if the directory or the port is unusable.
 */
export async function startWitnessServer(options: ServerOptions): Promise<void> {
  const { directory, log } = options;
  const lock = await lockStateDirectory(directory);
  const { pem, fingerprint } = await loadServerIdentity(directory);
  const respond = responderFor(options);
  const server = createServer(
    { key: pem, cert: pem, minVersion: 'TLSv1.3', ...TIMEOUTS_MS },
    async (request, response) => {
      const answer = await respond(request);
      if (typeof answer !== 'number') response.writeHead(200, { etag: answer.version }).end(answer.text);
      else response.writeHead(answer, answer === 204 || answer === 412 ? {} : { connection: 'close' }).end();
    },
  );
  // This reference also keeps the garbage collector from closing the lock.
  server.on('close', () => void lock.close());
  server.setTimeout(TIMEOUTS_MS.keepAliveTimeout);
  limitConnections(server);
  await once(server.listen(options.port, options.address), 'listening');
  server.on('error', (error) => log.log('error', 'a connection could not be accepted', { reason: error.message }));
  log.log('info', 'the witness is listening', { port: (server.address() as AddressInfo).port, fingerprint });
}
