/**
 * Accepts the witness server's connections, and bounds the work that a client causes before it has shown a token.
 *
 * Such a client gets one connection slot, one TLS handshake in turn with the other addresses, a few kilobytes and a few
 * seconds. A cluster whose witness is stalled cannot fail over, so none of this may delay an authenticated connection.
 */
import { createServer, type Server, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { type SecureContext, TLSSocket } from 'node:tls';
import { ConnectionSlots, clientNetworkOf, FairQueue } from '@nyx/foundation/connections';

const CONNECTIONS_MAX = 1024;
const HANDSHAKE_INTERVAL_MS = 2;
/** Enough for a handshake and the largest valid request. */
const ANONYMOUS_BYTES_MAX = 8192;
const ANONYMOUS_TIMEOUT_MS = 10_000;

export interface Connection {
  /** The decrypted stream. */
  readonly secure: TLSSocket;
  /** Lifts the limits, and protects the connection from eviction by clients without a token. */
  authenticate(cluster: string): void;
  destroy(): void;
}

/**
 * Returns the socket's bytes as a stream, and destroys the socket at the first chunk that `accepts` refuses. Given the socket
 * itself, Node.js would decrypt and parse in native code, where endless empty lines or TLS key updates raise no event.
 */
function metered(socket: Socket, accepts: () => boolean): Duplex {
  const stream = new Duplex({
    read: () => socket.resume(),
    write: (chunk, _encoding, done) => socket.write(chunk, done),
    final: (done) => socket.end(done),
  });
  socket.on('data', (chunk) => {
    if (!accepts()) socket.destroy();
    else if (!stream.push(chunk)) socket.pause();
  });
  return stream.on('error', () => socket.destroy());
}

/** Returns a server that is not listening yet. It calls `serve` for each connection whose turn has come. */
export function createAdmittingServer(secureContext: SecureContext, serve: (connection: Connection) => void): Server {
  const slots = new ConnectionSlots<Socket>(CONNECTIONS_MAX, (socket) => socket);
  const handshakes = new FairQueue(HANDSHAKE_INTERVAL_MS);

  function open(socket: Socket, deadline: NodeJS.Timeout): void {
    if (socket.destroyed) return;
    let bytesMax = ANONYMOUS_BYTES_MAX;
    const stream = metered(socket, () => socket.bytesRead <= bytesMax);
    const secure = new TLSSocket(stream, { isServer: true, secureContext });
    const destroy = (): void => void socket.destroy();
    secure.on('error', destroy).on('close', destroy);
    socket.on('close', () => secure.destroy());
    const authenticate = (cluster: string): void => {
      bytesMax = Number.POSITIVE_INFINITY;
      clearTimeout(deadline);
      slots.identify(socket, { name: cluster, isAdmin: true });
    };
    serve({ secure, authenticate, destroy });
  }

  return createServer({ pauseOnConnect: true, noDelay: true }, (socket) => {
    const deadline = setTimeout(() => socket.destroy(), ANONYMOUS_TIMEOUT_MS);
    slots.take(socket, socket.remoteAddress);
    // An error closes the socket, and affects only its client.
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(deadline);
      slots.leave(socket);
    });
    handshakes.turn(clientNetworkOf(socket.remoteAddress ?? ''), socket).then(
      () => open(socket, deadline),
      () => socket.destroy(),
    );
  });
}
