/**
 * Holds what an agent says against what the kernel knows: which processes are in the resource's own control group.
 *
 * An agent finds its daemon by a file or a name, and misses what the daemon has left: a worker that goes on after its master was
 * killed, and keeps the port. So a stop has succeeded only once the group is empty, and a resource of which processes are left is
 * not "not running". A start that failed needs no look of its own, because a stop follows it. Where the host has no control groups, or the
 * resource was started outside of one, the agent's word is all there is.
 */
import type { MonotonicClock } from '@nyx/foundation';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import type { RunOutcome } from './agent-class.ts';

export interface GroupProcess {
  readonly pid: number;
  readonly name: string;
}

export interface GroupProcesses {
  /** The living processes in the resource's control group, those in groups below it included; none where it has no group. */
  processesOf(resource: string): readonly GroupProcess[];
}

/**
 * Programs that the first who needs them starts, and that serve everybody from then on. They may be in the group of a resource
 * and are not its own.
 */
const SHARED: ReadonlySet<string> = new Set(['dmeventd', 'iscsid', 'lvmpolld', 'rpc.statd', 'rpcbind', 'sapstartsrv']);
/**
 * They tell the network of an address for a second after its start, with the agent's script that waits for them, and say nothing about whether it
 * is there.
 */
const ANNOUNCERS: ReadonlySet<string> = new Set(['arping', 'send_arp', 'send_ua', 'IPaddr2']);
/** How long what is about to end by itself may take: workers of a daemon that has just ended, a notice on its way. */
const OWN_END_MS = 500;
const TERMINATE_MAX_MS = 5000;
/** How long killed processes may take to be gone, however little of the operation's time is left. */
const KILL_MIN_MS = 1000;
const POLL_MS = 20;
const NAMED_MAX = 5;

const inWords = (processes: readonly GroupProcess[]): string => {
  const named = processes.slice(0, NAMED_MAX).map(({ name, pid }) => `${name} (${pid})`);
  const more = processes.length - named.length;
  return named.join(', ') + (more > 0 ? ` and ${more} more` : '');
};

/** The outcome as it is once the kernel has been asked. Ends what a successful stop has left. Never rejects. */
export async function verdictOf(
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
    const exitReason = `the agent says that it does not run, but these processes of it do: ${inWords(left)}`;
    return { ...outcome, exitCode: OCF_EXIT.genericError, exitReason };
  }
  if (request.action !== 'stop' || outcome.exitCode !== OCF_EXIT.success) return outcome;
  const budgetMs = request.timeoutMs - outcome.durationMs;
  const startedMs = clock.nowMs();
  const ended = await endAll(remaining, budgetMs, clock);
  const durationMs = outcome.durationMs + clock.nowMs() - startedMs;
  if (ended.stuck.length > 0) {
    const exitReason = `the agent says that it has stopped, but these processes of it cannot be ended: ${inWords(ended.stuck)}`;
    return { ...outcome, durationMs, exitCode: OCF_EXIT.genericError, exitReason };
  }
  const exitReason =
    ended.signalled.length === 0 ? '' : `the agent had left processes, which were ended: ${inWords(ended.signalled)}`;
  return { ...outcome, durationMs, exitReason };
}

/** Waits a moment, asks all that remain to end, then kills them. What appears meanwhile is treated alike. */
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
  for (const { pid } of signalled) signal(pid, 'SIGTERM');
  if (await untilGone(Math.min(TERMINATE_MAX_MS, budgetMs / 4))) return { signalled, stuck: [] };
  const killMs = Math.max(KILL_MIN_MS, budgetMs / 4);
  const isGone = await untilGone(killMs, () => {
    for (const { pid } of remaining()) signal(pid, 'SIGKILL');
  });
  return { signalled, stuck: isGone ? [] : remaining() };
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // It has just ended.
  }
}
