import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const CAP_IPC_LOCK = 1n << 14n;
const capabilities = BigInt(`0x${/^CapEff:\s*(\w+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]}`);
const mayLock =
  (capabilities & CAP_IPC_LOCK) !== 0n && readFileSync('/proc/self/uid_map', 'utf8').includes('4294967295');

function outputAfterLocking(wrapper: readonly string[], rest: string): string {
  const program = `
    const { keepMappedFilesLocked } = await import('./memory-lock.ts');
    await keepMappedFilesLocked({ log: (level) => console.log(level) }, 20);
    ${rest}`;
  const node = [process.execPath, '--expose-gc', '--input-type=module', '--eval', program];
  return execFileSync('env', [...wrapper, ...node], { cwd: import.meta.dirname, encoding: 'utf8', timeout: 60_000 });
}

it.skipIf(!mayLock)('locks all code, also of a library that is loaded later, and lets V8 release its heap', () => {
  const rest = String.raw`
    globalThis.library = (await import('koffi')).default.load('libresolv.so.2');
    const { readFile } = await import('node:fs/promises');
    const code = async () => (await readFile('/proc/self/smaps', 'utf8')).match(/ r-xp .* \/[^]*?VmFlags:.*/g);
    while (!(await code()).every((mapping) => / lo /.test(mapping)));
    Array.from({ length: 1e6 }, () => ({}));
    gc();
    console.log((await code()).join().includes('libresolv'));`;
  expect(outputAfterLocking([], rest)).toBe('true\n');
});

it('warns once and continues if the kernel refuses', () => {
  const unprivileged = mayLock ? ['setpriv', '--bounding-set=-ipc_lock', '--inh-caps=-ipc_lock'] : [];
  expect(outputAfterLocking([...unprivileged, 'prlimit', '--memlock=0'], 'console.log("runs")')).toBe('warn\nruns\n');
});
