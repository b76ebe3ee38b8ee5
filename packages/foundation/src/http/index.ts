/**
 * The HTTP client of the daemons: whom it trusts, and how it reads from peers that may send any amount, in any form.
 *
 * The manager parses responses on the thread that makes its decisions. A limit on the body alone does not protect that
 * thread: a server can also send interim responses or chunk headers without end, or a body in chunks of one byte.
 */
import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http';

/** The most that a server may send before the final headers are complete, including interim (1xx) responses. */
const HEAD_BYTES_MAX = 32_768;
/** Each piece of a body costs a call from the parser. A body may have this many, and one more per TCP segment. */
const PIECES_MAX = 1024;
const SEGMENT_BYTES_MIN = 512;

class TooMuchReceived extends Error {
  readonly code = 'EMSGSIZE';
}

/**
 * Sends `request`, and resolves when the headers of the response have arrived. The connection is closed if the server
 * sends far more than a body of `bodyBytesMax` needs. The caller limits the time, by destroying the request or its socket.
 *
 * Rejects with the error of the request, or with the code `EMSGSIZE` if too much precedes the end of the headers.
 */
export function responseTo(request: ClientRequest, bodyBytesMax: number, payload?: string | Buffer) {
  return new Promise<IncomingMessage>((resolve, reject) => {
    let response: IncomingMessage | null = null;
    let bytes = 0;
    request.once('socket', (socket) => {
      // The parser's listener runs first, so `response` is already set if these bytes completed the headers.
      const count = ({ length }: Buffer): void => {
        bytes += length;
        if (bytes <= HEAD_BYTES_MAX + (response ? 2 * bodyBytesMax : 0)) return;
        (response ?? request).destroy(new TooMuchReceived('the server sent too much data'));
      };
      socket.on('data', count);
      // A persistent connection outlives the request.
      request.once('close', () => socket.off('data', count));
    });
    request.once('response', (message) => {
      response = message;
      resolve(message);
    });
    // After an unrequested upgrade (101), Node.js closes the connection without an error.
    request.on('error', reject).once('close', () => reject(new Error('the connection was closed without a response')));
    request.end(payload);
  });
}

/**
 * Returns the body as UTF-8 text, or `null` if it exceeds `bytesMax` or comes in too many pieces. The caller must then
 * close the connection. Rejects if the connection ends before the body does.
 */
export function readBoundedBody(message: IncomingMessage, bytesMax: number): Promise<string | null> {
  return new Promise((resolve, reject) => {
    const pieces: Buffer[] = [];
    let bytes = 0;
    const append = (piece: Buffer): void => {
      bytes += piece.length;
      if (bytes <= bytesMax && pieces.push(piece) <= PIECES_MAX + bytesMax / SEGMENT_BYTES_MIN) return;
      message.off('data', append).pause();
      resolve(null);
    };
    process.getBuiltinModule('node:stream').finished(message.on('data', append), (error) => {
      if (!error) resolve(Buffer.concat(pieces).toString());
      else if (error instanceof TooMuchReceived) resolve(null);
      else reject(error);
    });
  });
}

let hasSystemCas = false;

/**
 * Adds the system's CAs to those of Node.js, for each later TLS connection of this thread that names no CA of its own.
 * Node.js reads them once per process. Parsing them blocks the thread, so that waits for the first connection.
 */
export function trustSystemCas(): void {
  if (hasSystemCas) return;
  const tls = process.getBuiltinModule('node:tls');
  // Debian has each CA in a bundle and in a file of its own, and Node.js reads both.
  tls.setDefaultCACertificates([...new Set([...tls.getCACertificates('default'), ...tls.getCACertificates('system')])]);
  hasSystemCas = true;
}

interface Options extends RequestOptions {
  readonly rejectUnauthorized?: false;
  readonly proxy?: URL | undefined;
}

/** Creates a request for an `http:` or `https:` URL. Redirects are not followed. */
export function requestFor(url: URL, { proxy, ...options }: Options): ClientRequest {
  const isSecure = url.protocol === 'https:';
  if ((isSecure && options.rejectUnauthorized !== false) || proxy?.protocol === 'https:') trustSystemCas();
  // An `import` of `node:http` reads every export, and one of them loads a second HTTP client that Nyx does not use.
  const { Agent, request } = isSecure ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http');
  if (proxy === undefined) return request(url, options);
  const agent = new Agent({ proxyEnv: { http_proxy: proxy.href, https_proxy: proxy.href } });
  const connect = agent.createConnection.bind(agent);
  // Until a tunnel is complete, Node.js ignores the signal. It also leaves the connection open if the proxy refuses.
  agent.createConnection = (settings, done) => {
    const socket = connect(settings, (error, tunnel) => {
      done?.(error, tunnel);
      if (error) socket?.destroy();
    });
    options.signal?.addEventListener('abort', () => {
      if (socket) done?.(options.signal?.reason, socket.destroy());
    });
    return socket;
  };
  return request(url, { ...options, agent });
}

/** Sends `request`, returns the status code, and closes the connection without reading the body. See {@link responseTo}. */
export async function statusOf(request: ClientRequest, payload?: string): Promise<number> {
  const response = await responseTo(request, 0, payload);
  response.destroy();
  return response.statusCode ?? 0;
}
