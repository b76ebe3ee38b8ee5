/**
 * Provides the Docker engine for the containers: the host's running engine, or else one that lives only for this run.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

/** The directory that keeps Docker images between test runs when the test starts its own Docker engine. */
export const DIRECTORY = '/var/tmp/nyx-chaos';
const START_DEADLINE_MS = 120_000;
const POLL_MS = 250;
const BASE = 'nyx-debian:13';
const DEBIAN_ROOT = join(import.meta.dirname, '..', 'namespaces', 'debian-root.sh');

/** The real-time budget of all containers together. The file exists if the kernel needs one, and `engine.sh` runs the engine. */
const REAL_TIME_BUDGET = '/sys/fs/cgroup/cpu/nyx-chaos/cpu.rt_runtime_us';

/**
 * Returns the real-time budget of each of `count` containers, in microseconds per second, or `undefined` if the kernel
 * needs no budget.
 */
export const realTimeOfEach = (count: number): number | undefined =>
  existsSync(REAL_TIME_BUDGET) ? Math.floor(Number(readFileSync(REAL_TIME_BUDGET, 'utf8')) / count) : undefined;

const docker = (...words: string[]): boolean => spawnSync('docker', words, { stdio: 'ignore' }).status === 0;

/**
 * Starts Docker unless it is running, and returns a function that undoes the start. The end of this process undoes it too,
 * unless `isKept` is set. Rejects if Docker cannot be started.
 */
export async function startEngine(directory: string, isKept = false): Promise<() => Promise<void>> {
  if (docker('info')) return async () => {};
  mkdirSync(directory, { recursive: true });
  const log = openSync(join(directory, 'dockerd.log'), 'w');
  const engine = ['sh', join(import.meta.dirname, 'engine.sh'), directory];
  const daemon = spawn('setpriv', ['--pdeathsig', isKept ? 'clear' : 'TERM', ...engine], {
    stdio: ['ignore', log, log],
  });
  const ended = new Promise<string>((resolve) => {
    daemon.once('error', (error) => resolve(error.message));
    daemon.once('exit', (status) => resolve(`it exited with status ${status}`));
  });
  for (const startedMs = performance.now(); !docker('info');) {
    const reason = await Promise.race([ended, pause(POLL_MS, null)]);
    if (reason !== null || performance.now() - startedMs > START_DEADLINE_MS)
      throw new Error(
        `cannot start dockerd (package docker.io): ${reason ?? 'no response'}; see ${directory}/dockerd.log`,
      );
  }
  return async () => {
    daemon.kill('SIGTERM');
    await ended;
  };
}

/** Returns the base image for the nodes. It is the root of the Debian 13 test hosts, so no image registry is needed. */
export function baseImage(): string {
  if (docker('image', 'inspect', BASE)) return BASE;
  const build = 'root=$(sh "$0" trixie) && tar -C "$root" -c . | docker import - "$1"';
  execFileSync('bash', ['-o', 'pipefail', '-c', build, DEBIAN_ROOT, BASE], { stdio: ['ignore', 'ignore', 'inherit'] });
  return BASE;
}
