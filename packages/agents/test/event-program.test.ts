import { expect, test } from 'vitest';
import { EventProgram } from '../src/io/event-program.ts';
import { isAlive, until } from './agent-bed.ts';

test('a program that ends is started anew, which is told, and none is left in the end', async () => {
  const pids: number[] = [];
  let gaps = 0;
  const program = new EventProgram(['sh', '-c', 'echo $$; exec sleep 600'], {
    onLine: (line) => pids.push(Number(line)),
    onResumed: () => {
      gaps += 1;
    },
  });
  expect(program.isRunning).toBe(false);
  program.start();
  program.start();
  await until('its first line', () => pids.length === 1);
  process.kill(pids[0] ?? 0, 'SIGKILL');
  await until('its end is noticed', () => !program.isRunning);
  await until('it runs again', () => pids.length === 2);
  expect([program.isRunning, gaps]).toEqual([true, 1]);
  program.stop();
  await until('the second one is gone', () => !isAlive(pids[1] ?? 0));
  expect(program.isRunning).toBe(false);
});

test('a program that this host does not have tells nothing, and disturbs nobody', async () => {
  const program = new EventProgram(['nyx-no-such-program'], { onLine: () => {}, onResumed: () => {} });
  program.start();
  await until('that is noticed', () => !program.isRunning);
  program.stop();
});
