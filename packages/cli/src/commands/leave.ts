/** `leave`: shuts this node down gracefully. The systemd unit runs it to stop nyxd. */
import { setTimeout as delay } from 'node:timers/promises';
import type { CommandAnswer, Wait } from '@nyx/api/client';
import type { StatusView } from '@nyx/crm/contract';
import { isNyxError, listed, NyxError } from '@nyx/foundation';
import { CHANGE_OPTIONS, STOP_SERVICES, TIMEOUT_DEFAULT_MS, tellMoves, waitOf } from '../change.ts';
import type { Command, CommandContext } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { showProgress } from '../progress.ts';
import { UsageError } from '../usage-error.ts';

const POLL_MS = 200;

/**
 * Requests a graceful shutdown. Returns `null` if the manager exits before it responds, which is normal for a shutdown.
 */
async function askToLeave(
  context: CommandContext,
  stopServices: boolean,
  wait: Wait | null,
): Promise<CommandAnswer | null> {
  const progress = wait === null ? null : await showProgress(context);
  try {
    return await context.api().leave(stopServices, wait);
  } catch (error) {
    if (isNyxError(error) && error.code === 'NYX_API_UNREACHABLE') return null;
    throw error;
  } finally {
    await progress?.end();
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
      throw new NyxError('NYX_API_TIMED_OUT', 'This node has not left in time; its ring still runs.');
    }
    await delay(POLL_MS, undefined, { signal: context.signal });
  }
}

/**
 * Prints the resources that moved. This node exits as soon as its resources have stopped and may not see them start
 * elsewhere, so they are reported as stopped here rather than as running nowhere.
 */
function tellHandover(context: CommandContext, outcome: NonNullable<CommandAnswer['outcome']>): void {
  const unseen = outcome.moved.filter(({ to }) => to === null && !outcome.settled);
  tellMoves(context, { ...outcome, moved: outcome.moved.filter((move) => !unseen.includes(move)) });
  if (unseen.length === 0) return;
  context.terminal.print(`Stopped here: ${listed(unseen.map(({ resource }) => resource))}.`);
  context.terminal.print('Whether another node has taken over, that one says: nyxctl status');
}

/** Lists the unmanaged resources that keep running on this node. */
function tellLeftAlone({ terminal }: CommandContext, { resources, seenBy }: StatusView): void {
  const left = resources.filter(
    ({ managed, state, activeOn, node }) =>
      (!managed && activeOn.includes(seenBy)) || (state === 'maintenance' && node === seenBy),
  );
  if (left.length > 0) terminal.print(`Not stopped, because not managed: ${listed(left.map(({ id }) => id))}.`);
}

export const leave: Command = {
  summary: 'Move everything off this node and leave the cluster',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: { yes: STOP_SERVICES, ...CHANGE_OPTIONS },
  details: [
    'Resources stop here and start on other nodes where they may; then nyxd ends on this node. Its peers know ' +
      'that it left and do not fence it. It is back with the next boot, or `systemctl start nyxd`.',
    'Where no other node could run a service, the command is refused unless --yes is given. `systemctl stop nyxd` leaves ' +
      'in any case, and tells everybody who is logged in.',
  ],
  examples: ['nyxctl leave --timeout 5min'],
  async run(context, _given, options): Promise<ExitCode> {
    if (context.isRemote) throw new UsageError('leave works on the node itself, not with --url.');
    const { terminal } = context;
    const wait = waitOf(options);
    const deadlineMs = performance.now() + durationOption(options, 'timeout', TIMEOUT_DEFAULT_MS);
    // Query the status first, so that a manager that is not running gives an error instead of looking like one that
    // exited after the request.
    const before = await context.api().status();
    const answer = await askToLeave(context, options.has('yes'), wait);
    if (wait !== null) await waitForEnd(context, deadlineMs);
    if (options.has('json')) {
      terminal.print(JSON.stringify(answer, null, 2));
      return EXIT.done;
    }
    if (answer?.outcome) tellHandover(context, answer.outcome);
    terminal.print(wait === null ? 'This node is leaving.' : 'This node has left, and nyxd has ended.');
    tellLeftAlone(context, before);
    return EXIT.done;
  },
};
