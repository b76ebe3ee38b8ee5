/** Keeps the failover code JIT-compiled by running it periodically, so that a real failover is not slowed down. */
import { compileNextSchema } from './codec.ts';

/**
 * The delay before the first warm-up of the failover code. By then, a new manager has the cluster state and has probed
 * its resources.
 */
const FIRST_MS = 10_000;
const EVERY_MS = 300_000;
/** The pause between warm-up steps, so that real events wait for at most one step. */
const PAUSE_MS = 100;

/**
 * Compiles the message schemas, then periodically calls `planForNothing`, whose result is unused, to keep the failover
 * code JIT-compiled. Returns a function that stops the calls.
 */
export function keepWarm(planForNothing: () => void): () => void {
  let timer: NodeJS.Timeout | null = null;
  const after = (delayMs: number): void => {
    timer = setTimeout(step, delayMs);
    // Do not keep the process alive if the manager fails to start.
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
