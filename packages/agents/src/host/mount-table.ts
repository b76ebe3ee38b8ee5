/**
 * Reads the mount table from `/proc/self/mountinfo` (proc(5)). It never accesses the mounted file systems, because a
 * hung one would block the caller.
 */
import { RecentResults } from '@nyx/foundation';
import { canonicalPath } from './host-files.ts';
import { readKernelFile } from './kernel-files.ts';

export interface Mount {
  readonly mountPoint: string;
  /**
   * The file system's `MAJOR:MINOR`, shared by all its mounts. For btrfs this is not the number of the block device.
   */
  readonly fileSystem: string;
  /** The device as passed to `mount`. For a bind mount, this is the source of the underlying file system. */
  readonly source: string;
}

const unescapeOctal = (text: string): string =>
  !/[\\\x80-\xff]/.test(text)
    ? text
    : Buffer.from(
        text.replaceAll(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8))),
        'latin1',
      ).toString();

/** One operation consults the table about ten times, and it changes at most once meanwhile. */
const parsed = new RecentResults<readonly Mount[]>(1);

/**
 * Returns the mounts in the manager's namespace, oldest first. Throws if the table cannot be read, because an empty
 * list would mean that nothing is mounted.
 */
export function mounts(): readonly Mount[] {
  const table = readKernelFile('/proc/self/mountinfo');
  if (table === '') throw new Error('/proc/self/mountinfo cannot be read');
  return parsed.get(table) ?? parsed.keep(table, mountsIn(table));
}

function mountsIn(table: string): readonly Mount[] {
  return table
    .trimEnd()
    .split('\n')
    .map((line) => {
      const fields = line.split(' ');
      const [, , fileSystem = '', , mountPoint = ''] = fields;
      const source = fields[fields.indexOf('-') + 2] ?? '';
      return { mountPoint: unescapeOctal(mountPoint), fileSystem, source: unescapeOctal(source) };
    });
}

/** True if something is mounted at `mountPoint`, which must not contain symbolic links. */
export const isMounted = (mountPoint: string): boolean => mounts().some((each) => each.mountPoint === mountPoint);

/**
 * Returns the directory with symbolic links resolved, as it appears in the mount table. A directory that is already
 * listed there is not accessed. Rejects with `Unresponsive` if a file system hangs.
 */
export const mountPointOf = async (directory: string): Promise<string> =>
  isMounted(directory) ? directory : ((await canonicalPath(directory)) ?? directory);
