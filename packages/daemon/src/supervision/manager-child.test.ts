import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { MANAGER_ENVIRONMENT } from './manager-child.ts';

/** Returns the number of glibc's arenas in a process whose pool threads and worker have allocated memory. */
function arenasWith(variables: object): number {
  const program = `
    const [{ pbkdf2 }, { once }, { promisify }, { Worker }, koffi] = await Promise.all(
      ['node:crypto', 'node:events', 'node:util', 'node:worker_threads', 'koffi'].map((name) => import(name)));
    await Promise.all(Array.from({ length: 32 }, () => promisify(pbkdf2)('a', 'b', 1000, 8, 'sha256')));
    await once(new Worker('', { eval: true }), 'exit');
    koffi.default.load('libc.so.6').func('void malloc_stats()')();`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
    cwd: import.meta.dirname,
    env: { ...variables },
    encoding: 'utf8',
    timeout: 60_000,
  });
  return stderr.match(/^Arena \d+:/gm)?.length ?? 0;
}

it('lets each thread of the manager reuse the memory that the others have freed', () => {
  expect(arenasWith({})).toBeGreaterThan(1);
  expect(arenasWith(MANAGER_ENVIRONMENT)).toBe(1);
});
