/**
 * Where something is mounted, as `/proc/self/mountinfo` (proc(5)) says, without touching what is mounted: a file
 * system that does not answer any more would hold up whoever asks.
 */
import { readFileSync } from 'node:fs';
import { realpath } from 'node:fs/promises';

const unescapeOctal = (text: string): string =>
  Buffer.from(
    text.replaceAll(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8))),
    'latin1',
  ).toString();

/** Where something is mounted, in the order in which it was; a place with several mounts is there as often. */
export function readMountPoints(table: string): readonly string[] {
  return table.split('\n').flatMap((line) => {
    const mountPoint = line.split(' ')[4];
    return mountPoint === undefined ? [] : [unescapeOctal(mountPoint)];
  });
}

export const mountPoints = (): readonly string[] => readMountPoints(readFileSync('/proc/self/mountinfo', 'latin1'));

/** Each directory is resolved once at a time: one on a disk that does not answer holds up no more than that. */
const resolving = new Map<string, Promise<string>>();

/** The directory without symbolic links, as the kernel names mount points. One that is mounted under its own name is not touched. */
export async function mountPointOf(directory: string): Promise<string> {
  if (mountPoints().includes(directory)) return directory;
  const known = resolving.get(directory);
  if (known) return known;
  const resolved = realpath(directory)
    .catch(() => directory)
    .finally(() => resolving.delete(directory));
  resolving.set(directory, resolved);
  return resolved;
}
