import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { runningPrograms } from './host-steps.ts';

test.for([
  ['root', true],
  ['hacluster', true],
  ['nobody', false],
] as const)('the name of a process of %s counts: %s', async ([user, counts], { skip }) => {
  const id = spawnSync('id', ['--user', user], { encoding: 'utf8' });
  skip(process.getuid?.() !== 0 || id.status !== 0);
  const name = `of-${user}`;
  const child = spawn('sh', ['-ec', `printf ${name} >/proc/self/comm; echo; read line`], { uid: Number(id.stdout) });
  onTestFinished(() => void child.kill());
  await once(child.stdout, 'data');
  expect((await runningPrograms()).includes(name)).toBe(counts);
});
