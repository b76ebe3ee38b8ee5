/**
 * Builds Nyx as it is installed in production, for benchmarks: bundled, which uses less memory than running from
 * source, and with the launchers and options of `deploy/install`.
 */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireCommand } from './system-command.ts';

const REPOSITORY = realpathSync(join(import.meta.dirname, '..', '..'));

/**
 * Installs Nyx into a temporary directory that the nodes can see and that is removed when this process exits. Returns
 * the directory that contains `nyxd` and `nyxctl`.
 */
export async function layOutInstalled(): Promise<string> {
  const parent = join(REPOSITORY, '.cache');
  mkdirSync(parent, { recursive: true });
  const root = mkdtempSync(join(parent, 'installed-'));
  process.on('exit', () => rmSync(root, { recursive: true, force: true }));
  await requireCommand(join(REPOSITORY, 'deploy/install'), [root]);
  const programs = join(root, 'usr/sbin');
  for (const launcher of [join(programs, 'nyxd'), join(programs, 'nyxctl')]) {
    writeFileSync(launcher, readFileSync(launcher, 'utf8').replaceAll('/usr/lib/nyx', `'${root}'/usr/lib/nyx`));
  }
  return programs;
}
