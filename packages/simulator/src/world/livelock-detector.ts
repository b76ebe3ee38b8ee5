/** Detects livelocks. A loop that runs without advancing virtual time would never end. */
import { Violation } from '../checkers/checker.ts';

/** More steps than this in 100 ms of virtual time count as a livelock. */
const STEPS_PER_WINDOW_MAX = 200_000;
const WINDOW_MS = 100;

export class LivelockDetector {
  /** The total number of steps taken by all nodes. */
  stepCount = 0;
  #windowAtMs = 0;
  #windowSteps = 0;

  /** Counts a step. Throws a `Violation` if the current time window has too many. */
  step(nowMs: number): void {
    this.stepCount++;
    this.#windowSteps++;
    if (nowMs - this.#windowAtMs >= WINDOW_MS) {
      this.#windowAtMs = nowMs;
      this.#windowSteps = 0;
    }
    if (this.#windowSteps <= STEPS_PER_WINDOW_MAX) return;
    throw new Violation('nodes do not livelock', `${this.#windowSteps} steps within ${WINDOW_MS} ms of virtual time`);
  }
}
