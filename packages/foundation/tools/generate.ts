/**
 * `pnpm gen [--check]`: runs every generator of the workspace, each in its own process. With `--check`, nothing is
 * written, and the exit status is 1 if a generated file is out of date.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const PACKAGES = fileURLToPath(new URL('../../', import.meta.url));
const GENERATORS = ['foundation/tools/generate-error-reference.ts'];

const statuses = GENERATORS.map((generator) => {
  const run = spawnSync(process.execPath, [PACKAGES + generator, ...process.argv.slice(2)], { stdio: 'inherit' });
  return run.status ?? 1;
});
process.exit(Math.max(...statuses));
