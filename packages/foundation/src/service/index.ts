/**
 * Asks a service again and again, as its clients do, and measures for how long it gave no answer.
 *
 * Each question has a connection of its own, and the next one does not wait for it: a connection to a host that has died hangs.
 */
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { connect } from 'node:net';

const ANSWER_WITHIN_MS = 2000;

/** The addresses that can be asked, in words that follow "must be". */
export const SERVICE_ADDRESS_WORDS = 'http://…, https://… or tcp://ADDRESS:PORT';

/** The address, or `null` where it is none that can be asked. */
export function serviceAddress(text: string): URL | null {
  const url = URL.parse(text);
  if (url === null || url.hostname === '') return null;
  if (url.protocol === 'tcp:') return url.port === '' ? null : url;
  return ['http:', 'https:'].includes(url.protocol) ? url : null;
}

/** `http://…` and `https://…` answer a GET with a status below 500; `tcp://ADDRESS:PORT` takes a connection. */
export function asks(url: URL): Promise<boolean> {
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

const answersPage = (url: URL): Promise<boolean> =>
  new Promise((resolve) => {
    const signal = AbortSignal.timeout(ANSWER_WITHIN_MS);
    // Whose certificate it is does not matter to whoever asks whether there is an answer.
    const options = { agent: false, signal, rejectUnauthorized: false } as const;
    const asked = (url.protocol === 'https:' ? httpsRequest : httpRequest)(url, options, (answer) => {
      answer.resume();
      resolve((answer.statusCode ?? 500) < 500);
    });
    asked.once('error', () => resolve(false));
    asked.end();
  });

export interface ServiceWatch {
  /** Settles with the next answer to a question that is asked from now on. */
  nextAnswer(): Promise<void>;
  /** Ends it. The longest time from one answer to the next, in milliseconds. */
  end(): number;
}

/**
 * Begins to ask, every `everyMs`. Whoever begins it ends it. `onSilence` is called with an answer that comes more than two questions after the
 * one before, and with the time between them, in milliseconds.
 */
export function watchService(url: URL, everyMs: number, onSilence: (ms: number) => void = () => {}): ServiceWatch {
  let lastMs = performance.now();
  let longestMs = 0;
  let hasAnswered = false;
  let waiting: { readonly sinceMs: number; readonly resolve: () => void }[] = [];
  const ask = async (): Promise<void> => {
    const askedMs = performance.now();
    if (!(await asks(url))) return;
    const nowMs = performance.now();
    if (hasAnswered && nowMs - lastMs > 2 * everyMs) onSilence(nowMs - lastMs);
    hasAnswered = true;
    longestMs = Math.max(longestMs, nowMs - lastMs);
    lastMs = Math.max(lastMs, nowMs);
    const isAnswered = ({ sinceMs }: { readonly sinceMs: number }): boolean => askedMs >= sinceMs;
    for (const each of waiting.filter(isAnswered)) each.resolve();
    waiting = waiting.filter((each) => !isAnswered(each));
  };
  const timer = setInterval(() => void ask(), everyMs);
  return {
    nextAnswer: () => new Promise((resolve) => waiting.push({ sinceMs: performance.now(), resolve })),
    end() {
      clearInterval(timer);
      return Math.round(Math.max(longestMs, performance.now() - lastMs));
    },
  };
}
