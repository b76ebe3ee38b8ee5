import { closeSync, constants, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HostProcesses, ProcessCommand, ProcessEnd, StartProcess } from '@nyx/agents';
import { assert } from '@nyx/foundation';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { lightProcesses } from './light-processes.ts';

const PATH = '/usr/bin:/bin';
const directory = mkdtempSync(join(tmpdir(), 'nyx-processes-'));
let start: StartProcess;
let openPipe: HostProcesses['openPipe'];

beforeAll(async () => {
  const processes = await lightProcesses();
  assert(processes.isAvailable, 'this host has the GNU C library');
  start = processes.port.start;
  openPipe = processes.port.openPipe;
});
afterAll(() => rmSync(directory, { recursive: true }));

const QUIET = { environment: { PATH }, stdinFd: null } as const;

interface Run {
  readonly pid: number | undefined;
  readonly end: ProcessEnd;
  readonly stdout: string;
  readonly stderr: string;
}

async function run(command: Partial<ProcessCommand> & Pick<ProcessCommand, 'file' | 'args'>): Promise<Run> {
  const [out, err] = ['stdout', 'stderr'].map((name) => join(directory, name)) as [string, string];
  const [stdoutFd, stderrFd] = [openSync(out, 'w'), openSync(err, 'w')];
  try {
    const { promise, resolve } = Promise.withResolvers<ProcessEnd>();
    const pid = await start({ environment: { PATH }, stdinFd: null, stdoutFd, stderrFd, ...command }, resolve);
    return { pid, end: await promise, stdout: readFileSync(out, 'utf8'), stderr: readFileSync(err, 'utf8') };
  } finally {
    closeSync(stdoutFd);
    closeSync(stderrFd);
  }
}

const shell = (script: string): Promise<Run> => run({ file: '/bin/sh', args: ['-c', script] });

describe('a process started with posix_spawn', () => {
  it('starts although hundreds of others are being started', async () => {
    const stdoutFd = openSync('/dev/null', 'w');
    const command = { ...QUIET, file: '/bin/true', args: [], stdoutFd, stderrFd: stdoutFd };
    const ends = await Promise.all(
      Array.from({ length: 400 }, () => new Promise<ProcessEnd>((onEnd) => void start(command, onEnd))),
    );
    closeSync(stdoutFd);
    expect(ends.filter(({ error }) => error !== null)).toEqual([]);
  });

  it('runs in its own session in / and inherits only the given environment and descriptors', async () => {
    const secretFd = openSync(join(directory, 'other'), constants.O_CREAT | constants.O_RDWR);
    const { pid, stdout, stderr, end } = await run({
      file: 'sh',
      args: ['-c', 'echo $(ps -o sid= $$) $(pwd) "$WORD"; env | sort; ls /proc/self/fd; cat; echo said >&2', 'ignored'],
      environment: { PATH, WORD: 'a b' },
    });
    closeSync(secretFd);
    expect(end).toEqual({ error: null, exitCode: 0, signal: null });
    expect(stderr).toBe('said\n');
    // Descriptor 3 is the directory that `ls` itself opens.
    expect(stdout).toBe(`${pid} / a b\nPATH=${PATH}\nPWD=/\nWORD=a b\n0\n1\n2\n3\n`);
  });

  it('reads standard input from the given descriptor', async () => {
    const path = join(directory, 'input');
    writeFileSync(path, 'parameters');
    const stdinFd = openSync(path, 'r');
    const { stdout } = await run({ file: 'cat', args: [], stdinFd });
    closeSync(stdinFd);
    expect(stdout).toBe('parameters');
  });

  it('starts with no signals blocked or ignored', async () => {
    const { stdout } = await shell('grep -E "^Sig(Blk|Ign)" /proc/self/status | tr -d "\\t"');
    expect(stdout).toBe('SigBlk:0000000000000000\nSigIgn:0000000000000000\n');
  });

  it.each([
    ['its exit code', 'exit 7', { exitCode: 7, signal: null }],
    ['the signal that ended it', 'kill -TERM $$', { exitCode: null, signal: 'SIGTERM' }],
  ])('reports %s', async (_, script, end) => {
    expect((await shell(script)).end).toEqual({ error: null, ...end });
  });

  it('reports every exit when many processes exit at once', async () => {
    const fd = openSync('/dev/null', 'r+');
    const codes = Array.from({ length: 40 }, (_, code) => code);
    const ends = codes.map((code) => {
      const { promise, resolve } = Promise.withResolvers<ProcessEnd>();
      const args = ['-c', `exit ${code}`];
      void start({ file: 'sh', args, environment: { PATH }, stdinFd: null, stdoutFd: fd, stderrFd: fd }, resolve);
      return promise;
    });
    expect(await Promise.all(ends)).toEqual(codes.map((exitCode) => ({ error: null, exitCode, signal: null })));
    closeSync(fd);
  });

  it('runs under /bin/sh if the script has no shebang line', async () => {
    const path = join(directory, 'plain-script');
    writeFileSync(path, 'echo "$0 $1"\n', { mode: 0o755 });
    expect((await run({ file: path, args: ['start'] })).stdout).toBe(`${path} start\n`);
  });

  it.each([
    ['the program does not exist', { file: 'no-such-program', args: [] }, 'ENOENT'],
    ['the file is not executable', { file: '/etc/passwd', args: [] }, 'EACCES'],
    ['a parameter contains a NUL byte', { file: 'true', args: [], environment: { PATH, WORD: 'a\0b' } }, 'EINVAL'],
  ])('fails to start if %s', async (_, command, code) => {
    const { pid, end } = await run(command);
    expect(pid).toBeUndefined();
    expect(end.error).toMatchObject({ code });
  });

  it('closes its pipe on exit even if another process was started meanwhile', async () => {
    const { readFd, writeFd } = openPipe();
    const nullFd = openSync('/dev/null', 'r+');
    const beside = await start({ ...QUIET, file: 'sleep', args: ['60'], stdoutFd: nullFd, stderrFd: nullFd }, () => {});
    const { end } = await run({ file: '/bin/sh', args: ['-c', 'echo said >/dev/stdout'], stdoutFd: writeFd });
    closeSync(writeFd);
    closeSync(nullFd);
    expect(end).toMatchObject({ exitCode: 0 });
    expect(readFileSync(readFd, 'utf8')).toBe('said\n');
    closeSync(readFd);
    if (beside !== undefined) process.kill(beside);
  });
});
