/**
 * Polls a service as a client would, and measures its downtime.
 *
 * Each request uses a new connection and does not wait for earlier requests, because a connection to a dead host hangs.
 */
import { connect } from 'node:net';
import { requestFor, statusOf } from '../http/index.ts';
import { t } from '../language/message.ts';
import { ResponseTracker } from '../response-tracker.ts';

const ANSWER_WITHIN_MS = 2000;

/** The supported address forms, worded to follow "must be" in an error message. */
export const serviceAddressWords = (): string => t`${'http://…, https://…'} or ${'tcp://ADDRESS:PORT'}`;

/** Parses a service address. Returns `null` if it is not an HTTP, HTTPS or TCP address that can be polled. */
export function serviceAddress(text: string): URL | null {
  const url = URL.parse(text);
  if (url === null || url.hostname === '') return null;
  if (url.protocol === 'tcp:') return url.port === '' ? null : url;
  return ['http:', 'https:'].includes(url.protocol) ? url : null;
}

/**
 * True if the service responds: an HTTP(S) GET returns a status below 500, or `tcp://ADDRESS:PORT` accepts a
 * connection.
 */
export function serviceResponds(url: URL): Promise<boolean> {
  return url.protocol === 'tcp:' ? takesConnection(url.hostname, Number(url.port)) : answersPage(url);
}

const takesConnection = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host: host.replace(/^\[(.*)\]$/, '$1'), port, timeout: ANSWER_WITHIN_MS });
    const end = (answers: boolean): void => {
      socket.destroy();
      resolve(answers);
    };
    socket.once('connect', () => end(true));
    socket.once('timeout', () => end(false));
    socket.once('error', () => end(false));
  });

async function answersPage(url: URL): Promise<boolean> {
  // The certificate is not verified, because this only checks whether the service responds.
  const options = { agent: false, signal: AbortSignal.timeout(ANSWER_WITHIN_MS), rejectUnauthorized: false } as const;
  try {
    return (await statusOf(requestFor(url, options))) < 500;
  } catch {
    return false;
  }
}

export interface ServiceWatch {
  /** Resolves when a request sent after this call succeeds. */
  nextAnswer(): Promise<void>;
  /** Stops polling. Returns the longest time without a response, in milliseconds. */
  end(): number;
}

/**
 * Starts polling the service every `everyMs`. The caller must call `end`. `onChange` is called with the milliseconds
 * since the last response: when there has been none for two intervals, and at the first response after that.
 */
export function watchService(
  url: URL,
  everyMs: number,
  onChange: (isAnswered: boolean, silentMs: number) => void = () => {},
): ServiceWatch {
  const responses = new ResponseTracker(performance.now(), onChange);
  let longestMs = 0;
  let hasEnded = false;
  let waiting: { readonly sinceMs: number; readonly resolve: () => void }[] = [];
  const ask = async (): Promise<void> => {
    const askedMs = performance.now();
    responses.noteRequest(askedMs);
    if (!(await serviceResponds(url)) || hasEnded) return;
    const nowMs = performance.now();
    longestMs = Math.max(longestMs, responses.silentMs(nowMs));
    responses.noteResponse(nowMs);
    const isAnswered = ({ sinceMs }: { readonly sinceMs: number }): boolean => askedMs >= sinceMs;
    for (const each of waiting.filter(isAnswered)) each.resolve();
    waiting = waiting.filter((each) => !isAnswered(each));
  };
  const timer = setInterval(() => void ask(), everyMs);
  return {
    nextAnswer: () => new Promise((resolve) => waiting.push({ sinceMs: performance.now(), resolve })),
    end() {
      clearInterval(timer);
      hasEnded = true;
      return Math.round(Math.max(longestMs, responses.silentMs(performance.now())));
    },
  };
}
