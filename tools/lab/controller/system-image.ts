/** Builds the image for system disks that also hold a node's programs: Debian with nginx, the agents, Pacemaker and Nyx. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { findProgram, installPackages } from '../packages.ts';
import { requireCommand } from '../system-command.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..', '..');

/** The guests' root disk has links in place of Nyx. */
const INSTALL = `mount -n -o loop "$1" "$2"
rm "$2/usr/lib/nyx" "$2/usr/sbin/nyxd" "$2/usr/sbin/nyxctl"
mkdir -p "$2/usr/local/sbin"
"$3/deploy/install" "$2"
umount -n "$2"`;

/**
 * Returns the path of an image with the installed form of this source tree. It is removed when this process exits. Needs
 * root, and apt's mirror the first time.
 */
export async function buildSystemImage(): Promise<string> {
  if (findProgram('linux.uml') === null) await installPackages(['user-mode-linux']);
  const output = await requireCommand(process.execPath, [join(REPOSITORY, 'test/machines/product-root-disk.ts')]);
  const debian = output.trim().split('\n').at(-1) ?? '';
  const directory = mkdtempSync(join(REPOSITORY, '.cache', 'system-'));
  process.on('exit', () => rmSync(directory, { recursive: true, force: true }));
  const [image, root] = [join(directory, 'image'), join(directory, 'root')];
  mkdirSync(root);
  await requireCommand('cp', ['--sparse=always', debian, image]);
  await requireCommand('unshare', ['--mount', 'sh', '-ec', INSTALL, 'sh', image, root, REPOSITORY]);
  return image;
}
