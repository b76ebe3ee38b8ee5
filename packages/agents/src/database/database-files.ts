/**
 * The calls of `host-files.ts`, for a database's files. A built-in agent hands a slow file system over to its script, but a
 * driver has none, and its failed stop gets the node fenced. So these calls wait for a disk that is busy with a checkpoint or
 * a crash recovery, and never for the file system of another resource.
 */
import * as host from '../host/host-files.ts';

const run = host.fileCalls(120_000);

export const fileStatus = (path: string) => host.fileStatus(path, run);
export const canonicalPath = (path: string) => host.canonicalPath(path, run);
export const listDirectory = (path: string, countMax: number) => host.listDirectory(path, countMax, run);
export const readSmallFile = (path: string): Promise<host.SmallFile | null> => host.readSmallFile(path, run);
