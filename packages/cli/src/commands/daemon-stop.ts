/** `daemon stop`: moves the resources off this node, and stops nyxd. */
import { setTimeout as delay } from 'node:timers/promises';
import type { CommandAnswer, Wait } from '@nyx/api/client';
import type { StatusView } from '@nyx/contract';
import { isNyxError, listedInFull, marked, NyxError } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import { CHANGE_OPTIONS, printMoves, STOP_SERVICES, TIMEOUT_DEFAULT_MS, waitOf } from '../changes/change.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { withProgress } from '../terminal/progress.ts';

const POLL_MS = 200;

/**
 * Requests a graceful shutdown. Returns `null` if the manager exits before it responds, which is normal for a shutdown.
 */
async function askToLeave(
  context: CommandContext,
  stopServices: boolean,
  wait: Wait | null,
): Promise<CommandAnswer | null> {
  try {
    return await withProgress(context, () => context.api().leave(stopServices, wait), wait !== null);
  } catch (error) {
    if (isNyxError(error) && error.code === 'NYX_API_UNREACHABLE') return null;
    throw error;
  }
}

/** Waits until the local ring process has exited, which means that the node has left the cluster. */
async function waitForEnd(context: CommandContext, deadlineMs: number): Promise<void> {
  for (;;) {
    try {
      await context.ringStatus();
    } catch {
      return;
    }
    if (performance.now() >= deadlineMs) {
      throw new NyxError(
        'NYX_API_TIMED_OUT',
        'Timed out waiting for this node to leave the cluster. Its ring process is still running.',
      );
    }
    await delay(POLL_MS, undefined, { signal: context.signal });
  }
}

/** Resolves to the message of the event with which this node gives up a graceful shutdown, or to `null` without one. */
async function watchForFailure(
  { api }: CommandContext,
  before: StatusView,
  signal: AbortSignal,
): Promise<string | null> {
  try {
    for await (const event of api().followEvents(before.lastEvent, signal))
      if (event.type === 'entry' && event.entry.kind === 'shutdown-failed' && event.entry.node === before.seenBy)
        return event.entry.message;
  } catch {
    // The stream breaks when the manager exits.
  }
  return null;
}

/**
 * Prints the resources that moved. This node exits as soon as its resources have stopped and may not see them start
 * elsewhere, so they are reported as stopped here rather than as running nowhere.
 */
function printHandover(context: CommandContext, outcome: NonNullable<CommandAnswer['outcome']>): void {
  const unseen = outcome.moved.filter(({ to }) => to === null && !outcome.settled);
  printMoves(context, { ...outcome, moved: outcome.moved.filter((move) => !unseen.includes(move)) });
  if (unseen.length === 0) return;
  context.terminal.print(`Stopped on this node: ${listedInFull(unseen.map(({ resource }) => resource))}.`);
  context.terminal.print(marked`To check that the resources failed over, run on another node: [[nyxctl status]]`);
}

/** Lists the unmanaged resources that keep running on this node. */
function printUnmanaged({ terminal }: CommandContext, { resources, seenBy }: StatusView): void {
  const left = resources.filter(
    ({ managed, state, activeOn, node }) =>
      (!managed && activeOn.includes(seenBy)) || (state === 'maintenance' && node === seenBy),
  );
  if (left.length > 0)
    terminal.print(`Left running (unmanaged or in maintenance mode): ${listedInFull(left.map(({ id }) => id))}.`);
}

export const daemonStop: Command = {
  argumentsUsage: '',
  options: { yes: STOP_SERVICES, ...CHANGE_OPTIONS },
  details: [
    'Resources stop on this node and start on other nodes where possible. Then nyxd exits. The peers know that the shutdown was ' +
      marked`clean and do not fence the node. It rejoins at the next boot or with \`systemctl start nyxd\`.`,
    marked`If no other node can run a service, the command is refused unless you pass --yes. \`systemctl stop nyxd\` always ` +
      'proceeds, and warns all logged-in users.',
  ],
  examples: ['nyxctl daemon stop --timeout 5min'],
  async run(context, _given, options): Promise<ExitCode> {
    if (context.isRemote) throw new UsageError('daemon stop must run on the node itself and does not work with --url.');
    const { terminal } = context;
    const wait = waitOf(options);
    const deadlineMs = performance.now() + durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    // Query the status first, so that the command fails if the manager is not running. After the leave request, an
    // unreachable manager would be mistaken for a successful shutdown.
    const before = await context.api().status();
    const watch = new AbortController();
    const leaving = askToLeave(context, options.has('yes'), wait).then(async (reply) => {
      if (wait !== null) await waitForEnd(context, deadlineMs);
      return reply;
    });
    const failing = watchForFailure(context, before, watch.signal).then((failure) => {
      if (failure !== null) throw new NyxError('NYX_CLUSTER_SHUTDOWN_FAILED', failure);
      return leaving;
    });
    const answer = await Promise.race([leaving, failing]).finally(() => watch.abort());
    context.result(answer ?? { changed: true, acceptance: null, outcome: null, advice: [] });
    if (answer?.outcome) printHandover(context, answer.outcome);
    terminal.print(
      wait === null ? 'This node is leaving the cluster.' : 'This node has left the cluster, and nyxd has stopped.',
    );
    printUnmanaged(context, before);
    return answer?.outcome?.errors.length ? EXIT.failed : EXIT.done;
  },
};
