/**
 * Creates the directory in which resource agents find Pacemaker's command-line tools. Each tool is a symlink to
 * `call-manager`, which forwards the call to the manager. Pacemaker tools installed on the host are not touched.
 */

import { rename, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { PROGRAM_NAMES } from '@nyx/crm';
import { ensureOwnDirectory } from '@nyx/foundation/files';

const CALL_MANAGER = fileURLToPath(new URL('../programs/call-manager', import.meta.url));

/** System programs that some agents expect next to Pacemaker's tools, because both are normally in /usr/sbin. */
const SYSTEM_PROGRAMS = ['clvmd', 'cmirrord', 'lvmconf', 'sm-notify'];

/** Creates the symlinks. Each link is replaced atomically, so a running agent never finds one missing. */
export async function layOutPrograms(directory: string): Promise<void> {
  await ensureOwnDirectory(directory, 0o755);
  const targets = [
    ...PROGRAM_NAMES.map((name) => [name, CALL_MANAGER] as const),
    ...SYSTEM_PROGRAMS.map((name) => [name, `/usr/sbin/${name}`] as const),
  ];
  for (const [name, target] of targets) {
    const temporary = join(directory, `.${name}.${process.pid}`);
    await rm(temporary, { force: true });
    await symlink(target, temporary);
    await rename(temporary, join(directory, name));
  }
}
