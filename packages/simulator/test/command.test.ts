/** Tests that the simulator command has deterministic output and the documented exit statuses. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const MAIN = fileURLToPath(new URL('../src/main.ts', import.meta.url));
const MUTANT = 'safe-delivered-as-agreed';
/** A generous timeout for busy machines. The tests use only virtual time. */
const DEADLINE_MS = 600_000;

const simulate = (...args: readonly string[]): { status: number | null; stdout: string; stderr: string } =>
  spawnSync(process.execPath, [MAIN, ...args], { encoding: 'utf8', maxBuffer: 2 ** 28 });

test.each(['ring', 'cluster'])(
  'a %s simulation gives identical output when repeated, in one process or two',
  (world) => {
    const args = [...(world === 'cluster' ? ['--cluster'] : []), '--seeds', '4', '--from', '11', '--json'];
    const first = simulate(...args);
    expect(first.status).toBe(0);
    expect(JSON.parse(first.stdout)).toMatchObject({ seeds: 4, violations: 0 });
    expect(simulate(...args).stdout === first.stdout).toBe(true);
    expect(simulate(...args, '--jobs', '2').stdout === first.stdout).toBe(true);
  },
  DEADLINE_MS,
);

test(
  'exits with status 1 on a violation and prints how to reproduce it',
  () => {
    const { status, stdout, stderr } = simulate('--mutant', MUTANT, '--seeds', '60', '--until-violation', '--json');
    expect(status).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({ violations: 1 });
    const seed = /^seed (\d+): (.*?): /m.exec(stderr);
    expect(seed?.[2]).toMatch(/^[a-z]/);
    const again = simulate('--mutant', MUTANT, '--seeds', '1', '--from', seed?.[1] ?? '');
    expect(again.status).toBe(1);
    expect(again.stderr).toContain(seed?.[0] ?? 'nothing');
    expect(again.stderr).toMatch(/\d+ of \d+ faults reproduce the violation:/);
    expect(again.stderr).toContain(`replay with: pnpm sim --seed ${seed?.[1]}`);
    const inWorker = simulate('--mutant', MUTANT, '--seeds', '1', '--from', seed?.[1] ?? '', '--jobs', '2');
    expect(inWorker.stdout).toBe(again.stdout);
  },
  DEADLINE_MS,
);

test('exits with status 2 on invalid arguments or an unknown mutant', () => {
  for (const args of [
    ['--seeds', 'many'],
    ['--scenario', 'none'],
    ['--unknown'],
    ['--mutant', 'none'],
    ['--mutants', 'none'],
    ['stray'],
  ]) {
    expect(simulate(...args).status, args.join(' ')).toBe(2);
  }
});

test('prints the usage with --help', () => {
  expect(simulate('--help')).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^Usage: pnpm sim/),
    stderr: '',
  });
});
