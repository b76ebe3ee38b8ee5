/** Waiting for a state, with a deadline: there is no other waiting in the lab, its tests and its measurements. */
import { setTimeout as pause } from 'node:timers/promises';
import { NyxError } from '@nyx/foundation';

/** How long a state may take to come about: generous, because a slow machine is no failure. `NYX_TEST_PATIENCE` times that on a busier one. */
export const DEADLINE_MS = 120_000 * Number(process.env.NYX_TEST_PATIENCE ?? 1);

const LOOK_EVERY_MS = 20;
/** Most looks ask a node or start a process. A long wait therefore looks less often: it pauses for this share of the time waited so far. */
const BACKOFF_SHARE = 0.1;
const BACKOFF_MAX_MS = 250;

/**
 * Resolves with the first result of `look` that is neither `null`, `undefined` nor `false`. Rejects with
 * NYX_LAB_DEADLINE after `deadlineMs`; `what` then names what was awaited, and `instead` what was there. `everyMs` is for looks that cost what is looked at its time.
 */
export async function waitFor<Result>(
  what: string,
  deadlineMs: number,
  look: () => Promise<Result | null | undefined | false> | Result | null | undefined | false,
  instead: () => Promise<string> | string = () => '',
  everyMs = LOOK_EVERY_MS,
): Promise<Result> {
  const startedMs = performance.now();
  for (;;) {
    const found = await look();
    if (found !== null && found !== undefined && found !== false) return found;
    const waitedMs = performance.now() - startedMs;
    if (waitedMs > deadlineMs) {
      const seen = await instead();
      throw new NyxError('NYX_LAB_DEADLINE', `${what}: not within ${deadlineMs / 1000} s${seen ? `; ${seen}` : ''}`);
    }
    await pause(Math.max(everyMs, Math.min(BACKOFF_SHARE * waitedMs, BACKOFF_MAX_MS)));
  }
}
