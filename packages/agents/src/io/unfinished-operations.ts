/**
 * Prevents a resource from counting as stopped while an interrupted operation on it can still take effect.
 *
 * A process in uninterruptible sleep survives SIGKILL until its system call completes. A `mount` that timed out on a
 * stalled disk therefore mounts the file system when the disk recovers, possibly after another node has mounted it.
 */

import { t } from '@nyx/foundation';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { type ResourceAgentClass, withoutRun } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import type { OperationRecords, UnfinishedOperation } from './operation-records.ts';
import { inSteps } from './operation-steps.ts';

/** How long a monitor waits for killed processes to exit. A process that is not stuck exits within this time. */
const MONITOR_WAIT_MS = 1000;

const describeUnfinished = ({ action, pid }: UnfinishedOperation): string =>
  t`process ${pid} of an earlier ${action} was killed but has not exited, so the ${action} can still take effect`;

/**
 * Wraps an agent class. A stop first waits for the processes of interrupted operations, and times out if they remain. A
 * monitor fails instead of reporting "not running".
 */
export const afterUnfinishedOperations = (
  agentClass: ResourceAgentClass,
  records: OperationRecords,
  surroundings: AgentProcessContext,
): ResourceAgentClass => ({
  run(request) {
    const { resource, action, timeoutMs } = request;
    if ((action !== 'stop' && action !== 'monitor') || !records.unfinished(resource)) return agentClass.run(request);
    const reservedMs = action === 'stop' ? 0 : Math.max(timeoutMs - MONITOR_WAIT_MS, timeoutMs / 2);
    return inSteps(request, surroundings, async (steps) => {
      while (records.unfinished(resource) && steps.remainingMs() > reservedMs && (await steps.pause()));
      const unfinished = records.unfinished(resource);
      if (!unfinished) return steps.run(agentClass);
      if (action === 'stop') return withoutRun('timed-out', describeUnfinished(unfinished));
      const outcome = await steps.run(agentClass);
      const isAbsent = outcome.exitCode === OCF_EXIT.notRunning;
      return isAbsent
        ? { ...outcome, exitCode: OCF_EXIT.genericError, exitReason: describeUnfinished(unfinished) }
        : outcome;
    });
  },
});
