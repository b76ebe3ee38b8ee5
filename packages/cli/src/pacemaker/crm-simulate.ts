/**
 * Runs Pacemaker's `crm_simulate` for the import. A CIB contains passwords, so it is passed on standard input, and the
 * copies that the program writes go to a directory that only this user can enter.
 */
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { marked, NyxError } from '@nyx/foundation';
import type { SimulateTransition } from '@nyx/import';
import { OUTPUT_MAX, PROGRAMS } from './host-pacemaker.ts';

export interface SimulatorOptions {
  /** The simulated time, in milliseconds since the Unix epoch. */
  readonly nowMs: number;
  /** The milliseconds by which the local time of the Pacemaker hosts is ahead of UTC. */
  readonly utcOffsetMs: number;
  /** The time for all runs together. */
  readonly limitMs?: number;
  readonly program?: string;
}

/**
 * Returns a function that simulates one transition. It rejects with `NYX_CLI_PACEMAKER_FAILED` if the program is missing,
 * fails or exceeds a limit.
 */
export function crmSimulate(options: SimulatorOptions): SimulateTransition {
  const { nowMs, utcOffsetMs, limitMs = 120_000, program = `${PROGRAMS}/crm_simulate` } = options;
  const signal = AbortSignal.timeout(limitMs);
  const localTime = new Date(nowMs + utcOffsetMs).toISOString().slice(0, 19);
  // The POSIX form needs no time zone files on this host. It counts westward.
  const zone = `LOCAL${utcOffsetMs > 0 ? '-' : '+'}${new Date(Math.abs(utcOffsetMs)).toISOString().slice(11, 19)}`;
  return async (cib, { joined = [], lost = [] }) => {
    const words = [
      ...['--xml-pipe', '--simulate', '--output-as=xml', '--save-output=after.xml'],
      `--set-datetime=${localTime}`,
      ...joined.map((node) => `--node-up=${node}`),
      ...lost.map((node) => `--node-fail=${node}`),
    ];
    let directory: string | undefined;
    try {
      directory = await mkdtemp(join(tmpdir(), 'nyx-import-'));
      // Without the caller's environment, no variable can select a live CIB or a log file.
      const env = { TZ: zone, CIB_shadow_dir: directory };
      const running = promisify(execFile)(program, words, {
        cwd: directory,
        env,
        signal,
        killSignal: 'SIGKILL',
        maxBuffer: OUTPUT_MAX,
      });
      // If the program exits before it has read the CIB, its exit code says why.
      running.child.stdin?.on('error', () => {}).end(cib);
      return { output: (await running).stdout, cib: await readFile(join(directory, 'after.xml'), 'utf8') };
    } catch (cause) {
      const problem = signal.aborted
        ? `crm_simulate did not finish within ${limitMs / 1000} s.`
        : problemOf(cause as Failure, program);
      throw new NyxError('NYX_CLI_PACEMAKER_FAILED', problem);
    } finally {
      if (directory !== undefined) await rm(directory, { recursive: true, force: true });
    }
  };
}

interface Failure {
  readonly code?: number | string | null;
  readonly signal?: string | null;
  readonly path?: string;
  readonly stdout?: string;
}

/** Uses only the exit status, because the program's error messages can quote the CIB. */
function problemOf({ code, signal, path, stdout = '' }: Failure, program: string): string {
  if (code === 'ENOENT' && path === program)
    return `${program} is not installed. Repeat the import on a host with Pacemaker 2.1 or later.`;
  if (signal === 'SIGABRT')
    return 'crm_simulate crashed, as it does if a newer Pacemaker wrote the CIB. In that case, repeat the import on a node of that cluster.';
  const meaning = /<status code="\d+" message="([^"]*)"/.exec(stdout)?.[1];
  return marked`crm_simulate failed (${meaning ?? code ?? signal}). It must belong to Pacemaker 2.1 or later. For details, run it on the CIB: [[crm_simulate --simulate --xml-file FILE]]`;
}
