/** Derives the operations and the final state from the agents' log. */
import type { HistoryEntry } from '@nyx/simulator/history';

/** One run of an agent. The loss of a node is a run of the operation `off` of the resource `power`. */
export interface OperationRun {
  readonly node: string;
  readonly resource: string;
  /** The operation, or for a notification its type, such as `pre-start`. */
  readonly operation: string;
  readonly beginMs: number;
  /** Null while the operation is in flight. */
  endMs: number | null;
  hasFailed: boolean;
}

export const POWER = 'power';

/** Returns the runs in the order in which they began. An operation fails if its node is lost. */
export function runsOf(entries: readonly HistoryEntry[]): readonly OperationRun[] {
  const runs: OperationRun[] = [];
  const open = new Map<string, OperationRun>();
  for (const entry of entries) {
    const { atMs } = entry;
    if (entry.type === 'node-lost') {
      for (const run of runs)
        if (run.node === entry.node && run.endMs === null) Object.assign(run, { endMs: atMs, hasFailed: true });
      runs.push({ node: entry.node, resource: POWER, operation: 'off', beginMs: atMs, endMs: atMs, hasFailed: false });
    }
    if (entry.type !== 'begin' && entry.type !== 'end') continue;
    const { node, resource } = entry;
    const key = `${node} ${resource} ${entry.operation}`;
    // A monitor logs only its end.
    if (entry.type === 'begin' || entry.operation === 'monitor') {
      const operation = (entry.type === 'begin' && entry.notification) || entry.operation;
      const run = { node, resource, operation, beginMs: atMs, endMs: null, hasFailed: false };
      runs.push(run);
      open.set(key, run);
    }
    if (entry.type === 'end') Object.assign(open.get(key) ?? {}, { endMs: atMs, hasFailed: entry.exitCode !== 0 });
  }
  return runs;
}

/** How often a monitor repeats its result depends only on how long the scenario takes. */
function isRepeatedMonitor(run: OperationRun, index: number, runs: readonly OperationRun[]): boolean {
  const previous = runs
    .slice(0, index)
    .findLast(({ node, resource }) => node === run.node && resource === run.resource);
  return run.operation === 'monitor' && previous !== undefined && labelOf(previous) === labelOf(run);
}

/** Returns the runs since the cluster first settled, without the repetitions of a monitor. */
export const runsAfterSetup = (log: readonly HistoryEntry[]): readonly OperationRun[] =>
  runsOf(log.slice(log.findIndex(({ type }) => type === 'settled'))).filter((...each) => !isRepeatedMonitor(...each));

export const labelOf = ({ operation, hasFailed }: OperationRun): string =>
  hasFailed ? `failed ${operation}` : operation;

/** Returns what is active at the end of the log, as sorted texts such as `db promoted on nyx-primary`. */
export function finalStateOf(entries: readonly HistoryEntry[]): readonly string[] {
  const active = new Map<string, string>();
  for (const entry of entries) {
    if (entry.type === 'node-lost')
      for (const key of active.keys()) if (key.endsWith(` ${entry.node}`)) active.delete(key);
    if (entry.type !== 'crash' && (entry.type !== 'end' || entry.exitCode !== 0)) continue;
    const key = `${entry.resource} ${entry.node}`;
    if (entry.type === 'crash' || entry.operation === 'stop') active.delete(key);
    else if (entry.operation === 'promote') active.set(key, `${entry.resource} promoted on ${entry.node}`);
    else if (entry.operation !== 'notify') active.set(key, `${entry.resource} on ${entry.node}`);
  }
  return [...active.values()].toSorted();
}
