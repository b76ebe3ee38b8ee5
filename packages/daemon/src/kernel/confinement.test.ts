/** Runs code in a confined process, as an attacker who controls the listener would. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';

const account = process.getuid?.() === 0 ? { uid: 65_524, gid: 65_524 } : null;

const confined = (code: string): string[] => [
  '--input-type=module',
  '--eval',
  `import { confine, executeRestricted } from '${new URL('./confinement.ts', import.meta.url)}';
  const confinement = { account: ${JSON.stringify(account)}, parentPid: process.ppid };
  if (!process.argv.includes('restricted')) await executeRestricted(confinement, 'restricted');
  await confine(confinement);
  const print = (value) => fs.writeSync(1, value + ' ');
  ${code}`,
];

function run(code: string) {
  const result = spawnSync(process.execPath, confined(code), {
    encoding: 'utf8',
    timeout: 60_000,
    killSignal: 'SIGKILL',
  });
  expect(result.error).toBeUndefined();
  return result;
}

it('cannot open files, start programs, send signals or datagrams, or regain privileges', () => {
  const attempts = [
    "fs.openSync('/etc/passwd')",
    "fs.promises.open('/etc/passwd')",
    "child_process.execFileSync('/bin/true', { stdio: 'inherit' })",
    'process.kill(process.pid, 0)',
    "events.once(dgram.createSocket('udp4').bind(), 'listening')",
    'process.setuid(0)',
  ];
  const code = attempts.map((attempt) => `try { await ${attempt}; print('done') } catch ({ code }) { print(code) }`);
  expect(run(`${code.join('\n')} process.exit()`).stdout).toBe('EPERM '.repeat(attempts.length));
});

it.each([
  ['buffers', 'Buffer.allocUnsafe(2 ** 25)'],
  ['heap', 'new Array(2 ** 22).fill(0)'],
])('ends before it holds 512 MiB of %s', (_, allocation) => {
  const { stdout, status } = run(`const held = []; while (held.length < 16) print(held.push(${allocation}));`);
  expect(stdout).toMatch(/^1 2 3 4 /);
  expect(stdout).not.toContain('16');
  expect(status).not.toBe(0);
});

it('ends with its parent, even if it hangs', async () => {
  const hang = "print('ready'); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);";
  const parent = spawn('sh', ['-c', '"$@"; exit', 'sh', process.execPath, ...confined(hang)]);
  await once(parent.stdout, 'data');
  parent.kill('SIGKILL');
  // The pipes close only when the confined process has ended too.
  expect(await once(parent, 'close')).toEqual([null, 'SIGKILL']);
});
