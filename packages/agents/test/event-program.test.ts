import { expect, test } from 'vitest';
import { EventProgram } from '../src/io/event-program.ts';
import { isAlive, until } from './agent-fixture.ts';

test('restarts a program that exits, reports the gap, and kills the program on stop', async () => {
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
  await until('its exit is detected', () => !program.isRunning);
  await until('it runs again', () => pids.length === 2);
  expect([program.isRunning, gaps]).toEqual([true, 1]);
  program.stop();
  await until('the second one is gone', () => !isAlive(pids[1] ?? 0));
  expect(program.isRunning).toBe(false);
});

test('tolerates a program that is not installed', async () => {
  const program = new EventProgram(['nyx-no-such-program'], { onLine: () => {}, onResumed: () => {} });
  program.start();
  await until('the failure is detected', () => !program.isRunning);
  program.stop();
});
