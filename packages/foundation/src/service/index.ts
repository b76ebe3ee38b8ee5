/**
 * Polls a service as a client would, and measures its downtime.
 *
 * Each request uses a new connection and does not wait for earlier requests, because a connection to a dead host hangs.
 */
import { connect, isIP, type LookupFunction } from 'node:net';
import { requestFor, statusOf } from '../http/index.ts';
import { t } from '../language/message.ts';
import { type ResponseReport, ResponseTracker, timedOut } from '../response-tracker.ts';
import { HostAddresses, type Resolve } from './host-addresses.ts';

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
export const serviceResponds = async (url: URL): Promise<boolean> => (await failureOf(url, {})) === null;

const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[(.*)\]$/, '$1');

/** Sends one request. Returns why it failed, or `null`. */
async function failureOf(
  url: URL,
  route: { readonly lookup?: LookupFunction },
  isExpected = (status: number): boolean => status < 500,
): Promise<string | null> {
  const signal = AbortSignal.timeout(ANSWER_WITHIN_MS);
  try {
    if (url.protocol === 'tcp:') {
      const socket = connect({ ...route, host: hostOf(url), port: Number(url.port), signal });
      await new Promise((resolve, reject) => socket.once('connect', resolve).on('error', reject));
      socket.destroy();
      return null;
    }
    // The certificate is not verified, because this only checks whether the service responds.
    const status = await statusOf(requestFor(url, { ...route, agent: false, signal, rejectUnauthorized: false }));
    return isExpected(status) ? null : t`the server answered with status ${status}`;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (signal.aborted) return timedOut();
    if (code === 'ECONNREFUSED') return t`the connection was refused`;
    return code === undefined ? t`the request failed` : t`the request failed (${code})`;
  }
}

export interface ServiceWatch {
  /** Resolves when a request sent after this call succeeds. */
  nextAnswer(): Promise<void>;
  /** Stops polling. Returns the longest time without a response, in milliseconds. */
  end(): number;
}

export interface WatchOptions {
  readonly onChange?: (report: ResponseReport) => void;
  /** Whether an HTTP status counts as a response. By default, every status below 500 does. */
  readonly isExpected?: (status: number) => boolean;
  /** Asked before each request; see {@link ResponseTracker.noteRequest}. */
  readonly recoveredMs?: () => number | null;
  readonly resolve?: Resolve;
}

/** Starts polling the service every `everyMs`. The caller must call `end`. */
export function watchService(url: URL, everyMs: number, options: WatchOptions = {}): ServiceWatch {
  let longestMs = 0;
  let [hasEnded, hasFailed] = [false, false];
  let waiting: { readonly sinceMs: number; readonly resolve: () => void }[] = [];
  const responses = new ResponseTracker(performance.now(), (report) => hasEnded || options.onChange?.(report));
  const noteLookup = (error: string | null): void => responses.noteLookup(error, performance.now());
  const addresses = isIP(hostOf(url)) ? null : new HostAddresses(hostOf(url), noteLookup, options.resolve);
  const ask = async (): Promise<void> => {
    const lookup = addresses?.current(hasFailed);
    // A name that has never been resolved says nothing about the service.
    if (lookup === null) return;
    const askedMs = performance.now();
    const request = responses.noteRequest(askedMs, options.recoveredMs?.() ?? null);
    const failure = await failureOf(url, lookup ? { lookup } : {}, options.isExpected);
    const nowMs = performance.now();
    longestMs = Math.max(longestMs, responses.silentMs(nowMs));
    responses.noteResult(request, failure, nowMs);
    hasFailed = failure !== null;
    if (hasFailed) return;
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
