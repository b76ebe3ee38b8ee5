/** Times Pacemaker's `crm_simulate` on a CIB, from process startup until the transition graph is written. */
import { execFileSync, spawnSync } from 'node:child_process';

const PROGRAM = 'crm_simulate';
const PACKAGE = 'pacemaker-cli-utils';
const RUNS_MAX = 5;
const MEASURED_MS = 10_000;

const isInstalled = (): boolean => spawnSync(PROGRAM, ['--version'], { stdio: 'ignore' }).status === 0;

/**
 * True if `crm_simulate` is available. If it is missing and this process runs as root, tries to install it with
 * apt-get.
 */
export function haveCrmSimulate(say: (words: string) => void): boolean {
  if (isInstalled()) return true;
  if (process.getuid?.() !== 0) {
    say(`${PROGRAM} is not installed: install the package ${PACKAGE}, or run this as root`);
    return false;
  }
  say(`installing ${PACKAGE}`);
  // Only the command is needed. RUNLEVEL=1 keeps the package from starting its daemons.
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', RUNLEVEL: '1' };
  const run = (...words: readonly string[]): void => {
    execFileSync('apt-get', [...words], { stdio: 'ignore', env });
  };
  try {
    run('update');
    run('install', '-y', '--no-install-recommends', PACKAGE);
  } catch {
    say(`could not install ${PACKAGE}: the ${PROGRAM} results will be null`);
  }
  return isInstalled();
}

function timed(words: readonly string[], limitMs: number): number | null {
  const began = performance.now();
  const { status } = spawnSync(PROGRAM, [...words], { stdio: 'ignore', timeout: limitMs, killSignal: 'SIGKILL' });
  return status === 0 ? performance.now() - began : null;
}

const median = (values: readonly number[]): number | null =>
  [...values].sort((left, right) => left - right)[values.length >> 1] ?? null;

function measure(words: readonly string[], limitMs: number): number | null {
  const took: number[] = [];
  for (let total = 0; took.length < RUNS_MAX && total < MEASURED_MS;) {
    const ms = timed(words, limitMs);
    if (ms === null) return null;
    took.push(ms);
    total += ms;
  }
  return median(took);
}

/** Returns the startup time of `crm_simulate`, which is included in each of its measurements. */
export const startMs = (): number | null => measure(['--version'], 10_000);

/**
 * Returns the median time that `crm_simulate` takes for the CIB in `file`, or `null` if it fails or exceeds `limitMs`.
 */
export const crmSimulateMs = (file: string, limitMs: number): number | null =>
  measure(['--run', '--quiet', '--xml-file', file, '--save-graph', '/dev/null'], limitMs);
