/**
 * Builds a scheduler model from a file named on the command line: a Pacemaker CIB (`--cib`), a Nyx configuration
 * (`--config`) or a report (`--report`). Without such a file, commands use the live cluster.
 */

import { UsageError } from '../arguments/usage-error.ts';
import type { GivenOptions, OptionDescriptions } from '../command.ts';
import type { Terminal } from '../terminal/terminal.ts';
import type { FileCluster } from './file-cluster.ts';

export const FILE_OPTIONS: OptionDescriptions = {
  cib: { value: 'FILE', help: 'Use the import of a Pacemaker CIB instead of the live cluster' },
  config: {
    value: 'FILE',
    help: 'Use a configuration file instead of the live cluster, and assume that no resource is running yet',
  },
  report: { value: 'FILE', help: 'Use the state saved in a report instead of the live cluster' },
  at: { value: 'TIME', help: 'Evaluate time-based rules as of this time, such as 2026-11-22T14:30:00Z' },
};

export const FILE_HELP =
  'Without --cib, --config or --report, uses the state of the live cluster. Nothing is changed, and a read-only token is enough. ' +
  'Use - as FILE to read from stdin.';

/**
 * Returns `--at` in milliseconds since the Unix epoch, or `null` if it was not given. Throws a {@link UsageError} for
 * an invalid time.
 */
export function momentOption(options: GivenOptions): number | null {
  const text = options.value('at');
  if (text === null) return null;
  const moment = Date.parse(text);
  if (Number.isNaN(moment)) {
    throw new UsageError(`Invalid time for --at: ${text}.`, 'Use the form 2026-11-22T14:30:00Z.');
  }
  return moment;
}

/** Returns the cluster that the given file describes, or `null` if the live cluster is to be used. */
export async function clusterOfFile(options: GivenOptions, terminal: Terminal): Promise<FileCluster | null> {
  const [first, second] = (['cib', 'config', 'report'] as const).filter((name) => options.has(name));
  if (second !== undefined) throw new UsageError(`--${first} and --${second} cannot be used together.`);
  const atMs = momentOption(options);
  if (first === undefined) return null;
  const { readFileCluster } = await import('./file-cluster.ts');
  return readFileCluster(first, options.value(first) ?? '', atMs, terminal);
}
