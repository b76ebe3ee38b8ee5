/** Runs DRBD's own agent, except for the notifications that would change nothing (decision 0126). */
import { t, within } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { changesNothing } from '../core/drbd-notifications.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { readKernelFile } from '../host/kernel-files.ts';
import { type ResourceAgentClass, withoutRun } from './agent-class.ts';
import { findOcfAgent } from './agent-files.ts';
import type { AgentLog } from './agent-log.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { inSteps } from './operation-steps.ts';
import { isKnownDrbdScript } from './script-state.ts';

const RESET_WAIT_MS = 1000;

interface DrbdClassParts extends Pick<AgentProcessContext, 'clock'> {
  readonly ocfRoots: readonly string[];
  readonly log: AgentLog;
}

/** Returns a class that passes every request without a `replica` straight to `script`. */
export function drbdClass(
  script: ResourceAgentClass,
  parts: DrbdClassParts,
  readProcDrbd = () => readKernelFile('/proc/drbd'),
): ResourceAgentClass {
  const isSkipped = async (request: OperationRequest): Promise<boolean> =>
    changesNothing(request, readProcDrbd()) && isKnownDrbdScript(await findOcfAgent(parts.ocfRoots, 'linbit', 'drbd'));
  return {
    run(request) {
      const { replica } = request;
      if (!replica) return script.run(request);
      return inSteps(request, parts, async (steps) => {
        // A promotion that overtakes the reset pings the dead peer, and sleeps in the kernel for `ping-timeout`.
        if (request.action === 'promote') await within(replica.awaitReset(), RESET_WAIT_MS);
        if (!(await isSkipped(request))) return steps.run(script);
        parts.log.write(request, { level: 'info', message: t`skipped, because the notification would change nothing` });
        return { ...withoutRun('done', ''), exitCode: OCF_EXIT.success };
      });
    },
  };
}
