/** Judges a polled service by the results of its requests: whether it answers, why not, and how reliably. */

import { t } from './language/message.ts';

/** Requests are counted instead of time, so that a stall of the polling process is not blamed on the service. */
const UNANSWERED_MAX = 2;
/** The share of failures is that of this many requests: a minute of a client probe. */
const WINDOW = 120;
/** A longer series of failures is an outage, which must not make the service unreliable after it has ended. */
const SERIES_MAX = 11;
const UNRELIABLE_FROM = WINDOW / 5;
/** A change of the reason or the share is reported at most once in this many requests. */
const REQUESTS_PER_UPDATE = 20;

export interface ResponseReport {
  /** `null` until there is a result. */
  readonly isAnswered: boolean | null;
  /** The time since the previous response. */
  readonly silentMs: number;
  /** Why requests fail, while the service is silent or unreliable. */
  readonly failure: string | null;
  /** The share of failed requests, in steps of 10, while the service is unreliable. */
  readonly failedPercent: number | null;
  /** Why the host name cannot be resolved. Requests go to its last address, if there is one. */
  readonly lookupError: string | null;
  /** The last recovery after which a request was sent and answered. */
  readonly recoveredMs: number | null;
}

export interface TrackedRequest {
  readonly recoveredMs: number | null;
  /** `null` after a response, and absent while the request is open. */
  failure?: string | null;
}

export const timedOut = (): string => t`the request timed out`;

export class ResponseTracker {
  readonly #onChange: (report: ResponseReport) => void;
  #report: Omit<ResponseReport, 'silentMs'> = {
    isAnswered: null,
    failure: null,
    failedPercent: null,
    lookupError: null,
    recoveredMs: null,
  };
  #requests: readonly TrackedRequest[] = [];
  #lastResponseMs: number;
  #unanswered = 0;
  #requestsSinceReport = 0;

  constructor(startMs: number, onChange: (report: ResponseReport) => void) {
    this.#lastResponseMs = startMs;
    this.#onChange = onChange;
  }

  silentMs(nowMs: number): number {
    return nowMs - this.#lastResponseMs;
  }

  /** `recoveredMs` identifies the recent recovery that a response would confirm, if there is one. */
  noteRequest(nowMs: number, recoveredMs: number | null): TrackedRequest {
    this.#requestsSinceReport += 1;
    this.#update(nowMs, this.#unanswered++ === UNANSWERED_MAX ? { isAnswered: false } : {});
    const request = { recoveredMs };
    this.#requests = [...this.#requests.slice(1 - WINDOW), request];
    return request;
  }

  /** `failure` is `null` for a response. */
  noteResult(request: TrackedRequest, failure: string | null, nowMs: number): void {
    request.failure = failure;
    if (failure !== null) return;
    const { recoveredMs } = request;
    // These failures are recorded as an outage. Several moves in a row do not make a service unreliable.
    const isNewRecovery = recoveredMs !== null && recoveredMs !== this.#report.recoveredMs;
    if (isNewRecovery && this.#report.failedPercent === null) this.#requests = [];
    this.#update(nowMs, { isAnswered: true, ...(recoveredMs !== null && { recoveredMs }) });
    this.#unanswered = 0;
    this.#lastResponseMs = nowMs;
  }

  noteLookup(lookupError: string | null, nowMs: number): void {
    this.#update(nowMs, { lookupError });
  }

  #update(nowMs: number, changes: Partial<ResponseReport>): void {
    const before = this.#report;
    const next = { ...before, ...changes, failedPercent: this.#failedPercent() };
    const lastFailure = (count: number) => this.#requests.slice(-count).findLast(({ failure }) => failure)?.failure;
    if (next.isAnswered === false) next.failure = lastFailure(this.#unanswered) ?? timedOut();
    else next.failure = next.failedPercent === null ? null : (lastFailure(WINDOW) ?? null);
    const hasChanged = (...keys: (keyof typeof before)[]): boolean => keys.some((key) => before[key] !== next[key]);
    const isDue =
      hasChanged('isAnswered', 'lookupError', 'recoveredMs') ||
      (before.failedPercent === null) !== (next.failedPercent === null) ||
      (hasChanged('failure', 'failedPercent') && this.#requestsSinceReport >= REQUESTS_PER_UPDATE);
    if (!isDue) return;
    this.#report = next;
    this.#requestsSinceReport = 0;
    this.#onChange({ ...next, silentMs: this.silentMs(nowMs) });
  }

  #failedPercent(): number | null {
    let [failed, counted, series] = [0, 0, 0];
    for (const { failure } of this.#requests) {
      if (failure === null) series = 0;
      if (!failure) continue;
      failed += 1;
      if (++series <= SERIES_MAX) counted += 1;
    }
    // The lower limit keeps a share near the threshold from flapping.
    const limit = this.#report.failedPercent === null ? UNRELIABLE_FROM : UNRELIABLE_FROM / 2;
    return counted < limit ? null : Math.round((10 * failed) / this.#requests.length) * 10;
  }
}
