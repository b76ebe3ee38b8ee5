/** Puts Nyx, its configuration and its key on a virtual machine, as they are on an installed one. */
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CACHE, REPOSITORY } from './image.ts';
import type { VirtualMachine } from './virtual-machine.ts';

// Without hardware acceleration a second of the machine's work may take a minute.
const SLOW_MACHINE = `[Service]
TimeoutStartSec=20min
Environment=NYX_RESTART_WITHIN=10min
`;

/** Lays the package where root finds it after logging in. */
export async function bringPackage(machine: VirtualMachine): Promise<void> {
  await machine.must('mount -o ro /dev/vdb /mnt && cp /mnt/nyx_*.deb . && umount /mnt');
  await machine.write('/etc/systemd/system/nyxd.service.d/slow.conf', SLOW_MACHINE);
}

/** The service is not started. */
export async function installNyx(machine: VirtualMachine, configuration: string, key: Buffer): Promise<void> {
  await bringPackage(machine);
  await machine.must('apt-get install --yes ./nyx_*.deb');
  await machine.write('/etc/nyx/nyx.yaml', configuration);
  await machine.must('base64 -d | install -m 600 /dev/stdin /etc/nyx/cluster.key', key.toString('base64'));
}

/** A key made as people make one, by this source tree's own nyxctl. */
export function clusterKey(): Buffer {
  const file = join(CACHE, `key-${process.pid}`);
  execFileSync(process.execPath, [join(REPOSITORY, 'packages/cli/src/nyxctl.ts'), 'keygen', '--out', file]);
  const key = readFileSync(file);
  rmSync(file);
  return key;
}
