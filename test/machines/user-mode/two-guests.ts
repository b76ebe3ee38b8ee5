/**
 * Runs a test on two user-mode Linux guests. The test gets its own network, mount and PID namespaces, so it leaves
 * nothing behind even if it is killed. The guests' kernels run unprivileged.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { installPackages } from '../../../tools/lab/packages.ts';
import { failureCount } from '../findings.ts';
import { ensureSshKey, missingPackages, run } from '../image.ts';
import type { Pair } from '../machine.ts';
import { PowerControl } from '../power-control.ts';
import { hasPrerequisites, runScenario } from '../scenarios.ts';
import { buildInstalledDisk, buildRootDisk } from './disks.ts';
import { Guest } from './guest.ts';
import { ALL_GUEST_NAMES, createNetworks } from './networks.ts';

const TOOLS = {
  'linux.uml': 'user-mode-linux',
  'systemd-sysusers': 'systemd',
  mke2fs: 'e2fsprogs',
  ip: 'iproute2',
  ssh: 'openssh-client',
  curl: 'curl',
  openssl: 'openssl',
  ipmi_sim: 'openipmi',
};
const POWER_PORT = 8000;
/** A directory in memory that only this test sees. */
export const SCRATCH = '/run/nyx-guests';

/** Replaces this process with the same program in new namespaces. The shell is process 1, and reaps orphans. */
function enterNamespaces(): never {
  const options = ['--net', '--pid', '--mount-proc', '--kill-child'];
  const words = ['unshare', ...options, 'sh', '-c', 'trap : INT; "$@"; exit', 'sh', ...process.argv];
  process.execve?.('/usr/bin/unshare', words, { ...process.env, NYX_GUEST_NAMESPACES: '1' });
  throw new Error('user-mode Linux needs a Linux host');
}

/**
 * Boots two guests, which also have the Debian `packages`, and runs `scenario`. Returns the exit code: 0 on success, 1 if a
 * check failed, 3 if a prerequisite is missing. The calling program is started a second time, so it must have no side effects
 * before this call. The `client` is a third guest, which is off until the scenario powers it on.
 */
export async function runOnTwoGuests(
  scenario: (guests: Pair<Guest>, client: Guest) => Promise<void>,
  packages: readonly string[] = [],
): Promise<number> {
  const missing = missingPackages(TOOLS);
  if (missing.length > 0 && process.getuid?.() === 0) await installPackages(missing);
  if (!hasPrerequisites(missingPackages(TOOLS))) return 3;
  // The first build needs the host's network.
  const sshKey = ensureSshKey();
  const cachedDisk = buildRootDisk(sshKey, packages);
  if (process.env.NYX_GUEST_NAMESPACES === undefined) enterNamespaces();
  run('mount', ['--mkdir', '-t', 'tmpfs', '-o', 'mode=755', 'guests', SCRATCH]);
  // The unprivileged kernels may have no access to the repository or to the host's /dev/net/tun.
  const [rootDisk, productDisk, tun] = [join(SCRATCH, 'root'), join(SCRATCH, 'product'), join(SCRATCH, 'tun')];
  writeFileSync(rootDisk, '');
  run('mount', ['--bind', '--read-only', cachedDisk, rootDisk]);
  run('mknod', ['--mode=666', tun, 'c', '10', '200']);
  run('mount', ['--bind', tun, '/dev/net/tun']);
  createNetworks();
  buildInstalledDisk(productDisk);
  const guestAt = (index: number, name: string): Guest =>
    new Guest({ name, index, directory: join(SCRATCH, name), rootDisk, productDisk, sshKey, powerPort: POWER_PORT });
  const guests = [guestAt(0, ALL_GUEST_NAMES[0]), guestAt(1, ALL_GUEST_NAMES[1])] as const;
  const client = guestAt(2, ALL_GUEST_NAMES[2]);
  const power = new PowerControl(POWER_PORT);
  for (const guest of guests) power.take(guest);
  await runScenario(guests, async () => {
    await Promise.all(guests.map((guest) => guest.plugIn()));
    await scenario(guests, client);
  });
  await Promise.all([...guests, client].map((guest) => guest.unplug()));
  power.close();
  return failureCount() > 0 ? 1 : 0;
}
