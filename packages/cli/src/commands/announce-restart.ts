/** `announce-restart`: asks the peers to delay fencing this node. The systemd unit runs it before restarting nyxd. */

import { setTimeout as pause } from 'node:timers/promises';
import type { CommandAnswer } from '@nyx/api/client';
import { formatDuration, isNyxError, printable } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { durationOption } from '../duration-option.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { UsageError } from '../usage-error.ts';

const WITHIN_DEFAULT_MS = 15_000;
const ASK_AGAIN_MS = 1000;

export const announceRestart: Command = {
  summary: 'Ask the peers to wait while nyxd restarts here',
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {
    within: { value: 'DURATION', help: 'How long nyxd may be away, 1s to 10min (15s)' },
    turn: { value: 'DURATION', help: 'How long to wait while another node is being restarted (0s)' },
    json: { help: 'Print the answer as JSON' },
  },
  details: [
    'Resources stay as they are, unless the peers have no quorum without this node: the answer says so. When nyxd then ends here without leaving, its peers isolate this node only once the ' +
      'time is over; until then nothing is taken over from it, also if the whole machine dies. So keep it short. ' +
      '`systemctl restart nyxd` does it by itself.',
  ],
  examples: ['nyxctl announce-restart --within 30s'],
  async run(context, _given, options): Promise<ExitCode> {
    if (context.isRemote) throw new UsageError('announce-restart works on the node itself, not with --url.');
    const withinMs = durationOption(options, 'within', WITHIN_DEFAULT_MS);
    const answer = await inTurn(context, withinMs, durationOption(options, 'turn', 0));
    context.terminal.print(
      options.has('json')
        ? JSON.stringify(answer, null, 2)
        : `${printable(answer.acceptance.summary)}.\nThe peers will wait for this node. Restart nyxd within ${formatDuration(withinMs)}.`,
    );
    return EXIT.done;
  },
};

/**
 * Announces the restart. Only one node may restart at a time, so this retries for a limited time while another node is
 * restarting.
 */
async function inTurn(context: CommandContext, withinMs: number, patienceMs: number): Promise<CommandAnswer> {
  const givesUpMs = performance.now() + patienceMs;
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
