/**
 * Verifies an agent's result against the processes in the resource's cgroup, and kills those that a stop leaves behind.
 *
 * An agent finds its daemon by pid file or name, so it misses orphans, such as a worker that survives its killed master
 * process and keeps the port open. A stop therefore fails if any process survives being killed, and a monitor cannot
 * report "not running" while processes remain. Shared host daemons are ignored. A failed start needs no check, because
 * a stop follows it. If the host has no cgroups, or the resource was started outside its cgroup, the agent's result is
 * used as is.
 */

import { type MonotonicClock, t } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { sendSignal } from '../host/process-identity.ts';
import type { RunOutcome } from './agent-class.ts';

export interface GroupProcess {
  readonly pid: number;
  readonly name: string;
}

export interface GroupProcesses {
  /** Returns the live processes in the resource's cgroup and its child cgroups; empty if it has no cgroup. */
  processesOf(resource: string): readonly GroupProcess[];
}

/**
 * Shared daemons that are started on first use and then serve the whole host. They may end up in a resource's cgroup
 * without belonging to that resource.
 */
const SHARED: ReadonlySet<string> = new Set(['dmeventd', 'iscsid', 'lvmpolld', 'rpc.statd', 'rpcbind', 'sapstartsrv']);
/**
 * Processes that announce an IP address for a second after its start, and the agent script that waits for them. They do
 * not indicate that the address is still configured.
 */
const ANNOUNCERS: ReadonlySet<string> = new Set(['arping', 'send_arp', 'send_ua', 'IPaddr2']);
/**
 * How long to wait for processes that are about to exit on their own, such as the workers of a daemon that has just
 * stopped.
 */
const OWN_END_MS = 500;
const TERMINATE_MAX_MS = 5000;
/** The minimum wait after SIGKILL, even if the operation's timeout is nearly used up. */
const KILL_MIN_MS = 1000;
const POLL_MS = 20;
const NAMED_MAX = 5;

const formatProcesses = (processes: readonly GroupProcess[]): string => {
  const named = processes.slice(0, NAMED_MAX).map(({ name, pid }) => `${name} (${pid})`);
  const more = processes.length - named.length;
  return more > 0 ? t`${named.join(', ')} and ${more} more` : named.join(', ');
};

/**
 * Returns the outcome corrected by the cgroup check, and kills any processes that a successful stop left behind. Never
 * rejects.
 */
export async function verifyWithCgroup(
  request: OperationRequest,
  outcome: RunOutcome,
  groups: GroupProcesses,
  clock: MonotonicClock,
): Promise<RunOutcome> {
  if (outcome.status !== 'done') return outcome;
  const remaining = (): readonly GroupProcess[] =>
    groups.processesOf(request.resource).filter(({ name }) => !SHARED.has(name));
  if (request.action === 'monitor' && outcome.exitCode === OCF_EXIT.notRunning) {
    const left = remaining().filter(({ name }) => !ANNOUNCERS.has(name));
    if (left.length === 0) return outcome;
    const exitReason = t`the agent reports "not running", but these processes still run: ${formatProcesses(left)}`;
    return { ...outcome, exitCode: OCF_EXIT.genericError, exitReason };
  }
  if (request.action !== 'stop' || outcome.exitCode !== OCF_EXIT.success) return outcome;
  const budgetMs = request.timeoutMs - outcome.durationMs;
  const startedMs = clock.nowMs();
  const ended = await endAll(remaining, budgetMs, clock);
  const durationMs = outcome.durationMs + clock.nowMs() - startedMs;
  if (ended.stuck.length > 0) {
    const stuck = formatProcesses(ended.stuck);
    const exitReason = t`the agent reports a successful stop, but these processes cannot be killed: ${stuck}`;
    return { ...outcome, durationMs, exitCode: OCF_EXIT.genericError, exitReason };
  }
  const exitReason =
    ended.signalled.length === 0
      ? ''
      : t`killed processes that the agent left running: ${formatProcesses(ended.signalled)}`;
  return { ...outcome, durationMs, exitReason };
}

/**
 * Waits briefly, sends SIGTERM to the remaining processes, then sends SIGKILL. Processes that appear in the meantime
 * are killed too.
 */
async function endAll(
  remaining: () => readonly GroupProcess[],
  budgetMs: number,
  clock: MonotonicClock,
): Promise<{ readonly signalled: readonly GroupProcess[]; readonly stuck: readonly GroupProcess[] }> {
  const untilGone = async (limitMs: number, act: () => void = () => {}): Promise<boolean> => {
    const startedMs = clock.nowMs();
    for (;;) {
      if (remaining().length === 0) return true;
      if (clock.nowMs() - startedMs >= limitMs) return false;
      act();
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  };
  if (await untilGone(Math.min(OWN_END_MS, budgetMs / 4))) return { signalled: [], stuck: [] };
  const signalled = remaining();
  for (const { pid } of signalled) sendSignal(pid, 'SIGTERM');
  if (await untilGone(Math.min(TERMINATE_MAX_MS, budgetMs / 4))) return { signalled, stuck: [] };
  const killMs = Math.max(KILL_MIN_MS, budgetMs / 4);
  const isGone = await untilGone(killMs, () => {
    for (const { pid } of remaining()) sendSignal(pid, 'SIGKILL');
  });
  return { signalled, stuck: isGone ? [] : remaining() };
}
