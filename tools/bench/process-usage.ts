/** Reads the CPU time and memory use of the cluster daemons on a lab node. */
import type { Lab } from '../lab/lab-client.ts';

/** The unit of the times in `/proc/PID/stat`. */
const TICK_MS = 10;

/** The `pgrep` arguments that select the processes of each daemon. */
export const PROCESSES = {
  ring: "-of 'nyxd[.]js'",
  listener: "-of 'nyx-listener[.]js'",
  manager: "-of 'nyx-manager[.]js'",
  corosync: '-x corosync',
  pacemaker: '^pacemaker',
};
export type Daemon = keyof typeof PROCESSES;

/** Runs a Bash script on the node and returns its output. Rejects if the script fails. */
export async function outputOn(lab: Lab, node: string, script: string, input = ''): Promise<string> {
  const { status, stdout, stderr } = await lab.exec(node, ['bash', '-ec', script], input);
  if (status !== 0) throw new Error(`${script} failed on ${node}: ${stderr}`);
  return stdout;
}

/** Returns a daemon's memory use, and the CPU time that it has used so far, without that of its agents. */
export async function usageOf(lab: Lab, node: string, daemon: Daemon) {
  const script = `pids=$(pgrep ${PROCESSES[daemon]}); for pid in $pids; do cat /proc/$pid/{stat,status,smaps_rollup}; done`;
  const text = await outputOn(lab, node, script);
  const processes = [...text.matchAll(/^\d+ \(.*\) (.*)/gm)].map(([, fields = '']) => fields.split(' '));
  const mibOf = (name: string): number =>
    Math.round(
      [...text.matchAll(new RegExp(`^${name}:\\s+(\\d+)`, 'gm'))].reduce((sum, [, kib]) => sum + Number(kib), 0) / 1024,
    );
  const ownMiB = mibOf('Anonymous');
  return {
    atMs: performance.now(),
    ownMs: TICK_MS * processes.reduce((sum, fields) => sum + Number(fields[11]) + Number(fields[12]), 0),
    // `peakMiB` and `filesMiB` count a shared page once for each of Pacemaker's processes that maps it.
    peakMiB: mibOf('VmHWM'),
    memory: { pssMiB: mibOf('Pss'), ownMiB, filesMiB: mibOf('Rss') - ownMiB },
  };
}
