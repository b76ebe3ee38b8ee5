/**
 * Where something is mounted, as `/proc/self/mountinfo` (proc(5)) says, without touching what is mounted: a file
 * system that does not answer any more would hold up whoever asks.
 */
import { canonicalPath } from './host-files.ts';
import { readKernelFile } from './kernel-files.ts';

export interface Mount {
  readonly mountPoint: string;
  /** `MAJOR:MINOR` of the file system, which all of its mounts share. For btrfs it is not the number of the block device. */
  readonly fileSystem: string;
  /** The device as it was given to `mount`. A bind mount has the source of the file system that it shows. */
  readonly source: string;
}

const unescapeOctal = (text: string): string =>
  Buffer.from(
    text.replaceAll(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8))),
    'latin1',
  ).toString();

/** The mounts of the manager's namespace, oldest first. Throws if the table cannot be read: that must not look as if nothing were mounted. */
export function mounts(): readonly Mount[] {
  const table = readKernelFile('/proc/self/mountinfo');
  if (table === '') throw new Error('/proc/self/mountinfo cannot be read');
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

/** Whether something is mounted at `mountPoint`, which has no symbolic links. */
export const isMounted = (mountPoint: string): boolean => mounts().some((each) => each.mountPoint === mountPoint);

/**
 * The directory without symbolic links, as the kernel names mount points. One that is mounted under its own name is not touched.
 * Rejects with `Unresponsive` if a file system hangs.
 */
export const mountPointOf = async (directory: string): Promise<string> =>
  isMounted(directory) ? directory : ((await canonicalPath(directory)) ?? directory);
