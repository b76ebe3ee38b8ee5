/** The Docker that the containers run in: that of the machine, or one that is started for this run and ends with it. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

/** Docker keeps its images here between runs, where the machine has none of its own. */
export const DIRECTORY = '/var/tmp/nyx-chaos';
const START_DEADLINE_MS = 120_000;
const POLL_MS = 250;
const SOCKET = '/var/run/docker.sock';
const BASE = 'debian:12';
/** What a machine without an image registry makes its base of. */
const OWN_BASE = 'nyx-debian:12';

/** Where the kernel hands out processor time by group, in its older way: there all containers together would have the share of one program, and none of real time. */
const CONTROLLER = '/sys/fs/cgroup/cpu';
const GROUP = 'nyx-chaos';
/** Of 1024, what a group has by itself. */
const SHARES = 16_384;
const REAL_TIME_US = 900_000;

/** Makes the group of the containers. Returns what tells Docker of it. */
function controlGroup(): readonly string[] {
  if (!existsSync(join(CONTROLLER, 'cpu.shares'))) return [];
  const group = join(CONTROLLER, GROUP);
  mkdirSync(group, { recursive: true });
  writeFileSync(join(group, 'cpu.shares'), String(SHARES));
  if (existsSync(join(group, 'cpu.rt_runtime_us')))
    writeFileSync(join(group, 'cpu.rt_runtime_us'), String(REAL_TIME_US));
  return ['--cgroup-parent', `/${GROUP}`];
}

/** How much real time each of `count` containers may have in a second, in microseconds; `undefined` where that needs no permission. */
export const realTimeOfEach = (count: number): number | undefined =>
  existsSync(join(CONTROLLER, GROUP, 'cpu.rt_runtime_us')) ? Math.floor(REAL_TIME_US / count) : undefined;

const docker = (...words: string[]): boolean => spawnSync('docker', words, { stdio: 'ignore' }).status === 0;

/** Resolves with what ends the engine again. Rejects where there is none and none can be started. */
export async function startEngine(directory: string): Promise<() => Promise<void>> {
  if (docker('info')) return async () => {};
  mkdirSync(directory, { recursive: true });
  const log = openSync(join(directory, 'dockerd.log'), 'w');
  const daemon = spawn(
    'dockerd',
    [
      ...['--data-root', join(directory, 'data'), '--exec-root', '/run/nyx-chaos'],
      ...['--pidfile', join(directory, 'pid'), '--host', `unix://${SOCKET}`],
      ...controlGroup(),
    ],
    { stdio: ['ignore', log, log] },
  );
  const ended = new Promise<string>((resolve) => {
    daemon.once('error', (error) => resolve(error.message));
    daemon.once('exit', (status) => resolve(`it ended with status ${status}`));
  });
  for (const startedMs = performance.now(); !docker('info'); ) {
    const reason = await Promise.race([ended, pause(POLL_MS, null)]);
    if (reason !== null || performance.now() - startedMs > START_DEADLINE_MS)
      throw new Error(
        `dockerd does not run (package docker.io): ${reason ?? 'it does not answer'}; see ${directory}/dockerd.log`,
      );
  }
  return async () => {
    daemon.kill('SIGTERM');
    await ended;
  };
}

/** The image that nodes are built on: Debian's own, or where no registry has it one made of Debian's packages. */
export function baseImage(): string {
  for (const image of [BASE, OWN_BASE]) if (docker('image', 'inspect', image)) return image;
  if (docker('pull', BASE)) return BASE;
  const root = mkdtempSync(join(existsSync('/var/tmp') ? '/var/tmp' : tmpdir(), 'nyx-debian-'));
  try {
    execFileSync('debootstrap', ['--variant=minbase', 'bookworm', root], { stdio: ['ignore', 'ignore', 'inherit'] });
    execFileSync('sh', ['-euc', 'tar -C "$0" -c . | docker import - "$1"', root, OWN_BASE], { stdio: 'ignore' });
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
  return OWN_BASE;
}
