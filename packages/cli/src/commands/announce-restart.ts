/** `announce-restart`: asks the peers to delay fencing this node. The systemd unit runs it before restarting nyxd. */

import { setTimeout as pause } from 'node:timers/promises';
import type { CommandAnswer } from '@nyx/api/client';
import { formatDuration, isNyxError, marked, NyxError, printable } from '@nyx/foundation';
import { durationOption } from '../arguments/duration-option.ts';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';

const WITHIN_DEFAULT_MS = 15_000;
const ASK_AGAIN_MS = 1000;

export const announceRestart: Command = {
  argumentsUsage: '',
  options: {
    within: { value: 'DURATION', help: 'How long nyxd may be down, 1s to 10min (default: 15s)' },
    turn: { value: 'DURATION', help: "How long to wait for another node's restart to finish (default: 0s)" },
  },
  details: [
    'If nyxd then exits without leaving the cluster, the peers do not fence this node until the --within time is over. Resources ' +
      'keep running, unless the peers lose quorum without this node; the output says so in that case. Keep the time short: until it ' +
      marked`is over, this node's resources do not fail over, even if the whole host fails. \`systemctl restart nyxd\` runs this command automatically.`,
  ],
  examples: ['nyxctl announce-restart --within 30s'],
  async run(context, _given, options): Promise<ExitCode> {
    if (context.isRemote)
      throw new UsageError('announce-restart must run on the node itself and does not work with --url.');
    const withinMs = durationOption(options, 'within', WITHIN_DEFAULT_MS);
    const answer = await announceWithRetry(context, withinMs, durationOption(options, 'turn', 0));
    // Callers kill nyxd if this command succeeds.
    if (answer.acceptance.mustShutDown)
      throw new NyxError(
        'NYX_CLUSTER_RESTART_REFUSED',
        "It is this node's turn to restart, but without fencing its resources cannot keep running meanwhile.",
        { remedy: marked`Shut it down gracefully. \`systemctl restart nyxd\` does that.` },
      );
    context.result(answer);
    context.terminal.print(
      `${printable(answer.acceptance.summary)}.\nThe peers will wait for this node. Restart nyxd within ${formatDuration(withinMs)}.`,
    );
    return EXIT.done;
  },
};

/**
 * Announces the restart. Only one node may restart at a time, so this retries for a limited time while another node is
 * restarting.
 */
async function announceWithRetry(context: CommandContext, withinMs: number, maxWaitMs: number): Promise<CommandAnswer> {
  const givesUpMs = performance.now() + maxWaitMs;
  for (;;) {
    try {
      return await context.api().announceRestart(withinMs);
    } catch (error) {
      const isOthersTurn = isNyxError(error) && error.code === 'NYX_CLUSTER_OTHER_RESTARTS';
      if (!isOthersTurn || performance.now() >= givesUpMs) throw error;
      await pause(ASK_AGAIN_MS, undefined, { signal: context.signal });
    }
  }
}
