/**
 * Keeps this process's program and libraries in memory (mlock(2), decision 0096). Under memory pressure the kernel would
 * otherwise evict them, and the process would wait for the disk to run its own code.
 *
 * Anonymous memory stays unlocked: V8 releases pages with madvise(2), which fails on locked pages and aborts the process.
 */
import { readFile } from 'node:fs/promises';
import type { Log } from '@nyx/foundation';
import { errorText } from './availability.ts';
import { cLibrary } from './c-library.ts';

/** A readable mapping of a file in proc_pid_maps(5). */
const FILE_MAPPING = /^(?<start>[\da-f]+)-(?<end>[\da-f]+) r\S+ \S+ \S+ \d+ +(?<path>\/.*)$/gmu;

/** Locks the mappings that are not among `known`. Returns all mappings, and the files that the kernel refused. */
async function lockNewMappings(known: ReadonlySet<string>) {
  const { mlock } = await cLibrary();
  const mappings = [...(await readFile('/proc/self/maps', 'utf8')).matchAll(FILE_MAPPING)];
  const refused: string[] = [];
  for (const [, start, end, path = ''] of mappings.filter(([line]) => !known.has(line))) {
    const address = BigInt(`0x${start}`);
    if ((await mlock(address, BigInt(`0x${end}`) - address)) !== 0) refused.push(path);
  }
  return { known: new Set(mappings.map(([line]) => line)), refused };
}

/**
 * Locks the mapped files, and every `intervalMs` those that were loaded since, such as glibc's name service modules.
 * Resolves after the first pass. Never rejects: the first failure is logged as a warning. Children inherit no lock.
 */
export function keepMappedFilesLocked(log: Log, intervalMs: number): Promise<void> {
  let known: ReadonlySet<string> = new Set();
  let hasWarned = false;
  const warn = (reason: string): void => {
    if (!hasWarned)
      log.log('warn', 'cannot lock the ring process in memory, so memory pressure can get this node fenced', {
        reason,
      });
    hasWarned = true;
  };
  const pass = async (): Promise<void> => {
    try {
      const outcome = await lockNewMappings(known);
      known = outcome.known;
      const [path] = outcome.refused;
      if (path) warn(`mlock failed for ${path}; nyxd needs CAP_IPC_LOCK, or a memlock limit of 256 MiB`);
    } catch (error) {
      warn(errorText(error));
    }
    setTimeout(() => void pass(), intervalMs).unref();
  };
  return pass();
}
