/** Detects a running package manager, and keeps its intermediate states from counting as failures of a resource. */
import { readFile } from 'node:fs/promises';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { isRecurringFailure } from '../core/recurring-report.ts';
import { readKernelFile, readKernelLink } from '../host/kernel-files.ts';
import type { ResourceAgentClass } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { inSteps } from './operation-steps.ts';

/** Matches `/proc/PID/status`. The kernel cuts names to 15 characters. Any user can choose a name, so only root counts. */
const PACKAGE_MANAGER =
  /^Name:\t(?:apt|apt-get|aptitude|dpkg|unattended-upgr|packagekitd|rpm|dnf|dnf-automatic|yum)\n.*\nUid:\t0\t/s;
const ACTIVE: readonly number[] = [OCF_EXIT.success, OCF_EXIT.runningPromoted];
const REPEAT_FOR_MS = 10_000;
const REPEAT_EVERY_MS = 500;

/**
 * True if a package manager of this host, and not of a container, holds a write lock. Nyx only reads the kernel's list
 * of locks: testing a lock by taking it could make the package manager fail. Never rejects.
 */
export async function isPackageManagerRunning(): Promise<boolean> {
  const locks = await readFile('/proc/locks', 'latin1').catch(() => '');
  const holders = new Set([...locks.matchAll(/ WRITE +(\d+) /g)].map(([, pid]) => Number(pid)));
  return [...holders].some(
    (pid) =>
      PACKAGE_MANAGER.test(readKernelFile(`/proc/${pid}/status`)) &&
      readKernelLink(`/proc/${pid}/ns/pid`) === readKernelLink('/proc/self/ns/pid'),
  );
}

/**
 * Returns an agent class that repeats a failed recurring monitor while a package manager runs, for at most 10 s and half
 * of the timeout. A script can meet its libraries half replaced, or its service in the middle of a restart.
 */
export const repeatingDuringUpgrades = (
  scripts: ResourceAgentClass,
  surroundings: AgentProcessContext,
): ResourceAgentClass => ({
  run(request) {
    if (request.action !== 'monitor' || request.intervalMs === 0) return scripts.run(request);
    const reservedMs = Math.max(request.timeoutMs / 2, request.timeoutMs - REPEAT_FOR_MS);
    return inSteps(request, surroundings, async (steps) => {
      for (;;) {
        const outcome = await steps.run(scripts);
        // A resource that runs where it must not is reported at once.
        const mayRecover = isRecurringFailure(request, outcome) && !ACTIVE.includes(outcome.exitCode);
        if (!mayRecover || steps.remainingMs() <= reservedMs) return outcome;
        if (!(await isPackageManagerRunning()) || !(await steps.pause(REPEAT_EVERY_MS))) return outcome;
        request.onWait?.();
      }
    });
  },
});
