/** Has what a takeover needs compiled before it is needed, and again from time to time: see `controller/planning/warm-up.ts`. */
import { compileNextSchema } from './codec.ts';

/** By then a manager that has just begun knows the cluster, and has found out what runs. */
const FIRST_MS = 10_000;
const EVERY_MS = 300_000;
/** Between two steps: what happens meanwhile waits for one of them at most. */
const PAUSE_MS = 100;

/** Calls `planForNothing` from time to time. Returns what ends that. */
export function keepWarm(planForNothing: () => void): () => void {
  let timer: NodeJS.Timeout | null = null;
  const after = (delayMs: number): void => {
    timer = setTimeout(step, delayMs);
    // A manager that could not begin ends all the same.
    timer.unref();
  };
  const step = (): void => {
    if (compileNextSchema()) return after(PAUSE_MS);
    planForNothing();
    after(EVERY_MS);
  };
  after(FIRST_MS);
  return () => {
    if (timer) clearTimeout(timer);
  };
}
