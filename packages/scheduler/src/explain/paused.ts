/**
 * Defines pausable computations, which let the caller run a long search in steps and serve other requests in between.
 */

/** A computation that yields before each expensive step and finally returns its result. */
export type Paused<Outcome> = Generator<void, Outcome, void>;

/** Runs a pausable computation to completion and returns its result. */
export function runToCompletion<Outcome>(work: Paused<Outcome>): Outcome {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}
