/** Decides when a polled service has ceased to answer, and when it answers again. */

/** Requests are counted instead of time, so that a stall of the polling process is not blamed on the service. */
const UNANSWERED_MAX = 2;

export class ResponseTracker {
  readonly #onChange: (isAnswered: boolean, silentMs: number) => void;
  #lastResponseMs: number;
  #isAnswered = false;
  #unanswered = 0;

  /** `onChange` gets the milliseconds since the last response, or since `startMs` if there has been none. */
  constructor(startMs: number, onChange: (isAnswered: boolean, silentMs: number) => void) {
    this.#lastResponseMs = startMs;
    this.#onChange = onChange;
  }

  silentMs(nowMs: number): number {
    return nowMs - this.#lastResponseMs;
  }

  noteRequest(nowMs: number): void {
    if (this.#unanswered++ !== UNANSWERED_MAX) return;
    this.#isAnswered = false;
    this.#onChange(false, this.silentMs(nowMs));
  }

  noteResponse(nowMs: number): void {
    if (!this.#isAnswered) this.#onChange(true, this.silentMs(nowMs));
    this.#isAnswered = true;
    this.#unanswered = 0;
    this.#lastResponseMs = nowMs;
  }
}
