/** Rejects operations whose agent name is not a valid resource agent. */
import type { NyxError, WallClock } from '@nyx/foundation';
import { type OperationRun, type ResourceAgentClass, withoutRun } from './agent-class.ts';

/** Returns an agent class that fails every operation with `error`. */
export function refusingClass(error: NyxError, wallClock: WallClock): ResourceAgentClass {
  return {
    run(): OperationRun {
      const outcome = withoutRun('error', `${error.message}. ${error.remedy}`, wallClock.epochMs(), error.code);
      return { outcome: Promise.resolve(outcome), cancel() {} };
    },
  };
}
