/**
 * Sends one HTTP request to the API, over the Unix socket or over TLS.
 *
 * Over TLS the server is authenticated only by a pinned fingerprint, of either the cluster's CA certificate or the
 * server's own certificate. Validity periods are not checked, and nothing is sent before the fingerprint has matched.
 */
import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { connect as connectPlain, isIP, type Socket } from 'node:net';
import { ERROR_CATALOGUE, keepsCommandMarks, NyxError, type NyxErrorCode } from '@nyx/foundation';
import { readBoundedBody, responseTo } from '@nyx/foundation/http';
import { CALLER_HEADER } from '../http/messages.ts';
import { request as sendRequest } from '../http/node-http.ts';
import type { Problem } from '../http/schemas.ts';
import { CLUSTER_SERVER_NAME } from '../http/server-name.ts';
import type { ApiRequest } from './requests.ts';

/**
 * The address of the API. Over the socket, `user` is the name recorded in the event log. Over TLS, `fingerprint` is the
 * SHA-256 of the node's certificate or of the issuing CA certificate, in hexadecimal with or without colons.
 *
 * `onFailure` is called when a request has failed. If it resolves, the request is repeated with a new timeout.
 */
export type Endpoint =
  | { readonly socketPath: string; readonly user?: string; readonly onFailure?: (error: NyxError) => Promise<void> }
  | { readonly url: string; readonly token: string; readonly fingerprint: string };

export interface Transport {
  /** Returns the parsed JSON of a successful response, or `null` if it has no body. The timeout defaults to 10 s. */
  request<Answer>(request: ApiRequest<Answer>, timeoutMs?: number): Promise<Answer>;
  /** Returns a successful response whose body is a stream of server-sent events. */
  stream(request: ApiRequest, signal?: AbortSignal): Promise<IncomingMessage>;
}

const REQUEST_TIMEOUT_MS = 10_000;
/** Linux repeats a lost SYN after 1, 3 and 7 s. The limit includes the TLS handshake. */
const CONNECTION_TIMEOUT_MS = 8000;
const DEFAULT_PORT = 2224;
/**
 * The size limit of a response. The status of a very large cluster is a few hundred KiB, so anything larger is not from
 * Nyx.
 */
const ANSWER_BYTES_MAX = 16 * 1024 * 1024;

/** Reduces a fingerprint to its hexadecimal digits, so that all notations compare equal. */
const normalizeFingerprint = (text: string): string =>
  text
    .trim()
    .replace(/^sha-?256[:=]/i, '')
    .replaceAll(':', '')
    .toUpperCase();

/** Returns the CA certificate that signed `certificate`, if the server sent it. */
function authorityOf(certificate: X509Certificate): X509Certificate | null {
  const issuer = certificate.issuerCertificate;
  return issuer?.ca && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey) ? issuer : null;
}

const portOf = (url: string): number => Number(new URL(url).port || DEFAULT_PORT);

const whereIs = (endpoint: Endpoint): string =>
  'socketPath' in endpoint ? endpoint.socketPath : `https://${new URL(endpoint.url).hostname}:${portOf(endpoint.url)}`;

const REASON_OF_ERRNO: Readonly<Record<string, string>> = {
  ENOENT: 'the socket does not exist',
  ECONNREFUSED: 'the connection was refused',
  ETIMEDOUT: 'the connection timed out',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  ECONNRESET: 'the connection was closed before a response arrived',
};

function unreachable(endpoint: Endpoint, cause: unknown): NyxError {
  if (cause instanceof NyxError) return cause;
  const errno = (cause as NodeJS.ErrnoException).code ?? '';
  const because = REASON_OF_ERRNO[errno] ?? (cause as Error).message;
  return new NyxError('NYX_API_UNREACHABLE', `Cannot reach the API at ${whereIs(endpoint)}: ${because}.`, {
    cause,
    data: { errno },
    ...(['EACCES', 'EPERM'].includes(errno) && { remedy: 'Run the command as root, or use --url with a token.' }),
    ...('url' in endpoint && {
      remedy: `Check that nyxd is running on that node, and that no firewall blocks TCP port ${portOf(endpoint.url)}.`,
    }),
  });
}

/**
 * Opens a connection to the API. Over TLS, it asks for the certificate from the cluster's CA or for that of the URL's
 * host, and resolves only after the fingerprint has matched.
 */
function connectFor(wanted: 'cluster' | 'host', endpoint: Endpoint, signal: AbortSignal): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const open = (): Socket => {
      if ('socketPath' in endpoint) {
        const socket = connectPlain({ path: endpoint.socketPath }, () => resolve(socket));
        return socket;
      }
      const { hostname } = new URL(endpoint.url);
      const host = hostname.replace(/^\[|\]$/g, '');
      const servername = wanted === 'cluster' ? CLUSTER_SERVER_NAME : host;
      const socket = process.getBuiltinModule('node:tls').connect({
        host,
        port: portOf(endpoint.url),
        ...(isIP(servername) === 0 ? { servername } : {}),
        rejectUnauthorized: false,
        minVersion: 'TLSv1.2',
      });
      socket.once('secureConnect', () => {
        const certificate = socket.getPeerX509Certificate();
        const known = certificate ? [certificate, authorityOf(certificate) ?? certificate] : [];
        const fingerprints = known.map(({ fingerprint256 }) => fingerprint256);
        const pinned = normalizeFingerprint(endpoint.fingerprint);
        if (fingerprints.some((each) => normalizeFingerprint(each) === pinned)) return resolve(socket);
        const shown = fingerprints.at(-1) ?? '';
        const message = `${endpoint.url} presented the certificate ${shown}, but ${endpoint.fingerprint} was expected.`;
        socket.destroy(
          new NyxError('NYX_API_CERTIFICATE_MISMATCH', message, { data: { shown, expected: endpoint.fingerprint } }),
        );
      });
      return socket;
    };
    const socket = open();
    const abort = () => socket.destroy(signal.reason instanceof Error ? signal.reason : new Error('aborted'));
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
    socket.once('close', () => signal.removeEventListener('abort', abort));
    socket.once('error', (cause) => reject(unreachable(endpoint, cause)));
  });
}

/**
 * Opens a connection to the API. A fingerprint that is not that of the CA may be that of the site certificate. If time runs out
 * here, no request has been sent, so the error is `NYX_API_UNREACHABLE`.
 */
async function connect(endpoint: Endpoint, signal: AbortSignal): Promise<Socket> {
  if ('socketPath' in endpoint) return connectFor('cluster', endpoint, signal);
  const limit = timeLimit(endpoint, CONNECTION_TIMEOUT_MS);
  const either = AbortSignal.any([limit.signal, signal]);
  try {
    return await connectFor('cluster', endpoint, either);
  } catch (error) {
    const code = error instanceof NyxError ? error.code : null;
    if (code === 'NYX_API_TIMED_OUT') throw unreachable(endpoint, { code: 'ETIMEDOUT' });
    if (code !== 'NYX_API_CERTIFICATE_MISMATCH') throw error;
    return await connectFor('host', endpoint, either).catch(() => Promise.reject(error));
  } finally {
    limit.end();
  }
}

/** Returns the headers that identify the caller. Header values must be ASCII. */
function identification(endpoint: Endpoint): Readonly<Record<string, string>> {
  if (!('socketPath' in endpoint)) return { authorization: `Bearer ${endpoint.token}` };
  const { user } = endpoint;
  return user === undefined ? {} : { [CALLER_HEADER]: user.replace(/[^\x21-\x7e]/g, '?') };
}

async function exchange(
  endpoint: Endpoint,
  method: string,
  target: string,
  payload: Buffer | null,
  signal: AbortSignal,
  isStream = false,
): Promise<IncomingMessage> {
  const socket = await connect(endpoint, signal);
  const request = sendRequest({
    createConnection: () => socket,
    method,
    path: target,
    headers: {
      host: 'socketPath' in endpoint ? 'localhost' : new URL(endpoint.url).host,
      connection: 'close',
      accept: isStream ? 'text/event-stream' : 'application/json',
      ...(keepsCommandMarks() ? { prefer: 'command-marks' } : {}),
      ...identification(endpoint),
      ...(payload === null ? {} : { 'content-type': 'application/json', 'content-length': String(payload.length) }),
    },
  });
  const bytesMax = isStream ? Number.POSITIVE_INFINITY : ANSWER_BYTES_MAX;
  return responseTo(request, bytesMax, payload ?? undefined).catch((cause) => {
    throw unreachable(endpoint, cause);
  });
}

async function readBody(endpoint: Endpoint, answer: IncomingMessage): Promise<string> {
  const text = await readBoundedBody(answer, ANSWER_BYTES_MAX).catch((cause) => {
    throw unreachable(endpoint, cause);
  });
  if (text !== null) return text;
  answer.destroy();
  throw new NyxError('NYX_API_UNEXPECTED_ANSWER', `The response from ${whereIs(endpoint)} exceeds 16 MiB.`);
}

/**
 * Converts a problem document (RFC 9457) to an error. An error code that this version does not know is kept in the
 * message.
 */
function errorOfProblem(endpoint: Endpoint, status: number, text: string): NyxError {
  try {
    const problem = JSON.parse(text) as Partial<Problem>;
    if (typeof problem.code === 'string' && typeof problem.detail === 'string') {
      const known = problem.code in ERROR_CATALOGUE;
      return new NyxError(
        known ? (problem.code as NyxErrorCode) : 'NYX_API_UNEXPECTED_ANSWER',
        known ? problem.detail : `${problem.code}: ${problem.detail}`,
        {
          data: { ...problem.data, status },
          ...(typeof problem.remedy === 'string' ? { remedy: problem.remedy } : {}),
        },
      );
    }
  } catch {
    // The error response is not JSON, so report the generic error below.
  }
  return new NyxError(
    'NYX_API_UNEXPECTED_ANSWER',
    `${whereIs(endpoint)} responded with status ${status} and no error details.`,
    {
      data: { status },
    },
  );
}

const isSuccess = (answer: IncomingMessage): boolean => {
  const status = answer.statusCode ?? 0;
  return status >= 200 && status < 300;
};

function timeLimit(endpoint: Endpoint, timeoutMs: number): { signal: AbortSignal; end(): void } {
  const controller = new AbortController();
  const timer = setTimeout(() => {
    const message = `${whereIs(endpoint)} did not respond within ${timeoutMs} ms.`;
    controller.abort(new NyxError('NYX_API_TIMED_OUT', message, { data: { timeoutMs } }));
  }, timeoutMs);
  return { signal: controller.signal, end: () => clearTimeout(timer) };
}

export function createTransport(endpoint: Endpoint): Transport {
  const once = singleAttempts(endpoint);
  const onFailure = 'socketPath' in endpoint && endpoint.onFailure;
  if (!onFailure) return once;
  const repeated = async <Answer>(attempt: () => Promise<Answer>): Promise<Answer> => {
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (!(error instanceof NyxError)) throw error;
        await onFailure(error);
      }
    }
  };
  return {
    request: (...given) => repeated(() => once.request(...given)),
    stream: (...given) => repeated(() => once.stream(...given)),
  };
}

function singleAttempts(endpoint: Endpoint): Transport {
  return {
    async request({ method, target, body }, timeoutMs = REQUEST_TIMEOUT_MS) {
      const limit = timeLimit(endpoint, timeoutMs);
      try {
        const payload = body === undefined ? null : Buffer.from(JSON.stringify(body));
        const answer = await exchange(endpoint, method, target, payload, limit.signal);
        const text = await readBody(endpoint, answer);
        if (!isSuccess(answer)) throw errorOfProblem(endpoint, answer.statusCode ?? 0, text);
        try {
          return JSON.parse(text || 'null');
        } catch (cause) {
          throw new NyxError('NYX_API_UNEXPECTED_ANSWER', `The response from ${whereIs(endpoint)} is not JSON.`, {
            cause,
          });
        }
      } finally {
        limit.end();
      }
    },
    async stream({ target }, signal) {
      const limit = timeLimit(endpoint, REQUEST_TIMEOUT_MS);
      const either = signal === undefined ? limit.signal : AbortSignal.any([limit.signal, signal]);
      try {
        const answer = await exchange(endpoint, 'GET', target, null, either, true);
        if (isSuccess(answer)) return answer;
        throw errorOfProblem(endpoint, answer.statusCode ?? 0, await readBody(endpoint, answer));
      } finally {
        limit.end();
      }
    },
  };
}
