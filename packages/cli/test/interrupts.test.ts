import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';

const FINISHED = 42;
/** After the abort, the work writes to its closed output, and outlasts the time that an ordinary command gets. */
const PROGRAM = `
import { setTimeout as delay } from 'node:timers/promises';
import { withInterrupts, withoutSuddenExit } from '${new URL('../src/terminal/interrupts.ts', import.meta.url)}';
process.exitCode = await withInterrupts((signal) => withoutSuddenExit(async () => {
  process.stdout.write('begun');
  while (!signal.aborted) await delay(10);
  process.stdout.write('taking it back');
  await delay(400);
  return ${FINISHED};
}));`;

it.each(['SIGINT', 'SIGTERM'] as const)('work that must finish survives a lost terminal and %s', async (signal) => {
  const child = spawn(process.execPath, ['--input-type=module', '--eval', PROGRAM]);
  await once(child.stdout, 'data');
  child.stdout.destroy();
  child.stderr.destroy();
  child.kill('SIGHUP');
  child.kill(signal);
  expect(await once(child, 'exit')).toEqual([FINISHED, null]);
});
