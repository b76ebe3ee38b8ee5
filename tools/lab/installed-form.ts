/**
 * Nyx as hosts have it, for nodes of the lab that are measured: in bundles, which need less memory than the sources, and with the options
 * and launchers of `deploy/install`.
 */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireCommand } from './system-command.ts';

const REPOSITORY = realpathSync(join(import.meta.dirname, '..', '..'));

/** Lays these sources out where nodes see them, until this process ends. Resolves with the directory of `nyxd` and `nyxctl`. */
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
