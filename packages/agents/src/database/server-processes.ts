/** Finds and stops the processes of a database server. They are recognized by their working directory. */
import { setTimeout as pause } from 'node:timers/promises';
import { readKernelFile, readKernelLink } from '../host/kernel-files.ts';
import { processIds, sendSignal } from '../host/process-identity.ts';
import { canonicalPath, readSmallFile } from './database-files.ts';
import type { ServerLayout } from './driver.ts';

const POLL_MS = 10;
/** A server that has not begun to handle signals misses the first ones. */
const SIGNAL_EVERY_MS = 500;

/** A renamed or deleted directory changes the link, and its server is still this one. */
const worksIn = (pid: number, directory: string): boolean =>
  [directory, `${directory} (deleted)`].includes(readKernelLink(`/proc/${pid}/cwd`));

const hasName = (pid: number, { processNames }: ServerLayout): boolean =>
  processNames.includes(readKernelFile(`/proc/${pid}/comm`).trim());

const directoryOf = async ({ directory }: ServerLayout): Promise<string> =>
  (await canonicalPath(directory)) ?? directory;

/** Returns the main process, or `null`. After a crash, the PID in the file can belong to another program. */
export async function findServer(layout: ServerLayout): Promise<number | null> {
  const pid = Number.parseInt((await readSmallFile(layout.pidFile))?.text ?? '', 10);
  return pid > 0 && worksIn(pid, await directoryOf(layout)) ? pid : null;
}

/** Returns every process of the server. Workers can outlive a killed main process, and then have no PID file. */
export async function serverProcesses(layout: ServerLayout): Promise<number[]> {
  const [main, directory] = [await findServer(layout), await directoryOf(layout)];
  return processIds().filter((pid) => pid === main || (hasName(pid, layout) && worksIn(pid, directory)));
}

/** Whether a signal has suspended the process, so that it would never handle the request to stop. */
export const isSuspended = (pid: number): boolean => /^State:\s+[Tt]/m.test(readKernelFile(`/proc/${pid}/status`));

/**
 * Returns once no process of the server is left. A server that has not shut down after `graceMs` is killed: it recovers
 * from that as from a power cut, whereas a failed stop would get its node fenced.
 */
export async function stopServer(layout: ServerLayout, graceMs: number, signal: AbortSignal): Promise<void> {
  const [main, directory] = [await findServer(layout), await directoryOf(layout)];
  const startedMs = performance.now();
  let signaledMs = -Infinity;
  while (main !== null && worksIn(main, directory) && !isSuspended(main) && performance.now() - startedMs < graceMs) {
    if (performance.now() - signaledMs >= SIGNAL_EVERY_MS) {
      sendSignal(main, layout.stopSignal);
      signaledMs = performance.now();
    }
    await pause(POLL_MS, undefined, { signal });
  }
  for (let left = await serverProcesses(layout); left.length > 0; left = await serverProcesses(layout)) {
    for (const pid of left) sendSignal(pid, 'SIGKILL');
    await pause(POLL_MS, undefined, { signal });
  }
}
