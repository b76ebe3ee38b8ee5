/**
 * Reads HTTP messages from peers that may send any amount, in any form.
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

/** Creates a request for an `http:` or `https:` URL. Redirects are not followed. */
export const requestFor = (url: URL, options: RequestOptions & { readonly rejectUnauthorized?: false }) =>
  // An `import` of `node:http` reads every export, and one of them loads a second HTTP client that Nyx does not use.
  (url.protocol === 'https:' ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http')).request(
    url,
    options,
  );

/** Sends `request`, returns the status code, and closes the connection without reading the body. See {@link responseTo}. */
export async function statusOf(request: ClientRequest, payload?: string): Promise<number> {
  const response = await responseTo(request, 0, payload);
  response.destroy();
  return response.statusCode ?? 0;
}
