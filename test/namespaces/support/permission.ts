/**
 * Checks whether this machine can run lab nodes. If it cannot, the reason is printed once and the tests are skipped.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { missingPackages } from '../../../tools/lab/packages.ts';

function reasonAgainst(): string | null {
  const missing = missingPackages();
  if (missing.length > 0) return `the packages ${missing.join(', ')} are missing (pnpm lab packages --install)`;
  const user = process.getuid?.() === 0 ? [] : ['--user', '--map-root-user'];
  const tried = spawnSync('unshare', [...user, '--mount', '--net', '--pid', '--fork', 'true']);
  return tried.status === 0 ? null : `this user cannot create namespaces: ${String(tried.stderr).trim()}`;
}

const reason = reasonAgainst();
if (reason !== null) process.stderr.write(`namespace tests are skipped: ${reason}\n`);

/** True where the namespace tests can run. */
export const canMakeNodes = reason === null;

/** True where the nodes can have system disks, which are loop devices. */
export const canMakeDisks = canMakeNodes && process.getuid?.() === 0 && existsSync('/dev/loop-control');

function reasonAgainstSoftware(): string | null {
  if (process.getuid?.() !== 0) return 'the databases need their own user ids, which only root can map into the lab';
  const missing = missingPackages(true);
  return missing.length === 0
    ? null
    : `the packages ${missing.join(', ')} are missing (pnpm lab packages --install --software)`;
}

const softwareReason = canMakeNodes ? reasonAgainstSoftware() : null;
if (softwareReason !== null) process.stderr.write(`tests with databases and Apache are skipped: ${softwareReason}\n`);

/** True where the nodes can also run Debian's databases and Apache. */
export const canRunSoftware = canMakeNodes && softwareReason === null;
