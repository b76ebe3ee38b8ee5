/**
 * `pnpm gen [--check]`: runs every generator of the workspace, each in its own process. With `--check`, nothing is
 * written, and the exit status is 1 if a generated file is out of date.
 * Before 1.0.0, `--reset` accepts incompatible changes of the stable interfaces.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));
const GENERATORS = [
  'packages/foundation/tools/generate-error-reference.ts',
  'tools/generate/event-reference.ts',
  'tools/generate/stable-interfaces.ts',
  'tools/generate/state-diagrams.ts',
];

const statuses = GENERATORS.map((generator) => {
  const run = spawnSync(process.execPath, [ROOT + generator, ...process.argv.slice(2)], { stdio: 'inherit' });
  return run.status ?? 1;
});
process.exit(Math.max(...statuses));
