/** Writes to kernel interfaces that look like files. Only root can create names in `/dev` and in its own cgroups. */
import { constants, mkdirSync, openSync, writeFileSync } from 'node:fs';

/** Returns a nonblocking descriptor of an existing device. Never creates or truncates a file. */
export const openDeviceForWriting = (path: string): number => openSync(path, constants.O_WRONLY | constants.O_NONBLOCK);

/** Returns a blocking descriptor of an existing FIFO in a private directory. Waits until the FIFO has a reader. */
export const openPipeForWriting = (path: string): number => openSync(path, constants.O_WRONLY | constants.O_NOFOLLOW);

/** Sets how readily the kernel kills this process when memory runs out, from -1000 (never) to 1000 (first). */
export const setOomScoreAdjustment = (value: number): void => writeFileSync('/proc/self/oom_score_adj', `${value}`);

/** Creates a cgroup (cgroups(7)). Without `recursive`, throws `EEXIST` if it exists and `ENOENT` if its parent does not. */
export function createControlGroup(directory: string, { recursive = false } = {}): void {
  mkdirSync(directory, { recursive });
}
