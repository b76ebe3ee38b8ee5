import { type Blame, recordEnd } from '../../src/replicated/apply/instances/operations.ts';
import { nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import { type ClusterState, emptyState } from '../../src/replicated/state/cluster-state.ts';
import { instanceRecord, sendEvent } from '../../src/replicated/state/instance.ts';

/**
 * The configuration that most controller tests use: two nodes, a fence device for each, and a group of three resources.
 */
export const TWO_NODES = [
  { name: 'alpha', id: 1 },
  { name: 'beta', id: 2 },
] as const;

export const GROUP = ['disk', 'address', 'web'] as const;

export const document = (extra = ''): string => `cluster: nyx
nodes:
  alpha: { id: 1, links: [10.1.0.1, 10.2.0.1] }
  beta: { id: 2, links: [10.1.0.2, 10.2.0.2] }
key-file: /etc/nyx/cluster.key
fencing:
  power-alpha: { agent: fence_lab, targets: [alpha] }
  power-beta: { agent: fence_lab, targets: [beta] }
resources:
  service:
    group:
      disk: { agent: "ocf:heartbeat:Filesystem" }
      address: { agent: "ocf:heartbeat:IPaddr2" }
      web: { agent: "ocf:heartbeat:nginx" }
${extra}`;

/** Returns a state in which both nodes are online and no resource has run yet. */
export function settledState(): ClusterState {
  const state = emptyState();
  for (const { name, id } of TWO_NODES) {
    Object.assign(nodeRecord(state, name, id), {
      condition: 'online',
      incarnation: 1,
      memberSince: id,
    });
  }
  return state;
}

/** The result of an operation: its name, interval in milliseconds and exit code. Exit code 124 stands for a timeout. */
export type Run = readonly [operation: 'monitor' | 'start' | 'stop' | 'promote', intervalMs: number, exitCode: number];

const BEGINS = { start: 'START', stop: 'STOP', promote: 'PROMOTE' } as const;

/** Applies the results of `runs` to an instance, as if each had been dispatched and had ended at `clusterMs`. */
export function applyRuns(
  state: ClusterState,
  key: { readonly resource: string; readonly node: string },
  runs: readonly Run[],
  { clusterMs = 0, blame = 'counted' }: { readonly clusterMs?: number; readonly blame?: Blame } = {},
): void {
  const instance = instanceRecord(state, key);
  for (const [operation, intervalMs, exitCode] of runs) {
    if (operation !== 'monitor') sendEvent(instance, BEGINS[operation]);
    const ended = {
      ...key,
      id: `${operation}-${intervalMs}`,
      agent: null,
      operation,
      intervalMs,
      status: exitCode === 124 ? 'timed-out' : 'done',
      exitCode: exitCode === 124 ? 1 : exitCode,
      expectedExitCode: operation === 'monitor' && intervalMs === 0 ? 7 : 0,
    } as const;
    state.clusterMs = clusterMs;
    recordEnd({ state, configuration: null, writer: { by: key.node, epochMs: 0 } }, instance, ended, blame);
  }
}
