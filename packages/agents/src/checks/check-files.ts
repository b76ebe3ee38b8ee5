/** The calls of `host-files.ts` in a queue of their own, so that a check on a hung file system holds up no built-in agent. */
import * as host from '../host/host-files.ts';

const run = host.fileCalls(10_000);

export const fileStatus = (path: string) => host.fileStatus(path, run);
export const linkTarget = (path: string) => host.linkTarget(path, run);
export const readSmallFile = (path: string): Promise<host.SmallFile | null> => host.readSmallFile(path, run);
